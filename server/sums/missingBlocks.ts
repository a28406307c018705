import { approximateTime } from '#base/timestamps.ts';
import { addOmissions, type Omission } from '#ledger/tables/omission.ts';
import { clocksOf, witnessOf } from '#ledger/time/blockClocks.ts';
import { BlockTimes } from '#ledger/time/blockTimes.ts';
import type { UserStore } from '#store/traceStore.ts';
import { uncollectedTail } from '#trace/history/uncollectedTail.ts';
import type { TraceQuery } from '#trace/search/traceQuery.ts';
import type { KnownChannel } from '#trace/topology/summaries.ts';
import { rangeOf } from './searchByBlocks.ts';

/** Dating a gap costs two searches, so only the first gaps of a channel are compared with the time range. */
const MAX_DATED_GAPS = 10;
/** This many transactions on each side of a gap date it. */
const NEIGHBOURS = 50;

/** The missing blocks of a search that selects by the times of transactions, or by no time. It needs no ledger index. */
export async function missingBlocks(
  store: UserStore,
  query: TraceQuery,
  channels: readonly KnownChannel[],
): Promise<Omission[]> {
  const { from } = rangeOf(query);
  const missing: Omission[] = [];
  for (const { channel, height } of channels) {
    const { gaps, lastBlock: collected } = await store.blockGaps(channel);
    missing.push({ kind: 'blocks', count: await uncollectedTail(store, channel, collected, (height ?? 0) - 1) });
    for (const [n, { kind, firstBlock, lastBlock }] of gaps.entries()) {
      if (from === undefined || n >= MAX_DATED_GAPS || !(await isBefore(store, channel, lastBlock, from))) {
        missing.push({ kind, count: lastBlock - firstBlock + 1 });
      }
    }
  }
  return addOmissions(missing.filter(({ count }) => count !== 0));
}

/** Whether a later block is certainly older than the time. One backdated transaction must not hide a gap. */
async function isBefore(store: UserStore, channel: string, block: number, time: string): Promise<boolean> {
  const nearest = async (blocks: [number, number], order: 'asc' | 'desc') =>
    (await store.traces({ channel, blocks, sort: 'block', order, limit: NEIGHBOURS })).items;
  const around = [
    ...(await nearest([0, block], 'desc')).toReversed(),
    ...(await nearest([block + 1, Infinity], 'asc')),
  ];
  const clocks = Array.from(
    Map.groupBy(around, (trace) => trace.block!.number),
    ([number, own]) => {
      const stated = own.flatMap(({ code, startedAt }) => (code === 'VALID' || code === null ? (startedAt ?? []) : []));
      return clocksOf(number, stated, own.map(witnessOf));
    },
  );
  const { before, undated } = new BlockTimes(clocks).edge(approximateTime(time));
  return before !== null && before > block && !undated.includes(before);
}
