import type { IncidentReport } from '#diagnosis/basics/incident.ts';
import { withoutNotices } from '#diagnosis/incidents/notices.ts';
import { shownIncidents } from '#diagnosis/incidents/readIncidents.ts';
import { type AvailabilityEvidence, availabilityOf, MAX_PAUSE_MS, type Stall, timelineOf } from './availability.ts';
import { inIso, lengthOf, outside } from '#diagnosis/report/period.ts';
import type { Figures } from '#diagnosis/report/periodReport.ts';
import type { UserStore } from '#store/traceStore.ts';
import { readRetentionMark } from '#trace/checkpoints/retentionMark.ts';
import { completenessOf } from '#trace/history/readCompleteness.ts';
import { isLimited } from '#trace/reader.ts';
import type { GroupFigures } from '#trace/statistics.ts';
import type { NodeSummary } from '#trace/topology/summaries.ts';
import { given } from '../http/given.ts';
import { commitStalls } from './commitStalls.ts';
import { diagnosedUntil, incidentsIn, reportedIncidents } from './reportedIncidents.ts';
import type { ReportRequest } from './reportQuery.ts';
import { readProbes } from '#trace/checkpoints/probeStates.ts';
import { confirmedChannels } from '../topology/confirmedChannels.ts';

/** The data that is the same for every period. */
export interface Basis extends Pick<AvailabilityEvidence, 'keptFrom' | 'readFrom' | 'firstLogAt'> {
  readonly diagnosis: IncidentReport;
  readonly nodes: readonly NodeSummary[];
}

export async function readBasis(store: UserStore): Promise<Basis> {
  const completeness = await completenessOf(store);
  const [diagnosis, nodes] = await Promise.all([shownIncidents(store).then(withoutNotices), store.nodes()]);
  const starts = nodes.flatMap(({ firstSeenAt }) => (firstSeenAt === null ? [] : Date.parse(firstSeenAt)));
  return {
    diagnosis,
    nodes,
    readFrom: completeness === null ? -Infinity : Date.parse(completeness.from),
    keptFrom: await (isLimited(store) ? store.retentionMark() : readRetentionMark(store)),
    // A limited user gets no start, because other organisations' logs are hidden. Earlier time has no logs, so it still counts as unseen.
    firstLogAt: isLimited(store) || starts.length === 0 ? -Infinity : Math.min(...starts),
  };
}

export function trafficOf(group: Pick<GroupFigures, 'states' | 'latency'> | undefined) {
  const { p50 = null, p95 = null, rankError } = group?.latency.total ?? {};
  return { states: group?.states ?? {}, p50Us: p50, p95Us: p95, isSampled: rankError !== undefined };
}

export async function readPeriod(store: UserStore, basis: Basis, request: ReportRequest) {
  const { period, channel, organization, now } = request;
  const { diagnosis } = basis;
  const statistics = await store.statistics({
    ...inIso(period),
    ...given({ channel }),
    by: ['organization', 'finding'],
  });
  // Transactions just outside the period show whether logs cover its start and its end.
  const around = inIso({ from: Math.max(0, period.from - MAX_PAUSE_MS), to: period.to + MAX_PAUSE_MS });
  const probes = await readProbes(store);
  const channels = channel === undefined ? await confirmedChannels(store) : [channel];
  // A probe says nothing about other channels, so a time counts only if it is covered on all channels of the report.
  const probed = (what: 'covered' | 'ordered', names = channels) => {
    const all = probes.flatMap((state) => Object.entries(state[what] ?? {}));
    const of = (name: string) =>
      all.flatMap(([key, own]) => (key === name ? own.map(([from, to]) => ({ from, to })) : []));
    const gaps = names.flatMap((name) => outside(of(name), period));
    return names.length === 0 ? [] : outside(gaps, period);
  };
  const stalls: Stall[] = [];
  for (const incident of incidentsIn(diagnosis, request)) {
    stalls.push(...(await commitStalls(store, diagnosis, incident)));
  }
  const evidenceOf = async (name: string | undefined) => {
    const scope = given({ channel: name });
    const logged = await store.loggedPeriods({ ...around, ...scope, maxPauseUs: MAX_PAUSE_MS * 1000 });
    return {
      ordered: probed('ordered', name === undefined ? channels : [name]),
      ...basis,
      now,
      logged: logged.map(({ first, last }) => ({ from: Math.ceil(first / 1000), to: Math.floor(last / 1000) })),
      incidents: incidentsIn(diagnosis, { ...request, ...scope }),
      stalls: stalls.filter((one) => one.channel === (name ?? one.channel)),
      diagnosedUntil: diagnosedUntil(diagnosis),
    };
  };
  const evidence = await evidenceOf(channel);
  const [ordering, commits] = [timelineOf(period, { ...evidence, stalls: [] }), timelineOf(period, evidence)];
  const judge = (timeline: typeof commits): Figures['availability'] => {
    const figure = availabilityOf(timeline, period, request.target);
    return figure.result === 'met' && diagnosis.failedChecks !== undefined ? { ...figure, result: 'unknown' } : figure;
  };
  const ofChannel = async (name: string) => ({ channel: name, ...judge(timelineOf(period, await evidenceOf(name))) });
  const byChannel = async () =>
    (await Promise.all(channels.filter(Boolean).map(ofChannel))).toSorted((a, b) => b.unavailableMs - a.unavailableMs);
  const incidents = await reportedIncidents(store, diagnosis, request, evidence.stalls);
  const startedBy = (id: string | null) => statistics.breakdown?.organization?.find(({ msp }) => msp === id);
  const figures: Figures = {
    ...inIso(period),
    ...trafficOf(organization === undefined ? statistics : startedBy(organization)),
    withoutCreator: startedBy(null)?.states ?? {},
    availability: judge(ordering),
    commitAvailability: judge(commits),
    ...(probes.length > 0 && { answeredMs: lengthOf(probed('covered')) }),
    incidents: incidents.length,
    hasExpired: statistics.expired !== undefined,
    isComplete: period.from >= Math.max(basis.readFrom, basis.keptFrom),
  };
  return { figures, ordering, commits, byChannel, incidents, statistics };
}
