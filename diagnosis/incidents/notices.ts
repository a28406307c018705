import type { IncidentReport } from '../basics/incident.ts';

/** For whatever judges the network or wakes somebody. A notice is only listed. */
export const withoutNotices = <Report extends IncidentReport>(report: Report): Report =>
  report.incidents.some(({ isNotice }) => isNotice)
    ? { ...report, incidents: report.incidents.filter(({ isNotice }) => !isNotice) }
    : report;
