import { expect, it } from 'vitest';
import { parseElasticsearchUrl } from '#store/elasticsearch/database/address.ts';
import { Connection } from '#store/elasticsearch/database/connection.ts';
import { indexNames } from '#store/elasticsearch/database/indices.ts';
import { templatesOf } from '#store/elasticsearch/database/mappings.ts';
import { openElasticsearchStore } from '#store/elasticsearch/elasticsearchStore.ts';
import { exampleRecords } from '#store/conformance/exampleRecords.ts';
import { readEverything, refreshAll } from '#store/conformance/readEverything.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { askCluster } from './askCluster.ts';
import { exampleAnswers } from './exampleAnswers.ts';
import { newPlace, type StorePlace } from './freshStore.ts';

async function indicesOf(place: StorePlace, alias: string): Promise<string[]> {
  const connection = new Connection(parseElasticsearchUrl(place.url));
  const indices = await connection.run((client) => client.indices.get({ index: `${place.prefix}-${alias}` }));
  await connection.close();
  return Object.keys(indices).toSorted();
}

it('reads all indices behind an alias as one store, without duplicates', async () => {
  const place = newPlace();
  const records = exampleRecords();
  const parts = [0, 1, 2].map((part) => records.filter((_, n) => n % 3 === part));
  // The first part is appended again to the last index, at a point when its traces have records in all indices.
  for (const part of [...parts, parts[0] ?? [], records]) {
    const connection = new Connection(parseElasticsearchUrl(place.url));
    const store = await openElasticsearchStore(connection, { rollover: { maxDocuments: 1 } });
    await store.append(part);
    await refreshAll(store);
    await store.close();
  }
  expect((await indicesOf(place, 'records')).length).toBeGreaterThanOrEqual(4);
  expect((await indicesOf(place, 'traces')).length).toBeGreaterThanOrEqual(2);
  expect(await readEverything(await place.open())).toEqual(await exampleAnswers());
});

it('returns a record once that was appended again after a rollover, even before a refresh', async () => {
  const place = newPlace();
  const records = exampleRecords();
  const connection = new Connection(parseElasticsearchUrl(place.url));
  const store = await openElasticsearchStore(connection, { rollover: { maxDocuments: 1 } });
  await store.append(records);
  await refreshAll(store);
  const [{ channel, txId } = { channel: '', txId: '' }] = (await store.traces({})).items;
  const before = await store.records({ channel, txId });
  await store.append(records);
  expect(await store.records({ channel, txId })).toEqual(before);
  await store.close();
});

it('summarises records that another client wrote to the records index', async () => {
  const place = newPlace();
  const store = await place.open();
  await put(place, exampleRecords());
  await refreshAll(store);
  expect(await readEverything(store)).toEqual(await exampleAnswers());
});

/** Writes records directly into the index, as Logstash's output does. */
async function put(place: StorePlace, records: readonly StoredRecord[]): Promise<void> {
  const connection = new Connection(parseElasticsearchUrl(place.url));
  const operations = records.flatMap(({ id, record }) => [{ create: { _id: id } }, record]);
  const answer = await connection.run((client) => client.bulk({ index: `${place.prefix}-records`, operations }));
  expect(answer.errors).toBe(false);
  await connection.close();
}

it('compresses the next indices of a store whose templates have no codec, and reads them together with the old ones', async () => {
  const place = newPlace();
  const names = indexNames(place.prefix);
  await place.open();
  for (const alias of [names.records, names.traces]) {
    const { body } = templatesOf(names).components.find(({ name }) => name === alias)!;
    const uncompressed = JSON.stringify(body, (key, value: unknown) => (key === 'codec' ? undefined : value));
    await askCluster('PUT', `_component_template/${alias}`, JSON.parse(uncompressed) as object);
    await askCluster('POST', `${alias}/_rollover`);
  }
  const records = exampleRecords();
  const connection = new Connection(parseElasticsearchUrl(place.url));
  const store = await openElasticsearchStore(connection, { rollover: { maxDocuments: 1 } });
  for (const half of [0, 1]) {
    await store.append(records.filter((_, n) => n % 2 === half));
    await refreshAll(store);
  }
  await store.close();

  type Settings = Record<string, { settings: { index: { codec?: string } } }>;
  for (const alias of [names.records, names.traces]) {
    const indices = await askCluster<Settings>('GET', `${alias}/_settings`);
    const codecs = [1, 2, 3].map((n) => indices[`${alias}-00000${n}`]?.settings.index.codec);
    expect(codecs).toEqual(['best_compression', undefined, 'best_compression']);
  }
  expect(await readEverything(await place.open())).toEqual(await exampleAnswers());
});
