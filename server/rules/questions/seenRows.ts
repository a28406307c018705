// What a rule on a question remembers. No answer says when it gained a row, so this cannot be derived again after a restart.
import { z } from 'zod';
import { tryParseJson } from '#base/json.ts';
import { HOUR_MS } from '#base/timeUnits.ts';
import type { RecordWriter } from '#store/traceStore.ts';
import { SEEN_ROWS_PREFIX } from '#trace/checkpoints/alertMarks.ts';
import { MAX_WATCHED_ROWS, type Reading } from './readRows.ts';

/** Rows that are not in the answer now are remembered up to this number, the newest first. */
const MAX_ABSENT = MAX_WATCHED_ROWS;

const Blocks = z.array(z.object({ channel: z.string(), block: z.int() }));

/** The rows that one answer gained. They are kept as hashes, so that no value outlives its retention here. */
const Sighting = z.object({
  at: z.number(),
  blocks: Blocks,
  /** Whether it is the first answer to the rule's question, whose rows were there before that question. */
  isFirst: z.boolean(),
  /** How many rows had left the answer before. It is part of a finding's ID, so that a row that returns is a new finding. */
  departures: z.int(),
  rows: z.array(z.string()),
  left: z.array(z.string()),
});

const SeenRows = z.object({
  /** The time and the blocks of the last change. */
  at: z.number(),
  blocks: Blocks,
  departures: z.int(),
  /** The oldest first. */
  sightings: z.array(Sighting),
  /** A hash of the question that was last answered, and when the rule got it. 0.5.0 does not save this. */
  question: z.object({ hash: z.string(), since: z.number() }).optional(),
});
export type SeenRows = z.infer<typeof SeenRows>;

/** For a rule whose question was refused at first, such as one about a table that does not exist yet. All its rows will be new. */
export const NO_ROWS: SeenRows = { at: 0, blocks: [], departures: 0, sightings: [] };

/** Whether another server has just seen later blocks. After an hour, it is likelier that the ledger was replaced. */
const isOutdated = (seen: SeenRows, { blocks }: Pick<Reading, 'blocks'>, now: number): boolean =>
  now - seen.at < HOUR_MS &&
  blocks.some(({ channel, block }) => seen.blocks.some((one) => one.channel === channel && one.block > block));

/**
 * Like `withReading`, for a rule whose question may have been edited. The rows that only the edit brings are not new.
 * @param isEdited whether the question is known to differ from that of `before`
 */
export function withAnswer(
  before: SeenRows | null,
  reading: Parameters<typeof withReading>[1],
  now: number,
  question: NonNullable<SeenRows['question']>,
  isEdited: boolean,
): SeenRows {
  const last = before?.question;
  const isOther = last === undefined ? isEdited : last.hash !== question.hash;
  // An answer to the earlier question can arrive after the edit, for example from another server.
  if (last !== undefined && isOther && question.since < last.since) {
    return before!;
  }
  const seen = withReading(before, reading, now, before === null || isOther);
  const isNoted = seen === before && (last?.hash === question.hash || isOutdated(seen, reading, now));
  return isNoted ? seen : { ...seen, question };
}

/**
 * Notes the rows that an answer has gained and lost. Returns `before` itself if there are none.
 * @param before null for the rule's first answer
 */
export function withReading(
  before: SeenRows | null,
  reading: Pick<Reading, 'blocks' | 'rows' | 'isInDoubt'>,
  now: number,
  isFirst = before === null,
): SeenRows {
  const seen = before ?? NO_ROWS;
  if (isOutdated(seen, reading, now)) {
    return seen;
  }
  const { blocks, rows, isInDoubt } = reading;
  const known = new Set(seen.sightings.flatMap((one) => one.rows));
  const gained = [...rows.keys()].filter((row) => !known.has(row));
  const lost = new Set([...known].filter((row) => !rows.has(row) && !isInDoubt(row)));
  if (before !== null && gained.length + lost.size === 0) {
    return before;
  }
  const departures = seen.departures + lost.size;
  let room = MAX_ABSENT;
  const earlier = seen.sightings.toReversed().map((one) =>
    Object.assign({}, one, {
      rows: one.rows.filter((row) => rows.has(row) || (!lost.has(row) && room-- > 0)),
      left: [...one.left, ...one.rows.filter((row) => lost.has(row))].filter(() => room-- > 0),
    }),
  );
  const latest = { at: now, blocks, isFirst, departures, rows: gained, left: [] };
  const sightings = [...earlier.toReversed(), latest].filter((one) => one.rows.length + one.left.length > 0);
  return { at: now, blocks, departures, sightings };
}

export async function readSeenRows(store: RecordWriter, rule: string): Promise<SeenRows | null> {
  const key = SEEN_ROWS_PREFIX + rule;
  return SeenRows.safeParse(tryParseJson((await store.checkpoints(key)).get(key) ?? '')).data ?? null;
}

/** @param seen null forgets the rule's rows */
export async function writeSeenRows(store: RecordWriter, rule: string, seen: SeenRows | null): Promise<void> {
  await store.append([], new Map([[SEEN_ROWS_PREFIX + rule, JSON.stringify(seen)]]));
}
