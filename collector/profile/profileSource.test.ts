import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { discovery, gossip, msp, peer as protos } from '@hyperledger/fabric-protos';
import { describe, expect, it, onTestFinished } from 'vitest';
import { GrpcServer } from '#fabric/grpc/grpcServer.ts';
import { mspConfigOf } from '#fabric/msp/mspDefinition.ts';
import { DeliverService } from '#node/deliver/deliverService.ts';
import { peerDeliver } from '#node/deliver/peerDeliver.ts';
import { AccessControl } from '#node/peer/accessControl.ts';
import { NO_TRACER } from '#node/tracing/tracer.ts';
import { BlockMaker, readWriteSet, signedTransaction } from '#test/kit/blocks/signedBlocks.ts';
import { channelConfig, genesisEnvelope, makeOrganization } from '#test/kit/channel/signedChannel.ts';
import { CollectorRig } from '#test/kit/collector/collectorRig.ts';
import { profileOf, walletEntry, writeAt } from '#test/kit/collector/profileFiles.ts';
import { MemoryChain } from '#test/kit/orderer/memoryChain.ts';
import { authority, definition, issue, setup } from '#test/kit/organization/authority.ts';
import { probeTarget } from '../deliver/probe.ts';
import { sourceCompliance } from '../source.compliance.ts';
import { profileTargets } from './readProfile.ts';

const CHANNEL = 'mychannel';
const MSP = { mspId: 'Org1MSP' };
const ca = authority('ca.org1');
const user = issue(ca, { name: 'user1', units: ['client'] });
const orderers = makeOrganization('OrdererMSP', 'orderer');
const org1 = { ...orderers, ...MSP, config: mspConfigOf(definition([ca], MSP)).serializeBinary() };
const maker = new BlockMaker(orderers.node);
const transaction = () =>
  signedTransaction({
    channelId: CHANNEL,
    creator: org1.client,
    endorsers: [org1.node],
    chaincode: 'basic',
    results: readWriteSet([]),
  });
const BLOCKS = [
  maker.next([genesisEnvelope(CHANNEL, channelConfig([org1], orderers))]),
  ...Array.from({ length: 5 }, () => maker.next([transaction()])),
];

/** The response of the Go peer `first`, in which only its own alive message has no signature. */
function membership(): Uint8Array {
  const peers = new discovery.Peers();
  for (const [name, signature] of [
    ['second', [1]],
    ['first', []],
  ] as const) {
    const [member, alive, message] = [new gossip.Member(), new gossip.AliveMessage(), new gossip.GossipMessage()];
    member.setEndpoint(`${name}.internal:7051`);
    alive.setMembership(member);
    message.setAliveMsg(alive);
    const [envelope, identity, listed] = [new gossip.Envelope(), new msp.SerializedIdentity(), peers.addPeers()];
    envelope.setPayload(message.serializeBinary());
    envelope.setSignature(Uint8Array.from(signature));
    identity.setMspid(MSP.mspId);
    identity.setIdBytes(Uint8Array.from(issue(ca, { name, units: ['peer'] }).pem));
    listed.setMembershipInfo(envelope);
    listed.setIdentity(identity.serializeBinary());
  }
  const [members, response] = [new discovery.PeerMembershipResult(), new discovery.Response()];
  members.getPeersByOrgMap().set(MSP.mspId, peers);
  response.addResults().setMembers(members);
  return response.serializeBinary();
}

/** Deliver, discovery, and an endorser that answers each proposal with its channel and this status. */
async function peer(height: number, status = 200) {
  const chain = new MemoryChain(CHANNEL, BLOCKS.slice(0, height));
  const [channels, response, answer] = [
    new protos.ChannelQueryResponse(),
    new protos.Response(),
    new protos.ProposalResponse(),
  ];
  channels.addChannels().setChannelId(CHANNEL);
  response.setStatus(status);
  response.setPayload(channels.serializeBinary());
  answer.setResponse(response);
  const deliver = new DeliverService({}, { chains: { chain: () => chain }, tracer: NO_TRACER });
  const server = await GrpcServer.listen({ address: '127.0.0.1:0', tls: null }, [
    peerDeliver(deliver, { access: new AccessControl({ localMsp: setup([ca], MSP) }), ledger: () => null }),
    {
      name: 'protos.Endorser',
      methods: { ProcessProposal: { kind: 'unary', handle: () => Promise.resolve(answer.serializeBinary()) } },
    },
    {
      name: 'discovery.Discovery',
      methods: { Discover: { kind: 'unary', handle: () => Promise.resolve(membership()) } },
    },
  ]);
  onTestFinished(() => server.stop(0));
  return { chain, server };
}

