import type { z } from 'zod';
import type { Incident, IncidentReport } from '#diagnosis/basics/incident.ts';
import { incidentById } from '#diagnosis/incidents/incidentById.ts';
import { approximateTime } from '#base/timestamps.ts';
import type { UserStore } from '#store/traceStore.ts';
import { TraceExplainer } from '#diagnosis/traces/traceExplainer.ts';
import type { Trace } from '#trace/trace.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { asUtc } from '../http/given.ts';
import type { IncidentListQuery } from './schemas.ts';
import { unknownNames } from '../names/knownNames.ts';
import type { InputIssue } from '../http/parseInput.ts';
import { ApiProblem } from '../http/problems.ts';
import { describeEffect, type IncidentOfTraceJson } from './describeIncident.ts';

const TEXTS = defineTexts('findIncidents', {
  notFound: [
    'There is no incident with this ID. Retention may have deleted it with its records.',
    '没有具有此 ID 的故障。它可能已因超过保留期限而随记录一起被删除。',
  ],
});

export type IncidentFilter = Omit<z.output<typeof IncidentListQuery>, 'limit' | 'cursor' | 'strict'>;

export function filterIncidents(incidents: readonly Incident[], filter: IncidentFilter): Incident[] {
  const { channel: channels, node: names, kind: kinds, open } = filter;
  const since = filter.from === undefined ? -Infinity : approximateTime(asUtc(filter.from));
  const until = filter.to === undefined ? Infinity : approximateTime(asUtc(filter.to));
  const isNamed = (id: string) => names?.some((name) => id === name || id.endsWith(`/${name}`));
  return incidents.filter(
    ({ from, to, channel, nodes, kind, accusation }) =>
      approximateTime(from) < until &&
      (to === null || approximateTime(to) >= since) &&
      (channel === null || channels?.includes(channel) !== false) &&
      (names === undefined || nodes.concat(accusation?.suspect ?? []).some(isNamed)) &&
      kinds?.includes(kind) !== false &&
      (open === undefined || open === (to === null)),
  );
}

/** Reports the filter's channels and nodes that no record contains, so that a misspelt name does not read as "no incidents". */
export async function unknownNamesOfFilter(store: UserStore, { channel, node }: IncidentFilter): Promise<InputIssue[]> {
  const issues = await unknownNames(store, { channel, participant: node });
  return issues.map((issue) => (issue.path === 'participant' ? Object.assign({}, issue, { path: 'node' }) : issue));
}

/** Returns the incident, or its successor if it was merged. @throws ApiProblem `incident_not_found` */
export function requireIncident(report: IncidentReport, id: string): Incident {
  const incident = incidentById(report, id);
  if (incident === undefined) {
    throw new ApiProblem('incident_not_found', {
      detail: TEXTS.notFound(),
    });
  }
  return incident;
}

/** The trace with the incidents that affected it. */
export async function withIncidents(
  store: UserStore,
  trace: Trace,
  report?: IncidentReport,
): Promise<Trace & { readonly incidents: IncidentOfTraceJson[] }> {
  const { trace: explained, ties } = await new TraceExplainer(store, report).explain(trace);
  return { ...explained, incidents: ties.map(({ incident, effect }) => describeEffect(incident, effect)) };
}
