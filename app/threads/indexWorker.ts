import { parentPort } from 'node:worker_threads';
import { getOrMake } from '#base/getOrMake.ts';
import { withLowPriority } from '#base/priority.ts';
import type { IndexPlace } from '#store/ledgerIndex/files/indexFolder.ts';
import type { SentJob } from '#store/ledgerIndex/indexJobs.ts';
import { LedgerIndexes } from '#store/ledgerIndex/ledgerIndexes.ts';
import { readerOf } from '#store/ledgerIndex/upkeep.ts';
import { openStore } from '#store/openStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import type { StoreAccess } from '../store/configuredStore.ts';
import { serve } from './thread.ts';

// The thread that does the long jobs of ledger indexes. It only reads the stores.

export interface IndexSource {
  readonly store: StoreAccess;
  readonly place: IndexPlace;
}

const networks = new Map<number, Promise<{ readonly store: TraceStore; readonly indexes: LedgerIndexes }>>();

function open(network: number, { store: { url, ...access }, place }: IndexSource) {
  return getOrMake(networks, network, async () => {
    try {
      const store = await openStore(url, { ...access, readOnly: true, mustExist: true });
      return { store, indexes: new LedgerIndexes(place) };
    } catch (error) {
      networks.delete(network);
      throw error;
    }
  });
}

const api = {
  async run(network: number, source: IndexSource, job: SentJob) {
    const { store, indexes } = await open(network, source);
    return withLowPriority(() => indexes.runSent(readerOf(store, job.name), job));
  },
  /** The network's jobs fail at their next step. */
  async close(network: number): Promise<void> {
    const opening = networks.get(network);
    networks.delete(network);
    const opened = await opening?.catch(() => undefined);
    opened?.indexes.close();
    await opened?.store.close();
  },
};
export type IndexApi = typeof api;

serve(parentPort!, api);
