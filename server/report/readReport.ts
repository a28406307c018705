import { DAY_MS } from '#base/timeUnits.ts';
import { isFaultOf } from '#diagnosis/incidents/isFaultOf.ts';
import { compareLedgers } from '#diagnosis/ledgers/compareLedgers.ts';
import type { LedgerComparison } from '#diagnosis/ledgers/ledgerComparison.ts';
import { MAX_PAUSE_MS, type Timeline, timesIn } from './availability.ts';
import { daysIn, inIso, lengthOf, type Period, periodBefore } from '#diagnosis/report/period.ts';
import { type PeriodReport, UNSEEN_REASONS } from '#diagnosis/report/periodReport.ts';
import type { UserStore } from '#store/traceStore.ts';
import { countOf } from '#trace/figures.ts';
import type { Statistics } from '#trace/statistics.ts';
import { signerGroups } from '../dashboard/genesis.ts';
import { given } from '../http/given.ts';
import { type AppendixSources, readAppendix } from './readAppendix.ts';
import { type Basis, readBasis, readPeriod, trafficOf } from './readPeriod.ts';
import type { AssetsQuestion, ReportedAssets } from './reportedAssets.ts';
import { reportedChanges } from './reportedChanges.ts';
import { incidentsIn } from './reportedIncidents.ts';
import { reportedRollouts } from './reportedRollouts.ts';
import { type ReportQuery, type ReportRequest, resolveQuery } from './reportQuery.ts';
import { isDuring } from './selection.ts';

const MAX_UNSEEN_PERIODS = 20;
const EQUAL_SLICES = 48;
const WORST_FIRST: readonly LedgerComparison['state'][] = ['different', 'unknown', 'partly_known', 'same'];

interface ReportSources extends AppendixSources {
  readonly version: string;
  /** What the other sources quote. Defaults to `none`. */
  readonly quotes?: PeriodReport['quotes'];
  readonly readDashboard: (request: ReportRequest) => Promise<PeriodReport['dashboard']>;
  /** Undefined if the user can see no contents. */
  readonly readAssets?: ((question: AssetsQuestion) => Promise<ReportedAssets>) | undefined;
}

/** The one computation behind the page, the API and `ftl report`. @throws ApiProblem `invalid_request` */
export async function readReport(sources: ReportSources, query: ReportQuery, now = Date.now()): Promise<PeriodReport> {
  const { store, version, quotes = 'none' } = sources;
  const request = await resolveQuery(store, query, now);
  const { period, channel, organization, timeZone, language, target } = request;
  const basis = await readBasis(store);
  const { figures, ordering, commits, byChannel, incidents, statistics } = await readPeriod(store, basis, request);
  const earlier = { from: Math.max(0, periodBefore(period, timeZone).from), to: period.from };
  const ledgers = await compareLedgers(store, channel);
  const { visibility } = store;
  return {
    madeAt: new Date(now).toISOString(),
    version,
    language,
    timeZone,
    target,
    maxPauseMs: MAX_PAUSE_MS,
    channel: channel ?? null,
    organization: organization ?? null,
    limitedTo: visibility === undefined ? null : [...(visibility.organizations ?? []), ...(visibility.channels ?? [])],
    quotes,
    period: figures,
    before: (await readPeriod(store, basis, { ...request, period: earlier })).figures,
    slices: slicesOf(period, timeZone).map((slice) =>
      Object.assign(inIso(slice), timesIn(ordering, slice), { commits: timesIn(commits, slice) }),
    ),
    channels: await byChannel(),
    unseen: unseenOf(commits),
    organizations: await organizationsOf(store, basis, statistics, request),
    incidents,
    ...(await reportedChanges(store, basis.diagnosis.incidents, request)),
    nodeChanges: await reportedRollouts(store, basis.diagnosis.incidents, request),
    ledgers: ledgers.map(ledgerOf).toSorted((a, b) => WORST_FIRST.indexOf(a.state) - WORST_FIRST.indexOf(b.state)),
    ...lackingOf(basis, request),
    dashboard: await sources.readDashboard(request),
    // An organisation's report has no assets, because an account need not belong to an organisation.
    ...(organization === undefined && (await sources.readAssets?.({ channel, period, language, timeZone }))),
    ...(query.appendix === 'true' && { appendix: await readAppendix(sources, request, statistics, ledgers) }),
  };
}

