import { memoised } from '#base/memoised.ts';
import type { LimitedReader } from '#trace/reader.ts';
import type { IncidentReport } from './incident.ts';
import { IncidentReader } from './reading/incidentReader.ts';
import type { WholeIncidentSource } from './stored/incidentStore.ts';

export const incidentReaderOf = memoised((store: WholeIncidentSource) => new IncidentReader(store));

/** The incidents of a store without visibility limits. Callers that use the same store share the work, so frequent calls are cheap. */
export const readIncidents = (store: WholeIncidentSource): Promise<IncidentReport> => incidentReaderOf(store).read();

/** Incidents cannot be derived from a part of the records, so a limited reader filters the incidents of the whole store. */
export interface LimitedIncidentSource extends LimitedReader {
  incidents(): Promise<IncidentReport>;
}

export type IncidentSource = WholeIncidentSource | LimitedIncidentSource;

/** The incidents that a store shows, whether it is limited or not. */
export const shownIncidents = (store: IncidentSource): Promise<IncidentReport> =>
  'incidents' in store ? store.incidents() : readIncidents(store);
