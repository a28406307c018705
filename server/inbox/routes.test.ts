import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { StoreError } from '#store/errors.ts';
import { expectAnswer } from '#test/kit/server/answers.ts';
import { exampleIncident, exampleReport } from '#test/kit/server/exampleIncident.ts';
import { replacing, type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { standIn } from '#test/kit/server/standIn.ts';
import type { Principal } from '../http/principal.ts';
import { Inbox } from './schemas.ts';

const ENDED = { kind: 'node_down', from: '2026-11-21T00:01:00Z', to: '2026-11-21T00:02:00Z' } as const;
const REPORT = exampleReport([
  exampleIncident('quorum', { kind: 'quorum_lost', channel: 'mychannel' }),
  exampleIncident('elsewhere', { channel: 'private' }),
  exampleIncident('later', { ...ENDED, to: '2026-11-21T00:03:00Z' }),
  exampleIncident('earlier', ENDED),
]);
const ALERT = {
  labels: { alertname: 'FtlOrdererWithoutLeader', severity: 'critical', channel: 'mychannel' },
  annotations: {},
  startsAt: ENDED.from,
  status: { state: 'active' },
};
const USERS: Readonly<Record<string, Principal>> = {
  all: { name: 'Ann', role: 'operator' },
  limited: { name: 'Bob', visibility: { organizations: null, channels: ['mychannel'] } },
};

const stack = new AsyncDisposableStack();
const failing = { store: false, alertmanager: false };
let server: TestServer;
beforeAll(async () => {
  const alertmanager = stack.use(
    await standIn((_request, response) => {
      response.writeHead(failing.alertmanager ? 503 : 200, { 'content-type': 'application/json' });
      response.end(JSON.stringify([ALERT]));
    }),
  );
  server = await testServer(
    {
      authorize: ({ headers }) => USERS[String(headers['x-user'] ?? 'all')]!,
      monitoring: { alertmanager: alertmanager.url.href },
    },
    undefined,
    replacing({ incidents: async () => (failing.store ? Promise.reject(new StoreError('io', 'gone')) : REPORT) }),
  );
  stack.defer(() => server.stop());
});
afterEach(() => void Object.assign(failing, { store: false, alertmanager: false }));
afterAll(() => stack.disposeAsync());

const get = (query: string, user = 'all') =>
  fetch(`${server.url}/api/v1/inbox?${query}`, { headers: { 'x-user': user } });
const inbox = async (query: string, user?: string) => expectAnswer(await get(query, user), Inbox);
const rowsOf = async (query: string, user?: string) =>
  (await inbox(query, user)).items.map(({ id, group }) => `${id} ${group}`);

test('lists an alert inside the item of the incident that it repeats', async () => {
  expect(await inbox('view=alerts')).toMatchObject({
    items: [
      { id: 'quorum', group: 'needed', repeats: [{ alert: { name: 'FtlOrdererWithoutLeader' } }] },
      { id: 'elsewhere', group: 'needed', repeats: [] },
      { id: 'later', group: 'over' },
      { id: 'earlier', group: 'over' },
    ],
    endedCount: 2,
    problem: null,
  });
});

test.each([
  ['view=needed', ['quorum needed', 'elsewhere needed']],
  ['channel=private', ['elsewhere needed']],
  ['view=alerts&limit=1', ['quorum needed', 'elsewhere needed', 'later over']],
  ['view=alerts&from=2026-11-21T00:02:30Z', ['quorum needed', 'elsewhere needed', 'later over']],
])('selects the items for %s', async (query, expected) => {
  expect(await rowsOf(query)).toEqual(expected);
});

test('filters the findings of transactions by findingsFrom', async () => {
  expect((await inbox('view=findings')).items).toContainEqual(
    expect.objectContaining({ group: 'review', kind: expect.objectContaining({ code: 'outcome_unknown', open: 4 }) }),
  );
  expect(await rowsOf('view=findings&findingsFrom=2099-01-01T00:00:00Z')).toEqual([]);
});

test('hides the items of other channels from a limited account', async () => {
  expect(await rowsOf('view=needed', 'limited')).toEqual(['quorum needed']);
});

test('lists the remaining sources and gives the reason when one source fails', async () => {
  failing.alertmanager = true;
  expect(await inbox('view=needed')).toMatchObject({
    items: [{ id: 'quorum' }, { id: 'elsewhere' }],
    problem: expect.stringContaining('Alertmanager'),
  });
  Object.assign(failing, { store: true, alertmanager: false });
  expect(await inbox('view=needed')).toMatchObject({
    items: [{ alert: { name: 'FtlOrdererWithoutLeader' } }],
    problem: expect.stringContaining('store'),
  });
});

test('fails instead of returning an empty inbox when neither incidents nor alerts can be read', async () => {
  Object.assign(failing, { store: true, alertmanager: true });
  expect(await (await get('')).json()).toMatchObject({ status: 503, code: 'store_unavailable' });
});

test.each(['view=other', 'limit=0', 'from=yesterday', 'channel=nochannel&strict=true'])('refuses %s', async (query) => {
  expect(await (await get(query)).json()).toMatchObject({ status: 400, code: 'invalid_request' });
});
