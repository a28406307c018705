import { Registry } from 'prom-client';
import { describe, expect, it, onTestFinished } from 'vitest';
import { DAY_MS } from '#base/timeUnits.ts';
import { type Issued, issueAuthority, issueTls } from '#fabric/crypto/issueCertificates.ts';
import { issueCertificate, subjectAltNameExtension } from '#fabric/crypto/certificateBuilder.ts';
import { connect } from '#fabric/grpc/grpcClient.ts';
import { GrpcServer } from '#fabric/grpc/grpcServer.ts';
import { until } from '#test/kit/until.ts';
import type { ChannelCluster, ClusterMember } from './cluster.ts';
import { ClusterMetrics } from './clusterMetrics.ts';
import { type ClusterOptions, GrpcCluster } from './grpcCluster.ts';
import { encodeConsensus } from './stepRequest.ts';

const HOST = '127.0.0.1';
const NONE = new Uint8Array(0);
const authority = issueAuthority('tlsca', 'test', new Date());
const text = (bytes: Uint8Array): string => Buffer.from(bytes).toString();
const shown = (bytes: Uint8Array): string => (bytes.length > 100 ? `${bytes.length} bytes` : text(bytes));
const issue = (by = authority): Issued => issueTls(by, 'orderer', [HOST], new Date());

/** An orderer's side of the cluster, with a real server. */
class TestNode {
  readonly registry = new Registry();
  readonly cluster: GrpcCluster;
  readonly received: string[] = [];
  readonly failures: string[] = [];
  readonly warnings: string[] = [];
  /** The value that `onSubmit` returns, to simulate backpressure. */
  room: Promise<void> | undefined;
  readonly id: number;
  readonly tls: Issued;
  #server: GrpcServer | null = null;
  #port = 0;

  constructor(id: number, tls: Issued, options: Partial<ClusterOptions>) {
    this.id = id;
    this.tls = tls;
    this.cluster = new GrpcCluster(
      { clientCertificate: { certificate: tls.certificatePem, key: tls.keyPem }, ...options },
      {
        metrics: new ClusterMetrics(this.registry),
        log: { info() {}, warn: (_, message) => this.warnings.push(message) },
      },
    );
  }

  get member(): ClusterMember {
    const pem = Buffer.from(this.tls.certificatePem);
    return { id: this.id, endpoint: `${HOST}:${this.#port}`, serverCertificate: pem, clientCertificate: pem };
  }

  async listen(): Promise<void> {
    const tls = { certificate: this.tls.certificatePem, key: this.tls.keyPem, mayBeExpired: true };
    this.#server = await GrpcServer.listen({ address: `${HOST}:${this.#port}`, tls }, this.cluster.services);
    this.#port = this.#server.port;
  }

  async stopListening(): Promise<void> {
    await this.#server?.stop(0);
  }

  open(members: readonly ClusterMember[], channelId = 'one'): ChannelCluster {
    const channel = this.cluster.open(channelId, {
      onConsensus: (from, payload, metadata) =>
        this.received.push(`${channelId} ${from}: ${shown(payload)}${text(metadata)}`),
      onSubmit: (from, envelope, sequence) => {
        this.received.push(`${channelId} ${from} submits at ${sequence}: ${shown(envelope)}`);
        return this.room;
      },
      onPayloads: () => {},
      onStreamFailure: (to, kind, { message }) => this.failures.push(`${to} ${kind}: ${message}`),
    });
    channel.configure(members, authority.certificatePem);
    return channel;
  }

