import type { BehaviourSums, SummedPeriod } from '#trace/behaviour/sums.ts';
import type { Contents } from '#trace/record/contents.ts';
import type { IncidentReport } from '#diagnosis/basics/incident.ts';
import type {
  KeyCounts,
  KeyHistory,
  KeyHistoryQuery,
  KeyListQuery,
  KeyName,
  KeyState,
  ListedKey,
  Position,
} from '#trace/keys/keyHistory.ts';
import type { KeyPolicy } from '#trace/keys/keyPolicy.ts';
import type { BlockGaps } from '#trace/keys/keyReader.ts';
import type { KeyInChannel, KeySet } from '#trace/keys/keySet.ts';
import type { Direction, Provenance } from '#trace/keys/provenance.ts';
import type { Certificate } from '#trace/topology/certificates.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import type { NodeHistories } from '#trace/settings/nodeHistories.ts';
import { NO_SPANS, type SpanList } from '#trace/spans/span.ts';
import type { Trace, TraceSummary } from '#trace/trace.ts';
import type { Visibility } from '#trace/visibility.ts';
import type { Completeness } from '#trace/history/completeness.ts';
import { readCompleteness } from '#trace/history/readCompleteness.ts';
import type { JournalEntry, NewJournalEntry } from '../journal.ts';
import { type ChannelChoices, choicesFor } from '../savedChoices.ts';
import { starterOf } from '#trace/organizationOf.ts';
import { readLag, withoutAmounts } from '#trace/lag.ts';
import type { Lag } from '#trace/lagSchema.ts';
import { HEARTBEAT_PREFIX } from '#trace/checkpoints/heartbeats.ts';
import { hasMasks } from '#trace/checkpoints/maskMarks.ts';
import { readRetentionMark } from '#trace/checkpoints/retentionMark.ts';
import { type ChannelVerification, readVerification } from '#trace/checkpoints/verificationMarks.ts';
import { verificationSeenBy } from '#trace/verification/shownVerification.ts';
import type {
  Activity,
  LoggedPeriod,
  LoggedQuery,
  StateCounts,
  Statistics,
  StatisticsQuery,
} from '#trace/statistics.ts';
import type { BlockDetails, BlockOverview } from '#trace/block.ts';
import type { LimitedIncidentSource } from '#diagnosis/incidents/readIncidents.ts';
import type { ChangeOptions, Changes, ContentsChanges, FindOptions, TraceOptions } from '#trace/reader.ts';
import type {
  ChannelHistory,
  ChannelSummary,
  KnownChannel,
  LeaderTerm,
  NodeSummary,
} from '#trace/topology/summaries.ts';
import type { Page, ThinSample, TraceKey, TraceQuery } from '#trace/search/traceQuery.ts';
import type { JournalStore, TraceStore, UserStore } from '../traceStore.ts';
import { withoutContents, withoutOthers } from './hideRecords.ts';
import { policySettersOf, withoutSetters } from './hideSetters.ts';
import { conflictSeenBy, withoutPhantomKey } from './hideConflicts.ts';
import { traceSeenBy } from './hideTrace.ts';
import { type BlockQuery, VisibleBlocks } from './visibleBlocks.ts';
import { VisibleIncidents } from './visibleIncidents.ts';
import { VisibleNetwork } from './visibleNetwork.ts';
import { VisibleReports } from './visibleReports.ts';
import { HIDDEN_SPANS, spansSeenBy } from './visibleSpans.ts';
import { isOwn, orderersOf, seenBy, type View } from '#trace/search/view.ts';
import type { ProbeState } from '#trace/record/probe.ts';
import { readProbes } from '#trace/checkpoints/probeStates.ts';
import { probesSeenBy } from './visibleProbes.ts';
import { isClientCall } from '#trace/record/clientCall.ts';

type Journal = Pick<JournalStore, 'journal'>;

/** Decides which entries of the journal are about something visible. */
export interface VisibleDecisions {
  /** The entries as the user sees them. Each keeps its number, even if all its content is hidden. */
  shown(entries: readonly JournalEntry[], store: UserStore, whole: Journal): Promise<readonly JournalEntry[]>;
  /** Throws if the entry is about something invisible. */
  check(entry: NewJournalEntry, store: UserStore, whole: Journal): Promise<void>;
}

