import { expect, test } from 'vitest';
import { incidentById } from '#diagnosis/incidents/incidentById.ts';
import { readIncidents } from '#diagnosis/incidents/readIncidents.ts';
import { refreshAll } from '#store/conformance/readEverything.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { logRecords } from '../unit/assembleRecorded.ts';
import { newPlace } from './freshStore.ts';

test('keeps the IDs of stored incidents when another process adds a log', async () => {
  const place = newPlace();
  const afterImport = async (node: string) => {
    const store = await place.open();
    await store.append(logRecords(vectorPath(`fabric-incidents/logs/${node}.log.gz`), 'all'));
    await refreshAll(store);
    return readIncidents(store);
  };
  const { incidents } = await afterImport('orderer1');
  const later = await afterImport('orderer2');
  expect(incidents.length).toBeGreaterThan(0);
  expect(incidents.filter(({ id }) => incidentById(later, id) === undefined)).toEqual([]);
  expect(await readIncidents(await place.open())).toEqual(later);
});
