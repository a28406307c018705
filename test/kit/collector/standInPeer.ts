import { discovery, gossip, msp, peer as protos } from '@hyperledger/fabric-protos';
import { onTestFinished } from 'vitest';
import { GrpcServer } from '#fabric/grpc/grpcServer.ts';
import { mspConfigOf } from '#fabric/msp/mspDefinition.ts';
import { DeliverService } from '#node/deliver/deliverService.ts';
import { peerDeliver } from '#node/deliver/peerDeliver.ts';
import { AccessControl } from '#node/peer/accessControl.ts';
import { NO_TRACER } from '#node/tracing/tracer.ts';
import { BlockMaker, readWriteSet, signedTransaction } from '../blocks/signedBlocks.ts';
import { channelConfig, genesisEnvelope, makeOrganization } from '../channel/signedChannel.ts';
import { MemoryChain } from '../orderer/memoryChain.ts';
import { authority, definition, issue, setup } from '../organization/authority.ts';

export const CHANNEL = 'mychannel';
const MSP = { mspId: 'Org1MSP' };
const ca = authority('ca.org1');
/** A client that the peer accepts. */
export const user = issue(ca, { name: 'user1', units: ['client'] });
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
/** The first block, and five blocks with one transaction each. */
export const BLOCKS = [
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

/** Deliver, discovery, and an endorser that answers each proposal with its channel and this status. It runs until the test ends. */
export async function standInPeer(height: number, status = 200) {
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