/** Milliseconds for which the list of orderers is cached. */
const VIEW_MS = 5000;

/**
 * A store that contains only the data that a user with limited visibility may see. All requests of such a user go through it. It accepts
 * journal entries only if their subject is visible.
 */
export class VisibleStore implements LimitedIncidentSource, JournalStore {
  readonly #store: TraceStore;
  readonly visibility: Visibility;
  readonly #decisions: VisibleDecisions;
  readonly #network: VisibleNetwork;
  readonly #blocks: VisibleBlocks;
  readonly #incidents: VisibleIncidents;
  #view: { readonly until: number; readonly view: Promise<View> } | null = null;

  constructor(store: TraceStore, visibility: Visibility, decisions: VisibleDecisions) {
    this.#store = store;
    this.visibility = visibility;
    this.#decisions = decisions;
    const view = () => this.view();
    this.#network = new VisibleNetwork(store, visibility, view);
    this.#blocks = new VisibleBlocks(store, visibility, view);
    this.#incidents = new VisibleIncidents(store, this, visibility);
  }

  /** The view that decides which transactions this store shows. */
  view(): Promise<View> {
    const now = performance.now();
    if (this.#view === null || this.#view.until < now) {
      const view = this.#readView();
      this.#view = { until: now + VIEW_MS, view };
      view.catch(() => (this.#view = null));
    }
    return this.#view.view;
  }

  async #readView(): Promise<View> {
    return { ...this.visibility, orderers: orderersOf(await this.#store.nodes(), this.visibility.organizations) };
  }

  async traces(query: TraceQuery): Promise<Page<TraceSummary>> {
    const view = await this.view();
    const { items, next } = await this.#store.traces({ ...query, view });
    return { items: items.flatMap((trace) => seenBy(view, trace) ?? []), next };
  }

  async countTraces(query: TraceQuery, limit: number): Promise<number> {
    return this.#store.countTraces({ ...query, view: await this.view() }, limit);
  }

  async thinSample(query: TraceQuery, most: number): Promise<ThinSample<TraceSummary> | null> {
    const view = await this.view();
    const sample = (await this.#store.thinSample?.({ ...query, view }, most)) ?? null;
    return sample && { ...sample, items: sample.items.flatMap((trace) => seenBy(view, trace) ?? []) };
  }

  async countStates(query: Pick<TraceQuery, 'from' | 'to'>): Promise<StateCounts> {
    return this.#store.countStates({ ...query, view: await this.view() });
  }

  async find(idOrPrefix: string, options: FindOptions = {}): Promise<readonly TraceKey[]> {
    const { limit = 10 } = options;
    const found: TraceKey[] = [];
    const looked = new Set<string>();
    for (let most = limit; ; most *= 4) {
      const keys = await this.#store.find(idOrPrefix, { ...options, limit: most });
      for (const key of keys) {
        const name = JSON.stringify([key.channel, key.txId]);
        if (!looked.has(name) && found.length < limit && (await this.#seen(key)) !== null) {
          found.push(key);
        }
        looked.add(name);
      }
      if (found.length >= limit || keys.length < most) {
        return found;
      }
    }
  }

  async trace(key: TraceKey, options?: TraceOptions): Promise<Trace | null> {
    const trace = await this.#seen(key, options);
    return trace === null ? null : this.#withoutOthersWrites(trace, options);
  }

  /** The filter that decides which messages of nodes this store shows. */
  reports(): Promise<VisibleReports> {
    return VisibleReports.read(this.#store, this.visibility);
  }

  async records(key: TraceKey): Promise<readonly StoredRecord[]> {
    const trace = await this.#seen(key);
    if (trace === null) {
      return [];
    }
    const hide = this.#isOwn(trace) ? withoutOthers : withoutContents;
    const shownCalls = new Set(trace.application?.calls.map(({ record }) => record));
    const records = (await this.#store.records(key))
      .filter((one) => !isClientCall(one) || shownCalls.has(one.id))
      .map((record) => hide(record, trace.txId));
    return this.visibility.organizations === null ? records : records.map(withoutPhantomKey);
  }

  async spans(key: TraceKey): Promise<SpanList> {
    const trace = await this.#seen(key);
    const found = trace === null ? NO_SPANS : await this.#store.spans(key);
    if (trace === null || found.items.length === 0) {
      return found;
    }
    return this.#isOwn(trace) ? spansSeenBy(this.visibility, this.#store, trace, found) : HIDDEN_SPANS;
  }

  async contents(keys: readonly TraceKey[]): Promise<readonly Contents[]> {
    return (await this.#store.contents(keys)).filter(
      ({ channel, msp = null }) => this.#showsChannel(channel) && isOwn(this.visibility, msp),
    );
  }

  async hasContents(asked?: Visibility): Promise<boolean> {
    const channels = asked?.channels?.filter((channel) => this.#showsChannel(channel)) ?? this.visibility.channels;
    return channels?.length !== 0 && this.#store.hasContents({ ...this.visibility, channels });
  }

  async mayMissProtobuf(): Promise<boolean> {
    return (await this.hasContents()) && this.#store.mayMissProtobuf();
  }

  async contentsChanges(channel: string, cursor: string | null): Promise<ContentsChanges> {
    return this.#showsChannel(channel)
      ? this.#store.contentsChanges(channel, cursor)
      : { cursor: 'hidden', firstBlock: cursor === 'hidden' ? null : 0 };
  }

  async blockGaps(channel: string): Promise<BlockGaps> {
    return this.#showsChannel(channel) ? this.#store.blockGaps(channel) : { lastBlock: 0, gaps: [] };
  }

  #showsChannel(channel: string): boolean {
    return this.visibility.channels?.includes(channel) !== false;
  }

  #isOwn({ creator, participants }: Trace): boolean {
    return isOwn(this.visibility, starterOf({ creator, participants: participants.map(({ id }) => id) }));
  }

  async #seen(key: TraceKey, options?: TraceOptions): Promise<Trace | null> {
    const trace = await this.#store.trace(key, options);
    return trace === null ? null : traceSeenBy(await this.view(), trace);
  }

  async #withoutOthersWrites(trace: Trace, options?: TraceOptions): Promise<Trace> {
    if (this.visibility.organizations === null) {
      return trace;
    }
    const { channel, conflictingWrites = [] } = trace;
    const writers = conflictingWrites.map(({ txId }) => txId);
    const ids = [...new Set([...writers, ...policySettersOf(trace)])];
    const seen = await Promise.all(ids.map((txId) => this.#seen({ channel, txId }, options)));
    const invisible = ids.filter((_, n) => seen[n] === null);
    return conflictSeenBy(withoutSetters(trace, invisible), {
      invisible: invisible.filter((txId) => writers.includes(txId)),
      own: seen.flatMap((writer) => (writer !== null && this.#isOwn(writer) ? writer.txId : [])),
    });
  }

  async keySets(keys: readonly TraceKey[]): Promise<readonly KeySet[]> {
    return this.#store.keySets(keys, await this.view());
  }

  async keys(query: KeyListQuery): Promise<Page<ListedKey>> {
    return this.#store.keys(query, await this.view());
  }

  async keyHistory(query: KeyHistoryQuery): Promise<KeyHistory> {
    return this.#store.keyHistory(query, await this.view());
  }

  async keyState(name: KeyName, before?: Position): Promise<KeyState> {
    return this.#store.keyState(name, before, await this.view());
  }

  async keyPolicies(channel: string, keys: readonly KeyInChannel[], at?: Position): Promise<readonly KeyPolicy[]> {
    return this.#store.keyPolicies(channel, keys, at, await this.view());
  }

  arePurgesIndexed(): Promise<boolean> {
    return this.#store.arePurgesIndexed();
  }

  async keyCounts(name: KeyName): Promise<KeyCounts> {
    return this.#store.keyCounts(name, await this.view());
  }

  async provenance(key: TraceKey, direction: Direction): Promise<Provenance | null> {
    return this.#store.provenance(key, direction, await this.view());
  }

  async changes(revision: number, options?: ChangeOptions): Promise<Changes> {
    const view = await this.view();
    return changesSeenBy(view, await this.#store.changes(revision, options));
  }

  revision(): Promise<number> {
    return this.#store.revision();
  }

  blocks(query: BlockQuery): Promise<Page<BlockOverview>> {
    return this.#blocks.page(query);
  }

  block(channel: string, number: number): Promise<BlockDetails | null> {
    return this.#blocks.one(channel, number);
  }

  nodes(): Promise<readonly NodeSummary[]> {
    return this.#network.nodes();
  }

  nodeHistories(): Promise<NodeHistories> {
    return this.#network.nodeHistories();
  }

  leaders(channel?: string, isOrderingNow?: boolean): Promise<readonly LeaderTerm[]> {
    return this.#network.leaders(channel, isOrderingNow);
  }

  channels(): Promise<readonly KnownChannel[]> {
    return this.#network.channels();
  }

  channelSummaries(): Promise<readonly ChannelSummary[]> {
    return this.#network.channelSummaries();
  }

  channelHistory(channel: string): Promise<ChannelHistory | null> {
    return this.#network.channelHistory(channel);
  }

  encodedFacts(channel: string): Promise<readonly StoredRecord[]> {
    return this.#network.encodedFacts(channel);
  }

  certificates(): Promise<readonly Certificate[]> {
    return this.#network.certificates();
  }

  async behaviourPeriods(): Promise<readonly SummedPeriod[]> {
    return (await this.#store.behaviourPeriods?.()) ?? [];
  }

  async behaviourSums(period: SummedPeriod, withValues: boolean): Promise<BehaviourSums | null> {
    return (await this.#store.behaviourSums?.(period, withValues, await this.view())) ?? null;
  }

  async loggedPeriods(query: LoggedQuery): Promise<readonly LoggedPeriod[]> {
    return this.#store.loggedPeriods({ ...query, view: await this.view() });
  }

  async activity(): Promise<Activity> {
    return this.#store.activity(await this.view());
  }

  async statistics(query: StatisticsQuery): Promise<Statistics> {
    const statistics = await this.#store.statistics({ ...query, view: await this.view() });
    return { ...statistics, edges: await this.#network.withoutClients(statistics.edges) };
  }

  async journal(after: number, options?: { readonly limit?: number }): Promise<readonly JournalEntry[]> {
    return this.#decisions.shown(await this.#store.journal(after, options), this, this.#store);
  }

  async addToJournal(entry: NewJournalEntry, after?: number): Promise<JournalEntry | null> {
    await this.#decisions.check(entry, this, this.#store);
    return this.#store.addToJournal(entry, after);
  }

  /** The saved mappings and fields of lineage that apply to this visibility. `journal` hides their entries. */
  savedChoices(channel: string): Promise<ChannelChoices> {
    return choicesFor(this.#store, this.visibility, channel);
  }

  incidents(): Promise<IncidentReport> {
    return this.#incidents.report();
  }

  heartbeats(): Promise<Map<string, string>> {
    return this.#store.checkpoints(HEARTBEAT_PREFIX);
  }

  async probes(): Promise<ProbeState[]> {
    return (await readProbes(this.#store)).map((state) => probesSeenBy(this.visibility, state));
  }

  retentionMark(): Promise<number> {
    return readRetentionMark(this.#store);
  }

  hasMasks(): Promise<boolean> {
    return hasMasks(this.#store);
  }

  completeness(): Promise<Completeness | null> {
    return readCompleteness(this.#store, this.visibility);
  }

  async verification(): Promise<ChannelVerification[]> {
    return verificationSeenBy(this.visibility, await readVerification(this.#store));
  }

  async lag(): Promise<Lag | null> {
    const lag = await readLag(this.#store);
    return lag && withoutAmounts(lag);
  }
}

/** Removes the changes of hidden transactions and blocks. */
export function changesSeenBy(view: View, { revision, traces, blocks }: Changes): Changes {
  return {
    revision,
    traces: traces.flatMap((trace) => seenBy(view, trace) ?? []),
    blocks: blocks.filter(({ channel }) => view.channels?.includes(channel) !== false),
  };
}
