import { refreshAll } from '#store/conformance/readEverything.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { BlockCollector } from '../reference/generator/ledgerRecords.ts';
import type { TrueBlock } from '../reference/generator/trueLedger.ts';

const BLOCKS_AT_ONCE = 50;

/** Adds blocks to a store as an import does, without holding all of them in memory. */
export async function storeBlocks(store: TraceStore, blocks: IteratorObject<TrueBlock>): Promise<void> {
  const collector = new BlockCollector(null);
  const nextBatch = () =>
    Array.from({ length: BLOCKS_AT_ONCE }, () => blocks.next()).flatMap((one) => (one.done ? [] : [one.value]));
  for (let batch = nextBatch(); batch.length > 0; batch = nextBatch()) {
    await store.append(batch.flatMap((block) => collector.records(block)));
    await store.refresh({ isBulk: true });
  }
  await refreshAll(store);
}
