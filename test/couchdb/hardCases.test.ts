import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, inject, it, vi } from 'vitest';
import { PeerLedger } from '#node/ledger/peerLedger.ts';
import { CouchClient, type CouchRequest } from '#node/ledger/state/couch/couchClient.ts';
import { CouchDb } from '#node/ledger/state/couch/couchDb.ts';
import { publicUpdates } from '#node/ledger/state/stateDatabase.compliance.ts';
import { writeSnapshot } from '#app/cli/ledger/snapshotLedger.ts';
import { couchSettings } from '../kit/couchdb/testSettings.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';

/** Lowers the response size limit of each request that has a limit, because values above the real limit take seconds to store and read. */
function shortenAnswers(): Disposable {
  const send = Reflect.get(CouchClient.prototype, 'request');
  return vi.spyOn(CouchClient.prototype, 'request').mockImplementation(function (
    this: CouchClient,
    request: CouchRequest,
  ) {
    return send.call(this, Number.isFinite(request.maxAnswerBytes) ? { ...request, maxAnswerBytes: 100_000 } : request);
  });
}

/** A channel without a cache and with short answers, whose chaincode `cc` has these values. */
async function stateWith(values: Record<string, string>) {
  const stack = new AsyncDisposableStack();
  const settings = couchSettings(inject('couchDbAddress'), { cacheBytes: 0 });
  stack.use(shortenAnswers());
  const brokenOff: string[] = [];
  const lost: string[] = [];
  const couchDb = new CouchDb(settings, {
    onRequest: ({ operation }, status) => status === 413 && brokenOff.push(operation),
    onLost: (_, { message }) => lost.push(message),
  });
  stack.defer(() => couchDb.close());
  const folder = stack.use(temporaryFolder()).path;
  const state = stack.use(await couchDb.open({ folder, channelId: 'ch', firstBlock: 0, height: 0 }));
  await state.apply(publicUpdates(0, { cc: values }), { block: 0, tx: 0 });
  return { settings, couchDb, state, brokenOff, lost, [Symbol.asyncDispose]: () => stack.disposeAsync() };
}

it('values that are too large for one answer of CouchDB are read in parts, by key and in a range', async () => {
  const values = Object.fromEntries(['a', 'b', 'c'].map((key) => [key, key.repeat(30_000)]));
  const keys = Object.keys(values);
  const expected = keys.map((key) => [key.charCodeAt(0), 30_000]);
  await using own = await stateWith(values);
  const byKey = await own.state.getMany(keys.map((key) => ({ namespace: 'cc', key })));
  expect(byKey.map((one) => [one?.value[0], one?.value.length])).toEqual(expected);
  expect(await Array.fromAsync(own.state.range('cc', '', ''), ({ value }) => [value[0], value.length])).toEqual(
    expected,
  );
  expect(new Set(own.brokenOff)).toEqual(new Set(['ReadDoc', 'RangeDocRange']));
});

it('a rich query returns attachments with a very long key, or with a field named error', async () => {
  const values = { a: '{"error":"mine","n":1e999}', ['k'.repeat(20_000)]: 'plain' };
  await using own = await stateWith(values);
  await using snapshot = own.state.snapshot();
  const request = { namespace: 'cc', query: '{"selector":{}}', pageSize: 9, bookmark: '' };
  const { matches } = await snapshot.queries.find(request);
  expect(Object.fromEntries(matches.map(({ key, value }) => [key, Buffer.from(value).toString()]))).toEqual(values);
});

it.each(['ch_', 'ch_cc'])('an idle channel notices that its database %s was deleted', async (name) => {
  await using own = await stateWith({ a: '1' });
  const database = own.settings.databasePrefix + name;
  const admin = new CouchClient(own.settings);
  await admin.request({ operation: 'test', method: 'DELETE', database });
  await admin.close();
  await own.couchDb.confirm();
  expect(own.lost).toEqual([expect.stringContaining('CouchDB no longer has the state')]);
});

it('ftl ledger snapshot refuses the folder of a peer with CouchDB, and leaves its state there', async () => {
  using folder = temporaryFolder();
  const couchDb = new CouchDb(couchSettings(inject('couchDbAddress')));
  const ledger = await PeerLedger.open({ folder: folder.path, channelId: 'ch', state: couchDb });
  await ledger.close();
  await couchDb.close();
  await expect(writeSnapshot({ ledger: folder.path }, join(folder.path, 'out'))).rejects.toThrow('is in CouchDB');
  await expect(PeerLedger.open({ folder: folder.path, channelId: 'ch' })).rejects.toThrow('is in CouchDB');
  expect(existsSync(join(folder.path, 'ftlCouchDb', 'ch'))).toBe(true);
});
