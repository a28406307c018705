import { Registry } from 'prom-client';
import { describe, expect, it, onTestFinished } from 'vitest';
import { MINUTE_MS } from '#base/timeUnits.ts';
import { type Issued, issueAuthority, issueTls } from '#fabric/crypto/issueCertificates.ts';
import { Signer } from '#fabric/crypto/sign.ts';
import { GrpcServer } from '#fabric/grpc/grpcServer.ts';
import type { RpcError } from '#fabric/grpc/rpcError.ts';
import { connectForStreams, type FrameClient, type FrameStream } from '#fabric/grpc/streamConnection.ts';
import { GO_BFT } from '#test/kit/orderer/goBftExchange.ts';
import { until } from '#test/kit/until.ts';
import type { BftChannelCluster, BftMember } from './bftCluster.ts';
import { ClusterMetrics } from './clusterMetrics.ts';
import { GrpcCluster } from './grpcCluster.ts';
import { isSignedBy, signAuthRequest } from './nodeAuthentication.ts';
import {
  type AuthClaim,
  type AuthRequest,
  decodeNodeStepRequest,
  encodeAuthRequest,
  encodeNodeConsensus,
} from './nodeStepRequest.ts';

const HOST = '127.0.0.1';
const STEP = '/orderer.ClusterNodeService/Step';
const DENIED = 'UNAUTHENTICATED: access denied';
const authority = issueAuthority('tlsca', 'test', new Date());
const issue = (by = authority): Issued => issueTls(by, 'orderer', [HOST], new Date());
const signerOf = ({ certificatePem, keyPem }: Issued): Signer => new Signer({ mspId: 'Test', certificatePem, keyPem });
const shown = (bytes: Uint8Array): string =>
  bytes.length > 100 ? `${bytes.length} bytes` : Buffer.from(bytes).toString();

interface TestNode {
  readonly member: BftMember;
  readonly signer: Signer;
  readonly registry: Registry;
  readonly received: string[];
  readonly warnings: string[];
  /** The value that the test's handler returns, to simulate backpressure. */
  room: Promise<void> | undefined;
  open(members: readonly BftMember[], channelId?: string): BftChannelCluster;
}

/** An orderer's side of the cluster, with a real server. */
async function start(id: number, tls = issue()): Promise<TestNode> {
  const [enrolment, registry] = [issue(), new Registry()];
  const pair = { certificate: tls.certificatePem, key: tls.keyPem };
  const cluster = new GrpcCluster(
    { clientCertificate: pair },
    { metrics: new ClusterMetrics(registry), log: { info() {}, warn: (_, message) => node.warnings.push(message) } },
  );
  const server = await GrpcServer.listen({ address: `${HOST}:0`, tls: pair }, cluster.services);
  onTestFinished(async () => {
    await server.stop(0);
    await cluster.close();
  });
  const identity = Buffer.from(enrolment.certificatePem);
  const node: TestNode = {
    member: { id, endpoint: server.address, identity, tlsRoots: authority.certificatePem },
    signer: signerOf(enrolment),
    registry,
    received: [],
    warnings: [],
    room: undefined,
    open(members, channelId = 'one') {
      const take = (verb: string) => (from: number, bytes: Uint8Array) => {
        node.received.push(`${channelId} ${from} ${verb} ${shown(bytes)}`);
        return node.room;
      };
      const channel = cluster.openBft(channelId, node.signer, { onConsensus: take('says'), onSubmit: take('submits') });
      channel.configure(id, members);
      return channel;
    },
  };
  return node;
}

/** Two members of channel `one`. */
async function twoMembers() {
  const [sender, receiver] = [await start(1), await start(2)];
  const both = [sender.member, receiver.member];
  return { sender, receiver, both, channel: sender.open(both), theirs: receiver.open(both) };
}

/** A client without a TLS certificate, which sends whatever the test wants. */
async function dial({ member }: TestNode): Promise<FrameClient> {
  const client = connectForStreams({ address: member.endpoint, tlsRoots: member.tlsRoots });
  onTestFinished(() => client.close());
  await client.connect(10_000);
  return client;
}

function signed(stream: FrameStream, signer: Signer, changes: Partial<AuthClaim> = {}): Promise<AuthRequest> {
  const claim = { version: 0, seconds: Math.floor(Date.now() / 1000), from: 1, to: 2, channel: 'one', ...changes };
  return signAuthRequest(claim, stream, signer);
}

async function introduced(client: FrameClient, signer: Signer, changes?: Partial<AuthClaim>): Promise<FrameStream> {
  const stream = client.stream(STEP);
  await stream.send(encodeAuthRequest(await signed(stream, signer, changes)));
  return stream;
}

