import type { IncidentReport } from './incident.ts';
import { readIncidents } from './readIncidents.ts';
import type { WholeIncidentSource } from './stored/incidentStore.ts';
import type { LimitedReader } from '#trace/reader.ts';

/** Incidents cannot be derived from a part of the records, so a limited reader filters the incidents of the whole store. */
export interface LimitedIncidentSource extends LimitedReader {
  incidents(): Promise<IncidentReport>;
}

export type IncidentSource = WholeIncidentSource | LimitedIncidentSource;

/** The incidents that a store shows, whether it is limited or not. */
export const shownIncidents = (store: IncidentSource): Promise<IncidentReport> =>
  'incidents' in store ? store.incidents() : readIncidents(store);
