import type { Steps } from '#base/steps.ts';
import {
  callOf,
  clientOf,
  countsAsAct,
  deletionsIn,
  numbersOf,
  outcomeOf,
  ownContents,
} from '#trace/behaviour/acts.ts';
import { type Act, hoursOf } from '#trace/behaviour/hours.ts';
import { contentsSteps } from '#trace/contents/contentsRecord.ts';
import type { Contents } from '#trace/record/contents.ts';
import { pickFromKeySets } from '../../core/keys/keySets.ts';
import type { TimeRange } from '../../core/statistics/slices.ts';
import { runSync, type Task } from '../../core/task.ts';
import { storedRecordsOf } from '../contents/contents.ts';
import type { Database } from '../database/database.ts';
import type { Parts } from '../parts.ts';
import { rowsOf } from '../records/rows.ts';
import { IN_RANGE } from './pieces.ts';
import { IN_LEVEL, type PartReader, readParts, storedPeriods, TERM_WORK } from './storedPeriods.ts';
import type { Level } from './sumTables.ts';
import { ID_TEXT } from '../records/txId.ts';
import { type DeletionHint, NO_DELETIONS } from '../../core/sums/deletionHint.ts';
import { BehaviourSum, countTransaction, presenceName } from '../../core/sums/behaviour.ts';

const PIECE = 1000;
/** The work of reading a summary with its ID, of decoding a transaction's records or contents, and of reading a character of its values. */
const WORK = { summary: 4, decoding: 30, character: 1 / 16 };

type Columns = readonly [started: number[], shape: number[], block: number[], hint: DeletionHint[], txId: string[]];
const COLUMNS = ['started', 'shape', 'block', 'deletions', ID_TEXT].map((one) => `json_group_array(${one})`).join();

type OpenAct = { -readonly [Name in keyof Act]: Act[Name] };

function* storedNumbers(db: Database, act: Act): Steps<Act['numbers']> {
  const copies: Contents[] = [];
  for (const record of storedRecordsOf(db, act)) {
    const contents = yield* contentsSteps(record);
    if (contents !== null) {
      copies.push(contents);
    }
  }
  return yield* numbersOf(ownContents(act.identity, copies));
}

/**
 * Adds up what clients did in one period, for the table `behaviour_sum`. An act is one transaction of a client (trace/behaviour/acts.ts).
 */
export class PeriodBehaviour implements PartReader {
  readonly #parts: Parts;
  readonly #sum: BehaviourSum<number>;

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#sum = new BehaviourSum((key) => presenceName(parts.shapeTerms.audienceOf(key).key, parts.shapes.shape(key)));
  }

  /** Returns null if there are too many entries, and for periods before 1970, which hold the transactions without a time. */
  *dataOf(period: TimeRange, finer: readonly Level[]): Task<Uint8Array | null> {
    if (period.from < 0) {
      return null;
    }
    const { db } = this.#parts;
    const shorter = storedPeriods(db, finer, `behaviour_sum WHERE ${IN_LEVEL}`);
    for (const work of readParts(db, shorter, period, PIECE, this)) {
      if (this.#sum.hasOverflowed()) {
        return null;
      }
      yield work;
    }
    return this.#sum.encode();
  }

  period(width: number, start: number): number | null {
    const data = this.#parts.db.get('SELECT data FROM behaviour_sum WHERE width = ? AND start = ?', width, start)?.[0];
    return data === undefined ? null : TERM_WORK * this.#sum.addStored(data as Uint8Array);
  }

  *summaries({ from, to }: TimeRange): Task<number> {
    const { db } = this.#parts;
    const sql = `SELECT ${COLUMNS} FROM summary INDEXED BY summary_started CROSS JOIN tx ON tx.key = summary.tx WHERE ${IN_RANGE}`;
    const columns = (db.get(sql, from, to) as string[]).map((text): unknown => JSON.parse(text));
    const [times, shapes, blocks, hints, ids] = columns as unknown as Columns;
    const meanings = new Map([...new Set(shapes)].map((shape) => [shape, this.#meaningOf(shape)]));
    const [acts, inBlocks, withoutHint]: [OpenAct[], OpenAct[], OpenAct[]] = [[], [], []];
    // The newest transaction comes first, which is also the order in which periods without sums are read.
    for (let n = times.length - 1; n >= 0; n--) {
      const { presence, identity, channel, call, outcome } = meanings.get(shapes[n]!)!;
      const at = Math.floor(times[n]! / 1000);
      const isInBlock = blocks[n] !== -1;
      countTransaction(presence, at);
      if (identity !== null && countsAsAct(outcome, isInBlock)) {
        const deletions = outcome === 'valid' && hints[n] === NO_DELETIONS ? 0 : null;
        const act = { identity, channel, txId: ids[n]!, at, call, outcome, deletions, numbers: [] };
        acts.push(act);
        if (isInBlock) {
          inBlocks.push(act);
        }
        if (outcome === 'valid' && hints[n] === null) {
          withoutHint.push(act);
        }
      }
    }
    const decoded = this.#readDeletions(withoutHint) + (yield* this.#readNumbers(inBlocks));
    this.#sum.addHours([...Map.groupBy(acts, ({ channel }) => channel).values()].flatMap(hoursOf));
    return WORK.summary * times.length + WORK.decoding * decoded;
  }

  #readDeletions(acts: readonly OpenAct[]): number {
    const asked = acts.map(({ channel, txId }) => ({ channel, txId }));
    const counts = acts.length === 0 ? [] : runSync(pickFromKeySets(rowsOf(this.#parts), asked, deletionsIn));
    counts.forEach((count, n) => (acts[n]!.deletions = count));
    return acts.length;
  }

  *#readNumbers(acts: readonly OpenAct[]): Task<number> {
    const { db } = this.#parts;
    if (db.get('SELECT 1 FROM contents LIMIT 1') === undefined) {
      return 0;
    }
    for (const act of acts) {
      const steps = storedNumbers(db, act);
      let step = steps.next();
      for (; step.done !== true; step = steps.next()) {
        yield step.value * WORK.character;
      }
      act.numbers = step.value;
    }
    return acts.length;
  }

  #meaningOf(key: number) {
    const shape = this.#parts.shapes.shape(key);
    const { channel, state } = shape;
    return {
      presence: this.#sum.presenceOf(key),
      identity: clientOf(shape),
      channel,
      call: callOf(shape),
      outcome: outcomeOf(state),
    };
  }
}
