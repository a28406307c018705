import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { hex } from '#base/bytes.ts';
import { findCause } from '#diagnosis/causes/findCause.ts';
import { NetworkConnections } from '#localnet/connections.ts';
import type { PeerLayout } from '#localnet/layout.ts';
import { broadcast } from '#fabric/client/broadcast.ts';
import { endorsementsOf, processProposal, type ProposalAnswer } from '#fabric/client/endorse.ts';
import { createProposal, newTransactionId, signProposal } from '#fabric/client/proposal.ts';
import { assembleTransaction } from '#fabric/client/transaction.ts';
import { deliverBlocks } from '#fabric/client/deliverClient.ts';
import { connect } from '#fabric/grpc/grpcClient.ts';
import { readSigner } from '#fabric/msp/mspFolder.ts';
import { validationCodeName } from '#fabric/protos/enumNames.ts';
import { isReservedField } from '#fabric/state/couch/refusals.ts';
import { readGoObject } from '#fabric/state/couch/readGoJson.ts';
import { readWriteSet, signedTransaction } from '../kit/blocks/signedBlocks.ts';
import { CouchDbServer } from '../kit/couchdb/couchDbServer.ts';
import { generatedValues } from '../kit/couchdb/generatedValues.ts';
import { chainInfo, deploy, joinOrderer, joinPeers, reaches } from './channel.ts';
import { GoTools } from './goTools.ts';
import { CHANNEL } from './interopLayout.ts';
import { InteropNetwork } from './interopNetwork.ts';
import { serveChaincode } from './serviceChaincode.ts';
import { until } from './until.ts';
import { simulationRuns } from '#test/kit/setup/testRuns.ts';
import { onlyFrom } from './releasesFrom.ts';

const FOLDER = fileURLToPath(new URL('../chaincode/bytes', import.meta.url));
const NAME = 'Bytes';
const [OURS, GO] = ['peer0.org1.example.com', 'peer0.org2.example.com'];
const [OUR_SPARE, GO_SPARE] = ['peer1.org1.example.com', 'peer1.org2.example.com'];
/** A `common.SignaturePolicyEnvelope` that needs no signature. */
const ANYBODY = '12021200';

/** If a value has several reserved fields, Go names a random one. The payload of a refusal repeats that message. */
const comparable = ({ response, payload }: ProposalAnswer) => ({
  status: response.status,
  message: response.message.replace(/field \[.*\] is/s, 'field is'),
  result: Buffer.from(response.payload).toString(),
  payload: response.message.includes('field [') ? null : hex(payload),
});

/** Go 3.1.6 stops at a broken object with a reserved name before the error. Older releases rewrite broken objects, and escape U+2028. */
function isComparable(value: Buffer, tools: GoTools): boolean {
  const { fields = {}, error = null } = readGoObject(value) ?? {};
  return tools.isAtLeast('3.1.6')
    ? error === null || !Object.keys(fields).some(isReservedField)
    : error === null && !/[\u2028\u2029]/.test(JSON.stringify(fields));
}

