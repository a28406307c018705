import { describe, expect, it } from 'vitest';
import { ReadWriteSetView } from '#fabric/protos/readWriteSetView.ts';
import { PeerQueries } from '../state/mango/peerQueries.ts';
import { MemoryStateDatabase } from '../state/memoryStateDatabase.ts';
import { StateUpdates } from '#fabric/state/stateUpdates.ts';
import type { StateIterator } from './stateIterator.ts';
import { TxSimulator } from './txSimulator.ts';

const ZOES = '{"selector":{"owner":"Zoe"},"limit":1}';
const version = { block: 1, tx: 0 };
const collections = async () => new Set(['col']);

/** Zoe owns k0, k2 … k8, in public and in the collection `col`. The database returns at most 2 results for a request. */
async function simulator(): Promise<{ one: TxSimulator; requests: number[] }> {
  const database = new MemoryStateDatabase();
  const updates = new StateUpdates();
  for (let n = 0; n < 10; n++) {
    const stored = { value: Buffer.from(`{"owner":"${n % 2 === 0 ? 'Zoe' : 'Max'}"}`), metadata: null, version };
    updates.putPublic('cc', `k${n}`, stored);
    updates.putPrivate('cc', 'col', `k${n}`, stored);
  }
  await database.apply(updates, version);
  const state = database.snapshot();
  const inPeer = new PeerQueries().on(state);
  const requests: number[] = [];
  const find: typeof inPeer.find = (request) => {
    requests.push(request.pageSize);
    return inPeer.find(request);
  };
  const queries = { ...inPeer, maxPageSize: 2, find };
  return { one: new TxSimulator({ txId: 'tx' }, { state, collections, queries }), requests };
}

async function keysOf(opened: StateIterator | Promise<StateIterator>): Promise<string[]> {
  const iterator = await opened;
  const keys = [];
  for (let found = await iterator.next(); found !== null; found = await iterator.next()) {
    expect(found.namespace).toBe('cc');
    keys.push(found.key);
  }
  return keys;
}

const setOf = (one: TxSimulator) => ReadWriteSetView.fromBytes(one.results().publicBytes).namespace('cc');
const ALL = ['k0', 'k2', 'k4', 'k6', 'k8'];

describe('a rich query in a simulation', () => {
  it("ignores the query's own limit, and fetches all results in pages of the internal limit", async () => {
    const { one, requests } = await simulator();
    expect(await keysOf(one.executeQuery('cc', ZOES))).toEqual(ALL);
    expect(requests).toEqual([2, 2, 2]);
  });

  it('records the returned results as reads, records no range query, and allows writes', async () => {
    const { one } = await simulator();
    await (await one.executeQuery('cc', ZOES)).next();
    await one.setState('cc', 'x', Buffer.from('1'));
    expect(setOf(one)).toMatchObject({ reads: [{ key: 'k0', version }], rangeQueries: [] });
  });

  it('continues at the bookmark of a page that is larger than the internal limit', async () => {
    const { one, requests } = await simulator();
    const first = await one.executeQueryPage('cc', ZOES, { size: 3, bookmark: '' });
    expect(await keysOf(first)).toEqual(['k0', 'k2', 'k4']);
    expect(requests).toEqual([2, 1]);
    const bookmark = await first.bookmark();
    expect(await keysOf(one.executeQueryPage('cc', ZOES, { size: 3, bookmark }))).toEqual(['k6', 'k8']);
  });

  it('records no reads of private data, and checks the name of the collection', async () => {
    const { one } = await simulator();
    expect(await keysOf(one.executePrivateQuery('cc', 'col', ZOES))).toEqual(ALL);
    await expect(one.executePrivateQuery('cc', 'other', ZOES)).rejects.toMatchObject({ code: 'no_such_collection' });
    expect(setOf(one)).toBeNull();
  });

  it.each([
    ['page', (one: TxSimulator) => one.executeQueryPage('cc', ZOES, { size: 1, bookmark: '' })],
    ['private_query', (one: TxSimulator) => one.executePrivateQuery('cc', 'col', ZOES)],
  ])('forbids writes before and after a %s', async (kind, query) => {
    const [{ one }, { one: other }] = [await simulator(), await simulator()];
    await query(one);
    await expect(one.deleteState('cc', 'k0')).rejects.toMatchObject({ code: `write_after_${kind}` });
    await other.deleteState('cc', 'k0');
    await expect(query(other)).rejects.toMatchObject({ code: `${kind}_after_write` });
  });

  it.each([
    ['', 'EOF'],
    ['{"selector":{', 'unexpected EOF'],
    ['{"selector":{"owner":Zoe}}', /^jsontext: invalid character (?!.*Zoe)/],
    ['{"selector":{}}}', 'jsontext: invalid character at position 15'],
    ['{"selector":{"a":1,"a":2}}', 'jsontext: duplicate object member name'],
    ['{"selector":{},"fields":"owner"}', 'fields definition must be an array'],
  ])('refuses the query %j', async (query, message) => {
    await expect((await simulator()).one.executeQuery('cc', query)).rejects.toThrow(message);
  });
});

describe('the record of rich queries', () => {
  it('aggregates queries of the same shape, records error names, and contains no values', async () => {
    const { one } = await simulator();
    await keysOf(one.executeQuery('cc', ZOES));
    await keysOf(one.executeQuery('cc', '{"selector":{"owner":"Eve"}}'));
    await one.executePrivateQuery('cc', 'col', '{"selector":{"a":{"$in":[{"Zoe":1}]}},"sort":["a"]}').catch(() => {});
    const recorded = one.takeRichQueries('cc');
    expect(recorded).toMatchObject([
      { query: '{"selector":{"owner":"?"}}', database: 'peer', index: '_all_docs', runs: 2, returned: 5, examined: 20 },
      { query: '{"selector":{"a":{"$in":"?"}},"sort":["a"]}', collection: 'col', error: 'no_usable_index' },
    ]);
    expect(JSON.stringify(recorded)).not.toMatch(/Zoe|Eve/);
    expect(one.takeRichQueries('cc')).toBeUndefined();
  });

  it('counts all query shapes beyond the limit in one entry', async () => {
    const { one } = await simulator();
    for (let n = 0; n < 40; n++) {
      await one.executeQuery('cc', `{"selector":{"f${n}":1}}`);
    }
    expect(one.takeRichQueries('cc')?.slice(31)).toMatchObject([{ query: '?', runs: 9 }]);
  });
});
