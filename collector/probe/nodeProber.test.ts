import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { issueAuthority, issueTls } from '#fabric/crypto/issueCertificates.ts';
import type { ConnectOptions, GrpcClient } from '#fabric/grpc/client.ts';
import { CertificateView } from '#fabric/protos/serializedIdentity.ts';
import type { ProbeAnswer } from '#trace/record/probe.ts';
import { NodeProber, ROUND_MS } from './nodeProber.ts';
import { STARVED } from './starvedAnswers.ts';
import type { Attempt } from './tryEndpoint.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const reached = (): Attempt => ({ answers: [{ question: 'tls', outcome: 'ok' }], address: '127.0.0.1:7051' });

function probing(channels: number, attempt: (address: string) => Attempt = reached) {
  const node = { outcome: 'ok' as ProbeAnswer['outcome'], isFrozen: false };
  const ftl = { isStarved: false };
  const sent: number[] = [];
  const requests = Array.from({ length: channels }, (_, at) => ({
    key: `c${at}`,
    everyMs: ROUND_MS,
    async send(): Promise<ProbeAnswer[]> {
      sent.push(Date.now());
      if (ftl.isStarved) {
        vi.setSystemTime(Date.now() + 5000);
        throw new Error('timeout');
      }
      if (node.isFrozen) {
        await new Promise((_resolve, reject) => setTimeout(reject, 5000, new Error('timeout')));
      }
      return [{ question: 'deliver', channel: `c${at}`, outcome: node.outcome }];
    },
  }));
  const connect = vi.fn<(options: ConnectOptions) => GrpcClient>(() => ({ close() {} }) as GrpcClient);
  const prober = new NodeProber(
    {
      member: { kind: 'peer', address: 'peer.test:7051' },
      route: { service: 'peer', address: 'peer.test:7051' },
      client: { service: 'peer', address: 'localhost:1', tlsRoots: 'ca.pem', mspId: 'A', msp: 'msp', from: 0 },
      channels: new Map(),
      roots: new Set(),
    },
    () => requests,
    { connect, tryEndpoint: ({ address }) => Promise.resolve(attempt(address)) },
  );
  setInterval(() => prober.tick(), 1000);
  return { node, ftl, sent, prober, connect };
}

it('asks about twenty channels on one connection to the checked address, three seconds apart', async () => {
  const { sent, prober, connect } = probing(20);
  await vi.advanceTimersByTimeAsync(100_000);
  expect(Math.min(...sent.slice(1).map((at, before) => at - sent[before]!))).toBeGreaterThanOrEqual(3000);
  expect(prober.answers.filter(({ question }) => question === 'deliver')).toHaveLength(20);
  expect(connect.mock.calls).toMatchObject([[{ address: '127.0.0.1:7051', serverName: 'peer.test' }]]);
});

it.each([1, 20])(
  'names a frozen node with %i channels within 20 s but not at the first miss, and backs off',
  async (channels) => {
    const { node, prober, sent } = probing(channels);
    await vi.advanceTimersByTimeAsync(9001);
    node.isFrozen = true;
    await vi.advanceTimersByTimeAsync(9999);
    expect(prober.isUnreachable).toBe(false);
    await vi.advanceTimersByTimeAsync(10_000);
    expect(prober.answers.at(-1)).toMatchObject({ question: 'respond', outcome: 'failed', reason: 'timeout' });
    sent.length = 0;
    await vi.advanceTimersByTimeAsync(200_000);
    expect(sent.length).toBeLessThan(12);
    node.isFrozen = false;
    await vi.advanceTimersByTimeAsync(25_000);
    expect(prober.isUnreachable).toBe(false);
  },
);

it('changes no answer and keeps the connection while FTL is starved, until the next attempt decides', async () => {
  const { ftl, prober, connect } = probing(1);
  await vi.advanceTimersByTimeAsync(2000);
  const { answers } = prober;
  ftl.isStarved = true;
  await vi.advanceTimersByTimeAsync(15_000);
  expect(prober).toMatchObject({ answers, isSettled: false, starvedAt: expect.any(Number) });
  ftl.isStarved = false;
  await vi.advanceTimersByTimeAsync(1000);
  expect(prober).toMatchObject({ isUnreachable: false, isSettled: true, starvedAt: undefined });
  expect(connect).toHaveBeenCalledOnce();
});

it('does not end the failure of a frozen node while FTL is starved', async () => {
  const { node, ftl, prober } = probing(1);
  node.isFrozen = true;
  await vi.advanceTimersByTimeAsync(15_000);
  ftl.isStarved = true;
  // A request that is on its way still times out.
  await vi.advanceTimersByTimeAsync(5000);
  const { answers } = prober;
  expect(answers.at(-1)).toMatchObject({ outcome: 'failed' });
  await vi.advanceTimersByTimeAsync(30_000);
  expect(prober).toMatchObject({ answers, starvedAt: expect.any(Number) });
});

it('repeats a starved handshake after three seconds', async () => {
  const attempts: Attempt[] = [{ answers: [{ question: 'tls', ...STARVED }] }];
  const { prober } = probing(1, () => attempts.shift() ?? reached());
  await vi.advanceTimersByTimeAsync(2000);
  expect(prober).toMatchObject({ answers: [], isUnreachable: false, starvedAt: expect.any(Number) });
  await vi.advanceTimersByTimeAsync(3000);
  expect(prober).toMatchObject({ isSettled: true, starvedAt: undefined });
});

it('does not repeat a refused request for ten minutes, and does not call the node down', async () => {
  const { node, sent, prober } = probing(1);
  node.outcome = 'not_allowed';
  await vi.advanceTimersByTimeAsync(590_000);
  expect(sent).toHaveLength(1);
  expect(prober.answers.map(({ outcome }) => outcome)).toEqual(['ok', 'not_allowed']);
});

it.each([
  ['peer.test', false],
  ['other.test', true],
])('judges a local port with the certificate of %s, if the name does not resolve', async (name, isUnreachable) => {
  const { certificatePem } = issueTls(issueAuthority('ca', 'test', new Date()), name, [name], new Date());
  const { prober } = probing(1, (address) =>
    address === '127.0.0.1:7051'
      ? { ...reached(), certificate: CertificateView.parse(Buffer.from(certificatePem)) }
      : { answers: [{ question: 'resolve', outcome: 'failed' }] },
  );
  await vi.advanceTimersByTimeAsync(10_000);
  expect(prober.isUnreachable).toBe(isUnreachable);
});