  async metric(name: string): Promise<readonly string[]> {
    const lines = (await this.registry.metrics()).split('\n');
    return lines
      .filter((line) => line.startsWith(`cluster_comm_${name}`))
      .map((line) => line.slice(`cluster_comm_${name}`.length).replace(/:\d+"/, '"'));
  }
}

async function start(id: number, options: Partial<ClusterOptions> = {}, tls = issue()): Promise<TestNode> {
  const node = new TestNode(id, tls, options);
  await node.listen();
  onTestFinished(async () => {
    await node.stopListening();
    await node.cluster.close();
  });
  return node;
}

/** Two members of channel `one`. */
async function pair(options: Partial<ClusterOptions> = {}) {
  const [sender, receiver] = [await start(1, options), await start(2)];
  return { sender, receiver, channel: sender.open([receiver.member]), theirs: receiver.open([sender.member]) };
}

function say(channel: ChannelCluster, message: string): boolean {
  return channel.sendConsensus(2, Buffer.from(message), NONE);
}

async function first(list: readonly string[]): Promise<string> {
  await until(() => list.length > 0);
  return list[0] as string;
}

function renewed(old: Issued, days: number): Issued {
  const request = {
    commonName: 'renewed',
    serialNumber: Uint8Array.of(5),
    notBefore: new Date(Date.now() - DAY_MS),
    notAfter: new Date(Date.now() + days * DAY_MS),
    key: old.privateKey,
    extensions: [subjectAltNameExtension([HOST])],
  };
  const certificate = issueCertificate(request, authority);
  return { ...old, certificate, certificatePem: certificate.pem };
}

describe('messages between consenters', () => {
  it('delivers messages in order with their sender, even if they exceed the HTTP/2 window', async () => {
    const { channel, receiver } = await pair();
    channel.sendConsensus(2, Buffer.from('a'), Buffer.from(' with metadata'));
    channel.sendConsensus(2, new Uint8Array(12_000_000), NONE);
    say(channel, 'c');
    await until(() => receiver.received.length === 3);
    await Promise.all(Array.from({ length: 500 }, (_, index) => channel.submit(2, Buffer.from(`e${index}`), 3)));
    await until(() => receiver.received.length === 503);
    expect(receiver.received).toEqual([
      'one 1: a with metadata',
      'one 1: 12000000 bytes',
      'one 1: c',
      ...Array.from({ length: 500 }, (_, index) => `one 1 submits at 3: e${index}`),
    ]);
  });

  it('batches envelopes that closely follow an earlier envelope, and sends them all when the channel closes', async () => {
    const { channel, receiver } = await pair();
    const submit = (word: string) => channel.submit(2, Buffer.from(word), 0, DAY_MS);
    await submit('first');
    const later = Promise.all([submit('second'), submit('third')]);
    say(channel, 'consensus');
    await until(() => receiver.received.length >= 2);
    expect(receiver.received.toSorted()).toEqual(['one 1 submits at 0: first', 'one 1: consensus']);
    channel.close();
    await later;
    await until(() => receiver.received.length === 4);
    expect(receiver.received.slice(2)).toEqual(['one 1 submits at 0: second', 'one 1 submits at 0: third']);
  });

  it("shares one connection between two channels, and uses the sender's ID in each channel", async () => {
    const { channel, sender, receiver } = await pair();
    const other = sender.open([receiver.member], 'two');
    receiver.open([{ ...sender.member, id: 7 }], 'two');
    say(channel, 'a');
    say(other, 'b');
    await until(() => receiver.received.length === 2);
    expect(receiver.received.toSorted()).toEqual(['one 1: a', 'two 7: b']);
    expect(await sender.metric('egress_tls_connection_count')).toEqual([' 1']);
    expect(await sender.metric('egress_stream_count')).toEqual(['{channel="one"} 1', '{channel="two"} 1']);
    expect(await sender.metric('msg_send_time_count')).toHaveLength(2);
    expect(await receiver.metric('ingress_stream_count')).toEqual([' 2']);
    channel.close();
    await until(async () => (await receiver.metric('ingress_stream_count'))[0] === ' 1');
    say(other, 'c');
    await until(() => receiver.received.length === 3);
    expect(sender.failures).toEqual([]);
  });

  it('drops and counts consensus messages when their buffer is full', async () => {
    const { channel, sender, receiver } = await pair({ sendBufferSize: 2 });
    expect(['a', 'b', 'c'].map((message) => say(channel, message))).toEqual([true, true, false]);
    expect(await sender.metric('msg_dropped_count')).toEqual([`{host="${HOST}",channel="one"} 1`]);
    expect(await sender.metric('egress_queue_capacity')).toContain(
      `{host="${HOST}",msg_type="transaction",channel="one"} 2`,
    );
    await until(() => receiver.received.length === 2);
    expect(receiver.received).toEqual(['one 1: a', 'one 1: b']);
  });

  it('refuses messages above General.MaxSendMsgSize, or for an unknown member', async () => {
    const { channel } = await pair({ maxSendBytes: 100 });
    expect([say(channel, 'a'.repeat(100)), channel.sendConsensus(3, NONE, NONE)]).toEqual([false, false]);
    await expect(channel.submit(2, new Uint8Array(100), 0)).rejects.toThrow('General.MaxSendMsgSize');
    await expect(channel.submit(3, NONE, 0)).rejects.toThrow('node 3 is not a consenter of channel one');
  });

  it('delivers consensus messages while envelopes wait for room at the receiver', async () => {
    const { channel, receiver } = await pair({ rpcTimeoutMs: 600_000 });
    const room = Promise.withResolvers<void>();
    receiver.room = room.promise;
    let taken = 0;
    const all = Promise.all(
      Array.from({ length: 200 }, () => channel.submit(2, new Uint8Array(50_000), 0).then(() => taken++)),
    );
    await first(receiver.received);
    say(channel, 'heartbeat');
    await until(() => receiver.received.length === 2);
    expect([receiver.received[1], taken < 200]).toEqual(['one 1: heartbeat', true]);
    room.resolve();
    await all;
    await until(() => receiver.received.length === 201);
  });

  it('fails a send when the receiver reads nothing for General.Cluster.RPCTimeout', async () => {
    const { channel, sender, receiver } = await pair({ rpcTimeoutMs: 50 });
    const room = Promise.withResolvers<void>();
    receiver.room = room.promise;
    const all = Promise.all(Array.from({ length: 200 }, () => channel.submit(2, new Uint8Array(50_000), 0)));
    await expect(all).rejects.toMatchObject({ code: 'unavailable', message: expect.stringContaining('RPCTimeout') });
    expect(sender.failures).toEqual([expect.stringMatching(/^2 submit: .*RPCTimeout/)]);
    room.resolve();
  });

  it('discards messages that the receiver has not read when the sender cancels its submits', async () => {
    const { channel, sender, receiver } = await pair();
    const room = Promise.withResolvers<void>();
    receiver.room = room.promise;
    await Promise.all(['a', 'stale'].map((one) => channel.submit(2, Buffer.from(one), 0)));
    await first(receiver.received);
    const unsent = channel.submit(2, Buffer.from('unsent'), 0);
    channel.cancelSubmits();
    await expect(unsent).rejects.toThrow('cancelled');
    await channel.submit(2, Buffer.from('b'), 0);
    await until(() => receiver.received.length === 2);
    // The stream reset arrives before any message that is sent from now on.
    say(channel, 'c');
    await until(() => receiver.received.length === 3);
    room.resolve();
    await until(async () => (await receiver.metric('ingress_stream_count'))[0] === ' 2');
    expect(receiver.received).toEqual(['one 1 submits at 0: a', 'one 1 submits at 0: b', 'one 1: c']);
    expect(sender.failures).toEqual([]);
  });

  it('reaches a member again after its restart, with one warning for repeated failures', async () => {
    const { channel, sender, receiver } = await pair();
    say(channel, 'before');
    await first(receiver.received);
    await receiver.stopListening();
    await until(() => say(channel, 'lost') && sender.failures.filter((one) => one.includes('ECONNREFUSED')).length > 1);
    expect(sender.warnings.filter((one) => one.includes('ECONNREFUSED'))).toHaveLength(1);
    await receiver.listen();
    await until(() => (say(channel, 'after'), receiver.received.includes('one 1: after')));
  });

  it('still delivers queued messages when the member is removed or the sender stops', async () => {
    const { channel, sender, receiver } = await pair();
    say(channel, 'a');
    await first(receiver.received);
    say(channel, 'removed');
    channel.configure([], '');
    expect(say(channel, 'late')).toBe(false);
    await until(() => receiver.received.length === 2);
    channel.configure([receiver.member], authority.certificatePem);
    say(channel, 'stopped');
    await sender.cluster.close();
    await until(() => receiver.received.length === 3);
    expect([receiver.received, sender.failures]).toEqual([['one 1: a', 'one 1: removed', 'one 1: stopped'], []]);
    expect(await sender.metric('egress_tls_connection_count')).toEqual([' 0']);
  });

  it("sends to a member's new endpoint, and reports the old stream as failed", async () => {
    const { channel, sender, receiver } = await pair();
    say(channel, 'a');
    await first(receiver.received);
    const moved = await start(2);
    moved.open([sender.member]);
    channel.configure([moved.member], authority.certificatePem);
    say(channel, 'b');
    expect(await first(moved.received)).toBe('one 1: b');
    expect(sender.failures).toEqual([expect.stringMatching(/^2 consensus: .* has a new endpoint or key/)]);
  });
});

describe('authentication of consenters', () => {
  it("refuses a client of the same CA whose key is not a member's", async () => {
    const { receiver } = await pair();
    const stranger = await start(1);
    say(stranger.open([receiver.member]), 'a');
    expect(await first(stranger.failures)).toContain("certificate extracted from TLS connection isn't authorized");
    expect([receiver.received, receiver.warnings]).toEqual([
      [],
      [expect.stringContaining('General.Cluster.ClientCertificate')],
    ]);
  });

  it('refuses the next message on an open stream once its sender is removed', async () => {
    const { channel, theirs, sender, receiver } = await pair();
    say(channel, 'a');
    await first(receiver.received);
    theirs.configure([], '');
    say(channel, 'b');
    expect(await first(sender.failures)).toContain("isn't authorized");
    expect(receiver.received).toEqual(['one 1: a']);
  });

  it.each([
    ['is closed', (receiver: TestNode) => receiver.open([], 'two').close(), "channel two doesn't exist"],
    ['has other members', (receiver: TestNode) => receiver.open([], 'two'), "isn't authorized"],
  ])("refuses a member's message for another channel that %s", async (_, prepare, reason) => {
    const { sender, receiver } = await pair();
    prepare(receiver);
    say(sender.open([receiver.member], 'two'), 'a');
    expect(await first(sender.failures)).toContain(reason);
    expect(receiver.received).toEqual([]);
  });

  it.each([
    ['without a certificate', false, Buffer.concat(encodeConsensus('one', NONE, NONE)), 'no TLS certificate sent'],
    ['with an empty request', true, NONE, 'neither a Submit nor a Consensus request'],
    ['without a channel', true, Buffer.concat(encodeConsensus('', NONE, NONE)), 'cannot extract channel'],
    ['with a truncated request', true, Uint8Array.of(10, 9, 1), 'unexpected end of data'],
  ])('ends a stream %s', async (_, hasCertificate, request, reason) => {
    const { sender, receiver } = await pair();
    const { dialer } = hasCertificate ? sender.cluster : new GrpcCluster({ tls: true });
    const client = connect(
      dialer.connectOptions({ address: receiver.member.endpoint, tlsRoots: authority.certificatePem }),
    );
    onTestFinished(() => client.close());
    const stream = client.stream('/orderer.Cluster/Step');
    await stream.send(request);
    await expect(Array.fromAsync(stream)).rejects.toThrow(reason);
    expect(receiver.received).toEqual([]);
  });

  it("sends nothing to a server of the same CA whose key is not the member's", async () => {
    const { channel, sender, receiver } = await pair();
    channel.configure(
      [{ ...receiver.member, serverCertificate: Buffer.from(issue().certificatePem) }],
      authority.certificatePem,
    );
    await expect(channel.submit(2, NONE, 0)).rejects.toThrow("doesn't match the expected public key");
    expect([receiver.received, sender.failures.length]).toEqual([[], 1]);
  });

  it('trusts a server of another CA only if General.Cluster.RootCAs names it', async () => {
    const other = issueAuthority('other', 'test', new Date());
    const receiver = await start(2, {}, issue(other));
    const [doubting, trusting] = [await start(1), await start(3, { rootCas: [Buffer.from(other.certificatePem)] })];
    receiver.open([doubting.member, trusting.member]);
    await expect(doubting.open([receiver.member]).submit(2, NONE, 0)).rejects.toThrow('local issuer');
    say(trusting.open([receiver.member]), 'a');
    expect(await first(receiver.received)).toBe('one 3: a');
  });

  it('reaches a consenter with an expired certificate only with a time shift, and names that remedy', async () => {
    const receiver = await start(2, {}, renewed(issue(), -1 / 86_400));
    const [plain, shifted] = [await start(1), await start(3, { timeShiftMs: 240_000 })];
    receiver.open([plain.member, shifted.member]);
    say(plain.open([receiver.member]), 'refused');
    expect(await first(plain.warnings)).toMatch(
      /its TLS certificate or its CA has expired.* set TLSHandshakeTimeShift/,
    );
    say(shifted.open([receiver.member]), 'accepted');
    expect(await first(receiver.received)).toBe('one 3: accepted');
  });

  it('accepts certificates that were renewed with the same key, and warns once that they expire soon', async () => {
    const [one, two] = [issue(), issue()];
    const [sender, receiver] = [await start(1, {}, renewed(one, 3)), await start(2, {}, renewed(two, 3))];
    const channel = sender.open([{ ...receiver.member, serverCertificate: Buffer.from(two.certificatePem) }]);
    receiver.open([{ ...sender.member, clientCertificate: Buffer.from(one.certificatePem) }]);
    await channel.submit(2, NONE, 0);
    await channel.submit(2, NONE, 0);
    await until(() => receiver.received.length === 2);
    expect(sender.warnings).toEqual([
      expect.stringMatching(/^the server TLS certificate of consenter renewed is valid only until/),
    ]);
    expect(receiver.warnings).toEqual([expect.stringMatching(/^the client TLS certificate of consenter renewed/)]);
  });

  it.each([
    [{ tls: false }, 'General.TLS.Enabled'],
    [{ tls: true }, 'General.Cluster.ClientCertificate'],
  ])('names the missing setting of an orderer with %o, and sends nothing', async (options, setting) => {
    const { channel, sender } = await pair({ ...options, clientCertificate: null });
    expect(sender.cluster.missingSetting).toContain(setting);
    await expect(channel.submit(2, NONE, 0)).rejects.toThrow(setting);
  });
});
