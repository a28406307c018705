import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectAnswer, expectProblem } from '#test/kit/server/answers.ts';
import { type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { blockRecords, P2, peer, record, txIdOf } from '#store/conformance/exampleRecords.ts';
import { AcknowledgementList } from '../decisions/acknowledgementRoutes.ts';
import { OpenFindingList } from '../decisions/openFindingRoutes.ts';
import type { Principal } from '../http/principal.ts';

/** Tests how a member of Org1 sees an acknowledgement of all findings of a kind, made by an operator without limits. */

const BOUND = { visibility: { organizations: ['Org1MSP'], channels: null } } as const;
const USERS: Readonly<Record<string, Principal>> = {
  all: { name: 'all', role: 'operator' },
  ann: { name: 'ann', role: 'operator', ...BOUND },
  zoe: { name: 'zoe', visibility: { organizations: ['Org3MSP'], channels: null } },
};
const KIND = { type: 'finding_kind', code: 'mvcc_conflict' };

let server: TestServer;
beforeAll(async () => {
  const about = { channel: 'mychannel', tx_id: txIdOf('0c-'), chaincode: 'basic', function: 'Secret' };
  const sender = { kind: 'client', id: 'Org2MSP/Bob', msp: 'Org2MSP', name: 'Bob' } as const;
  server = await testServer({ authorize: ({ headers }) => USERS[String(headers['x-user'])]! }, [
    ...blockRecords({ number: 4, txs: { [txIdOf('0a-')]: 'MVCC_READ_CONFLICT' } }),
    // Only Org2 knows this transaction, which started later.
    record({ ...about, sender, ms: 7000, node: P2, point: 'endorse.request', receiver: peer(P2) }),
    record({
      ...about,
      sender,
      ms: 7100,
      point: 'block.tx',
      source: 'block',
      block: { number: 7 },
      tx_index: 0,
      code: 'MVCC_READ_CONFLICT',
      endorsers: [peer(P2)],
    }),
  ]);
});
afterAll(() => server.stop());

const get = (user: string, path: string) => server.get(`/api/v1/${path}`, { 'x-user': user });
const decide = (user: string, body: unknown) =>
  fetch(`${server.url}/api/v1/acknowledgements`, {
    method: 'POST',
    headers: { 'x-user': user, 'content-type': 'application/json' },
    body: JSON.stringify(body),
  });

test('shows a limited user the acknowledgement of a finding kind without its note or hidden times', async () => {
  expect((await decide('all', { subject: KIND, note: 'Bob again' })).status).toBe(200);

  const { items } = await expectAnswer(await get('ann', 'acknowledgements'), AcknowledgementList);
  expect(items).toMatchObject([{ subject: KIND, current: { until: '2026-05-01T12:00:04.000999Z', note: null } }]);
  const open = await expectAnswer(await get('ann', 'open-findings'), OpenFindingList);
  expect(open.items.find(({ code }) => code === KIND.code)).toMatchObject({ open: 0 });

  const none = await expectAnswer(await get('zoe', 'acknowledgements'), AcknowledgementList);
  expect(none.items).toEqual([]);
});

test('forbids limited operators to acknowledge a finding kind or to withdraw such an acknowledgement', async () => {
  for (const acknowledged of [true, false]) {
    await expectProblem(await decide('ann', { subject: KIND, acknowledged }), 403, 'forbidden');
  }
  expect((await decide('all', { subject: KIND, acknowledged: false })).status).toBe(200);
  const { items } = await expectAnswer(await get('ann', 'acknowledgements'), AcknowledgementList);
  expect(items[0]?.current).toBeNull();
});
