import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { NetworkConnections } from '#localnet/connections.ts';
import type { PeerLayout } from '#localnet/layout.ts';
import { readIssued } from '#localnet/material/addMaterial.ts';
import { writeRevocation } from '#localnet/material/revocations.ts';
import { NetworkFolder } from '#localnet/networkFolder.ts';
import { networkStatus } from '#localnet/networkStatus.ts';
import { addUser } from '#localnet/users/addUser.ts';
import { certificateOf } from '#localnet/users/networkUser.ts';
import { evaluateRequest } from '#fabric/client/systemChaincodes.ts';
import { connect } from '#fabric/grpc/grpcClient.ts';
import { runFtl } from '../kit/processes/ftlProcess.ts';

const folder = mkdtempSync(join(tmpdir(), 'ftl-network-cli-'));
const dir = join(folder, 'bank');
afterAll(() => {
  rmSync(folder, { recursive: true, force: true });
});

describe('ftl network', () => {
  it.each([[], ['create'], ['up'], ['down'], ['status'], ['logs'], ['load'], ['add-org'], ['chaos']])(
    'prints its help: %s',
    async (...command) => {
      const { status, stdout } = await runFtl(['network', ...command, '--help']);
      expect(status).toBe(0);
      expect(stdout).toMatch(/Usage: ftl network/);
      expect(stdout).toMatch(/Example|To get started/);
    },
  );

  it('create makes a network in a folder, and refuses to do so twice', async () => {
    const layout = join(folder, 'bank.yaml');
    writeFileSync(
      layout,
      `organizations:
  - { name: Ordering, domain: order.net, orderers: [{ port: 0, adminPort: 0, operationsPort: 0 }] }
  - { name: Bank, domain: bank.net, peers: [{ port: 0, chaincodePort: 0, operationsPort: 0 }] }
`,
    );
    const made = await runFtl(['network', 'create', '--dir', dir, '--layout', layout]);
    expect(made).toMatchObject({ status: 0, stderr: '' });
    expect(made.stdout).toMatch(/2 organisations, 1 peer, 1 orderer, 1 channel, 1 chaincode/);
    expect(readdirSync(dir).toSorted()).toEqual([
      'channels',
      'connections',
      'crypto-config',
      'deliver.yaml',
      'network.yaml',
      'nodes',
      'nodes.yaml',
    ]);
    const again = await runFtl(['network', 'create', '--dir', dir]);
    expect(again).toMatchObject({ status: 1, stdout: '' });
    expect(again.stderr).toMatch(/already exists; nothing was changed/);
  });

  it('create gives the default network three orderers', async () => {
    const layout = join(folder, 'three.yaml');
    writeFileSync(layout, 'orderers: 3\n');
    const created = await runFtl(['network', 'create', '--dir', join(folder, 'three'), '--layout', layout]);
    expect(created).toMatchObject({ status: 0, stdout: expect.stringContaining('4 peers, 3 orderers') });
  });

  it('status reports a network that is not running, also by its exit status', async () => {
    const { status, stdout } = await runFtl(['network', 'status', '--dir', dir, '--json']);
    expect(status).toBe(1);
    const { nodes } = JSON.parse(stdout);
    expect(nodes.map(({ kind, state }: Record<string, string>) => [kind, state])).toEqual([
      ['orderer', 'stopped'],
      ['peer', 'stopped'],
      ['chaincode', 'stopped'],
    ]);
    const text = await runFtl(['network', 'status', '--dir', dir]);
    expect(text.stdout).toMatch(/^NODE +STATE +HEALTH +PID +ADDRESS +CHANNELS\n/);
    expect(await runFtl(['network', 'down', '--dir', dir])).toMatchObject({
      status: 0,
      stdout: 'Nothing was running.\n',
    });
  });

  it.each([
    [['status', '--dir', join(folder, 'nowhere')], /there is no network in .*ftl network create/],
    [['create', '--dir', join(folder, 'x'), '--layout', join(folder, 'none.yaml')], /cannot read .*none.yaml/],
    [['load', '--rate', 'fast'], /a number of at least 0/],
    [['load', '--dir', dir, '--mix', 'dance=1'], /dance is not an operation/],
    [['load', '--dir', dir, '--channel', 'other'], /this network has no channel other/],
    [['logs', 'nobody', '--dir', dir], /no node matches nobody/],
    [['add-org', 'Org3', '--dir', dir], /the network in .* is not running. Start it with `ftl network up`/],
    [['chaos', 'heal', 'peer0', '--dir', dir], /name both nodes, or none/],
    [['chaos', 'kill', 'leader', '--dir', dir], /use `kill NODE` or `kill leader CHANNEL \[ORGANISATION\]`/],
  ])('explains the error in %j', async (args, message) => {
    const { status, stderr } = await runFtl(['network', ...args]);
    expect(status).toBe(1);
    expect(stderr).toMatch(message);
    expect(stderr).not.toMatch(/^\s+at /m);
  });
});

