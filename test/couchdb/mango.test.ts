import * as fc from 'fast-check';
import { afterAll, expect, inject, it } from 'vitest';
import { CouchClient } from '#node/ledger/state/couch/couchClient.ts';
import { CouchError } from '#node/ledger/state/couch/couchError.ts';
import { createCouchIndex, findInCouch } from '#node/ledger/state/couch/couchQueries.ts';
import { encodeDocument } from '#node/ledger/state/couch/documents.ts';
import { PeerQueries } from '#node/ledger/state/mango/peerQueries.ts';
import { MemoryStateDatabase } from '#node/ledger/state/memoryStateDatabase.ts';
import { sortedKeys } from '#fabric/state/keyOrder.ts';
import type { RichQueries } from '#node/ledger/state/richQueries.ts';
import { indexFieldsOf, indexFile, queryShape } from '#trace/record/queryShape.ts';
import { couchSettings } from '../kit/couchdb/testSettings.ts';
import { arbitraryIndexes, arbitraryQuery, arbitraryState } from '../kit/queries/arbitraryQueries.ts';
import { runs } from '../kit/setup/testRuns.ts';

const client = new CouchClient(couchSettings(inject('couchDbAddress'), { maxRetries: 0 }));
const QUERIES_PER_STATE = 60;
const namespace = 'cc';
let databases = 0;

afterAll(() => client.close());

/** Loads the same values and indexes into CouchDB and into the peer's own query engine. */
async function bothWith(state: readonly (readonly [string, string])[], indexes: readonly object[]) {
  const place = { client, database: `${client.settings.databasePrefix}${databases++}`, namespace };
  const values = new Map(state);
  const entries = sortedKeys(values.keys()).map((key, tx) => ({
    namespace,
    key,
    value: Buffer.from(values.get(key) as string),
    metadata: null,
    version: { block: 1, tx },
  }));
  const docs = entries.map((one) => `{"_id":${JSON.stringify(one.key)},${encodeDocument(one).members}}`);
  const request = { operation: 'test', database: place.database };
  await client.request({ ...request, method: 'PUT' });
  await client.request({ ...request, method: 'POST', path: '_bulk_docs', body: `{"docs":[${docs.join(',')}]}` });
  const memory = new MemoryStateDatabase();
  await memory.load(entries, { block: 1, tx: entries.length });
  const peer = new PeerQueries();
  for (const definition of indexes.map((one) => JSON.stringify(one))) {
    await createCouchIndex(place, definition);
    await peer.create(namespace, definition);
  }
  const inCouch: RichQueries['find'] = (query) => findInCouch(place, query);
  return { inCouch, inPeer: peer.on(memory).find };
}

/** Returns all pages of a query with the index that each used, or CouchDB's name for the error. */
async function pagesOf(find: RichQueries['find'], query: object | string, pageSize = 100) {
  const text = typeof query === 'string' ? query : JSON.stringify(query);
  const pages = [];
  try {
    for (let bookmark = '', isFull = true; isFull; ) {
      const page = await find({ namespace, query: text, pageSize, bookmark });
      const found = page.matches.map(({ key, value, version }) => [key, Buffer.from(value).toString(), version.tx]);
      // For an empty range, CouchDB names an arbitrary index, so the index is not compared.
      pages.push({ found, index: found.length === 0 ? null : page.index });
      ({ bookmark } = page);
      isFull = found.length === pageSize;
    }
  } catch (error) {
    if (!(error instanceof CouchError)) {
      throw error;
    }
    return { error: error.error, status: error.status, pages };
  }
  return { pages };
}

it('the peer answers generated queries with the results, order, pages, index and errors of CouchDB', async () => {
  const counts = { compared: 0, withResults: 0, byIndex: 0, withPages: 0, crashed: 0 };
  const cases = arbitraryIndexes.chain((indexes) =>
    fc.record({
      indexes: fc.constant(indexes),
      state: arbitraryState,
      queries: fc.array(
        fc.tuple(arbitraryQuery(indexes.map(({ index }) => index.fields)), fc.constantFrom(4, 100, 100)),
        {
          minLength: QUERIES_PER_STATE,
          maxLength: QUERIES_PER_STATE,
        },
      ),
    }),
  );
  await fc.assert(
    fc.asyncProperty(cases, async ({ indexes, state, queries }) => {
      const { inCouch, inPeer } = await bothWith(state, indexes);
      for (const [query, pageSize] of queries) {
        const expected = await pagesOf(inCouch, query, pageSize);
        // CouchDB 3.3 crashes on null, lists and larger objects in some arguments, if an index fits.
        if (expected.status === 500) {
          counts.crashed++;
          continue;
        }
        expect(await pagesOf(inPeer, query, pageSize), JSON.stringify({ query, pageSize, indexes })).toEqual(expected);
        const [first, second] = expected.pages;
        counts.compared++;
        counts.withResults += Number((first?.found.length ?? 0) > 0);
        counts.byIndex += Number(first?.index?.includes('/') === true);
        counts.withPages += Number(second !== undefined);
      }
    }),
    // Shrinking would create a database for each attempt. The message names the query.
    { numRuns: runs(20), endOnFailure: true },
  );
  expect(counts.withResults).toBeGreaterThan(counts.compared / 5);
  expect(Math.min(counts.byIndex, counts.withPages)).toBeGreaterThan(0);
  expect(counts.crashed).toBeLessThan(counts.compared / 5);
});

