import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { FaultSwitch } from '#localnet/chaos/faultSwitch.ts';
import { expectProblem } from '#test/kit/server/answers.ts';
import { BrowserSession } from '#test/kit/server/browserSession.ts';
import { testServer } from '#test/kit/server/runningServer.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import type { Principal } from '../http/principal.ts';
import type { ServerOptions } from '../options.ts';
import type { FaultKind } from './schemas.ts';

const [STATE, FAULTS, REPAIRS] = ['demonstration', 'demonstration/faults', 'demonstration/repairs'];
const PEER_DOWN = { kind: 'peer_down' } as const;

async function serve(options: Partial<ServerOptions> = {}) {
  const peer = { isDown: false };
  const faults = new FaultSwitch<FaultKind>(() => {});
  faults.offer([
    {
      ...PEER_DOWN,
      target: 'peer1',
      cause: async () => void (peer.isDown = true),
      lasts: async () => peer.isDown,
      repair: async () => void (peer.isDown = false),
    },
  ]);
  const server = await testServer({ demonstration: { phase: () => 'running', faults }, ...options }, []);
  onTestFinished(() => faults.close().then(() => server.stop()));
  return { peer, server, user: new BrowserSession(server.url) };
}

test('breaks one thing at a time, and repairs it', async () => {
  const { user, peer } = await serve();
  await expectProblem(await user.send('POST', FAULTS, { kind: 'chaincode_disagrees' }), 409, 'fault_not_possible');
  await expectProblem(await user.send('POST', FAULTS, { kind: 'flood' }), 400, 'invalid_request');
  const broken = await user.send('POST', FAULTS, PEER_DOWN);
  expect(await broken.json()).toMatchObject({ fault: { ...PEER_DOWN, target: 'peer1', state: 'broken' } });
  const second = await expectProblem(await user.send('POST', FAULTS, PEER_DOWN), 409, 'fault_not_possible');
  expect([second.detail, peer.isDown]).toEqual(['Repair the current fault first.', true]);
  await user.send('POST', REPAIRS);
  expect([await (await user.get(STATE)).json(), peer.isDown]).toMatchObject([{ fault: null }, false]);
});

test.each([
  ['a user’s network', undefined],
  ['a recording', { phase: () => 'running' as const }],
])('has no such addresses for %s', async (_, demonstration) => {
  const server = await testServer(demonstration && { demonstration }, []);
  onTestFinished(() => server.stop());
  const user = new BrowserSession(server.url);
  expect(await (await user.get('/version')).json()).not.toHaveProperty('demonstrationNetwork');
  await expectProblem(await user.get(STATE), 404, 'not_found');
  await expectProblem(await user.send('POST', FAULTS, PEER_DOWN), 404, 'not_found');
  await expectProblem(await user.send('POST', REPAIRS), 404, 'not_found');
});

test.each<Principal>([
  { name: 'a reader', role: 'reader' },
  { name: 'a limited operator', role: 'operator', visibility: { organizations: ['Org1MSP'], channels: null } },
  { name: 'an operator of another network', role: 'operator', networks: ['other'] },
])('refuses $name', async (principal) => {
  const { user, peer } = await serve({ authorize: () => principal });
  await expectProblem(await user.send('POST', FAULTS, PEER_DOWN), 403, 'forbidden');
  await expectProblem(await user.send('POST', REPAIRS), 403, 'forbidden');
  expect(peer.isDown).toBe(false);
});

test('refuses a request from the page of another site', async () => {
  const { user, peer } = await serve();
  const response = await user.send('POST', FAULTS, PEER_DOWN, { origin: 'https://other.example' });
  expect([response.status, peer.isDown]).toEqual([403, false]);
});

test('records who broke and repaired the network in the audit trail', async () => {
  const folder = temporaryFolder();
  onTestFinished(() => folder.remove());
  const { user, server } = await serve({ access: { file: join(folder.path, 'accounts.db'), signIn: 'required' } });
  const code = server.firstAccountUrl?.split('=')[1];
  await user.send('POST', 'first-account', { code, name: 'ann', password: 'kiwi garden lamp' });
  await user.send('POST', FAULTS, PEER_DOWN);
  await user.send('POST', REPAIRS);
  const { items } = (await (await user.get('audit-trail')).json()) as { items: object[] };
  expect(items.slice(0, 2)).toMatchObject([
    { by: 'ann', action: 'change', subject: `POST /api/v1/${REPAIRS}` },
    { by: 'ann', subject: `POST /api/v1/${FAULTS}`, detail: 'status 200, {"kind":"peer_down"}' },
  ]);
});
