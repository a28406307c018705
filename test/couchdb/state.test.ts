import { describe, expect, inject, it } from 'vitest';
import type { CouchSettings } from '#node/settings/couchSettings.ts';
import { TxSimulator } from '#node/ledger/simulator/txSimulator.ts';
import { CouchClient } from '#node/ledger/state/couch/couchClient.ts';
import { CouchDb } from '#node/ledger/state/couch/couchDb.ts';
import { publicUpdates } from '#node/ledger/state/stateDatabase.compliance.ts';
import type { StateReader } from '#fabric/state/stateReader.ts';
import type { StateDatabase } from '#node/ledger/state/stateDatabase.ts';
import { CouchProxy } from '../kit/couchdb/couchProxy.ts';
import { openCouchState } from '../kit/couchdb/couchState.ts';
import { couchSettings } from '../kit/couchdb/testSettings.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';
import { until } from '../kit/until.ts';

const ADDRESS = inject('couchDbAddress');

const write = (state: StateDatabase, block: number, changes: Parameters<typeof publicUpdates>[1]): Promise<void> =>
  state.apply(publicUpdates(block, changes), { block, tx: 0 });

async function read(reader: StateReader, key: string, namespace = 'cc'): Promise<string | null> {
  const found = await reader.get(namespace, key);
  return found === null ? null : Buffer.from(found.value).toString();
}

const ranged = (reader: StateReader): Promise<string[]> =>
  Array.fromAsync(reader.range('cc', '', ''), ({ key, value }) => `${key}=${Buffer.from(value).toString()}`);

/** A peer's folder and its client, behind a proxy. */
async function rig(more: Partial<CouchSettings> = {}) {
  const stack = new AsyncDisposableStack();
  const proxy = stack.use(await CouchProxy.start(ADDRESS));
  const folder = stack.use(temporaryFolder()).path;
  const settings = couchSettings(proxy.address, { maxRetries: 0, ...more });
  const reasons: (string | null)[] = [];
  const onChannel = (_: string, error: unknown): unknown => reasons.push((error as Error | null)?.message ?? null);
  const connect = (changes: Partial<CouchSettings> = {}): CouchDb => {
    return stack.adopt(new CouchDb({ ...settings, ...changes }, { onChannel }), (one) => one.close());
  };
  const couchDb = connect();
  return {
    proxy,
    couchDb,
    connect,
    reasons,
    folder,
    admin: stack.adopt(new CouchClient({ ...settings, address: ADDRESS }), (one) => one.close()),
    database: (namespace: string): string => `${settings.databasePrefix}ch_${namespace}`,
    open: async (height: number, { through = couchDb, firstBlock = 0, own = folder } = {}) =>
      stack.use(await through.open({ folder: own, channelId: 'ch', firstBlock, height })),
    [Symbol.asyncDispose]: () => stack.disposeAsync(),
  };
}

