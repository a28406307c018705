import { Registry } from 'prom-client';
import { collectorPlan } from '#app/collecting/collectorOptions.ts';
import type { Options } from '#app/config/options.ts';
import { createLogger } from '#app/log/logger.ts';
import { sleep } from '#base/clock.ts';
import { type CollectorOptions, type RunningCollector, startCollector } from '#collector/collector.ts';
import { readStatus, type StatusJson } from '#server/incidents/describeVerdict.ts';
import { readSources } from '#server/sources/readSources.ts';
import type { NodeSources } from '#server/sources/schemas.ts';
import { refreshPass } from '#store/summaryLoop.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { mergeFoundNodes } from '#trace/checkpoints/foundNodes.ts';
import { HEARTBEAT_PREFIX, joinHeartbeats } from '#trace/checkpoints/heartbeats.ts';
import type { Inventory } from '#trace/checkpoints/inventory.ts';
import { withTracedIds } from '#trace/checkpoints/tracedIds.ts';
import { readLag } from '#trace/lag.ts';
import { readProbes } from '#trace/checkpoints/probeStates.ts';
import type { ProbeState } from '#trace/record/probe.ts';
import { contactNodes } from './contactNodes.ts';

const READ_MS = 120_000;
const POLL_MS = 50;

export const TOO_LARGE =
  'FTL could not read the sources within two minutes. Run ftl start with the same options, and then ftl status';

export interface Survey {
  /** Null if the sources were not read to their end, because partial data says nothing about the current state. */
  readonly status: StatusJson | null;
  readonly inventories: readonly Inventory[];
  readonly nodes: readonly NodeSources[];
  readonly probes?: ProbeState | undefined;
  readonly unmatched: RunningCollector['unmatched'];
}

/** Reads a running network into a temporary store up to the present, and computes its verdict. */
export async function surveyNetwork(options: Options, store: TraceStore): Promise<Survey> {
  // Warnings are not logged, because the result names each problem once, and the warnings of retries would only repeat it.
  const logger = createLogger(['info', 'warn'].includes(options.logLevel) ? 'error' : options.logLevel);
  const collector = await startCollector(readingOptions(options, store), { store, logger, registry: new Registry() });
  try {
    const isRead = await untilRead(collector, store);
    const inventories = await withTracedIds(collector.status().inventories, store);
    const contacts = await contactNodes(options, mergeFoundNodes(inventories));
    const targets = contacts.map(({ target }) => target);
    const troubles = new Map(contacts.map(({ target, metrics }) => [target.id, metrics]));
    const counts = new Map(contacts.flatMap(({ target, proposals }) => (proposals ? [[target.id, proposals]] : [])));
    const source = { proposals: () => Promise.resolve(counts) };
    // The targets are passed only if all nodes respond, because only then do logs without new lines mean an idle network.
    const monitoring = { targets: () => (contacts.every(({ hasResponded }) => hasResponded) ? targets : []), source };
    const status = isRead ? await refreshPass(store).then(() => readStatus({ store, monitoring })) : null;
    const { nodes } = await readSources({ store, inventories, targets, metrics: () => Promise.resolve(troubles) });
    const [probes] = await readProbes(store);
    return { status, inventories, nodes, probes, unmatched: collector.unmatched };
  } finally {
    await collector.stop();
  }
}

/** These options open no listening port and write no file, because another FTL may be running with the same configuration. */
function readingOptions(options: Options, store: TraceStore): CollectorOptions {
  const logs = options.logs.filter((pattern) => pattern !== '-');
  const plan = collectorPlan(
    { ...options, logs, beats: '', otlp: [], inbox: false, contents: [], from: 'beginning' },
    store,
  );
  const { deadLetters: _deadLetters, lines: _lines, verification: _verification, ...reading } = plan.options;
  return reading;
}

async function untilRead(collector: RunningCollector, store: TraceStore): Promise<boolean> {
  const startedAt = Date.now();
  let readAt: number | null = null;
  while (Date.now() - startedAt < READ_MS) {
    const { isRead, caughtUp, inventories, added } = collector.status();
    // Wait only for the records that were read by this time, because the queue is never empty on a busy network.
    readAt ??= isRead ? Date.now() : null;
    const isEmpty = caughtUp && added === 0 && inventories.every(({ nodes }) => nodes.length === 0);
    if (readAt !== null && (isEmpty || (await isStored(store, readAt)))) {
      return true;
    }
    await sleep(POLL_MS);
  }
  return false;
}

/** A heartbeat is stored after all records before it, and shows that the verdict is current. */
async function isStored(store: TraceStore, until: number): Promise<boolean> {
  const heartbeat = joinHeartbeats((await store.checkpoints(HEARTBEAT_PREFIX)).values(), Date.now());
  return heartbeat !== null && heartbeat.until >= until && (await readLag(store)) === null;
}
