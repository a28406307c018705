import { describe, expect, test } from 'vitest';
import { chineseMessage } from '#test/kit/trace/chineseMessage.ts';
import type { NodeSummary } from '#trace/topology/summaries.ts';
import type { NodeEvent } from '#trace/record/nodeEvents.ts';
import type { Certificate } from '#trace/topology/certificates.ts';
import { messageOf } from '#trace/texts/render.ts';
import { findInNetwork, type NetworkEvidence } from './catalogue.ts';

const findingsOf = (evidence: NetworkEvidence) =>
  findInNetwork(evidence).map((finding) => Object.assign({}, finding, messageOf(finding.text)));

const certificate = (fingerprint: string, seenAt: string, more: Partial<Certificate> = {}): Certificate => {
  const [name, msp] = [more.name ?? 'peer0', more.msp ?? 'Org1MSP'];
  return {
    fingerprint,
    msp,
    name,
    identity: more.role === 'ca' || more.use === 'tls' ? null : `${msp}/${name}`,
    role: 'peer',
    use: 'identity',
    subject: `CN=${name}`,
    issuer: 'CN=ca.org1',
    serial: '01',
    organizationalUnits: [],
    notBefore: seenAt,
    notAfter: '2027-01-01T00:00:00Z',
    key: null,
    seenAt,
    newer: null,
    lastUsedAt: null,
    issued: 0,
    ...more,
  };
};
const changes = (...certificates: readonly Certificate[]) =>
  findingsOf({ certificates, nodes: [] }).map((finding) => {
    chineseMessage(finding);
    return `${finding.severity}: ${finding.message}`;
  });

describe('a changed certificate', () => {
  const old = certificate('a', '2026-01-01T00:00:00Z');

  test('reports info when the same CA renewed the certificate near or after its expiry', () => {
    expect(changes(old, certificate('b', '2026-11-01T00:00:00Z'))).toEqual([
      'info: Since 2026-11-01, blocks contain a new certificate of Org1MSP/peer0. The issuer is the same: ca.org1. The previous certificate is valid until 2027-01-01, unless it was revoked.',
    ]);
    expect(changes(old, certificate('b', '2027-02-01T00:00:00Z'))).toEqual([
      'info: Since 2027-02-01, blocks contain a new certificate of Org1MSP/peer0. The issuer is the same: ca.org1.',
    ]);
  });

  test.for<[string, Partial<Certificate>, string]>([
    ['the old one stays valid for long', {}, 'The issuer is the same'],
    ['another CA issued it', { issuer: 'CN=ca.other,O=x' }, 'The issuer is different: ca.other instead of ca.org1.'],
    ['it is older than the one before', { notBefore: '2025-06-01T00:00:00Z' }, 'another, older certificate'],
  ])('warns of a changed certificate if %s', ([, more, told]) => {
    const [first, ...rest] = changes(old, certificate('b', '2026-03-01T00:00:00Z', more));
    expect(rest).toEqual([]);
    expect(first).toMatch(/^warning: /);
    expect(first).toContain(told);
  });

  test('always warns of a changed CA certificate', () => {
    const ca = { role: 'ca', name: 'ca', subject: 'CN=ca', issuer: 'CN=ca' } as const;
    const found = findingsOf({
      certificates: [certificate('a', '2026-01-01T00:00:00Z', ca), certificate('b', '2027-02-01T00:00:00Z', ca)],
      nodes: [],
    });
    expect(found).toMatchObject([{ severity: 'warning', identities: [], organizations: ['Org1MSP'] }]);
    expect(found[0]?.message).toContain('of the CA ca of Org1MSP. It is self-signed.');
    expect(chineseMessage(found[0]!, ['ca'])).toBe(
      '自 2027-02-01 起，区块中包含 Org1MSP 的 CA ca 的新证书。它是自签名证书。',
    );
  });

  test("reports a client's repeated enrolments as one finding, whose ID changes with each", () => {
    const starts = ['01', '02', '03', '04'].map((month) =>
      certificate(month, `2026-${month}-01T00:00:00Z`, { role: 'client', name: 'app' }),
    );
    const found = findingsOf({ certificates: starts, nodes: [] });
    expect(found).toMatchObject([{ severity: 'info', subject: 'Org1MSP/app', lastSeenAt: '2026-04-01T00:00:00Z' }]);
    expect(found[0]?.message).toContain('renewed 3 times');
    expect(chineseMessage(found[0]!)).toContain('它已更新 3 次。');
    const before = findingsOf({ certificates: starts.slice(0, 3), nodes: [] });
    expect(before[0]?.id).not.toBe(found[0]?.id);
  });

  test('reports no change for servers that share a TLS name, or for a namesake in another organisation', () => {
    const tls = { use: 'tls', name: 'orderer' } as const;
    const first = '2026-01-01T00:00:00Z';
    expect(
      changes(
        certificate('a', first, tls),
        certificate('b', first, tls),
        certificate('c', '2026-02-01T00:00:00Z', tls),
      ),
    ).toEqual([]);
    expect(changes(old, certificate('b', '2026-02-01T00:00:00Z', { msp: 'Org2MSP' }))).toEqual([]);
  });
});

const used = (lastUsedAt: string | null) => ({ lastUsedAt });

