import { applyRetention } from '#store/applyRetention.ts';
import { appendAndRefresh } from '#store/conformance/readEverything.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { BlockCollector, logRecords } from './generator/ledgerRecords.ts';
import type { Scenario } from './generator/scenario.ts';
import type { TrueBlock } from './generator/trueLedger.ts';

const recordsOf = (some: readonly TrueBlock[], masked: string | null) => {
  const collector = new BlockCollector(masked);
  return some.flatMap((block) => collector.records(block));
};

/**
 * Puts the evidence of a scenario into a store.
 * @param buildIndex called between the steps if the scenario wants an index that has to follow the store
 */
export async function fillStore(
  store: TraceStore,
  { mask, dropBefore, dropContentsBefore, isIndexedEarly }: Scenario,
  blocks: readonly TrueBlock[],
  buildIndex: () => Promise<void>,
): Promise<void> {
  if (isIndexedEarly) {
    const early = blocks.filter(({ number }) => number % 4 !== 0);
    await appendAndRefresh(store, recordsOf(early, null));
    await buildIndex();
  }
  await appendAndRefresh(store, [...recordsOf(blocks, mask), ...blocks.flatMap(logRecords)]);
  if (isIndexedEarly && (dropBefore ?? dropContentsBefore) !== null) {
    await buildIndex();
  }
  if (dropContentsBefore !== null) {
    await store.dropContentsBefore(new Date(dropContentsBefore).toISOString());
  }
  if (dropBefore !== null) {
    await applyRetention(store, new Date(dropBefore).toISOString());
    await appendAndRefresh(store, []);
  }
}
