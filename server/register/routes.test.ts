import { afterAll, beforeAll, expect, it } from 'vitest';
import { expectAnswer, expectProblem } from '#test/kit/server/answers.ts';
import { type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { sampleRecords } from '#test/kit/server/sampleRecords.ts';
import { NetworkFindingList } from './networkFindingRoutes.ts';
import { RegisterChanged, RegisterChangeList, RegisterState } from './schemas.ts';

let server: TestServer;
beforeAll(async () => {
  server = await testServer({}, sampleRecords());
});
afterAll(() => server.stop());

const post = (path: string, body: unknown, to = server) =>
  fetch(`${to.url}/api/v1/register${path}`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(body),
  });
const register = async () => expectAnswer(await server.get('/api/v1/register'), RegisterState);
const findings = async () => expectAnswer(await server.get('/api/v1/network-findings'), NetworkFindingList);
const USER = 'Org1MSP/User1@org1.example.com';

it('registers all seen identities, and reports a removed identity unless it was expected until its removal', async () => {
  const before = await register();
  expect(before).toMatchObject({ mayChange: true, needsName: true, items: [] });
  const identities = before.unregistered.filter(({ kind }) => kind === 'identity');
  expect(identities).toContainEqual(expect.objectContaining({ name: USER, isUnexpected: false, removed: null }));

  const { changed } = await expectAnswer(await post('/seen', { kinds: ['identity'], by: 'Ann' }), RegisterChanged);
  expect(changed).toBe(identities.length);
  const filled = await register();
  expect(filled.items).toHaveLength(changed);
  expect(filled.items).toContainEqual(expect.objectContaining({ name: USER, by: 'Ann', verified: false, note: null }));
  expect((await findings()).items).toEqual([]);

  const items = [{ kind: 'identity', name: USER }];
  const removal = { items, reason: 'left', by: 'Bob' };
  await expectAnswer(await post('/removals', { ...removal, wasExpected: true }), RegisterChanged);
  // There is no finding, because the identity's transactions are older than the removal.
  expect((await findings()).items).toEqual([]);
  await post('', { items, by: 'Ann' });
  await expectAnswer(await post('/removals', removal), RegisterChanged);
  expect((await findings()).items).toMatchObject([{ subject: USER, search: { participant: USER } }]);
  expect((await register()).unregistered).toContainEqual(
    expect.objectContaining({ name: USER, removed: expect.objectContaining({ by: 'Bob', reason: 'left' }) }),
  );
  expect(await (await post('/seen', { kinds: ['identity'], by: 'Ann' })).json()).toEqual({ changed: 0 });

  const changes = await expectAnswer(await server.get('/api/v1/register/changes'), RegisterChangeList);
  expect(changes.items.map(({ change, by, note }) => [change, by, note])).toEqual([
    ['removed', 'Bob', 'left'],
    ['added', 'Ann', null],
    ['removed', 'Bob', 'left'],
    ['added', 'Ann', null],
  ]);
});

it('reports unregistered organisations with a search link, and exports the register as CSV', async () => {
  const items = [{ kind: 'organization', name: 'Org1MSP', note: '=1+1' }];
  expect(await (await post('', { items, by: 'Ann' })).json()).toEqual({ changed: 1 });
  expect(await (await post('', { items, by: 'Ann' })).json()).toEqual({ changed: 0 });
  const unexpected = (await findings()).items.filter(({ code }) => code === 'unexpected_organization');
  expect(unexpected.map(({ subject, search }) => [subject, search])).toContainEqual([
    'Org2MSP',
    { startedBy: 'Org2MSP' },
  ]);
  const csv = await (await server.get('/api/v1/register.csv')).text();
  expect(csv).toMatch(/^Kind,Name,Note,.*\r\n/);
  expect(csv).toContain("\r\norganization,Org1MSP,'=1+1,");
});

it.each([
  [{ items: [{ kind: 'identity', name: 'ann' }], by: 'A' }, 'needs its MSP ID'],
  [{ items: [{ kind: 'function', name: 'Create' }], by: 'A' }, 'needs its chaincode'],
  [{ items: [{ kind: 'user', name: 'a/b' }], by: 'A' }, 'unknown'],
  [{ items: [{ kind: 'chaincode', name: 'basic' }] }, 'no login'],
  [{ items: [] }, 'items'],
])('rejects %j', async (body, told) => {
  const { detail } = await expectProblem(await post('', body), 400, 'invalid_request');
  expect(detail).toContain(told);
});

it('allows only operators to change the register', async () => {
  const reader = await testServer({ authorize: () => ({ name: 'ann' }) });
  try {
    for (const [path, body] of [
      ['', { items: [{ kind: 'chaincode', name: 'basic' }] }],
      ['/seen', {}],
      ['/removals', { items: [{ kind: 'chaincode', name: 'basic' }], reason: 'x' }],
    ] as const) {
      await expectProblem(await post(path, body, reader), 403, 'forbidden');
    }
    expect(await (await reader.get('/api/v1/register')).json()).toMatchObject({ mayChange: false, needsName: false });
  } finally {
    await reader.stop();
  }
});
