import { parentPort } from 'node:worker_threads';
import { openStore } from '#store/openStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import type { StoreAccess } from '../store/configuredStore.ts';
import { noteOlderFormat } from '../store/noteOlderFormat.ts';
import { serve } from './thread.ts';

/** The thread that summarises and deletes. It loads only the store; the main thread decides when it works. */
const stores = new Map<number, TraceStore>();

const api = {
  async open(network: number, { url, ...options }: StoreAccess): Promise<void> {
    stores.set(network, await openStore(url, { ...options, mustExist: true, onOlderFormat: noteOlderFormat }));
  },
  refresh: async (network: number, ...values: Parameters<TraceStore['refresh']>) =>
    stores.get(network)!.refresh(...values),
  dropBefore: async (network: number, time: string, sumsTime?: string) =>
    stores.get(network)!.dropBefore(time, sumsTime),
  dropContentsBefore: async (network: number, time: string) => stores.get(network)!.dropContentsBefore(time),
  async close(network: number): Promise<void> {
    await stores.get(network)?.close();
    stores.delete(network);
  },
};
export type SummaryApi = typeof api;

serve(parentPort!, api);
