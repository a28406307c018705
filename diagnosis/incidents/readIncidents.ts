import { memoised } from '#base/memoised.ts';
import type { IncidentReport } from './incident.ts';
import { IncidentReader } from './reading/incidentReader.ts';
import type { WholeIncidentSource } from './stored/incidentStore.ts';

export const incidentReaderOf = memoised((store: WholeIncidentSource) => new IncidentReader(store));

/** The incidents of a store without visibility limits. Callers that use the same store share the work, so frequent calls are cheap. */
export const readIncidents = (store: WholeIncidentSource): Promise<IncidentReport> => incidentReaderOf(store).read();