const writeFiles = (rig: CollectorRig, ...peers: readonly { readonly server: GrpcServer }[]) => ({
  profile: [
    writeAt(
      rig.path('profile.json'),
      profileOf(
        Object.fromEntries(peers.map(({ server }, at) => [`peer${at}`, { url: `grpc://127.0.0.1:${server.port}` }])),
      ),
    ),
  ],
  wallet: writeAt(rig.path('user.id'), walletEntry(user)),
});

const stored = ({ store }: CollectorRig) =>
  [...store.records.values()].flatMap(({ record: { ftl } }) =>
    ftl.point === 'block.header' ? [ftl.block!.number] : [],
  );

function openRig(): CollectorRig {
  const rig = new CollectorRig();
  onTestFinished(() => rig.remove());
  return rig;
}

sourceCompliance('a connection profile', async (rig) => {
  const node = await peer(1);
  rig.options = writeFiles(rig, node);
  return { offer: (from, to) => node.chain.add(...BLOCKS.slice(Math.max(1, from), to)), stored: () => stored(rig) };
});

describe('the peers of a profile', () => {
  it("waits for a profile and wallet that appear later, and keeps the block position when the peer's address changes", async () => {
    const rig = openRig();
    await rig.start({ profile: [rig.path('profile.json')], wallet: rig.path('user.id') });
    writeFiles(rig, await peer(3));
    await rig.until(() => stored(rig).length === 3);
    writeFiles(rig, await peer(6));
    await rig.until(() => stored(rig).length === 6);
    expect(await rig.metric('ftl_collector_delivered_blocks_total')).toBe(6);
  });

  it('lists a peer once if discovery knows it by another name and address', async () => {
    const rig = openRig();
    await rig.start(writeFiles(rig, await peer(1)));
    const nodes = () => rig.collector.status().inventories.flatMap((inventory) => inventory.nodes);
    await rig.until(() => nodes().length > 1);
    expect(nodes()).toMatchObject([
      { name: 'first', channels: [CHANNEL] },
      { name: 'second', channels: [] },
    ]);
  });

  it('reads from the second peer if the first is down', async () => {
    const rig = openRig();
    const gone = await peer(3);
    const options = writeFiles(rig, gone, await peer(3));
    await gone.server.stop(0);
    await rig.start(options);
    await rig.until(() => stored(rig).length === 3);
    expect(rig.collector.status().deliver).toMatchObject([{ channel: CHANNEL, fault: null }]);
  });
});

describe('a target without channels', () => {
  it('probes a target without channels on the channels that the peer lists, or reports the remedy if the peer refuses to list them', async () => {
    const rig = openRig();
    const probe = async (status: number) => probeTarget(profileTargets(writeFiles(rig, await peer(2, status)))[0]!);
    expect(await probe(200)).toEqual([{ ok: true, text: expect.stringMatching(/mychannel .* 0 to 1/) }]);
    expect(await probe(500)).toEqual([{ ok: false, text: expect.stringContaining('refuses to list its channels') }]);
  });

  it("takes a target's channels from the metrics if the peer refuses to list them", async () => {
    const rig = openRig();
    await using metrics = createServer((_, response) =>
      response.end(`ledger_blockchain_height{channel="${CHANNEL}"} 2\n`),
    );
    await once(metrics.listen(0, '127.0.0.1'), 'listening');
    const [target] = profileTargets(writeFiles(rig, await peer(2, 500)));
    await rig.start({
      deliver: [{ ...target!, operations: `http://127.0.0.1:${(metrics.address() as AddressInfo).port}` }],
    });
    await rig.until(() => stored(rig).length >= 2);
    expect(stored(rig)).toEqual([0, 1]);
  });
});
