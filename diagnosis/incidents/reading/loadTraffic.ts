import { setImmediate } from 'node:timers/promises';
import type { WholeReader } from '#trace/reader.ts';
import type { TraceQuery } from '#trace/search/traceQuery.ts';
import { MAX_SAMPLE, SLOT_MS } from '../../signals/traffic.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { isoOf } from '../../signals/time.ts';

const LATEST_CALLS = 20_000;
const PAGE = 1000;
const MAX_SAMPLED_SLOTS = 400;
const SLOTS_BEFORE = 18;
const SLOTS_AFTER = 3;

/**
 * Reads the latest calls of a store. For the time before them and around the given times, it reads only the first calls of each slot.
 *
 * @param times when calls failed or were slow
 */
export async function loadTraffic(
  store: Pick<WholeReader, 'traces'>,
  add: (summary: TraceSummary, coverage?: number) => void,
  times: readonly number[],
): Promise<void> {
  const latest = await readPages(store, {}, add);
  if (latest === null) {
    return;
  }
  // Read the oldest slot completely. With only some of its calls, its failure rate would seem too high.
  const oldest = latest - (latest % SLOT_MS);
  await readPages(store, { from: isoOf(oldest), to: isoOf(latest + 1) }, add);
  const near = [...new Set([oldest, ...times].map((at) => Math.floor(at / SLOT_MS)))].flatMap((slot) =>
    Array.from({ length: SLOTS_BEFORE + SLOTS_AFTER }, (_, index) => (slot + SLOTS_AFTER - index) * SLOT_MS),
  );
  const starts = [...new Set(near)].filter((from) => from > 0 && from + SLOT_MS <= oldest).toSorted((a, b) => b - a);
  for (const from of starts.slice(0, MAX_SAMPLED_SLOTS)) {
    const range = { from: isoOf(from), to: isoOf(from + SLOT_MS - 1) };
    const { items, next } = await store.traces({ ...range, order: 'asc', limit: MAX_SAMPLE });
    const coverage = next === null ? 1 : (Date.parse(items.at(-1)!.startedAt!) - from + 1) / SLOT_MS;
    items.forEach((summary) => add(summary, coverage));
  }
}

/** Returns the start of the oldest call that was read, or null if none is left. */
export async function readPages(
  store: Pick<WholeReader, 'traces'>,
  query: TraceQuery,
  add: (summary: TraceSummary) => void,
  max = LATEST_CALLS,
): Promise<number | null> {
  let cursor = null as string | null;
  let oldest = 0;
  for (let count = 0; count < max; count += PAGE) {
    const page = await store.traces({ ...query, limit: PAGE, ...(cursor !== null && { cursor }) });
    page.items.forEach((summary) => add(summary));
    cursor = page.next;
    oldest = Date.parse(page.items.findLast(({ startedAt }) => startedAt !== null)?.startedAt ?? '') || oldest;
    if (cursor === null) {
      return null;
    }
    await setImmediate();
  }
  return oldest;
}
