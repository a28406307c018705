import { setImmediate } from 'node:timers/promises';
import { memoised } from '#base/memoised.ts';
import { withNormalPriority } from '#base/priority.ts';
import { endOfPause } from '#base/ticks.ts';
import { readLag } from '#trace/lag.ts';
import type { Network } from '#trace/topology/network.ts';
import type { Lag } from '#trace/lagSchema.ts';
import { HEARTBEAT_PREFIX, joinHeartbeats } from '#trace/checkpoints/heartbeats.ts';
import { readRetentionMark } from '#trace/checkpoints/retentionMark.ts';
import { LOG_END_PREFIX, readLogEnds } from '#trace/checkpoints/logEnds.ts';
import { readMetrics, type StoredChunk } from '#trace/checkpoints/metricHistory.ts';
import type { Point } from '#trace/record/points.ts';
import type { Changes } from '#trace/reader.ts';
import { BackfillFilter } from '#trace/history/backfillFilter.ts';
import { findFaults } from '../deriveIncidents.ts';
import { isoOf } from '../../signals/time.ts';
import { type IncidentEvidence, reportsExpiry } from '../../signals/evidence.ts';
import { isOnlyReported, type TroubledTransaction } from '../../signals/troubledTransaction.ts';
import type { IncidentReport } from '../../basics/incident.ts';
import { IncidentHistory } from '../stored/incidentHistory.ts';
import type { WholeIncidentSource } from '../stored/incidentStore.ts';
import { type IncidentTable, incidentTableOf } from '../stored/incidentTable.ts';
import { periodOf } from '../stored/storedIncident.ts';
import { DerivationWatch } from './derivationWatch.ts';
import { EvidenceWindow, WINDOW_MS } from './evidenceWindow.ts';
import { type Derive, Horizon, type Look } from './horizon.ts';
import type { GrowingEvidence } from './recentEvidence.ts';
import { ageMessageCaches } from '../../basics/messageCache.ts';
import { LedgerChanges } from './ledgerChanges.ts';
import { Lull, type LookAtPresent } from './lull.ts';
import { NearbyBlocks } from './nearbyBlocks.ts';
import { Successes } from './successes.ts';
import { timeOf, TroubledTransactions } from './troubledTransactions.ts';
import { blocksForProofs } from '../../observations/ofMisbehaviour/proofs.ts';

const NO_REPORT: IncidentReport = { at: null, isLive: false, incidents: [], affected: new Map() };

/** After more changes than this, a new search is faster than applying the changes one by one. */
const MAX_CHANGES = 200_000;
const CHANGES_AT_ONCE = 1000;
/** An answer from the store may lead to a further question, so the derivation is repeated up to this many times. */
const MAX_ROUNDS = 4;
/** While a collector runs, a report is reused for this many times its computation time, so that it takes little CPU from the collector. */
const PAUSE_FACTOR = 50;
const MAX_PAUSE_MS = 4000;
/** With very many troubled transactions, the pause may be longer: up to 10 s. */
const PAUSE_MS_PER_TRANSACTION = 0.1;

/** What the store held at one read. */
interface StoreState {
  readonly all: GrowingEvidence;
  /** Grows when another process changes a stored incident. */
  readonly stored: number;
  readonly heartbeat: ReturnType<typeof joinHeartbeats>;
  readonly lag: Lag | null;
  readonly logEnds: IncidentEvidence['logEnds'];
  readonly metrics: readonly StoredChunk[];
  readonly newMetricsSince: number;
  readonly keptSince: number;
  /** The time of the latest record. */
  readonly seen: number;
  readonly readAt: number;
}

/** Derives and stores the incidents of a store, and reads only what has changed since the last time. */
export class IncidentReader {
  onFailedCheck?: (check: string, error: unknown) => void;
  readonly #store: WholeIncidentSource;
  readonly #now: () => number;
  readonly #transactions: TroubledTransactions;
  readonly #blocks: NearbyBlocks;
  readonly #successes: Successes;
  readonly #changes: LedgerChanges;
  readonly #history: IncidentHistory;
  readonly #backfill: BackfillFilter;
  readonly #horizon = new Horizon();
  /** Null while all evidence that was loaded is still in memory. */
  #window: EvidenceWindow | null = null;
  /** Null while an incident is open or may still change. */
  #lull: Lull | null = null;
  #loadedAt = Infinity;
  #metrics: readonly StoredChunk[] = [];
  #needsCertificates = false;
  #revision: number | null = null;
  #oldest = -Infinity;
  #last: { readonly report: IncidentReport; readonly inputs: readonly unknown[]; readonly until: number } | null = null;
  #reading: Promise<IncidentReport> | null = null;

