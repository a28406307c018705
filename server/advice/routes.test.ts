import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { client, record, stored, txIdOf } from '#store/conformance/exampleRecords.ts';
import { expectAnswer, expectProblem } from '#test/kit/server/answers.ts';
import { type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { logRecords, recordsOf } from '#test/unit/assembleRecorded.ts';
import { contentsRecord } from '#trace/contents/contentsRecord.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import type { Principal } from '../http/principal.ts';
import { MAX_CONFLICTS } from './readConflicts.ts';
import { AdviceList, Conflicts } from './routes.ts';

const RECORDING = vectorPath('fabric-incidents');

interface Noted {
  readonly creator: string;
  readonly args: readonly string[];
  readonly code?: string;
}
/** The expected values come from the clients' own records, not from FTL. */
const { transactions } = JSON.parse(readFileSync(`${RECORDING}/expected.json`, 'utf8')) as { transactions: Noted[] };
const FAILED = transactions.filter(({ code }) => code?.endsWith('_READ_CONFLICT'));
const HOT = FAILED.filter(({ args }) => args[0] === 'hot');

const USERS: Readonly<Record<string, Principal>> = {
  reader: { name: 'reader', role: 'reader' },
  auditor: { name: 'auditor', role: 'reader', contents: true },
  org2: { name: 'org2', role: 'reader', visibility: { organizations: ['Org2MSP'], channels: null } },
};
const authorize = ({ headers }: { readonly headers: Readonly<Record<string, unknown>> }) =>
  USERS[headers['x-user'] as string]!;

const conflictsOf = async (server: TestServer, user = 'reader', query = '') =>
  expectAnswer(await server.get(`/api/v1/conflicts${query}`, { 'x-user': user }), Conflicts);
const adviceOf = async (server: TestServer, user = 'reader', query = '') =>
  expectAnswer(await server.get(`/api/v1/advice${query}`, { 'x-user': user }), AdviceList);

const own = (noted: readonly Noted[]) => noted.filter(({ creator }) => creator.startsWith('Org2MSP/')).length;

describe('conflicts and advice of a recorded Go network', () => {
  let server: TestServer;
  beforeAll(async () => {
    server = await testServer({ authorize }, recordsOf(RECORDING, 'all', true));
  });
  afterAll(() => server.stop());

  it('names the hot key, with as many conflicts as the clients saw, and the function whose write caused them', async () => {
    const { total, withoutKey, keys, pairs } = await conflictsOf(server);
    expect([total, withoutKey]).toEqual([FAILED.length, 0]);
    expect(keys[0]).toMatchObject({ channel: 'trade', namespace: 'basic', key: 'hot', conflicts: HOT.length });
    expect(keys[0]!.sameBlock + keys[0]!.earlierBlock).toBe(HOT.length);
    expect(pairs[0]).toMatchObject({ winner: { function: 'TransferAsset' }, loser: { function: 'TransferAsset' } });
  });

  it('advises a shorter timeout, and deltas in case the hot key is a counter', async () => {
    const { items } = await adviceOf(server);
    expect(items.slice(0, 2)).toMatchObject([
      {
        kind: 'batch',
        change: 'shorter_timeout',
        recorded: { timeoutUs: 2_000_000 },
        recommended: { conflicts: expect.any(Number) },
      },
      { kind: 'deltas', key: 'hot', saved: HOT.length, value: 'unknown' },
    ]);
  });

  it('counts only the transactions that a limited user may see, and gives no advice that needs whole blocks', async () => {
    const { total, keys } = await conflictsOf(server, 'org2');
    expect([total, keys[0]?.conflicts]).toEqual([own(FAILED), own(HOT)]);
    expect((await adviceOf(server, 'org2')).unchecked.filter(({ reason }) => reason === 'hidden')).toEqual([
      { kind: 'batch', channel: 'trade', reason: 'hidden' },
      { kind: 'reorder', channel: 'trade', reason: 'hidden' },
    ]);
  });

  it('reports every rule as unchecked for a time range without transactions', async () => {
    const { items, unchecked } = await adviceOf(server, 'reader', '?to=2020-01-01T00:00:00Z');
    expect([items.length, unchecked.length]).toEqual([0, 6]);
  });

  it.each(['conflicts', 'advice'])('refuses a bad time, and with strict a misspelt channel, at /%s', async (path) => {
    for (const query of ['from=yesterday', 'channel=trad&strict=true']) {
      const response = await server.get(`/api/v1/${path}?${query}`, { 'x-user': 'reader' });
      const { issues } = await expectProblem(response, 400, 'invalid_request');
      expect(issues).toMatchObject([{ path: query.split('=')[0] }]);
    }
  });
});

const serve = async (records: Parameters<typeof testServer>[1]) => {
  const server = await testServer({ authorize }, records);
  return { ...server, [Symbol.asyncDispose]: () => server.stop() };
};

const update = (block: number, index: number, sender = client) => ({
  ms: block * 1000 + index,
  point: 'block.tx' as const,
  source: 'block' as const,
  channel: 'trade',
  tx_id: txIdOf(`${block}a${index}b`),
  block: { number: block },
  tx_index: index,
  code: index === 0 ? 'VALID' : 'MVCC_READ_CONFLICT',
  chaincode: 'basic',
  function: 'Add',
  sender,
  rw_sets: [{ namespace: 'basic', reads: [{ key: 'sum', version: `${block - 1}:0` }], writes: [{ key: 'sum' }] }],
});

describe('conflicts and advice of other records', () => {
  it('proposes an index from the warning in the log of a Go peer', async () => {
    await using server = await serve(
      logRecords(vectorPath('broken-networks/microfab-couchdb-query/microfab.log'), 'all'),
    );
    expect((await adviceOf(server)).items).toMatchObject([{ kind: 'index', fields: ['owner'] }]);
  });

  it('calls a key a counter only for a user who may see its values', async () => {
    const updates = Array.from({ length: 12 }, (_, index) => update(1, index));
    const values = updates.map(({ tx_id: txId, tx_index: txIndex }) => {
      const writes = [
        { namespace: 'basic', key: 'sum', value: { form: 'text' as const, text: `${txIndex}`, size: 1 } },
      ];
      const time = '2026-05-01T12:00:01.000000Z';
      return stored(contentsRecord({ channel: 'trade', txId, block: 1, txIndex, chaincode: 'basic', time, writes }));
    });
    await using server = await serve([...updates.map(record), ...values]);
    expect((await adviceOf(server, 'auditor')).items).toMatchObject([{ saved: 11, value: 'counter' }]);
    expect((await adviceOf(server, 'reader')).items).toMatchObject([{ saved: 11, value: 'unknown' }]);
  });

  it('names the key but not the function of a conflicting write that is hidden from a limited user', async () => {
    const loser = update(1, 1, { id: 'Org2MSP/Bob', kind: 'client', msp: 'Org2MSP' });
    await using server = await serve([update(1, 0), loser].map(record));
    expect(await conflictsOf(server, 'org2')).toMatchObject({
      keys: [{ namespace: 'basic', key: 'sum', sameBlock: 1 }],
      pairs: [{ winner: { chaincode: null, function: null } }],
    });
  });

  it('names the key that a peer logged when no block was collected', async () => {
    const { rw_sets: _sets, source: _source, ...logged } = update(1, 1);
    const conflict = { namespace: 'basic', key: 'sum', same_block: true };
    await using server = await serve([record({ ...logged, point: 'validate.tx', node: 'peer0', conflict })]);
    expect((await conflictsOf(server)).keys).toMatchObject([{ key: 'sum', sameBlock: 1 }]);
  });

  it('names the collection of a private key that conflicts', async () => {
    const hash = 'ab'.repeat(32);
    const collections = [{ name: 'prices', reads: [{ key_hash: hash, version: '0:0' }], writes: [{ key_hash: hash }] }];
    const sets = [{ namespace: 'basic', reads: [], writes: [], collections }];
    await using server = await serve([0, 1].map((index) => record({ ...update(1, index), rw_sets: sets })));
    expect((await conflictsOf(server)).keys).toMatchObject([{ collection: 'prices', key: hash }]);
  });

  it('counts all conflicts when it analyses only the newest', async () => {
    const updates = Array.from({ length: MAX_CONFLICTS + 20 }, (_, n) => update(1 + Math.floor(n / 52), n % 52));
    await using server = await serve(updates.map(record));
    expect(await conflictsOf(server)).toMatchObject({ total: MAX_CONFLICTS + 10, analysed: MAX_CONFLICTS });
  });
});
