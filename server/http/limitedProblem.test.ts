import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectAnswer, expectProblem } from '#test/kit/server/answers.ts';
import { type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { blockRecords, P1, P2, peer, record, txIdOf } from '#store/conformance/exampleRecords.ts';
import { NodeList } from '../topology/schemas.ts';
import { TraceList } from '../traces/schemas.ts';

/** Tests the responses that a member of Org1 gets about a transaction that only Org2 can see. */

const [OWN, PRIVATE, NONE] = ['0a', '0c', '0d'].map((start) => txIdOf(`${start}-`)) as [string, string, string];
const bob = { kind: 'client', id: 'Org2MSP/Bob', msp: 'Org2MSP', name: 'Bob' } as const;

let server: TestServer;
beforeAll(async () => {
  server = await testServer(
    {
      authorize: ({ headers }) =>
        headers['x-user'] === 'ann'
          ? { name: 'ann', visibility: { organizations: ['Org1MSP'], channels: null } }
          : { name: 'all' },
    },
    [
      ...blockRecords({ number: 4, txs: { [OWN]: 'VALID' } }),
      record({
        ms: 5000,
        node: P2,
        point: 'endorse.request',
        receiver: peer(P2),
        channel: 'mychannel',
        tx_id: PRIVATE,
        chaincode: 'basic',
        function: 'Secret',
        sender: bob,
      }),
    ],
  );
});
afterAll(() => server.stop());

const ask = (user: string, path: string) => server.get(`/api/v1/${path}`, { 'x-user': user });
const without = (text: string | undefined, name: string) => text?.replaceAll(name, '…');

test('returns the same 404 for a hidden and a nonexistent transaction', async () => {
  for (const path of ['traces/ID', 'traces/ID/records', 'traces/ID?channel=mychannel']) {
    const [hidden, none] = await Promise.all(
      [PRIVATE, NONE].map(async (id) =>
        expectProblem(await ask('ann', path.replace('ID', id)), 404, 'trace_not_found'),
      ),
    );
    expect(hidden?.detail).toBe('Either it is hidden from you, or FTL has no record of it.');
    expect(none).toEqual(hidden);
  }
  const whole = await expectProblem(await ask('all', `traces/${NONE}`), 404, 'trace_not_found');
  expect(whole.detail).toContain('No collected record mentions it.');
});

test.each([
  [
    'traces?function=',
    'Secret',
    'NoFunction',
    'function: within the data that you may see, no transaction is known to call the function …',
  ],
  [
    'traces?startedBy=',
    'Org2MSQ',
    'Org8MSP',
    'startedBy: within the data that you may see, no record contains the organisation …',
  ],
  ['traces?participant=', 'Bob', 'Eve', 'participant: within the data that you may see, no participant has the name …'],
])('treats the hidden name in %s%s like a nonexistent one', async (path, hidden, none, text) => {
  const [first, second] = await Promise.all(
    [hidden, none].map(async (name) => {
      const { detail, issues } = await expectProblem(
        await ask('ann', `${path}${name}&strict=true`),
        400,
        'invalid_request',
      );
      expect(await expectAnswer(await ask('ann', path + name), TraceList)).toEqual({
        items: [],
        next: null,
        notices: issues,
      });
      return without(detail, name);
    }),
  );
  expect(first).toContain(text);
  expect(first).not.toContain('Did you mean');
  expect(second).toBe(first);
  const whole = await expectProblem(await ask('all', `${path}${none}&strict=true`), 400, 'invalid_request');
  expect(whole.detail).not.toContain('may see');
});

test('lists the hidden fields of other organisations’ nodes', async () => {
  const { items } = await expectAnswer(await ask('ann', 'nodes'), NodeList);
  const hidden = new Map(items.map((node) => [node.id, node.hidden]));
  expect(hidden.get(P1)).toBeUndefined();
  expect(hidden.get(P2)).toEqual(expect.arrayContaining(['streamBreaks', 'certificates', 'monitoring']));
  const { items: whole } = await expectAnswer(await ask('all', 'nodes'), NodeList);
  expect(whole.filter((node) => node.hidden !== undefined)).toEqual([]);
});

test('says that the health of another organisation’s node is hidden', async () => {
  const { detail } = await expectProblem(await ask('ann', `nodes/Org2MSP/${P2}/health`), 404, 'node_not_monitored');
  expect(detail).toContain('hidden from you');
});
