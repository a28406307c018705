import { describe, expect, test } from 'vitest';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '#base/timeUnits.ts';
import type { NodeEvent } from '#trace/record/nodeEvents.ts';
import type { ChannelConfig } from '#trace/record/recordedNetwork.ts';
import { english, render } from '#trace/texts/render.ts';
import type { Certificate } from '#trace/topology/certificates.ts';
import type { NodeSummary } from '#trace/topology/summaries.ts';
import { type ExpiryEvidence, stageOf } from './expiry.ts';
import { expiryBatches } from './expiryBatches.ts';
import { expiryImpact, expiryRemedy, expiryTitle } from './expiryWords.ts';

const NOW = Date.parse('2027-01-01T00:00:00Z');
const inDays = (days: number, ms = 0) => new Date(NOW + days * DAY_MS + ms).toISOString();

function certificate(name: string, days: number, fields: Partial<Certificate> = {}): Certificate {
  const { role = 'orderer', use = role === 'orderer' ? 'tls' : 'identity' } = fields;
  const signs = use === 'identity' && role !== 'ca';
  return {
    fingerprint: `${name} ${days}`,
    msp: 'M',
    name,
    identity: signs ? `M/${name}` : null,
    role,
    use,
    subject: `CN=${name}`,
    issuer: 'CN=ca',
    serial: '1',
    organizationalUnits: [],
    notBefore: inDays(days - 365),
    notAfter: inDays(days),
    key: null,
    seenAt: inDays(days - 365),
    newer: null,
    lastUsedAt: signs ? inDays(0) : null,
    issued: 0,
    ...fields,
  };
}

const node = (name: string, fields: Partial<NodeSummary> = {}) =>
  ({
    id: `M/${name}`,
    kind: 'orderer',
    observed: true,
    lastSeenAt: inDays(0),
    starts: [inDays(-100)],
    addresses: [],
    events: [],
    ...fields,
  }) as NodeSummary;
const logged = (message: string, days: number) => ({ message, to: inDays(days) }) as NodeEvent;

function channel(name: string, consenters: readonly Certificate[], consensus = 'etcdraft', peers: string[] = []) {
  const listed = consenters.map((one) => ({
    address: `${one.name}:7050`,
    name: one.name,
    msp: 'M',
    not_after: one.notAfter,
  }));
  return {
    channel: name,
    peers,
    config: { consensus, consenters: listed, organizations: [{ msp: 'M' }] } as ChannelConfig,
  };
}

const orderers = (...days: number[]) => days.map((left, at) => certificate(`o${at + 1}`, left));
const batchesOf = (evidence: Partial<ExpiryEvidence>) =>
  expiryBatches({ certificates: [], nodes: [], channels: [], probed: [], ...evidence }, NOW);
/** Each batch as its stage, its holders, and the channels that it stops. */
const summed = (evidence: Partial<ExpiryEvidence>) =>
  batchesOf(evidence).map((batch) =>
    [
      stageOf(batch, NOW),
      ...batch.certificates.map(({ holder }) => holder.slice(2)),
      ...batch.withoutQuorum,
      ...batch.withoutPeers,
    ]
      .map(String)
      .join(' '),
  );
const ofChannel = (certificates: Certificate[], more: Partial<ExpiryEvidence> = {}, consensus?: string) =>
  summed({
    channels: [channel('a', certificates, consensus)],
    ...more,
    certificates: [...certificates, ...(more.certificates ?? [])],
  });

test('puts certificates that expire minutes apart into one batch, and counts one in two channels once', () => {
  const certificates = [0, 1, 2].map((at) => certificate(`o${at + 1}`, 5, { notAfter: inDays(5, at * MINUTE_MS) }));
  const [batch, ...others] = batchesOf({
    certificates: [...certificates, certificate('app', 5, { role: 'client' })],
    channels: [channel('a', certificates), channel('b', certificates)],
  });
  expect(others).toEqual([]);
  expect(render(expiryTitle(batch!, NOW))).toEqual({
    en: 'Certificate expiry: 4 certificates expire from 2027-01-06 00:00:00 UTC, which can stop a and b',
    zh: expect.stringContaining('4 个证书将最早于 2027-01-06 00:00:00 UTC 过期'),
  });
  expect(english(expiryImpact(batch!))).toMatch(
    /requests that \S*app signs\. .*TLS connections with .*o3 are refused\. That leaves a and b without a quorum/,
  );
});

