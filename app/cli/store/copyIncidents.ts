import { inBatches } from '#base/inBatches.ts';
import { type IncidentRow, type IncidentStore, ROWS_AT_ONCE } from '#diagnosis/incidents/stored/incidentStore.ts';

/** Copies incidents with their IDs. Deriving them again would give new IDs, which breaks decisions and links. */
export async function copyIncidents(
  source: IncidentStore,
  target: IncidentStore,
  isWanted: (row: IncidentRow) => boolean = () => true,
): Promise<void> {
  for await (const ids of inBatches([...(await source.incidentVersions()).keys()], ROWS_AT_ONCE)) {
    await target.saveIncidents((await source.incidentRows(ids)).filter(isWanted));
  }
}