const CARS = Array.from({ length: 30 }, (_, n) => {
  const car = { type: n % 3 === 0 ? 'car' : 'van', owner: { name: `p${n % 5}` }, size: n % 7, at: 30 - n };
  return [`k${n}`, JSON.stringify(car)] as const;
});

it('the peer refuses invalid queries with the errors of CouchDB', async () => {
  const { inCouch, inPeer } = await bothWith(CARS, []);
  for (const query of [
    {},
    { selector: [] },
    { selector: { $gt: 1 } },
    { selector: { size: { $like: 1 } } },
    { selector: { size: { $in: 1 } } },
    { selector: { size: { $size: -1 } } },
    { selector: { $or: {} } },
    { selector: {}, order: [] },
    { selector: {}, skip: -1 },
    { selector: {}, sort: 'size' },
    { selector: {}, sort: [{ size: 'up' }] },
    { selector: {}, sort: [{ size: 'asc' }, { at: 'desc' }] },
    { selector: {}, sort: ['size'] },
    { selector: {}, fields: [1] },
    { selector: {}, bookmark: 'nil' },
    { selector: {}, r: 0 },
    { selector: {}, execution_stats: 'true' },
  ]) {
    const expected = await pagesOf(inCouch, query);
    expect(expected.status, JSON.stringify(query)).toBe(400);
    expect(await pagesOf(inPeer, query), JSON.stringify(query)).toEqual(expected);
  }
});

it('the peer compares integers beyond 2^53 like CouchDB, with rounding only in documents', async () => {
  const times = ['1700000000123456789', '1700000000123456800', '1700000000123456811', '-1700000000123456789'];
  const state = times.map((time, at) => [`k${at}`, `{"plain":${time},"indexed":${time}}`] as const);
  const { inCouch, inPeer } = await bothWith(state, [{ index: { fields: ['indexed'] }, ddoc: 'd', name: 'n' }]);
  const tests = times.flatMap((time) => [`"$eq":${time}`, `"$gt":${time}`, `"$lte":${time}`, `"$in":[${time}]`]);
  for (const test of [...tests, '"$mod":[100,0]', `"$mod":[${times[0]},11]`]) {
    for (const query of ['plain', 'indexed'].map((field) => `{"selector":{"${field}":{${test}}}}`)) {
      expect(await pagesOf(inPeer, query), query).toEqual(await pagesOf(inCouch, query));
    }
  }
});

it.each([
  '{"selector":{"type":"car","owner":{"name":"p0"}}}',
  '{"selector":{"type":"van","size":{"$gt":2}},"sort":[{"at":"desc"}]}',
  '{"selector":{"type":"car","size":{"$lt":4}},"sort":["size","type"]}',
])('CouchDB uses the advised index for %s, and examines as many documents as the peer counts', async (query) => {
  const index = JSON.parse(indexFile(indexFieldsOf(queryShape(query))).content) as { ddoc: string; name: string };
  const { inCouch, inPeer } = await bothWith(CARS, [index]);
  const request = { namespace, query, pageSize: 100, bookmark: '' };
  const { examined, index: used } = await inCouch(request);
  expect(used).toBe(`${index.ddoc}/${index.name}`);
  expect(examined).toBeLessThan(CARS.length);
  expect(await inPeer(request)).toMatchObject({ examined, index: used });
});

it('reports all documents as examined without an index, and never fewer than were returned', async () => {
  const { inCouch } = await bothWith(CARS, []);
  const request = { namespace, query: '{"selector":{"type":"car"}}', bookmark: '' };
  expect(await inCouch({ ...request, pageSize: 100 })).toMatchObject({ examined: 30, index: '_all_docs' });
  expect((await inCouch({ ...request, pageSize: 2 })).examined ?? 2).toBeGreaterThanOrEqual(2);
});
