import { describe, expect, it } from 'vitest';
import { MemoryStateDatabase } from '../memoryStateDatabase.ts';
import { PeerQueries } from './peerQueries.ts';

/** `test/couchdb/mango.test.ts` compares the answers with CouchDB's. */
async function peerWith(values: Readonly<Record<string, unknown>>) {
  const state = new MemoryStateDatabase();
  const version = { block: 1, tx: 0 };
  const entries = Object.entries(values).map(([key, value]) => ({ key, value: Buffer.from(JSON.stringify(value)) }));
  await state.load(
    entries.map(({ key, value }) => ({ namespace: 'cc', key, value, metadata: null, version })),
    version,
  );
  const peer = new PeerQueries();
  const find = async (query: object): Promise<string[]> => {
    const request = { namespace: 'cc', query: JSON.stringify(query), pageSize: 100, bookmark: '' };
    return (await peer.on(state).find(request)).matches.map(
      ({ key, value }) => `${key} ${Buffer.from(value).toString()}`,
    );
  };
  return { peer, find };
}

const nested = (levels: number): object => (levels === 0 ? { a: 1 } : { $not: nested(levels - 1) });

describe('rich queries in the peer', () => {
  it('sorts only while the chaincode has an index, and uses the collation of ICU', async () => {
    const { peer, find } = await peerWith({ k1: { n: 'B' }, k2: { n: 'a' }, k3: { n: null }, k4: {} });
    const query = { selector: {}, sort: ['n'] };
    await peer.create('cc', '{"index":{"fields":["n"]}}');
    expect(await find(query)).toEqual(['k3 {"n":null}', 'k2 {"n":"a"}', 'k1 {"n":"B"}']);
    peer.forget('cc');
    await expect(find(query)).rejects.toThrow(/Error:no_usable_index, {2}Status Code:400/);
  });

  it('answers a regular expression on which a backtracking engine would never finish', async () => {
    const { find } = await peerWith({ k: { a: `${'a'.repeat(5000)}!` } });
    expect(await find({ selector: { a: { $regex: '^(a+)+$' } } })).toEqual([]);
  });

  it('treats __proto__ and constructor as ordinary field names', async () => {
    const { find } = await peerWith({ k: { a: JSON.parse('{"__proto__":{"x":1}}') as unknown } });
    expect(await find({ selector: { constructor: { $exists: false } }, fields: ['a.__proto__.x'] })).toEqual([
      'k {"a":{"__proto__":{"x":1}}}',
    ]);
    expect(Object.prototype).not.toHaveProperty('x');
  });

  it.each<[string, object]>([
    ['the operator $text', { $text: 'a' }],
    ['the operator $beginsWith', { a: { $beginsWith: 'a' } }],
    ['the field _rev', { _rev: { $gt: null } }],
    ['$nor within $elemMatch', { a: { $elemMatch: { $nor: [{ $eq: 1 }] } } }],
    ['a $regex that RE2 cannot read', { a: { $regex: String.raw`(a)\1` } }],
    ['a $regex of more than 1000 characters', { a: { $regex: 'a'.repeat(1001) } }],
    ['a $regex of this size', { a: { $regex: 'a{1000}'.repeat(30) } }],
    ['so much work for one document', { a: { $regex: '(a|b){900}c' } }],
    ['so much work for one document', { list: { $in: Array.from({ length: 1000 }, () => 'x') } }],
    ['JSON with more than 100 levels', nested(200)],
  ])('refuses %s, and names it in the error', async (name, selector) => {
    const { find } = await peerWith({ k: { a: 'a'.repeat(20_000), list: Array.from({ length: 2000 }, () => 1) } });
    await expect(find({ selector })).rejects.toThrow(`rich queries in the peer do not support ${name}`);
  });
});