test.for([
  [[40, 40, 40], []],
  [[30.5, 30.5, 99], ['null o1 o2 a']],
  [[29, 99, 99], ['30 o1']],
  [
    [0.5, 6, 20],
    ['1 o1', '7 o2 a', '30 o3 a'],
  ],
  [[-0.5, -0.5, 99], ['1 o1 o2 a']],
  [[-2, -2, -2], []],
] as const)('gives Raft consenters with %j days left the batches %j', ([days, expected]) => {
  expect(ofChannel(orderers(...days))).toEqual(expected);
});

test('counts the quorum of BFT', () => {
  const five = orderers(5, 5, 99, 99, 99);
  expect([ofChannel(five), ofChannel(five, {}, 'BFT')]).toEqual([['7 o1 o2'], ['7 o1 o2 a']]);
});

test('says that a channel stops if all its known peers expire', () => {
  const certificates = ['p1', 'p2'].map((name) => certificate(name, 5, { role: 'peer' }));
  const channels = [channel('a', [], 'solo', ['M/p1', 'M/p2']), channel('b', [], 'solo', ['M/p1', 'M/p3'])];
  expect(summed({ certificates, channels })).toEqual(['7 p1 p2 a']);
});

test('charges a TLS CA with the consenters whose certificates it issued, and leaves out a replaced CA', () => {
  const ca = certificate('ca', 5, { role: 'ca', use: 'tls' });
  const next = certificate('next', 900, { role: 'ca', use: 'tls' });
  expect(ofChannel(orderers(99), { certificates: [ca, next] })).toEqual(['7 ca a']);
  expect(ofChannel([certificate('o1', 99, { issuer: 'CN=next' })], { certificates: [ca, next] })).toEqual([]);
});

const presenting = (fields: Partial<Certificate>) => ({
  certificates: [certificate('o1', 360, { presentedBy: 'M/o1', ...fields })],
});

const OF_GO = { ...logged('other', 0), release: 'v3.1.5' };
const EARLIER_WARNING = logged('The server TLS certificate will expire within one week', -2);

describe('a consenter whose old certificate stays in the configuration', () => {
  const started = (days: number, fields: Partial<NodeSummary> = {}) => ({
    nodes: [node('o1', { starts: [inDays(-100), inDays(days)], events: [EARLIER_WARNING], ...fields })],
  });
  const warning = logged('The server TLS certificate expires within 6 days and 0 hours', -1);

  test.for([
    ['presents a newer certificate', presenting({}), []],
    ['presents a second certificate of the same age', presenting({ notBefore: inDays(-360) }), ['7 o1 a']],
    ['started in the last week without a warning', started(-1), []],
    ['started without a warning, and FTL has no earlier one', started(-1, { events: [OF_GO] }), []],
    ['may not be a Go node, whose warnings FTL reads', started(-1, { events: [] }), ['7 o1 a']],
    ['started with a warning', started(-1, { events: [warning] }), ['7 o1 a']],
    ['started before it would warn', started(-3, { events: [OF_GO] }), ['7 o1 a']],
    ['has only just started', started(0), ['7 o1 a']],
    ['has events that the reader may not see', started(-1, { hidden: ['events'] }), ['7 o1 a']],
    ['has more events than are kept', started(-1, { events: Array.from({ length: 100 }, () => OF_GO) }), ['7 o1 a']],
  ] as const)('%s', ([, evidence, expected]) => {
    expect(ofChannel(orderers(5), evidence)).toEqual(expected);
  });
});

test.for<[string, Partial<Certificate>, string[]]>([
  ['is in use', {}, ['7 app']],
  ['was replaced', { newer: 'next' }, []],
  ['was revoked', { revoked: { channel: 'a', block: 1, at: inDays(-1) } }, []],
  ['has not been used for weeks', { lastUsedAt: inDays(-20) }, []],
  ['lives for 20 days', { notBefore: inDays(-15) }, ['null app']],
  ['lives for hours', { notBefore: inDays(0, -HOUR_MS), notAfter: inDays(0, HOUR_MS) }, []],
])('judges a client certificate that %s', ([, fields, expected]) => {
  const certificates = [certificate('app', 5, { role: 'client', ...fields })];
  expect(summed({ certificates, nodes: [node('o1')] })).toEqual(expected);
});

test('keeps warning in a network that has been idle for weeks', () => {
  const certificates = [certificate('p1', 5, { role: 'peer', lastUsedAt: inDays(-60) })];
  expect(summed({ certificates, nodes: [node('o1', { lastSeenAt: inDays(-60) })] })).toEqual(['7 p1']);
});

