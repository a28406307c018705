import { expect, it } from 'vitest';
import { exampleRecords } from '#store/conformance/exampleRecords.ts';
import { readEverything, refreshAll } from '#store/conformance/readEverything.ts';
import { openStore } from '#store/openStore.ts';
import { askCluster } from './askCluster.ts';
import { exampleAnswers } from './exampleAnswers.ts';
import { newPlace, type StorePlace } from './freshStore.ts';

async function filled(): Promise<{ readonly place: StorePlace; readonly expected: unknown }> {
  const expected = await exampleAnswers();
  const place = newPlace();
  const store = await place.open();
  await store.append(exampleRecords());
  await refreshAll(store);
  await store.close();
  return { place, expected };
}

it.each(['traces', 'blocks', 'state'])('rebuilds the deleted %s index from the records', async (part) => {
  const { place, expected } = await filled();
  const pattern = part === 'traces' ? `${place.prefix}-traces-*` : `${place.prefix}-${part}`;
  await askCluster('DELETE', pattern);
  await expect(openStore(place.url, { mustExist: true })).rejects.toMatchObject({ code: 'cannot_open' });
  const store = await place.open();
  expect(await readEverything(store)).toEqual(expected);
});

it('is empty after its record indices are deleted, and accepts records again', async () => {
  const { place, expected } = await filled();
  await askCluster('DELETE', `${place.prefix}-records-*`);
  await askCluster('DELETE', `${place.prefix}-network`);
  const store = await place.open();
  while ((await store.refresh()).remaining > 0) {}
  expect((await store.traces({})).items).toEqual([]);
  expect((await store.append(exampleRecords())).known).toBe(0);
  expect(await readEverything(store)).toEqual(expected);
});

it('gives advice when the record indices are missing, or an index has replaced the alias', async () => {
  const { place } = await filled();
  const store = await place.open();
  await askCluster('DELETE', `${place.prefix}-records-*`);
  await expect(store.append(exampleRecords())).rejects.toMatchObject({
    code: 'io',
    message: expect.stringMatching(/has lost .*-records\. Restart FTL/) as string,
  });
  await askCluster('PUT', `${place.prefix}-records`, {});
  await expect(place.open()).rejects.toMatchObject({
    code: 'not_a_store',
    message: expect.stringMatching(/is an index and must be an alias.*auto_create_index/) as string,
  });
});