function say(stream: FrameStream, text: string): Promise<void> {
  return stream.send(Buffer.concat(encodeNodeConsensus(Buffer.from(text))));
}

async function statusOf(stream: FrameStream): Promise<string> {
  try {
    await Array.fromAsync(stream);
    return 'OK';
  } catch (error) {
    return `${(error as RpcError).status}: ${(error as RpcError).message}`;
  }
}

/** Sends a message and ends the stream. */
async function outcome(stream: FrameStream): Promise<string> {
  await say(stream, 'last');
  stream.end();
  return statusOf(stream);
}

describe('messages between BFT consenters', () => {
  it('delivers messages in order with their sender and channel, over one connection', async () => {
    const { sender, receiver, both, channel } = await twoMembers();
    receiver.open(both, 'two');
    for (const payload of [Buffer.from('a'), new Uint8Array(5_000_000), Buffer.from('c')]) {
      channel.sendConsensus(2, payload);
    }
    await until(() => receiver.received.length === 3);
    await sender.open(both, 'two').submit(2, Buffer.from('d'));
    await until(() => receiver.received.length === 4);
    expect(receiver.received).toEqual(['one 1 says a', 'one 1 says 5000000 bytes', 'one 1 says c', 'two 1 submits d']);
    expect(await sender.registry.metrics()).toContain('cluster_comm_egress_tls_connection_count 1');
    expect(await receiver.registry.metrics()).toContain('cluster_comm_ingress_stream_count 2');
  });

  it('holds envelopes back while the handler has no room, without delaying consensus messages', async () => {
    const { receiver, channel } = await twoMembers();
    const room = Promise.withResolvers<void>();
    receiver.room = room.promise;
    await Promise.all(['a', 'b'].map((text) => channel.submit(2, Buffer.from(text))));
    await until(() => receiver.received.length > 0);
    channel.sendConsensus(2, Buffer.from('c'));
    await until(() => receiver.received.length > 1);
    room.resolve();
    await until(() => receiver.received.length === 3);
    expect(receiver.received).toEqual(['one 1 submits a', 'one 1 says c', 'one 1 submits b']);
  });

  it('delivers messages to a restarted chain over the stream that was open before the restart', async () => {
    const { sender, receiver, both } = await twoMembers();
    const stream = await introduced(await dial(receiver), sender.signer);
    await say(stream, 'a');
    await until(() => receiver.received.length === 1);
    receiver.open(both);
    expect(await outcome(stream)).toBe('OK');
    expect(receiver.received).toEqual(['one 1 says a', 'one 1 says last']);
  });

  it('refuses messages for an unknown member, and more than 128 MiB of envelopes for one member', async () => {
    const { channel } = await twoMembers();
    expect(channel.sendConsensus(3, Buffer.from('a'))).toBe(false);
    await expect(channel.submit(1, Buffer.from('a'))).rejects.toThrow('node 1 is not a consenter of channel one');
    const large = new Uint8Array(1024 * 1024);
    const sent = Array.from({ length: 129 }, () => channel.submit(2, large));
    void Promise.allSettled(sent);
    await expect(sent.at(-1)).rejects.toThrow('128 envelopes wait already');
  });

  it("refuses messages for a channel that the orderer has not joined, and the sender's error hints at the cause", async () => {
    const [sender, receiver] = [await start(1), await start(2)];
    sender.open([receiver.member]).sendConsensus(2, Buffer.from('a'));
    await until(() => sender.warnings.length > 0);
    expect(sender.warnings).toEqual([expect.stringMatching(/access denied.*its log has the reason/)]);
  });

  it("sends no messages to a server whose certificate is not from the member's organisation", async () => {
    const [sender, impostor] = [await start(1), await start(2, issue(issueAuthority('other', 'test', new Date())))];
    impostor.open([sender.member]);
    await expect(sender.open([impostor.member]).submit(2, Buffer.from('a'))).rejects.toThrow(/certificate/);
    expect(impostor.received).toEqual([]);
  });
});