test('warns of a node’s short-lived certificate only if it is the first', () => {
  const current = certificate('p1', 0.5, { role: 'peer', notBefore: inDays(-0.5) });
  const earlier = certificate('p1', 0, { role: 'peer', notBefore: inDays(-1), newer: current.fingerprint });
  expect([summed({ certificates: [current] }), summed({ certificates: [earlier, current] })]).toEqual([['1 p1'], []]);
});

const withEvents = (...events: NodeEvent[]) => ({ nodes: [node('p1', { events })] });

describe('a node’s log', () => {
  test('gives the latest time at which its certificate expires', () => {
    const [batch] = batchesOf(withEvents(logged('The server TLS certificate expires within 3 days and 4 hours', -1)));
    expect(english(expiryTitle(batch!, NOW))).toMatch(/a certificate of \S*p1 expires by 2027-01-03 05:00:00 UTC$/);
    expect(summed(withEvents(logged('The enrollment certificate will expire within one week', -6.5)))).toEqual([
      '1 p1',
    ]);
  });

  test('causes no warning if the node gets a new short-lived certificate every day', () => {
    const message = 'The server TLS certificate expires within 1 days and 23 hours';
    expect(summed(withEvents(logged(message, -1), logged(message, 0)))).toEqual([]);
  });
});

test.each([
  ['M/peer', /^Renew the nodes’ certificates(?!.*Send this)/],
  ['Member/peer', /^Send this warning to M, and ask whether their certificates have been renewed\.$/],
])('with the log of %s, advises only what its reader can do', (id, remedy) => {
  const nodes = [node('peer', { id, kind: 'peer' }), node('o1', { observed: false })];
  const certificates = [certificate('o1', 5, { use: 'identity' })];
  const [batch] = expiryBatches({ certificates, nodes, channels: [], probed: [] }, NOW);
  expect(english(expiryRemedy(batch!))).toMatch(remedy);
});

const loadedAt = (started: number, days: number, role = 'server TLS') =>
  ({ use: 'tls', role, notAfter: inDays(days), loadedAt: inDays(started) }) as const;

describe('the certificates that a node logs at its starts', () => {
  const warning = logged('The server TLS certificate expires within 5 days and 23 hours', -1);

  test('give the second of an expiry of which it has warned', () => {
    const loadedCertificates = [loadedAt(-1, 4.99)];
    const [batch] = batchesOf({ nodes: [node('p1', { events: [warning], loadedCertificates })] });
    expect(english(expiryTitle(batch!, NOW))).toMatch(/expires on 2027-01-05 23:45:36 UTC$/);
  });

  test.for([
    ['end a warning as soon as it starts with another one', [loadedAt(-1, 5), loadedAt(0, 365)], []],
    [
      'keep it if only one of two was renewed',
      [loadedAt(-1, 5), loadedAt(0, 5, 'client TLS'), loadedAt(0, 365)],
      ['7 p1'],
    ],
    ['keep it if the old one is back', [loadedAt(-0.5, 365), loadedAt(0, 5)], ['7 p1']],
    ['keep it if the node has warned since', [loadedAt(-1.5, 365)], ['7 p1']],
  ] as const)('%s', ([, loadedCertificates, expected]) => {
    expect(summed({ nodes: [node('p1', { events: [warning], loadedCertificates })] })).toEqual(expected);
  });

  test.for([
    ['end the warning about a consenter’s certificate that it has replaced', [loadedAt(-9, 20), loadedAt(-1, 365)], []],
    ['keep it if the certificate may be that of its cluster port', [loadedAt(-1, 365)], ['30 o1 a']],
  ] as const)('%s', ([, loadedCertificates, expected]) => {
    expect(ofChannel(orderers(20), { nodes: [node('o1', { loadedCertificates })] })).toEqual(expected);
  });
});

test.for([
  ['stays ended while later starts fail', [-0.5, -1e-4, -5e-5], []],
  ['is not ended by starts that fail before the node checks its certificates', [-2e-4, -1e-4, -5e-5], ['7 p1']],
] as const)('a warning %s', ([, starts, expected]) => {
  const events = [logged('The server TLS certificate expires within 5 days and 23 hours', -1)];
  expect(summed({ nodes: [node('p1', { events, starts: starts.map((days) => inDays(days)) })] })).toEqual(expected);
});
