import { effectsOf } from '#ledger/assets/transactionTransfers.ts';
import type { OmissionKind } from '#ledger/tables/omission.ts';
import { isCutKey } from '#trace/keys/keyParts.ts';
import type { KeySet } from '#trace/keys/keySet.ts';
import type { AnyReader } from '#trace/reader.ts';
import type { Contents } from '#trace/record/contents.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { allTraces } from '../allTraces.ts';
import { placeOfVersion } from '../core/keys/keyUsers.ts';
import { placeOf } from '../core/keyUses.ts';
import type { Database } from '../sqlite/database.ts';
import { addBlockClocks } from './blockDates.ts';
import { rewind } from './indexDatabase.ts';
import { readProgress, saveStep } from './progress.ts';
import { BlockShapes } from './shapes.ts';

/** Transactions per step, unless one block has more. */
const STEP = 500;

/** 0 for a transaction that the index leaves out, because its position is unknown or its details are hidden from the user. */
export const placeOfSummary = ({ block, hidden }: TraceSummary): number =>
  block === null || block.index === null || hidden !== undefined ? 0 : placeOf(block.number, block.index);

/** Copies the next few blocks of the store into the index. Returns whether more follow, up to `lastBlock`. */
export async function copyBlocks(
  db: Database,
  reader: AnyReader,
  channel: string,
  lastBlock: number,
): Promise<boolean> {
  const known = readProgress(db);
  if (known.next > lastBlock) {
    return false;
  }
  const { summaries, held } = await wholeBlocks(reader, channel, known.next, lastBlock);
  const placed = summaries
    .filter((one) => placeOfSummary(one) > 0)
    .toSorted((a, b) => placeOfSummary(a) - placeOfSummary(b));
  const [contents, keySets] = [new Map<number, Contents>(), new Map<number, KeySet>()];
  for (let at = 0; at < placed.length; at += STEP) {
    const keys = placed.slice(at, at + STEP).filter(({ code }) => code === 'VALID' || code === null);
    const [stored, sets] = await Promise.all([reader.contents(keys), reader.keySets(keys)]);
    stored.forEach((one) => contents.set(placeOf(one.block, one.txIndex), one));
    sets.forEach((one) => keySets.set(placeOf(one.block, one.index), one));
  }
  const isSaved = saveStep(db, known, { next: held + 1, held }, () => {
    rewind(db, known.next);
    for (const [block, own] of Map.groupBy(placed, (summary) => summary.block!.number)) {
      const shapes = new BlockShapes();
      const dated = own.map((summary) => {
        const place = placeOfSummary(summary);
        addTransaction(db, shapes, place, summary, contents.get(place), keySets.get(place));
        return { summary, time: contents.get(place)?.time ?? summary.startedAt };
      });
      addBlockClocks(db, block, dated);
      shapes.save(db, block);
    }
  });
  return !isSaved || held < lastBlock;
}

/** A search sorts by block, but not within a block, so a step must end with a whole block. */
async function wholeBlocks(reader: AnyReader, channel: string, first: number, last: number) {
  const page = await reader.traces({ channel, blocks: [first, last], sort: 'block', order: 'asc', limit: STEP });
  const held = page.next === null ? last : (page.items.at(-1)?.block?.number ?? first);
  if (page.next === null) {
    return { summaries: page.items, held };
  }
  const rest = await Array.fromAsync(allTraces(reader, { channel, blocks: [held, held], sort: 'block', order: 'asc' }));
  return { summaries: [...page.items.filter(({ block }) => block?.number !== held), ...rest.flat()], held };
}

function addTransaction(
  db: Database,
  shapes: BlockShapes,
  place: number,
  summary: TraceSummary,
  contents?: Contents,
  keys?: KeySet,
): void {
  const { txId, code, creator, startedAt } = summary;
  const chaincode = contents?.chaincode ?? summary.chaincode;
  const stored = contents === undefined ? [] : effectsOf(contents, summary.function);
  const effects = code === 'VALID' ? stored : [];
  const call = effects.find((one) => one.call !== null)?.call;
  const row = [place, txId, code, contents?.time ?? startedAt, creator, chaincode, call ? JSON.stringify(call) : null];
  // Ledgers that have diverged can have two transactions at one position. Then nobody can tell which is valid.
  const isRival = db.run('INSERT OR IGNORE INTO tx VALUES (?, ?, ?, ?, ?, ?, ?)', ...row) === 0;
  if (code !== 'VALID' && code !== null) {
    return;
  }
  const addHole = (of: string, kind: OmissionKind) =>
    db.run('INSERT OR IGNORE INTO hole VALUES (?, ?, ?)', place, of, kind);
  const written =
    keys?.writes.filter(({ collection, action }) => collection === undefined && action !== 'policy') ?? [];
  for (const of of new Set([chaincode, ...written.map(({ namespace }) => namespace)])) {
    if (of !== null && (isRival || !effects.some((one) => one.chaincode === of))) {
      addHole(of, code === null || isRival ? 'unvalidated' : 'contents');
    }
  }
  for (const one of stored) {
    shapes.add(one, code === 'VALID');
  }
  for (const { chaincode: of, writes, isTruncated } of isRival ? [] : effects) {
    if (isTruncated) {
      addHole(of, 'too_many_keys');
    }
    for (const { key, value } of writes) {
      if (isCutKey(key)) {
        addHole(of, 'cut');
      }
      const read = keys?.reads.find((one) => one.key === key && one.namespace === of && one.collection === undefined);
      const name =
        db.number('SELECT id FROM name WHERE chaincode = ? AND key = ?', of, key) ||
        db.insert('INSERT INTO name VALUES (NULL, ?, ?, ?)', place, of, key);
      const version = [place, name, value && JSON.stringify(value), read ? placeOfVersion(read.version) : null];
      db.run('INSERT OR REPLACE INTO version VALUES (?, ?, ?, ?)', ...version);
    }
  }
}