describe('values', () => {
  it.each([
    [64 * 2 ** 20, '{"b": 2, "a": 1}'],
    [0, '{"a":1,"b":2}'],
  ])(
    'returns values byte for byte as written only if they were read before, with a cache of %i bytes',
    async (cacheBytes, known) => {
      await using state = await openCouchState(ADDRESS, { cacheBytes });
      await write(state, 1, { cc: { read: 'x', unread: 'x', deleted: 'x', large: 'x' } });
      await state.getVersions([{ namespace: 'cc', key: 'unread' }]);
      await Promise.all(['read', 'deleted', 'large', 'absent'].map((key) => read(state, key)));
      await write(state, 2, { cc: { deleted: null } });
      const [written, rewritten] = ['{"b": 2, "a": 1}', '{"a":1,"b":2}'];
      const large = written + ' '.repeat(70_000);
      await write(state, 3, { cc: { read: written, unread: written, deleted: written, absent: written, large } });
      const keys = ['read', 'unread', 'deleted', 'absent', 'large'];
      expect(await Promise.all(keys.map((key) => read(state, key)))).toEqual([
        known,
        ...keys.slice(1).map(() => rewritten),
      ]);
      expect(await ranged(state)).toContain(`read=${rewritten}`);
    },
  );

  it("refuses invalid keys and values in a simulation with Go's messages, and names the end of the range on the last page", async () => {
    await using state = await openCouchState(ADDRESS);
    await write(state, 1, { cc: { a: '1' } });
    await using writer = new TxSimulator({ txId: 't' }, { state: state.snapshot(), collections: null });
    const value = Buffer.from('{"\\u005fid":1}');
    await expect(writer.getState('cc', '_k')).rejects.toThrow('invalid key [_k], cannot begin with "_"');
    await expect(writer.deleteState('cc', '')).rejects.toThrow('Empty string is not supported as a key by couchdb');
    await expect(writer.setState('cc', 'k', value)).rejects.toThrow('field [_id] is not valid for the CouchDB state');
    await expect(writer.setPrivateData('cc', 'c', 'k', value)).rejects.toThrow('field [_id]');
    await using reader = new TxSimulator({ txId: 't' }, { state: state.snapshot(), collections: null });
    const page = await reader.getStateRangePage('cc', 'a', 'z', 5);
    expect([(await page.next())?.key, await page.next(), await page.bookmark()]).toEqual(['a', null, 'z']);
  });
});

describe('a commit', () => {
  it('makes a commit wait only for earlier snapshots, and lets later snapshots read its batch at once', async () => {
    await using state = await openCouchState(ADDRESS, { cacheBytes: 0, internalQueryLimit: 2 });
    await write(state, 1, { cc: { a: '1', b: '1', d: '1', f: '1' } });
    const slow = state.snapshot();
    const committed = write(state, 2, { cc: { b: null, c: '{ }', f: '2', g: '2' }, other: { n: '{"n":-0}' } });
    await using nested = state.snapshot();
    expect(await ranged(nested)).toEqual(['a=1', 'c={}', 'd=1', 'f=2', 'g=2']);
    expect(await ranged(slow)).toEqual(['a=1', 'b=1', 'd=1', 'f=1']);
    expect(await state.savepoint()).toEqual({ block: 1, tx: 0 });
    // Only CouchDB knows how it writes this number.
    const number = read(nested, 'n', 'other');
    await slow.close();
    await committed;
    expect(await number).toBe('{"n":0}');
    expect(await ranged(nested)).toEqual(['a=1', 'c={}', 'd=1', 'f=2', 'g=2']);
  });

  it('commits keys that simulations have read in two requests, and batches those reads into one request', async () => {
    await using own = await rig();
    const state = await own.open(0);
    await write(state, 0, { cc: { a: '0' } });
    const keys = Array.from({ length: 20 }, (_, index) => `k${index}`);
    own.proxy.paths.length = 0;
    {
      await using snapshot = state.snapshot();
      await Promise.all(keys.map((key) => read(snapshot, key)));
    }
    await state.getVersions(keys.map((key) => ({ namespace: 'cc', key })));
    await write(state, 1, { cc: Object.fromEntries(keys.map((key) => [key, '1'])) });
    // A new connection adds a request for the savepoint, which is not counted here.
    const paths = own.proxy.paths.filter((path) => !path.endsWith('ch_/_all_docs'));
    expect(paths.map((path) => path.split('/').at(-1))).toEqual(['_all_docs', '_bulk_docs', 'statedb_savepoint']);
  });

  it('completes a commit that was interrupted between two bulk writes when the database is reopened', async () => {
    await using own = await rig({ maxBatchUpdateSize: 1 });
    const before = await own.open(0);
    await write(before, 0, { cc: { a: '0', b: '0' }, other: { a: '0' } });
    let writes = 0;
    own.proxy.fault = (path) => (path.endsWith('_bulk_docs') && writes++ > 0 ? 'refuse' : null);
    const cut = write(before, 1, { cc: { a: '1', b: null }, other: { a: '1' } }).catch((error: unknown) => error);
    await until(() => writes > 3);
    own.couchDb.stopWaiting();
    expect(await cut).toMatchObject({ message: expect.stringContaining('http error calling couchdb') });
    await before.close();
    own.proxy.fault = () => null;
    const after = await own.open(2, { through: own.connect() });
    expect(await after.savepoint()).toEqual({ block: 1, tx: 0 });
    expect([await ranged(after), await read(after, 'a', 'other')]).toEqual([['a=1'], '1']);
  });

  it.each([
    ['lose', 'http error calling couchdb at 127.0.0.1'],
    ['hang', 'no answer within 1 s'],
  ] as const)('retries a commit and reports the reason when requests fail (fault: %s)', async (fault, reason) => {
    await using own = await rig({ cacheBytes: 0 });
    await write(await own.open(0), 0, { cc: { a: '0', b: '0' } });
    const state = await own.open(1, { through: own.connect(fault === 'hang' ? { requestTimeoutMs: 1000 } : {}) });
    const left = new Set(fault === 'hang' ? ['_bulk_docs'] : ['_bulk_docs', 'statedb_savepoint']);
    own.proxy.fault = (path) => (left.delete(path.split('/').at(-1) as string) ? fault : null);
    await write(state, 1, { cc: { a: '1', b: null, c: '1' } });
    expect(await ranged(state)).toEqual(['a=1', 'c=1']);
    expect(own.reasons).toContainEqual(expect.stringContaining(reason));
    expect(own.reasons.at(-1)).toBeNull();
  });
});

