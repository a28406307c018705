import { type ChildProcess, execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { parseDocument } from 'yaml';
import { consensusLeader } from '#localnet/chaos/consensusLeader.ts';
import { createNetwork } from '#localnet/createNetwork.ts';
import { NetworkFolder } from '#localnet/networkFolder.ts';
import { allOrderers } from '#localnet/orderers.ts';
import { finished, runFtl, spawnFtl } from '../kit/processes/ftlProcess.ts';
import { countRecords, recordedIncidents } from '../kit/processes/recordedIncidents.ts';
import { requireProgram } from '../kit/setup/needs.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';

const ORDERER = { port: 0, adminPort: 0, operationsPort: 0 };
const PEER = 'peer0.org1.example.com';
/** With the default heartbeat timeout, an idle leader stays leader across a restart. Only a responsive leader counts as a censor. */
const BFT = {
  leaderHeartbeatCount: 200,
  requestForwardTimeout: '1s',
  requestComplainTimeout: '3s',
  viewChangeResendInterval: '1s',
};
const LAYOUT = {
  gossip: false,
  organizations: [
    { name: 'Orderer', domain: 'example.com', orderers: [ORDERER, ORDERER, ORDERER, ORDERER] },
    { name: 'Org1', peers: [{ port: 0, chaincodePort: 0, operationsPort: 0 }] },
  ],
  channels: [{ name: 'mychannel', batch: { timeout: '100ms' }, raft: { tickInterval: '100ms' }, bft: BFT }],
  chaincodes: [{ name: 'assets', port: 0 }],
};
const SLOWLY = { interval: 250 };
const parent = temporaryFolder();
const folder = new NetworkFolder(join(parent.path, 'network'));
const dir = ['--dir', folder.path];
const LOAD = ['load', '--mix', 'create', '--timeout', '90', '--json'];
let background: ChildProcess | undefined;

/** Runs a command that must succeed. */
async function network(...args: readonly string[]): Promise<string> {
  const { status, stdout, stderr } = await runFtl(['network', ...args, ...dir]);
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
  return stdout;
}

async function commitsTwo(...flags: readonly string[]): Promise<void> {
  expect(JSON.parse(await network(...LOAD, '--count', '2', ...flags))).toMatchObject({ outcomes: { VALID: 2 } });
}

/** Every transaction of the load must be committed. */
async function underLoad(during: () => Promise<void>): Promise<void> {
  background = spawnFtl(['network', ...LOAD, '--rate', '3', '--duration', '600', ...dir]);
  const loaded = finished(background);
  await during();
  background.kill('SIGINT');
  const { outcomes, errors } = JSON.parse((await loaded).stdout);
  expect({ outcomes: Object.keys(outcomes), errors }).toEqual({ outcomes: ['VALID'], errors: [] });
}

async function recorded(hosts: readonly string[], text: string): Promise<void> {
  await expect.poll(() => countRecords(folder, hosts, text), SLOWLY).toBeGreaterThan(0);
}

const orderers = (): string[] => allOrderers(folder.read()).map(({ orderer }) => orderer.host);
const leader = (): Promise<string | null> => consensusLeader(folder.read(), 'mychannel').catch(() => null);

async function replaced(host: string): Promise<void> {
  await expect.poll(leader, SLOWLY).not.toBe(host);
}

beforeAll(async () => {
  requireProgram('openssl');
  await createNetwork(folder.path, JSON.stringify(LAYOUT));
  const file = join(folder.node(PEER).folder, 'core.yaml');
  const settings = parseDocument(readFileSync(file, 'utf8'));
  settings.setIn(['peer', 'deliveryclient', 'blockCensorshipTimeoutKey'], '3s');
  writeFileSync(file, settings.toString());
  await network('up');
});

afterAll(async () => {
  background?.kill('SIGKILL');
  await runFtl(['network', 'down', ...dir]);
  parent.remove();
});

it('migrates a channel from Raft to BFT, and then commits through the gateway', async () => {
  const refused = await runFtl(['network', 'chaos', 'censor', 'orderer0', ...dir]);
  expect(refused).toMatchObject({ status: 1, stderr: expect.stringContaining('has no BFT channel') });
  expect(await network('migrate', 'mychannel', '--to', 'bft')).toContain('is ordered with BFT');
  await commitsTwo('--gateway');
  expect((await network('status')).match(/^orderer\d.* mychannel \d+ blocks leader$/gm)).toHaveLength(1);
});

it('reports each Byzantine behaviour of an orderer as an incident, and commits all transactions', async () => {
  const liars: string[] = [];
  for (const misbehaviour of ['censor', 'forge', 'equivocate', 'withhold']) {
    await expect.poll(leader, SLOWLY).not.toBeNull();
    const { name } = JSON.parse(await network('chaos', misbehaviour, 'leader', 'mychannel', '--json'));
    liars.push(name);
    if (misbehaviour === 'withhold') {
      await underLoad(() => recorded([PEER], 'block censorship detected'));
    }
    await commitsTwo();
    if (misbehaviour === 'equivocate') {
      await recorded(orderers(), 'conflicting_commits');
    } else if (misbehaviour !== 'withhold') {
      await replaced(name);
    }
    // Make the censoring orderer honest again, because it would not join the next complaint.
    if (misbehaviour === 'censor') {
      await network('chaos', 'restart', name);
    }
  }
  const status = async (): Promise<unknown> => JSON.parse(await network('chaos', 'status', '--json'));
  expect(await status()).toMatchObject({
    cut: [],
    misbehaving: [
      { name: liars[1], misbehaviour: 'forge' },
      { name: liars[3], misbehaviour: 'withhold' },
    ],
  });
  await network('chaos', 'heal');
  expect(await status()).toMatchObject({ killed: [], misbehaving: [] });

  const incidents = await recordedIncidents(folder, PEER);
  const accusations = incidents.flatMap(({ kind, accusation }) =>
    accusation === undefined ? [] : [[kind, accusation.basis, accusation.suspect]],
  );
  expect(accusations).toEqual(
    [
      ['transaction_censored', 'corroborated'],
      ['invalid_proposal', 'corroborated'],
      ['equivocation', 'proved'],
      ['peer_censored', 'reported'],
    ].map(([kind, basis], index) => [kind, basis, expect.stringContaining(liars[index] as string)]),
  );
  const check = incidents.flatMap(({ accusation }) => accusation?.proof?.commands ?? []).join('\n');
  const checked = execFileSync('sh', ['-c', check], { cwd: parent.path, encoding: 'utf8' });
  expect(checked.match(/Signature Verified Successfully/g)).toHaveLength(2);
});

it('commits every transaction of a load while an orderer is added and the leader is removed', async () => {
  await underLoad(async () => {
    await network('add-orderer');
    const removed = (await leader()) as string;
    await network('remove-orderer', removed);
    expect(orderers()).toEqual([0, 1, 2, 3, 4].map((n) => `orderer${n}.example.com`).filter((one) => one !== removed));
    await commitsTwo('--gateway');
  });
});
