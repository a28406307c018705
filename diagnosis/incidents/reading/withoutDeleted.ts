import type { Incident, IncidentReport } from '../incident.ts';

/**
 * Leaves out the incidents whose records retention has deleted. Retention keeps node starts, leaders and configurations, and these alone
 * would give such incidents a different cause or end.
 *
 * @param before milliseconds
 */
export function withoutDeleted(report: IncidentReport, before: number): IncidentReport {
  const hasRecords = ({ id, from, to, evidence }: Incident) =>
    Date.parse(from) >= before ||
    (report.affected.get(id)?.length ?? 0) > 0 ||
    // Evidence of the end does not count, because the oldest remaining block would prove the end of every earlier incident.
    evidence.some(({ at }) => Date.parse(at) >= before && (to === null || at < to));
  return { ...report, incidents: report.incidents.filter(hasRecords) };
}