describe('a database', () => {
  it('fails a commit permanently if CouchDB restarts with an older state', async () => {
    await using own = await rig({ cacheBytes: 0 });
    const state = await own.open(0);
    await write(state, 7, { cc: { a: '7' } });
    const request = { operation: 'test', database: own.database(''), path: 'statedb_savepoint' };
    const savepoint = await own.admin.request<object>({ ...request, method: 'GET' });
    await own.admin.request({ ...request, method: 'PUT', body: JSON.stringify({ ...savepoint, BlockNum: 5 }) });
    const faults: ['refuse'] = ['refuse'];
    own.proxy.fault = () => faults.pop() ?? null;
    await expect(state.getVersions([{ namespace: 'cc', key: 'a' }])).rejects.toThrow('it is at block 5');
    await expect(state.savepoint()).rejects.toMatchObject({ code: 'lost' });
  });

  it("refuses to open the state, and leaves it unchanged, if the password is wrong or the state is another peer's or ahead of the blocks", async () => {
    await using own = await rig();
    using other = temporaryFolder();
    await write(await own.open(0), 7, { cc: { a: '7' } });
    const wrong = own.connect({ password: 'wrong-secret' });
    await expect(own.open(8, { through: wrong })).rejects.toThrow('Name or password is incorrect');
    await expect(own.open(0, { through: own.connect(), own: other.path })).rejects.toThrow('of another peer');
    await expect(own.open(5)).rejects.toThrow('up to block 7, but the block files end with block 4');
    expect(await read(await own.open(8), 'a')).toBe('7');
    expect(own.reasons.join()).not.toContain('secret');
  });

  it('starts with an empty state if a database is missing, unless the blocks cannot rebuild the state', async () => {
    await using own = await rig();
    await write(await own.open(0), 7, { cc: { a: '7' }, other: { a: '7' } });
    await own.admin.request({ operation: 'test', method: 'DELETE', database: own.database('other') });
    await expect(own.open(8, { firstBlock: 3 })).rejects.toThrow('joined from a snapshot');
    expect(await (await own.open(8)).savepoint()).toBeNull();
    expect(await own.admin.find({ operation: 'test', method: 'GET', database: own.database('cc') })).toBeNull();
  });
});