  constructor(store: WholeIncidentSource, now: () => number = Date.now, table?: IncidentTable) {
    this.#store = store;
    this.#now = now;
    this.#transactions = new TroubledTransactions(store);
    this.#blocks = new NearbyBlocks(store);
    this.#successes = new Successes(store);
    this.#changes = new LedgerChanges(store);
    this.#backfill = new BackfillFilter(store, now);
    this.#history = new IncidentHistory(store, now, table);
  }

  read(): Promise<IncidentReport> {
    if (this.#last?.report.isLive === true && this.#now() < this.#last.until) {
      return Promise.resolve(this.#last.report);
    }
    return this.#readNow();
  }

  /**
   * Unlike `read`, covers all evidence that was stored before the call, and stores every change of the incidents at once. Null during a
   * backfill, whose old transactions this reader leaves out until its end.
   */
  async readLatest(): Promise<IncidentReport | null> {
    // A derivation that is under way may have missed the latest evidence.
    await this.#reading?.catch(() => {});
    this.#history.table.expedite();
    const report = await this.#readNow();
    return this.#backfill.isFiltering ? null : report;
  }

  #readNow(): Promise<IncidentReport> {
    this.#reading ??= withNormalPriority(async () => this.#derive())
      .then(async (report) => {
        // Store each ID before any client sees it.
        await this.#history.table.save();
        report.failedChecks?.forEach((error, check) => this.onFailedCheck?.(check, error));
        return report;
      })
      .catch((error: unknown) => {
        // Reload everything next time, because the changes may have been applied only in part.
        this.#revision = null;
        throw error;
      })
      .finally(() => (this.#reading = null));
    return this.#reading;
  }

  async #derive(): Promise<IncidentReport> {
    const state = await this.#readState();
    const { all, stored, heartbeat, lag, metrics, keptSince, seen, readAt } = state;
    // These inputs stay the same while the network works as usual. The others change all the time.
    const rare = [stored, all.network, all.transactions, keptSince, !lag, heartbeat?.since, sourcesOf(state)];
    const inputs = [...rare, this.#revision, metrics, seen, heartbeat?.until];
    const [last, lull] = [this.#last, this.#lull];
    const isSame = (input: unknown, index: number) => input === last?.inputs[index];
    if (last !== null && inputs.every(isSame)) {
      return last.report;
    }
    const callsSince = this.#transactions.takeChangedSince();
    const present = heartbeat && { at: heartbeat.until, nodes: all.nodes, callsSince };
    const report =
      last && lull && present && rare.every(isSame) && (await lull.lasts(present, this.#lookAtPresent(state)))
        ? { ...last.report, at: isoOf(present.at) }
        : await this.#deriveAll(state, Math.min(state.newMetricsSince, callsSince));
    if (report === null) {
      this.#revision = null;
      return this.#derive();
    }
    const now = this.#now();
    const maxPause = Math.max(MAX_PAUSE_MS, PAUSE_MS_PER_TRANSACTION * all.transactions.length);
    this.#last = { report, inputs, until: endOfPause(Math.min(maxPause, PAUSE_FACTOR * (now - readAt)), now) };
    return report;
  }

  async #readState(): Promise<StoreState> {
    const store = this.#store;
    const readAt = this.#now();
    // Load the stored incidents first, so that our evidence is at least as new as the evidence of the process that stored them.
    const stored = await this.#history.table.load();
    // Read the heartbeat first, so that everything before it is already in the store.
    const heartbeat = joinHeartbeats((await store.checkpoints(HEARTBEAT_PREFIX)).values(), readAt);
    const lag = await readLag(store, readAt);
    ageMessageCaches();
    await this.#follow();
    const [network, nodes, transactions] = await Promise.all([
      store.network(),
      store.nodes(),
      this.#transactions.list(),
    ]);
    const probedAt = network.factsAt('probe.event').at(-1)?.record['@timestamp'];
    const times = [...nodes.map(({ lastSeenAt }) => lastSeenAt), network.events.at(-1)?.to, probedAt];
    const logEnds = readLogEnds(await store.checkpoints(LOG_END_PREFIX));
    const seen = Math.max(...logEnds.values(), ...times.map((time) => (time ? Date.parse(time) : -Infinity)));
    // Records before the retention mark may exist: they may have been imported since, and Elasticsearch deletes them late.
    const firstEvent = Date.parse(network.events[0]?.from ?? '') || Infinity;
    const keptSince = Math.min(await readRetentionMark(store), this.#oldest, firstEvent);
    const metrics = await readMetrics(store, this.#metrics);
    const newMetricsSince = metrics.find((chunk) => !this.#metrics.includes(chunk))?.from ?? Infinity;
    this.#horizon.noteChange(newMetricsSince);
    this.#metrics = metrics;
    const all = { network, nodes, transactions };
    return { all, stored, heartbeat, lag, logEnds, metrics, newMetricsSince, keptSince, seen, readAt };
  }

  /** Null if the evidence must be loaded again. @param changedSince the earliest time whose calls or metrics have changed */
  async #deriveAll(state: StoreState, changedSince: number): Promise<IncidentReport | null> {
    const { all, lag, keptSince } = state;
    this.#lull = null;
    this.#successes.takeAwaited();
    const watch = new DerivationWatch();
    const derive: Derive = async (part) => {
      const problems = problemTimes(
        part.network,
        part.transactions.filter((one) => !isOnlyReported(one)),
      );
      const blocks = await this.#blocks.read(
        all.nodes,
        this.#window?.problemsOf(problems) ?? problems,
        blocksForProofs(part.network),
      );
      const evidence = await this.#evidenceOf(state, part, blocks);
      const report = evidence.at === -Infinity ? NO_REPORT : await this.#withAnswers(evidence, watch.derive);
      return { evidence, report };
    };
    const unlimited = await this.#horizon.look(all, derive);
    const look = this.#window === null ? unlimited : this.#window.limit(all, unlimited, changedSince);
    if (look === null) {
      return null;
    }
    const evidence = { ...look.evidence, network: all.network, transactions: all.transactions };
    const limitedSince = this.#transactions.readSince;
    const readSince = Math.max(keptSince, this.#oldest, limitedSince);
    const report = await this.#history.advance({ ...look, evidence, lag, keptSince, readSince, limitedSince });
    await this.#moveWindow(all, look, derive);
    if (report.isLive && lag === null && report.failedChecks === undefined) {
      const faults = [...watch.groups, ...report.incidents.map(periodOf)];
      const derived = { all, at: evidence.at, faults, asked: watch.asked, successes: this.#successes };
      this.#lull = await Lull.after(derived, this.#lookAtPresent(state));
    }
    return report;
  }

  #lookAtPresent(state: StoreState): LookAtPresent {
    return async (part) => {
      const blocks = await this.#blocks.readLatest(state.all.nodes);
      return this.#withAnswers(await this.#evidenceOf(state, part, blocks), findFaults);
    };
  }

  async #evidenceOf(
    { all, heartbeat, lag, logEnds, metrics, seen, readAt }: StoreState,
    part: GrowingEvidence,
    blocks: IncidentEvidence['blocks'],
  ): Promise<IncidentEvidence> {
    const requested = [...blocks.values()].map((works) => works.at(-1)?.requestedAt ?? -Infinity);
    const last = all.transactions.findLast((one) => !isOnlyReported(one));
    this.#needsCertificates ||= hasRevocations(part.network) || reportsExpiry(part.network, part.transactions);
    return {
      ...part,
      certificates: this.#needsCertificates ? await this.#store.certificates() : [],
      ledgerChanges: await this.#changes.read(part),
      logEnds,
      metrics,
      blocks,
      traffic: this.#transactions.traffic,
      firstSuccess: this.#successes.first,
      // Prefer the collector's time, because a node's clock may be fast.
      at: heartbeat?.until ?? Math.max(seen, ...requested, last?.at ?? -Infinity),
      readAt,
      followedSince: heartbeat?.since ?? null,
      isBehind: lag !== null,
    };
  }

  /** Forgets old evidence. If that changes an incident, the next derivation loads the evidence again. */
  async #moveWindow(all: GrowingEvidence, look: Look, derive: Derive): Promise<void> {
    const { evidence, report } = look;
    // The incidents that end before the window must be complete, because they are not derived again.
    const isComplete = evidence.isBehind !== true && report.failedChecks === undefined && !this.#backfill.isFiltering;
    if (!report.isLive || !isComplete || evidence.at < (this.#window?.nextMoveAt ?? this.#loadedAt + WINDOW_MS)) {
      return;
    }
    const window = new EvidenceWindow(all, look);
    this.#window = window;
    this.#transactions.keepOnly(window.includes, window.border);
    this.#successes.keepOnly(window.includes);
    const trial = await this.#horizon.look({ ...all, transactions: await this.#transactions.list() }, derive);
    if (!window.agrees(look, trial)) {
      this.#revision = null;
    }
  }

  async #withAnswers<T>(evidence: IncidentEvidence, derive: (evidence: IncidentEvidence) => T): Promise<T> {
    let result = derive(evidence);
    for (let round = 0; round < MAX_ROUNDS && (await this.#successes.ask()); round++) {
      result = derive(evidence);
    }
    return result;
  }

  async #follow(): Promise<void> {
    const store = this.#store;
    const isFilled = await this.#backfill.takeEnd();
    const newest = await store.revision();
    const [first] = (await store.traces({ order: 'asc', limit: 1, from: '1971-01-01T00:00:00Z' })).items;
    const oldest = first?.startedAt ? Date.parse(first.startedAt) : Infinity;
    if (oldest > this.#oldest) {
      // Retention has deleted records.
      this.#transactions.dropBefore(oldest);
      this.#blocks.dropBefore(oldest);
      [this.#lull, this.#last] = [null, null];
      this.#horizon.noteChange();
    }
    this.#oldest = oldest;
    if (isFilled || this.#revision === null || newest < this.#revision || newest - this.#revision > MAX_CHANGES) {
      if (newest < (this.#revision ?? 0)) {
        // The store was replaced.
        this.#transactions.traffic.clear();
      }
      [this.#window, this.#lull, this.#last, this.#loadedAt] = [null, null, null, this.#now()];
      this.#successes.clear();
      this.#horizon.noteChange();
      await this.#transactions.load(Array.from(this.#history.table.all.values(), ({ incident }) => periodOf(incident)));
      await this.#blocks.load();
      this.#revision = newest;
    }
    while (this.#revision < newest) {
      const { revision, traces, blocks }: Changes = await this.#backfill.recent(this.#revision, CHANGES_AT_ONCE);
      this.#transactions.update(traces);
      traces.forEach((summary) => this.#horizon.noteChange(timeOf(summary)));
      this.#blocks.update(blocks);
      this.#lull?.noteBlocks(blocks);
      this.#successes.update(traces);
      if (revision <= this.#revision) {
        break;
      }
      this.#revision = revision;
      if (revision < newest) {
        await setImmediate();
      }
    }
  }
}

export const incidentReaderOf = memoised(
  (store: WholeIncidentSource) => new IncidentReader(store, Date.now, incidentTableOf(store)),
);

/** Changes when a node, a log or a node's metrics appear, because these may give old evidence a new meaning. */
const sourcesOf = ({ all: { nodes }, metrics }: StoreState): string =>
  JSON.stringify([
    nodes.map(({ id, firstSeenAt, channels }) => [id, firstSeenAt, channels.length]),
    metrics.reduce((sum, chunk) => sum + chunk.nodes, 0),
  ]);

const hasRevocations = ({ facts }: Network): boolean =>
  facts.some(({ record }) => record.ftl.config?.organizations.some(({ revoked }) => revoked !== undefined));

const NEAR_PROBLEMS = new Set<Point>([
  'node.event',
  'container.event',
  'probe.event',
  'node.start',
  'channel.config',
  'consensus.misbehaviour',
]);

function problemTimes({ facts }: Network, transactions: readonly TroubledTransaction[]): number[] {
  const reported = facts.filter(({ record }) => NEAR_PROBLEMS.has(record.ftl.point));
  // Leave out invalid and rejected transactions, because they say nothing about the work of nodes.
  const slow = transactions.filter(({ summary }) => summary.state !== 'invalid' && summary.state !== 'rejected');
  return [...reported.map(({ record }) => Date.parse(record['@timestamp'])), ...slow.map(({ at }) => at)];
}