describe('a network with a custom layout, in a folder with an unusual name', () => {
  const bank = join(folder, 'my bank');
  const layout = `organizations:
  - { name: Ordering-Co, domain: order.net, orderers: [{ name: o1, port: 0, adminPort: 0, operationsPort: 0 }] }
  - { name: acme, peers: &peers [{ port: 0, chaincodePort: 0, operationsPort: 0 }] }
  - { name: Beta-2, mspId: beta.MSP, domain: b2.example.net, peers: *peers }
  - { name: C3, peers: *peers }
channels:
  - { name: one, organizations: [acme, Beta-2], batch: { timeout: 100ms } }
  - { name: two.x, organizations: [Beta-2, C3], capabilities: { channel: V3_0 }, batch: { timeout: 100ms } }
chaincodes:
  - { name: assets, port: 0 }
  - { name: coins_v2, port: 0, channels: [two.x], version: 1.0-rc.1, policy: /Channel/Application/Endorsement }
`;
  afterAll(() => runFtl(['network', 'down', '--dir', bank]));

  async function chaincodesOf(): Promise<Record<string, readonly string[]>> {
    const { stdout } = await runFtl(['network', 'status', '--json', '--dir', bank]);
    const { nodes } = JSON.parse(stdout) as {
      nodes: { name: string; kind: string; channels: { name: string; chaincodes: string[] }[] }[];
    };
    return Object.fromEntries(
      nodes
        .filter(({ kind }) => kind === 'peer')
        .map(({ name, channels }) => [
          name.split('.')[1],
          channels.flatMap((one) => one.chaincodes.map((chaincode) => `${one.name} ${chaincode}`)).toSorted(),
        ]),
    );
  }

  it('starts with every chaincode on its channels, and deploys a new version from its own network.yaml', async () => {
    const file = join(folder, 'odd.yaml');
    writeFileSync(file, layout);
    expect(await runFtl(['network', 'up', '--dir', bank, '--layout', file])).toMatchObject({ status: 0, stderr: '' });
    const first = ['one assets:1.0', 'two.x assets:1.0', 'two.x coins_v2:1.0-rc.1'];
    expect(await chaincodesOf()).toEqual({ acme: first.slice(0, 1), b2: first, c3: first.slice(1) });
    const load = ['network', 'load', '--dir', bank, '--channel', 'two.x', '--count', '5', '--mix', 'create', '--json'];
    for (const chaincode of ['assets', 'coins_v2']) {
      const { stdout } = await runFtl([...load, '--chaincode', chaincode]);
      expect(JSON.parse(stdout)).toMatchObject({ outcomes: { VALID: 5 } });
    }
    await runFtl(['network', 'down', '--dir', bank]);
    const own = join(bank, 'network.yaml');
    const tree = parse(readFileSync(own, 'utf8')) as { chaincodes: object[] };
    writeFileSync(
      own,
      stringify({
        ...tree,
        chaincodes: tree.chaincodes.with(0, { ...tree.chaincodes[0], version: '2.0', sequence: 2 }),
      }),
    );
    const again = await runFtl(['network', 'up', '--dir', bank, '--layout', file]);
    expect(again).toMatchObject({ status: 0, stdout: expect.stringMatching(/Ignoring .*odd.yaml/) });
    const second = first.map((one) => one.replace('assets:1.0', 'assets:2.0'));
    expect(await chaincodesOf()).toEqual({ acme: second.slice(0, 1), b2: second, c3: second.slice(1) });
    const { stdout } = await runFtl([...load, '--chaincode', 'assets']);
    expect(JSON.parse(stdout)).toMatchObject({ outcomes: { VALID: 5 } });
  });

  const network = (...args: readonly string[]) => runFtl(['network', ...args, '--dir', bank]);

  /** Returns the refusals of a user's proposals: by the peers of both channels, and by its own peer for proposals without a channel. */
  async function refusalsOf(name: string): Promise<readonly string[]> {
    const own = new NetworkFolder(bank);
    const connections = new NetworkConnections({ folder: own, layout: own.read() }, { connect });
    const signer = connections.signer(connections.organization('Beta-2'), name);
    const places = [
      ['acme', 'one'],
      ['C3', 'two.x'],
      ['Beta-2', ''],
    ] as const;
    const refusals = await Promise.all(
      places.map(([member, channelId]) => {
        const organization = connections.organization(member);
        const peer = connections.peer(organization, organization.peers[0] as PeerLayout);
        const call =
          channelId === ''
            ? { chaincode: 'cscc', args: ['GetChannels'] }
            : { chaincode: 'assets', args: ['ListAssets', ''] };
        return evaluateRequest(peer, { channelId, ...call }, signer).then(
          () => [],
          ({ message }: Error) => [/access denied: channel \[.*?\]/.exec(message)?.[0] ?? message],
        );
      }),
    );
    await connections.close();
    return refusals.flat();
  }

  it('accepts an added user at once, and refuses a revoked administrator in all channels and on its peer', async () => {
    const added = await network(
      'add-user',
      'ann',
      '--org',
      'Beta-2',
      '--admin',
      '--attribute',
      'role=auditor',
      '--json',
    );
    expect(JSON.parse(added.stdout)).toMatchObject({ name: 'ann@b2.example.net', attributes: { role: 'auditor' } });
    const load = await network('load', '--user', 'ann', '--count', '2', '--mix', 'create', '--json');
    expect(JSON.parse(load.stdout)).toMatchObject({ outcomes: { VALID: 2 } });
    expect(await refusalsOf('ann')).toEqual([]);
    expect(await network('revoke-user', 'ann')).toMatchObject({
      status: 0,
      stdout: expect.stringMatching(/Revoked ann@b2\.example\.net \(serial number \w+\) in one, two\.x\.\n$/),
    });
    expect(await refusalsOf('ann')).toEqual(['one', 'two.x', ''].map((name) => `access denied: channel [${name}]`));
    expect(await refusalsOf('User1')).toEqual([]);
  });

  it('completes an interrupted revocation at the next up, and sends no update when it is repeated', async () => {
    const own = new NetworkFolder(bank);
    const { user } = await addUser(own, { name: 'bob', organization: 'Beta-2', role: 'client', attributes: {} });
    const paths = own.organization(user.organization);
    writeRevocation(paths, readIssued(paths, 'ca', user.organization.domain), certificateOf(own, user), new Date());
    expect(await refusalsOf('bob')).toEqual([]);
    expect(await network('up')).toMatchObject({ status: 0, stderr: '' });
    expect(await refusalsOf('bob')).toEqual(['one', 'two.x'].map((name) => `access denied: channel [${name}]`));
    const heights = async () =>
      (await networkStatus(own, { connect })).flatMap(({ channels }) => channels.map(({ height }) => height));
    const before = await heights();
    const again = await network('revoke-user', 'bob', '--json');
    expect(JSON.parse(again.stdout)).toMatchObject({ revoked: 'bob@b2.example.net', channels: ['one', 'two.x'] });
    expect(await heights()).toEqual(before);
  });

  it('fails a revocation that a paused peer cannot confirm, and completes it when repeated after the peer resumes', async () => {
    const own = new NetworkFolder(bank);
    await addUser(own, { name: 'eve', organization: 'Beta-2', role: 'client', attributes: {} });
    const peer = 'peer0.c3.example.com';
    expect(await network('chaos', 'pause', peer)).toMatchObject({ status: 0 });
    const paused = await network('revoke-user', 'eve');
    expect(await network('chaos', 'resume', peer)).toMatchObject({ status: 0 });
    expect(paused).toMatchObject({
      status: 1,
      stderr: expect.stringContaining(`but ${peer} may still accept the user`),
    });
    expect(paused.stdout).not.toContain('Revoked');
    expect(await network('revoke-user', 'eve')).toMatchObject({ status: 0 });
    expect(await refusalsOf('eve')).toEqual(['one', 'two.x'].map((name) => `access denied: channel [${name}]`));
  });
});