describe("the first message of a BFT consenter's stream", () => {
  it('verifies and encodes the authentication request as Go does', async () => {
    const { auth } = decodeNodeStepRequest(GO_BFT.authRequest) as { auth: AuthRequest };
    const { publicKey } = GO_BFT.certificateOf(auth.from);
    expect(auth).toMatchObject({ version: 0, to: 2, channel: 'mychannel' });
    expect(await isSignedBy(auth, publicKey)).toBe(true);
    expect(decodeNodeStepRequest(encodeAuthRequest(auth))).toEqual({ kind: 'auth', auth });
  });

  it.each<[string, Partial<AuthClaim>, string]>([
    ['is old', { seconds: Math.floor((Date.now() - 20 * MINUTE_MS) / 1000) }, 'Synchronise the clocks'],
    ['is from the far future', { seconds: 2 ** 62 }, 'Synchronise the clocks'],
    ['names an unknown channel', { channel: 'other' }, 'not a BFT consenter of the channel'],
    ['names a channel without its sender', { channel: 'two' }, 'node 1 is not another consenter'],
    ['claims to be from the receiver', { from: 2 }, 'node 2 is not another consenter'],
    ["is signed with another member's key", { from: 3 }, 'it is not signed by node 3'],
    ['is meant for another member', { to: 3 }, 'it is meant for node 3, but this orderer is node 2'],
  ])('refuses an authentication request that %s', async (_, changes, reason) => {
    const [sender, receiver] = [await start(1), await start(2)];
    const third = { ...sender.member, id: 3, identity: Buffer.from(issue().certificatePem) };
    receiver.open([sender.member, third]);
    receiver.open([third], 'two');
    expect(await outcome(await introduced(await dial(receiver), sender.signer, changes))).toBe(DENIED);
    expect(receiver.warnings).toEqual([expect.stringContaining(reason)]);
    expect(receiver.received).toEqual([]);
  });

  it("refuses an authentication request on another connection, even if it carries that connection's session binding", async () => {
    const { sender, receiver } = await twoMembers();
    const [own, other] = [await dial(receiver), await dial(receiver)];
    const [original, replay, rebound] = [own.stream(STEP), other.stream(STEP), other.stream(STEP)];
    const auth = await signed(original, sender.signer);
    const { sessionBinding } = await signed(rebound, signerOf(issue()), { seconds: auth.seconds });
    await replay.send(encodeAuthRequest(auth));
    expect(await outcome(replay)).toBe(DENIED);
    await rebound.send(encodeAuthRequest({ ...auth, sessionBinding }));
    expect(await outcome(rebound)).toBe(DENIED);
    expect(receiver.warnings).toEqual([
      expect.stringContaining('not signed for this TLS connection'),
      expect.stringContaining('not signed by node 1'),
    ]);
    await original.send(encodeAuthRequest(auth));
    expect(await outcome(original)).toBe('OK');
    expect(receiver.received).toEqual(['one 1 says last']);
  });

  it.each([
    ['a consensus message', Buffer.concat(encodeNodeConsensus(Buffer.from('a')))],
    ['not protobuf', Uint8Array.of(0xff)],
  ])('refuses a stream whose first message is %s', async (_, first) => {
    const { receiver } = await twoMembers();
    const stream = (await dial(receiver)).stream(STEP);
    await stream.send(first);
    expect(await outcome(stream)).toBe(DENIED);
    expect(receiver.received).toEqual([]);
  });
});

describe("an authenticated BFT consenter's stream", () => {
  it.each([
    ['is removed', () => []],
    ['gets a new key', (member: BftMember) => [{ ...member, identity: Buffer.from(issue().certificatePem) }]],
  ])('ends the stream when the member %s, and refuses a new stream', async (_, next) => {
    const { sender, receiver, theirs } = await twoMembers();
    const client = await dial(receiver);
    const stream = await introduced(client, sender.signer);
    await say(stream, 'a');
    await until(() => receiver.received.length === 1);
    theirs.configure(2, next(sender.member));
    expect(await outcome(stream)).toContain('stream is stale');
    expect(await outcome(await introduced(client, sender.signer))).toBe(DENIED);
    expect(receiver.received).toEqual(['one 1 says a']);
  });

  it('ends the stream when the member opens four newer streams, even while its handler applies backpressure', async () => {
    const { sender, receiver } = await twoMembers();
    const client = await dial(receiver);
    const streams: FrameStream[] = [];
    receiver.room = new Promise(() => {});
    for (let count = 1; count <= 5; count++) {
      streams.push(await introduced(client, sender.signer));
      await say(streams.at(-1) as FrameStream, 'a');
      await until(() => receiver.received.length === count);
    }
    expect(await statusOf(streams[0] as FrameStream)).toBe('RESOURCE_EXHAUSTED: node 1 has opened 4 newer streams');
    expect(await receiver.registry.metrics()).toContain('cluster_comm_ingress_stream_count 4');
  });

  it('does not let a second authentication change the sender of a stream', async () => {
    const { sender, receiver } = await twoMembers();
    const stream = await introduced(await dial(receiver), sender.signer);
    await stream.send(encodeAuthRequest(await signed(stream, sender.signer)));
    expect(await outcome(stream)).toContain('neither a Submit nor a Consensus request');
  });
});
