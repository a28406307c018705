import type { Logger } from 'pino';
import { Registry } from 'prom-client';
import type { Options } from '#app/config/options.ts';
import { hasSources } from '#app/config/options/collectorOptions.ts';
import { STEP_PATIENCE_MS } from '#base/round.ts';
import type { Pause } from '#collector/deliver/pause.ts';
import { createBacklogMetrics } from '#server/health/backlogMetrics.ts';
import type { NetworkServerOptions } from '#server/options.ts';
import type { Warning } from '#server/http/warnings.ts';
import { StoreError } from '#store/errors.ts';
import { olderFormatText } from '#store/olderFormat.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { collectorPlan, deadLetterPath } from './collecting/collectorOptions.ts';
import { watchMasks } from './collecting/maskWarnings.ts';
import { MovableCollector } from './collecting/movableCollector.ts';
import { openRound } from './collecting/networkRound.ts';
import { evidenceExport } from './evidence/evidenceExport.ts';
import { type OtlpExport, startOtlpExport } from './opentelemetry/otlpExport.ts';
import { startEarlierStoresUpkeep } from './recreation/earlierStores.ts';
import { RecreationWatch } from './recreation/recreationWatch.ts';
import { monitoringOptions } from './serving/monitoringOptions.ts';
import { readRuleFile } from './serving/ruleFile.ts';
import {
  isReadOnlyFile,
  isSharedStore,
  openConfiguredStore,
  sqliteFileOf,
  storeAccess,
  storeFolder,
} from './store/configuredStore.ts';
import { CopyWatch } from './store/copyWatch.ts';
import { derivationSocketOf } from './store/derivationSocket.ts';
import { startFileRetention } from './store/fileRetention.ts';
import { useFolder } from './store/folderLock.ts';
import { IncidentKeeper } from './store/incidentKeeper.ts';
import { ledgerOptions, ledgerPlace } from './store/ledgerOptions.ts';
import { keepsLines, linesPath } from './store/rawLogs.ts';
import { retentionOptions } from './store/retentionOptions.ts';
import { StoreUpkeep } from './store/storeUpkeep.ts';
import { verifyStore } from './store/storeVerification.ts';
import { verifierPath } from './store/verifierPath.ts';
import { watchStore } from './store/storeWatch.ts';
import { watchReplicas } from './store/watchReplicas.ts';
import { NetworkIndexThread } from './threads/networkIndexThread.ts';
import type { MovableWork } from './threads/threads.ts';
import { createProbeMetrics } from '#server/health/probeMetrics.ts';
import { createVerificationMetrics } from '#server/health/verificationMetrics.ts';

/**
 * How often to poll a shared store that had no work. Each process summarises its own records, so a poll finds only what another process has
 * left behind or cannot keep up with.
 */
const SHARED_POLL_MS = 5000;

/** Whether a process collects, serves, or both, as `ftl start` does. */
export interface Roles {
  readonly collect: boolean;
  readonly serve: boolean;
  /** Set if the process also runs the nodes that it pulls blocks from. */
  readonly deliverPause?: Pause | undefined;
}

/** The store of one network, with its collector if it has one. */
export interface RunningNetwork {
  readonly store: TraceStore;
  readonly collector: MovableCollector | null;
  /** The metrics of collecting and summarising. */
  readonly registry: Registry;
  /** The work that can move to worker threads. Null for a read-only or in-memory store, which a second connection cannot write to. */
  readonly work: MovableWork | null;
  /** Why the collector cannot write to the store; null while it can. */
  readonly storeFailure: () => unknown;
  /** Problems that do not keep the network from being collected and served. */
  readonly warnings: () => readonly Warning[];
  /** Resolves when the store also holds an earlier network, which `separateNetworks` should move out of it. */
  readonly recreated: Promise<void>;
  /** @throws ConfigError */
  serverOptions(): NetworkServerOptions;
  stopCollecting(): Promise<void>;
  /** Closes the store. Call it last. */
  close(): Promise<void>;
}

