import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { connect } from '#fabric/grpc/grpcClient.ts';
import { gossipLeader } from '#localnet/chaos/gossipLeader.ts';
import { NetworkConnections } from '#localnet/connections.ts';
import { deployChaincode, packageChaincode } from '#localnet/deployChaincode.ts';
import type { ChaincodeLayout } from '#localnet/layout.ts';
import { NetworkFolder } from '#localnet/networkFolder.ts';
import { openStore } from '#store/openStore.ts';
import type { Commit, Edge, Trace } from '#trace/trace.ts';
import { runFtl } from '../kit/processes/ftlProcess.ts';

const PEER = '{ port: 0, chaincodePort: 0, operationsPort: 0 }';
const LAYOUT = `organizations:
  - { name: Orderer, domain: example.com, orderers: [{ name: orderer, port: 0, adminPort: 0, operationsPort: 0 }] }
  - { name: Org1, peers: [${PEER}, ${PEER}, ${PEER}] }
  - { name: Org2, peers: [${PEER}] }
channels: [{ name: mychannel, batch: { timeout: 100ms } }]
chaincodes: [{ name: assets, port: 0, policy: "AND('Org1MSP.peer', 'Org2MSP.peer')" }]
`;
const folder = mkdtempSync(join(tmpdir(), 'ftl-changes-'));
const dir = join(folder, 'network');
const ORDERER = 'OrdererMSP/orderer.example.com';

afterAll(async () => {
  await runFtl(['network', 'down', '--dir', dir]);
  rmSync(folder, { recursive: true, force: true });
});

/** Runs a command that must succeed. */
async function ftl(...args: readonly string[]): Promise<string> {
  const { status, stdout, stderr } = await runFtl(args);
  expect({ args, status, stderr }).toEqual({ args, status: 0, stderr: '' });
  return stdout;
}

/** Sends transactions as applications do. All have to be valid. */
async function send(count: number): Promise<void> {
  const load = ['network', 'load', '--gateway', '--dir', dir, '--mix', 'create', '--json', '--count', String(count)];
  expect(JSON.parse(await ftl(...load))).toMatchObject({ outcomes: { VALID: count } });
}

/** The traces of all assets, oldest first, by the records that the nodes have written so far. */
async function traces(): Promise<readonly Trace[]> {
  const url = `sqlite:${join(folder, `${Date.now()}.db`)}`;
  const imported = await runFtl(['import', '--quiet', '--store', url, join(dir, 'nodes', '*', 'log', '*.ndjson')]);
  expect(imported).toMatchObject({ status: 0 });
  const store = await openStore(url);
  try {
    const { items } = await store.traces({ chaincode: 'assets', limit: 100 });
    const found = await Promise.all(items.toReversed().map((key) => store.trace(key)));
    expect(found.map((trace) => trace?.traceId)).toEqual(items.toReversed().map(({ traceId }) => traceId));
    return found as Trace[];
  } finally {
    await store.close();
  }
}

function isOfOrg3({ peer }: Commit): boolean {
  return peer.startsWith('Org3MSP/');
}

/** Waits until the traces meet a condition, and returns them. The test's own timeout ends the wait. */
async function tracesWhen(so: (all: readonly Trace[]) => boolean): Promise<readonly Trace[]> {
  for (;;) {
    const all = await traces();
    if (so(all)) {
      return all;
    }
  }
}

/** Whether the last of `transactions` transactions has the commits of `peers` peers. A peer writes its records just after its commit. */
function isCommitted(all: readonly Trace[], transactions: number, peers: number): boolean {
  return all.length >= transactions && all.at(-1)?.commits.length === peers;
}

function short(id: string | null): string {
  return id?.replace(/^.*\//, '').replace('.example.com', '') ?? '?';
}

/** Returns the edges of one kind as `from → to`, without the organisations. */
function edges(trace: Trace | undefined, point: Edge['point']): readonly string[] {
  return (trace?.edges ?? [])
    .filter((edge) => edge.point === point && edge.redundant !== true)
    .map(({ from, to }) => `${short(from)} → ${short(to)}`)
    .toSorted();
}

describe('traces of a network that changes', () => {
  beforeAll(async () => {
    const layout = join(folder, 'layout.yaml');
    writeFileSync(layout, LAYOUT);
    await ftl('network', 'up', '--layout', layout, '--dir', dir);
  });

  it('shows the endorsers that the policy requires, before and after a policy change', async () => {
    await send(1);
    const network = new NetworkFolder(dir);
    const connections = new NetworkConnections({ folder: network, layout: network.read() }, { connect });
    try {
      const [chaincode] = network.read().chaincodes as [ChaincodeLayout];
      const changed = { ...chaincode, sequence: 2, policy: "OR('Org1MSP.peer', 'Org2MSP.peer')" };
      const signal = AbortSignal.timeout(300_000);
      await deployChaincode(changed, await packageChaincode(network, changed, ''), connections, signal);
    } finally {
      await connections.close();
    }
    await send(1);
    const [before, after] = await tracesWhen((all) => isCommitted(all, 2, 4));
    expect(before?.endorsers.map((id) => id.split('/')[0]).toSorted()).toEqual(['Org1MSP', 'Org2MSP']);
    expect(edges(before, 'endorse')).toHaveLength(2);
    expect(after?.endorsers).toHaveLength(1);
    expect(edges(after, 'endorse')).toHaveLength(1);
  });

  it('shows the new gossip leader after the old one is killed, and each transaction once', async () => {
    const earlier = await traces();
    const killed = /Killed (\S+)\.example\.com/.exec(
      await ftl('network', 'chaos', 'kill', 'leader', 'mychannel', 'Org1', '--dir', dir),
    )?.[1];
    expect(edges(earlier[0], 'deliver')).toContain(`orderer → ${killed}`);
    await send(20);
    // Until a new leader is elected, the peers of Org1 get their blocks from Org2.
    const leader = () => gossipLeader(new NetworkFolder(dir).read(), 'mychannel', 'Org1').catch(() => null);
    await expect.poll(leader).toMatch(/^peer/);
    await send(1);
    // Three peers commit: two of Org1 and one of Org2.
    const all = await tracesWhen((some) => isCommitted(some, earlier.length + 21, 3));
    const last = all.at(-1);
    expect(edges(last, 'deliver')).toHaveLength(2);
    expect(edges(last, 'deliver')).not.toContain(`orderer → ${killed}`);
    expect(edges(last, 'gossip')).toHaveLength(1);
    expect(all).toHaveLength(earlier.length + 21);
    expect(new Set(all.map(({ state }) => state))).toEqual(new Set(['valid']));
  });

  it('marks the commits of an organisation that was added later as catch-up', async () => {
    await ftl('network', 'add-org', 'Org3', '--dir', dir);
    const [first] = await tracesWhen(([one]) => one?.commits.some(isOfOrg3) === true);
    const late = first?.commits.find(isOfOrg3);
    expect(late).toMatchObject({ code: 'VALID', catchUp: true });
    expect(first?.participants.map(({ id }) => id)).toContain(ORDERER);
  });
});
