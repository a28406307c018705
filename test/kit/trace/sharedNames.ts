import { fileURLToPath } from 'node:url';
import { pino } from 'pino';
import { Registry } from 'prom-client';
import { importAll } from '#collector/importAll.ts';
import { refreshAll } from '#store/conformance/readEverything.ts';
import type { TraceStore } from '#store/traceStore.ts';

/** Imports parts of the recording whose peers are all called `peer` and whose orderers `orderer` (test/vectors/README.md). */
export async function importSharedNames(store: TraceStore, ...parts: readonly string[]): Promise<void> {
  const paths = parts.map((part) => fileURLToPath(new URL(`../../vectors/shared-names/${part}`, import.meta.url)));
  await importAll({ paths }, { store, registry: new Registry(), logger: pino({ level: 'silent' }) });
  await refreshAll(store);
}

export async function endorsersIn(store: TraceStore): Promise<string[]> {
  const { items } = await store.traces({ state: 'valid', limit: 1000 });
  return [...new Set(items.flatMap(({ endorsers }) => endorsers))].toSorted();
}

export const SHARING_PEERS = [
  'Org1MSP/peer0.org1.example.com',
  'Org1MSP/peer1.org1.example.com',
  'Org2MSP/peer0.org2.example.com',
  'Org2MSP/peer1.org2.example.com',
];
