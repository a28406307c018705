import { afterAll, beforeAll, expect, it } from 'vitest';
import { expectAnswer } from '#test/kit/server/answers.ts';
import { exampleIncident, exampleReport, said } from '#test/kit/server/exampleIncident.ts';
import { probeCheckpoint } from '#test/kit/server/probeCheckpoint.ts';
import { replacing, type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { consortiumRecords, consortiumStarts, LATE_PEER } from '#test/kit/web/consortium.ts';
import { NodeStateList, Reachability } from './schemas.ts';

const START = Date.UTC(2026, 0, 1);
const time = (seconds: number) => new Date(START + seconds * 1000).toISOString();
const peer = (org: number) => `Org${org}MSP/peer0.org${org}.example.com`;
const [ONE, TWO, THREE] = [peer(1), peer(2), peer(3)];
const CUT = exampleIncident('cut', {
  channel: 'of6',
  nodes: [TWO],
  from: time(10),
  to: time(20),
  clues: [{ type: 'link', at: time(10), node: ONE, text: said(''), records: [], links: [{ from: ONE, to: TWO }] }],
});
const SKEW = exampleIncident('skew', { kind: 'clock_skew', nodes: [THREE], from: time(10), to: time(20) });
const LIMITED = { visibility: { organizations: ['Org1MSP'], channels: null } };

let server: TestServer;
beforeAll(async () => {
  server = await testServer(
    { authorize: ({ headers }) => ({ name: 'Ann', role: 'operator', ...(headers['x-limited'] && LIMITED) }) },
    [...consortiumStarts(6), ...consortiumRecords(6)],
    replacing({ incidents: async () => exampleReport([CUT, SKEW]) }),
  );
  const probes = probeCheckpoint(START + 600_000, {
    [ONE]: [
      { question: 'respond', outcome: 'ok' },
      { question: 'deliver', channel: 'of6', outcome: 'ok' },
      { question: 'peers', channel: 'of6', outcome: 'ok', sees: [peer(6)] },
    ],
    [TWO]: [{ question: 'connect', outcome: 'failed', reason: 'refused' }],
    [THREE]: [{ question: 'tls', outcome: 'not_allowed' }],
  });
  await server.store.append([], probes);
});
afterAll(() => server.stop());

const stateOf = async (id: string, at: number) =>
  (await expectAnswer(await server.get(`/api/v1/node-states?at=${time(at)}`), NodeStateList)).items.find(
    (one) => one.id === id,
  );
const linksIn = async (from: number, to: number, headers = {}) =>
  (
    await expectAnswer(
      await server.get(`/api/v1/reachability?from=${time(from)}&to=${time(to)}`, headers),
      Reachability,
    )
  ).items;

it('gives a peer its height only after it has committed the block', async () => {
  expect(await stateOf(LATE_PEER, 5)).toMatchObject({ heights: [], isWorking: false });
  expect(await stateOf(LATE_PEER, 9)).toMatchObject({ heights: [{ channel: 'of6', height: 2 }], isWorking: true });
});

it.for([
  ['after a commit', TWO, 5, true],
  ['during its incident', TWO, 15, false],
  ['when idle', ONE, 300, false],
  ['after it delivered to a probe', ONE, 610, true],
  ['after it refused FTL’s identity', THREE, 610, false],
] as const)('says whether a node is known to work %s', async ([, id, at, isWorking]) => {
  expect(await stateOf(id, at)).toMatchObject({ isWorking, chaincodes: ['basic'], stateDatabase: null });
});

it.for([
  [5, 'reached'],
  [15, 'failed'],
  [25, 'failed_earlier'],
] as const)('reports a link after %i s as %s', async ([end, state]) => {
  expect((await linksIn(0, end)).filter(({ from, to }) => from === ONE && to === TWO)).toMatchObject([{ state }]);
});

it('gives no heights while a node’s clock is wrong', async () => {
  expect(await stateOf(THREE, 15)).toMatchObject({ heights: [] });
});

it('lists the answers to probes only for their time, and a refused identity not as a failure', async () => {
  expect(await linksIn(590, 610)).toEqual([
    { from: ONE, to: peer(6), state: 'seen' },
    { from: 'FTL', to: ONE, state: 'reached' },
    { from: 'FTL', to: TWO, state: 'failed', probe: 'connect: refused' },
  ]);
  expect((await linksIn(590, 900)).at(-1)).toMatchObject({ to: TWO, state: 'failed_earlier' });
  expect([await linksIn(500, 590), await linksIn(610, 900)]).toEqual([[], []]);
});

it('hides the probes of other organisations’ peers from a limited account', async () => {
  const links = await linksIn(590, 610, { 'x-limited': '1' });
  expect(links.filter(({ from }) => from === 'FTL')).toEqual([{ from: 'FTL', to: ONE, state: 'reached' }]);
});

it.for(['node-states?at=noon', 'reachability?from=noon'])('refuses %s', async (path) => {
  expect((await server.get(`/api/v1/${path}`)).status).toBe(400);
});

it('does not tell a limited account that a peer works if its faults are hidden', async () => {
  const response = await server.get(`/api/v1/node-states?at=${time(5)}`, { 'x-limited': '1' });
  const working = (await expectAnswer(response, NodeStateList)).items.flatMap((one) => (one.isWorking ? one.id : []));
  expect(working).toContain(ONE);
  expect(working).not.toContain(TWO);
});