describe.each(await GoTools.all())('a peer beside a Go peer, both on CouchDB ($release)', (tools) => {
  const values = generatedValues(simulationRuns(60)).filter((value) => isComparable(value, tools));
  const forAll = <T>(call: (key: string, value: Buffer, index: number) => Promise<T>): Promise<T[]> =>
    Promise.all(values.map((value, index) => call(`k${index}`, value, index)));
  let network: InteropNetwork;
  let connections: NetworkConnections;
  const stack = new AsyncDisposableStack();
  const sides = () =>
    ['Org1', 'Org2'].map((name) => {
      const organization = connections.organization(name);
      const peer = organization.peers[0] as PeerLayout;
      return { organization, peer, client: connections.peer(organization, peer) };
    });
  const user = () => connections.signer(connections.organization('Org1'), 'User1');

  beforeAll(async () => {
    const servers = await Promise.all([0, 1].map(async () => stack.use(await CouchDbServer.start())));
    const [first, second] = servers as [CouchDbServer, CouchDbServer];
    network = stack.use(
      await InteropNetwork.start(tools, {
        material: 'ours',
        organizations: { Org1: 2, Org2: 2 },
        nodes: { [GO]: 'go', [GO_SPARE]: 'go' },
        batch: { timeout: '200ms', maxMessageCount: 50 },
        peers: (host) => (host.startsWith('peer0') ? first : second).environment(host.includes('org1') ? 'ftl' : null),
      }),
    );
    connections = stack.adopt(new NetworkConnections(network, { connect }), (one) => one.close());
    await joinOrderer(network);
    await joinPeers(network, OURS, GO);
    const collections = network.file('collections.json');
    const policy = "OR('Org1MSP.member', 'Org2MSP.member')";
    writeFileSync(collections, JSON.stringify([{ name: 'Kept', policy, requiredPeerCount: 0, maxPeerCount: 0 }]));
    await deploy(network, {
      ...(await serveChaincode(network, stack, { name: NAME, folder: FOLDER })),
      hosts: [OURS, GO],
      definition: ['--sequence', '1', '--collections-config', collections],
    });
  });
  afterAll(() => stack.disposeAsync());

  async function askBoth(args: readonly string[]) {
    const proposal = createProposal({ channelId: CHANNEL, chaincode: NAME, args }, user());
    const signed = await signProposal(proposal, user());
    return { proposal, answers: await Promise.all(sides().map(({ client }) => processProposal(client, signed))) };
  }

  /** Sends a proposal to both peers, and checks that their responses are equal. */
  async function propose(args: readonly string[]) {
    const { proposal, answers } = await askBoth(args);
    const [ours, go] = answers.map(comparable);
    expect(ours, args.join(' ').slice(0, 2000)).toEqual(go);
    return { proposal, answers, ...(go as NonNullable<typeof go>) };
  }

  async function commit(txId: string, envelope: Uint8Array): Promise<string> {
    const watchers = sides().map(({ organization, peer }) => connections.watcher(organization, peer, CHANNEL));
    await Promise.all(watchers.map((one) => one.ready(AbortSignal.timeout(60_000))));
    const statuses = Promise.all(watchers.map((one) => one.commitStatus(txId, AbortSignal.timeout(120_000))));
    await broadcast(connections.orderer(network.ordering, network.orderer), envelope);
    const [ours, go] = (await statuses).map(({ code }) => validationCodeName(code));
    expect(ours).toBe(go);
    return go as string;
  }

  /** @returns the validation code, or `refused` */
  async function submit(args: readonly string[]): Promise<string> {
    const { proposal, answers, status } = await propose(args);
    return status === 200
      ? commit(proposal.txId, await assembleTransaction(proposal, endorsementsOf(answers), user()))
      : 'refused';
  }

  it('both peers endorse generated values alike: from CouchDB, from the cache and in ranges', async () => {
    const first = await forAll((key, value) => submit(['put', '', key, hex(value)]));
    expect(new Set(first)).toEqual(new Set(['VALID', 'refused']));
    const read = await forAll(async (key, value) => (await propose(['get', '', key])).result !== hex(value));
    expect(read.filter(Boolean).length).toBeGreaterThan(values.length / 3);
    // The keys are in the cache now.
    await forAll((key, _, index) => submit(['put', '', key, hex(values.at(index - 1) as Buffer)]));
    await forAll((key) => submit(['copy', key, `copy of ${key}`]));
    for (const [start, end, size] of [
      ['', '', '1000'],
      ['k', 'l', '3'],
      ['k7', 'k8', '500'],
      ['x', 'y', '1'],
    ]) {
      expect((await propose(['page', `${start}`, `${end}`, `${size}`])).status).toBe(200);
    }
  });

  it.each([
    ['{"selector":{}}', 200],
    ['{"selector":{},"fields":["a"]}', 200],
    ['{"selector":{},"sort":["a"]}', 500],
  ])('both peers answer the rich query %s alike', async (query, status) => {
    expect((await propose(['query', query, '40'])).status).toBe(status);
  });

  it('both peers return nested fields in the order of the request', onlyFrom('3.1.6', tools), async () => {
    expect((await propose(['query', '{"selector":{"a.z":1},"fields":["a.z","a.9","a.b"]}', '40'])).result).toContain(
      hex(Buffer.from('{"a":{"z":1,"9":2,"b":3}}')),
    );
  });

  it.each([
    ['{"selector":{"a":b}}', true],
    ['{"selector":{', true],
    ['[]', true],
    ['{"selector":{}}}', false],
    ['{"selector":{"a":1,"a":2}}', false],
  ])('the tracer names the cause of each refusal of the query %s', async (query, isRefusedByAll) => {
    const { answers } = await askBoth(['query', query, '1']);
    const causes = answers.map(({ response }) =>
      response.status === 200 ? 'answered' : (findCause(response.message)?.id ?? response.message),
    );
    const ofGo = isRefusedByAll || tools.isAtLeast('3.1.6') ? 'couchdb_query_invalid' : 'answered';
    expect(causes).toEqual(['couchdb_query_invalid', ofGo]);
  });

  // This test must run before any key has a policy. After that, Go fails to look up the policy of an invalid key, and stops the channel.
  it('both peers give the same validation codes to writes that a peer with CouchDB would refuse to endorse', async () => {
    const endorsers = sides().map(({ organization, peer }) =>
      readSigner(network.folder.organization(organization).node(peer.host).msp, organization.mspId),
    );
    const codes = await forAll((key, value, index) => {
      const results = readWriteSet([
        { namespace: NAME, writes: [{ key: ['', '_key'][index] ?? `direct ${key}`, value }] },
      ]);
      const { txId, nonce } = newTransactionId(user());
      return commit(
        txId,
        signedTransaction({ channelId: CHANNEL, creator: user(), endorsers, chaincode: NAME, results, nonce }),
      );
    });
    expect(new Set(codes)).toEqual(new Set(['VALID', 'INVALID_WRITESET']));
  });

  it('both peers endorse private values, key policies and invalid keys alike', async () => {
    const written = hex(Buffer.from('{"b": 1.0, "a": "<"}'));
    expect(await Promise.all(['', 'Kept'].map((name) => submit(['put', name, 'own', written])))).toEqual([
      'VALID',
      'VALID',
    ]);
    expect(await submit(['setPolicy', 'own', ANYBODY])).toBe('VALID');
    for (const collection of ['', 'Kept']) {
      await propose(['get', collection, 'own']);
      expect((await propose(['get', collection, '_key'])).message).toContain('cannot begin with');
      expect((await propose(['put', collection, '_key', written])).message).toContain('cannot begin with');
    }
    expect((await propose(['put', '', '', written])).status).toBe(500);
  });

  it('both peers have the same codes and commit hashes in all blocks', async () => {
    const [ours, go] = await Promise.all(
      sides().map(({ organization, client }) => {
        const signer = connections.signer(organization, 'Admin');
        const blocks = deliverBlocks({
          client,
          service: 'peer',
          channelId: CHANNEL,
          from: 'oldest',
          to: 'newest',
          signer,
        });
        return Array.fromAsync(blocks, (block) =>
          [block.transactionsFilter, block.commitHash ?? []].map((bytes) => hex(Uint8Array.from(bytes))),
        );
      }),
    );
    expect(ours).toEqual(go);
  });

  it("both peers write the same snapshot, and can join from the other's snapshot", async () => {
    const { height } = await chainInfo(network.peerOf(GO));
    const snapshotOf = async (host: string): Promise<{ folder: string; hashes: string }> => {
      await reaches(network.peerOf(host), height);
      await network.peerOf(host).run('snapshot', 'submitrequest', '-c', CHANNEL, ...network.peerFlag(host));
      const folder = join(network.folder.node(host).data, 'snapshots/completed', CHANNEL, String(height - 1));
      await until(`${host} has its snapshot`, () => existsSync(folder));
      return { folder, hashes: readFileSync(join(folder, '_snapshot_additional_metadata.json'), 'utf8') };
    };
    const [ours, go] = await Promise.all([snapshotOf(OURS), snapshotOf(GO)]);
    expect(ours.hashes).toBe(go.hashes);
    for (const [host, { folder }] of [
      [OUR_SPARE, go],
      [GO_SPARE, ours],
    ] as const) {
      await network.peerOf(host).run('channel', 'joinbysnapshot', '--snapshotpath', folder);
      await until(`${host} has joined`, async () =>
        (await network.peerOf(host).run('channel', 'list')).includes(CHANNEL),
      );
    }
    const again = await Promise.all([snapshotOf(OUR_SPARE), snapshotOf(GO_SPARE)]);
    expect(again[0].hashes).toBe(again[1].hashes);
  });
});
