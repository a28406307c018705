import type { LimitedReader } from '#trace/reader.ts';
import type { IncidentReport } from '../basics/incident.ts';
import type * as Reading from './reading/incidentReader.ts';
import type { WholeIncidentSource } from './stored/incidentStore.ts';

/** The checks are loaded on first use, because a command that shows stored incidents does not need them. */
let reading: typeof Reading | undefined;

/** The incidents of a store without visibility limits. Callers that use the same store share the work, so frequent calls are cheap. */
export async function readIncidents(store: WholeIncidentSource): Promise<IncidentReport> {
  reading ??= await import('./reading/incidentReader.ts');
  return reading.incidentReaderOf(store).read();
}

/** Incidents cannot be derived from a part of the records, so a limited reader filters the incidents of the whole store. */
export interface LimitedIncidentSource extends LimitedReader {
  incidents(): Promise<IncidentReport>;
}

export type IncidentSource = WholeIncidentSource | LimitedIncidentSource;

/** The incidents that a store shows, whether it is limited or not. */
export const shownIncidents = (store: IncidentSource): Promise<IncidentReport> =>
  'incidents' in store ? store.incidents() : readIncidents(store);