function slicesOf(period: Period, zone: string): Period[] {
  const length = lengthOf([period]);
  const edge = (n: number) => period.from + Math.round((n * length) / EQUAL_SLICES);
  return length > 6 * DAY_MS && length < 100 * DAY_MS
    ? daysIn(period, zone)
    : Array.from({ length: EQUAL_SLICES }, (_, n) => ({ from: edge(n), to: edge(n + 1) }));
}

const unseenOf = (timeline: Timeline): PeriodReport['unseen'] =>
  UNSEEN_REASONS.map((reason) => {
    const periods = (timeline.get(reason) ?? []).toSorted((a, b) => lengthOf([b]) - lengthOf([a]));
    const longest = periods.slice(0, MAX_UNSEEN_PERIODS).map(inIso);
    return { reason, ms: lengthOf(periods), count: periods.length, longest };
  }).filter(({ count }) => count > 0);

/** A member that started no transaction has a row too, unless the account may not see that member's transactions. */
async function organizationsOf(store: UserStore, { diagnosis }: Basis, statistics: Statistics, request: ReportRequest) {
  const { organization, channel } = request;
  const groups = await signerGroups({ store, statistics, period: { ...inIso(request.period), ...given({ channel }) } });
  const members = (await membersOf(store, request)).filter(
    (msp) => store.visibility?.organizations?.includes(msp) !== false,
  );
  const incidents = incidentsIn(diagnosis, request);
  // The row of unknown creators (null) stays, because their transactions may belong to the report's organisation.
  return [...new Set([...groups.keys(), ...members])]
    .filter((msp) => organization === undefined || msp === organization || msp === null)
    .map((msp) =>
      Object.assign({ msp }, trafficOf(groups.get(msp)), {
        incidents: incidents.filter((one) => msp !== null && isFaultOf(one, msp)).length,
      }),
    )
    .toSorted((a, b) => countOf('decided', b.states) - countOf('decided', a.states));
}

/** Returns the organisations that were members at any time of the period. */
async function membersOf(store: UserStore, request: ReportRequest): Promise<string[]> {
  const channels =
    request.channel === undefined ? (await store.channels()).map((one) => one.channel) : [request.channel];
  const histories = await Promise.all(channels.filter(Boolean).map((channel) => store.channelHistory(channel)));
  return histories
    .flatMap(
      (history) => history?.configs.filter(({ at }, n, all) => isDuring(request, at, all[n + 1]?.at ?? null)) ?? [],
    )
    .flatMap(({ value }) => value.organizations.map(({ msp }) => msp))
    .toSorted();
}

const ledgerOf = ({ channel, state, height, upTo, conflict, peers }: LedgerComparison) => ({
  channel,
  state,
  block: (state === 'different' ? conflict?.block : upTo?.number) ?? null,
  height,
  peers: peers.map(({ id, ledger, progress, lastBlock }) => ({ id, ledger, progress, lastBlock })),
});

const lackingOf = ({ nodes, diagnosis }: Basis, request: ReportRequest) => ({
  nodesWithoutLogs: nodes
    .filter(({ kind, observed }) => !observed && (kind === 'peer' || kind === 'orderer'))
    .map(({ id }) => id),
  recordGaps: nodes.flatMap(({ id, streamBreaks }) =>
    streamBreaks
      .filter(({ since, until }) => isDuring(request, since, until))
      .map(({ kind, since, until }) => ({ node: id, isMissing: kind === 'missing', from: since, to: until })),
  ),
  hasFailedChecks: diagnosis.failedChecks !== undefined,
});