describe('an expired certificate', () => {
  test('reports an expired certificate only if its owner was active afterwards and has no newer one', () => {
    const one = certificate('a', '2026-01-01T00:00:00Z', used('2027-03-01T10:00:00Z'));
    expect(changes(one)).toEqual([
      'warning: The certificate of Org1MSP/peer0 expired on 2027-01-01, but it took part in transactions until 2027-03-01. No collected block contains a newer certificate.',
    ]);
    expect(changes({ ...one, ...used('2026-12-01T00:00:00Z') })).toEqual([]);
    expect(changes({ ...one, ...used(null) })).toEqual([]);
    const renewed = certificate('b', '2026-12-20T00:00:00Z', {
      notAfter: '2028-01-01T00:00:00Z',
      ...used('2027-03-01T10:00:00Z'),
    });
    expect(changes(one, renewed)).toEqual([expect.stringMatching(/^info: Since 2026-12-20/)]);
  });
});

const node = (name: string, address: string, days: readonly [number, number], more: Partial<NodeSummary> = {}) => {
  const [firstSeenAt, lastSeenAt] = days.map((day) => `2026-01-0${day}T00:00:00Z`) as [string, string];
  return {
    id: `Org1MSP/${name}`,
    msp: 'Org1MSP',
    pkiId: `pki of ${name}`,
    addresses: [{ address, firstSeenAt, lastSeenAt }],
    starts: [],
    events: [],
    ...more,
  } as NodeSummary;
};
const shared = (...nodes: readonly NodeSummary[]) => findingsOf({ certificates: [], nodes });

const expiryReport = (other: string | null, ended = false) =>
  ({
    kind: 'certificate_expired',
    other,
    from: '2026-01-02T00:00:00Z',
    to: '2026-01-03T00:00:00Z',
    ended,
    message: 'expired',
  }) as NodeEvent;
const reported = (...events: readonly NodeEvent[]) =>
  shared(node('a', '', [1, 1], { events, starts: ['2026-01-04T00:00:00Z'] })).map((finding) => {
    chineseMessage(finding);
    return finding.message;
  });

describe('an expired certificate that a node logged', () => {
  test('reports a logged certificate expiry until it ends or the node restarts', () => {
    expect(
      reported(expiryReport('10.0.0.7:7050'), expiryReport('10.0.0.7:7050'), expiryReport('10.0.0.8:7050', true)),
    ).toEqual(['Org1MSP/a reported on 2026-01-03, when it was connected with 10.0.0.7:7050: “expired”.']);
    // The node has started again since then.
    expect(reported(expiryReport(null))).toEqual([]);
    const own = shared(node('a', '', [1, 1], { events: [expiryReport(null)] }));
    chineseMessage(own[0]!);
    expect(own).toMatchObject([
      { code: 'certificate_reported', subject: 'Org1MSP/a', firstSeenAt: '2026-01-02T00:00:00Z' },
    ]);
  });
});

describe('an address of two nodes', () => {
  test('warns when two nodes used one address in overlapping periods', () => {
    const found = shared(node('a', '10.0.0.5:7051', [1, 5]), node('b', '10.0.0.5:7051', [3, 8]));
    expect(chineseMessage(found[0]!)).toBe(
      'Org1MSP/a 和 Org1MSP/b 同时或交替使用了地址 10.0.0.5:7051。它们的证书不同。',
    );
    expect(found).toMatchObject([
      {
        severity: 'warning',
        subject: '10.0.0.5:7051',
        identities: ['Org1MSP/a', 'Org1MSP/b'],
        firstSeenAt: '2026-01-03T00:00:00Z',
        lastSeenAt: '2026-01-05T00:00:00Z',
      },
    ]);
  });

  test.for<[string, NodeSummary]>([
    ['the nodes used it one after the other', node('b', '10.0.0.5:7051', [6, 8])],
    ['the port differs', node('b', '10.0.0.5:7052', [1, 8])],
    ['one is known only by name', node('b', '10.0.0.5:7051', [1, 8], { pkiId: null })],
    ['they have the same certificate', node('b', '10.0.0.5:7051', [1, 8], { pkiId: 'pki of a' })],
  ])('reports no shared address if %s', ([, other]) => {
    expect(shared(node('a', '10.0.0.5:7051', [1, 5]), other)).toEqual([]);
  });

  test('ignores a shared loopback address, and reports info for one that may be local to a host', () => {
    const severities = ['127.0.0.1:7051', 'localhost:7051', 'peer0:7051', '172.18.0.5:7051', 'peer0.org1.com:7051'].map(
      (address) => shared(node('a', address, [1, 5]), node('b', address, [1, 5])).map(({ severity }) => severity),
    );
    expect(severities).toEqual([[], [], ['info'], ['info'], ['warning']]);
  });
});

test('does not report an address that changed hands at one moment', () => {
  expect(
    shared(node('a', '10.0.0.5:1', [1, 5]), node('b', '10.0.0.5:1', [5, 8]), node('c', '10.0.0.5:1', [8, 9])),
  ).toEqual([]);
});

test('accepts the use of a certificate at the moment of its expiry', () => {
  expect(changes(certificate('a', '2026-01-01T00:00:00Z', used('2027-01-01T00:00:00Z')))).toEqual([]);
});

test('dates a logged expiry from its first to its last report, which may coincide with the start', () => {
  const events = ['2026-02', '2026-03', '2026-01'].map((at) =>
    Object.assign(expiryReport(null), { kind: 'certificate_expires', from: at, to: at }),
  );
  expect(shared(node('a', '', [1, 1], { events, starts: ['2026-01'] }))).toMatchObject([
    { firstSeenAt: '2026-01', lastSeenAt: '2026-03', organizations: ['Org1MSP'] },
  ]);
  expect(shared(node('a', '', [1, 1], { events, msp: null }))).toMatchObject([{ organizations: [] }]);
  expect(shared(node('a', '', [1, 1], { events, starts: ['2026-01', '2026-04'] }))).toEqual([]);
});
