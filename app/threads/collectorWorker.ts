import { parentPort } from 'node:worker_threads';
import { type Level, pino } from 'pino';
import { Round, STEP_PATIENCE_MS } from '#base/round.ts';
import { type CopiedError, copyError } from '#store/copiedError.ts';
import { openStore } from '#store/openStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { type CollectorPlan, startRun } from '../collecting/collectorRun.ts';
import type { StoreAccess } from '../store/configuredStore.ts';
import { noteOlderFormat } from '../store/noteOlderFormat.ts';
import { emit, serve } from './thread.ts';

/** The thread that collects. Records go from its sources to its own connection to the store, and never to another thread. */
export type CollectorEvent =
  | { readonly appended: true }
  | { readonly failure: CopiedError | null }
  | { readonly log: { readonly level: Level; readonly msg: string } };

const port = parentPort!;
const stores = new Map<number, TraceStore>();
/** They run by themselves, so that a busy main thread does not hold up collecting. */
const rounds = new Map<number, Round>();
const collectors = new Map<number, Awaited<ReturnType<typeof startRun>>>();

const api = {
  async open(network: number, { url, ...options }: StoreAccess): Promise<void> {
    const onReopened = () => collectors.get(network)?.collector.restart();
    stores.set(
      network,
      await openStore(url, { ...options, mustExist: true, onReopened, onOlderFormat: noteOlderFormat }),
    );
  },
  async start(network: number, plan: CollectorPlan, level: string, roundMs: number): Promise<void> {
    const tell = (event: CollectorEvent): void => emit(port, network, event);
    const logger = pino(
      { level, base: null, timestamp: false, formatters: { level: (label) => ({ level: label }) } },
      { write: (line) => tell({ log: JSON.parse(line) }) },
    );
    const round = new Round(roundMs);
    rounds.set(network, round);
    const collector = await startRun(plan, {
      round,
      store: stores.get(network)!,
      logger,
      summaries: { wake: () => tell({ appended: true }), idle: true },
      onFailure: (error) => tell({ failure: error === null ? null : copyError(error) }),
    });
    collectors.set(network, collector);
  },
  /** Reads and writes for a round of the main thread, which then summarises. */
  round: async (network: number) => rounds.get(network)?.request({ patienceMs: STEP_PATIENCE_MS }),
  metrics: async (network: number) => (await collectors.get(network)?.metrics()) ?? [],
  /** @returns the last values of the metrics */
  async stop(network: number, patienceMs: number | null) {
    const collector = collectors.get(network);
    try {
      return (await collector?.finish(patienceMs)) ?? [];
    } finally {
      collectors.delete(network);
      rounds.delete(network);
      await stores.get(network)?.close();
      stores.delete(network);
    }
  },
};
export type CollectorApi = typeof api;

serve(port, api);