/** @param name label of all metrics of this network; null for the unnamed network */
export async function startNetwork(
  {
    name,
    options,
    staysMixed = false,
  }: { readonly name: string | null; readonly options: Options; readonly staysMixed?: boolean },
  roles: Roles,
  logger: Logger,
): Promise<RunningNetwork> {
  const isReadOnly = isReadOnlyFile(options);
  const collects = roles.collect && !isReadOnly;
  if (roles.collect && isReadOnly && hasSources(options)) {
    throw new StoreError('read_only', `${sqliteFileOf(options)} is read-only, so FTL cannot collect into it.`);
  }
  const retention = retentionOptions(options);
  const isFile = (sqliteFileOf(options) ?? ':memory:') !== ':memory:';
  const hasFolder = isFile ? !isReadOnly : isSharedStore(options) && (roles.serve || keepsLines(options));
  using starting = new DisposableStack();
  starting.use(hasFolder ? useFolder(storeFolder(options)) : null);
  let collector: MovableCollector | null = null;
  const copy = new CopyWatch();
  const store = await openConfiguredStore(options, {
    readOnly: isReadOnly,
    onReopened: () => collector?.restart(),
    onOlderFormat(older) {
      logger.warn(olderFormatText(older));
      copy.opened(older);
    },
  });
  const registry = new Registry();
  registry.setDefaultLabels(name === null ? {} : { network: name });
  if (!roles.serve) {
    // These metrics are needed here only without a server, because a server creates them for each network.
    createBacklogMetrics(registry, store);
    createProbeMetrics(registry, store);
    createVerificationMetrics(registry, store);
  }
  let written = 0;
  const onWritten = (count: number): void => void (written += count);
  const incidents = new IncidentKeeper(store, logger, isReadOnly ? null : linesPath(options));
  const { round, close: closeRound } = openRound(options, { collects, serves: roles.serve }, logger);
  const place = { ...ledgerPlace(options), isServer: roles.serve };
  // Another thread would make its own copy of an older store.
  const thread = copy.isCopy ? undefined : new NetworkIndexThread({ store: storeAccess(options), place }, logger);
  let upkeep: StoreUpkeep | null = null;
  let otlpExport: OtlpExport | null = null;
  let endVerification: (() => Promise<void>) | null = null;
  try {
    // Start the export before the collector, so that every collected transaction is sent.
    otlpExport = collects ? await startOtlpExport(options, name, { store, logger, registry }) : null;
    const plan = collects ? collectorPlan(options, store, roles.deliverPause) : null;
    if (!isReadOnly) {
      const when = isSharedStore(options) ? { pollMs: SHARED_POLL_MS } : { once: !collects };
      upkeep = new StoreUpkeep(
        { ...retention, ...when },
        { store, round, logger, registry, ledgers: { ...ledgerPlace(options), thread }, incidents, onWritten },
      );
      const { summaries } = upkeep;
      collector =
        plan && (await MovableCollector.start(plan, { store, round, logger, summaries, onWritten }, registry));
      endVerification =
        plan === null && !copy.isCopy ? verifyStore(verifierPath(options), { store, summaries, logger }) : null;
    }
  } catch (error) {
    closeRound();
    await upkeep?.stop();
    await otlpExport?.stop();
    await thread?.close();
    await store.close();
    throw error;
  }
  const storeFailure = (): unknown =>
    collector?.failure ??
    (collects && isReadOnlyFile(options) ? new StoreError('read_only', 'the store has become read-only') : null);
  // Only a server derives incidents. A store may have many collectors, and each would have to read all transactions.
  if (roles.serve) {
    incidents.start(isReadOnly ? null : derivationSocketOf(options));
  }
  const masks = watchMasks(options, store, logger);
  // Networks are not separated when reading standard input, because separation restarts the collector, which cannot resume that input.
  const canSeparate = collects && hasSources(options) && isFile && !options.logs.includes('-') && !staysMixed;
  const recreation = new RecreationWatch(store, logger, canSeparate);
  const rules = { ...retention, masks: options.contentsMask };
  const endEarlierUpkeep =
    isFile && !isReadOnly ? startEarlierStoresUpkeep(sqliteFileOf(options)!, rules, logger) : null;
  const files = { deadLetters: deadLetterPath(options), lines: linesPath(options), keepMs: retention.keepMs };
  const endFileRetention = isReadOnly ? null : startFileRetention(files, { store, incidents, logger });
  const replicas = watchReplicas(options, roles.serve, store, logger);
  const warnings = () => [
    ...(otlpExport?.warnings() ?? []),
    ...masks.warnings(),
    ...recreation.warnings(),
    ...copy.warnings(),
    ...(replicas?.warnings() ?? []),
  ];
  const endWatch = sqliteFileOf(options) === null ? () => {} : watchStore(store, logger);
  const work: MovableWork = {
    takeWritten() {
      const count = written;
      written = 0;
      return count;
    },
    async moveTo(workers) {
      const access = storeAccess(options);
      if (upkeep?.isMoved === false) {
        await upkeep.moveTo(workers.summary(), access);
      }
      // Without a server, the collector has the main thread to itself, so moving it gains nothing.
      if (roles.serve && collector?.isMovable === true) {
        await collector.moveTo(workers.collector(), access);
      }
    },
    async moveBack() {
      await collector?.moveBack();
      await upkeep?.moveBack();
    },
  };
  const folderLock = starting.move();
  return {
    store,
    collector,
    registry,
    work: isReadOnly || sqliteFileOf(options) === ':memory:' ? null : work,
    storeFailure,
    warnings,
    recreated: recreation.due,
    serverOptions: () => ({
      round,
      storeFailure,
      networkWarnings: warnings,
      monitoring: { ...monitoringOptions(options, logger, name), succession: recreation, replica: replicas?.id },
      replicas: replicas ?? undefined,
      rules: options.rules === '' ? [] : readRuleFile(options.rules),
      ledgers: { ...ledgerOptions(options), isServer: true, thread },
      // Each worker would make its own copy of an older store.
      storeFile: isFile && !copy.isCopy ? sqliteFileOf(options)! : undefined,
      evidence: evidenceExport(options, logger, store),
      rawLogs: keepsLines(options) ? { path: linesPath(options), ignoresMasks: options.rawLogs === 'on' } : undefined,
      metricsRegistry: registry,
    }),
    async stopCollecting() {
      closeRound();
      endWatch();
      endFileRetention?.();
      masks.stop();
      recreation.stop();
      incidents.stop();
      try {
        if (collector !== null) {
          // Nobody can ask for a round afterwards, so the last lines would be missing until the next start.
          round.begin();
          await round.request({ patienceMs: STEP_PATIENCE_MS });
        }
        await collector?.stop();
      } finally {
        await endVerification?.();
        await replicas?.stop();
        await endEarlierUpkeep?.();
        await upkeep?.stop();
        await otlpExport?.stop();
      }
    },
    async close() {
      await thread?.close();
      await store.close().finally(() => folderLock.dispose());
    },
  };
}
