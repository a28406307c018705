import { EFFECTS, type Incident, type IncidentReport } from '#diagnosis/basics/incident.ts';
import { isFaultOf } from '#diagnosis/incidents/isFaultOf.ts';
import { outageOf, type Stall } from './availability.ts';
import { inIso, lengthOf, outside, within } from '#diagnosis/report/period.ts';
import type { PeriodReport } from '#diagnosis/report/periodReport.ts';
import type { UserStore } from '#store/traceStore.ts';
import { filterIncidents } from '../incidents/findIncidents.ts';
import type { ReportRequest } from './reportQuery.ts';
import { conditionsOf, sentenceOf } from './selection.ts';

type Reported = PeriodReport['incidents'][number];

const wholeSecond = (iso: string) => iso.replace(/\.\d+/, '.000000');

/** As on the pages, the length of an incident is the difference of the times that are shown. */
const inWholeSeconds = (incident: Incident): Incident => ({
  ...incident,
  from: wholeSecond(incident.from),
  to: incident.to && wholeSecond(incident.to),
});

export const incidentsIn = ({ incidents }: IncidentReport, { period, channel }: ReportRequest): Incident[] =>
  filterIncidents(incidents, { ...inIso(period), ...(channel !== undefined && { channel: [channel] }) }).map(
    inWholeSeconds,
  );

export const diagnosedUntil = ({ at }: IncidentReport): number => (at === null ? -Infinity : Date.parse(at));

/** The most costly first. */
export async function reportedIncidents(
  store: UserStore,
  all: IncidentReport,
  request: ReportRequest,
  stalls: readonly Stall[],
): Promise<Reported[]> {
  const { period, organization } = request;
  const reported: Reported[] = [];
  for (const incident of incidentsIn(all, request)) {
    const { id, from, to, channel, isCountPartial } = incident;
    const transactions = await costOf(store, all, incident, request);
    const own = stalls.filter((one) => one.incident === id);
    const unavailableMs = lengthOf(within(outageOf(incident, diagnosedUntil(all)), period));
    const working = outside([...outageOf(incident, diagnosedUntil(all), own), ...own], period);
    const withoutCommitsMs = lengthOf([period]) - lengthOf(working);
    const hasCost = withoutCommitsMs > 0 || EFFECTS.some((effect) => transactions[effect] > 0);
    if (organization === undefined || hasCost || isFaultOf(incident, organization)) {
      const [title, cause] = [sentenceOf(request, incident.title), sentenceOf(request, incident.cause)];
      const cost = { unavailableMs, withoutCommitsMs, transactions, ...(isCountPartial && { isCountPartial }) };
      reported.push({ id, from, to, channel, title, cause, ...cost });
    }
  }
  return reported.toSorted(
    (a, b) =>
      b.withoutCommitsMs - a.withoutCommitsMs ||
      failedBy(b) - failedBy(a) ||
      b.transactions.delayed - a.transactions.delayed ||
      a.from.localeCompare(b.from),
  );
}

const failedBy = ({ transactions: { lost, rejected, invalid } }: Reported) => lost + rejected + invalid;

/** Counts the transactions again if the incident reaches beyond the report's period, channel or organisation. */
async function costOf(store: UserStore, all: IncidentReport, incident: Incident, request: ReportRequest) {
  const { period, channel = incident.channel, organization } = request;
  const end = incident.to === null ? diagnosedUntil(all) : Date.parse(incident.to);
  const isInPeriod = Date.parse(incident.from) >= period.from && end < period.to;
  if (isInPeriod && channel === incident.channel && organization === undefined) {
    return incident.transactions;
  }
  const counts = { lost: 0, rejected: 0, invalid: 0, delayed: 0 };
  for (const [effect, among] of Map.groupBy(all.affected.get(incident.id) ?? [], (one) => one.effect)) {
    counts[effect] = await store.countTraces({ ...conditionsOf(request), among }, among.length);
  }
  return counts;
}
