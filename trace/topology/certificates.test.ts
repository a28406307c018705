import { describe, expect, it } from 'vitest';
import type { StoredRecord } from '../record/record.ts';
import type { SeenCertificate } from '../record/recordedNetwork.ts';
import { buildNetwork } from './buildNetwork.ts';
import { certificatesOf } from './certificates.ts';

const seen = (at: string, fingerprint: string, more: Partial<SeenCertificate> = {}): StoredRecord => ({
  id: `${at} ${fingerprint}`,
  record: {
    '@timestamp': `2026-0${at}-01T00:00:00Z`,
    ftl: {
      version: 1,
      point: 'certificate.seen',
      certificate: {
        fingerprint,
        msp: 'Org1MSP',
        name: 'peer0',
        role: 'peer',
        use: 'identity',
        subject: 'CN=peer0',
        issuer: 'CN=ca',
        serial: '01',
        not_before: '2026-01-01T00:00:00Z',
        not_after: '2027-01-01T00:00:00Z',
        ...more,
      },
    },
  },
});
const list = (records: readonly StoredRecord[]) => certificatesOf(records, new Map(), buildNetwork([]));

describe('certificatesOf', () => {
  it('joins records of one certificate, with its most specific role and earliest time', () => {
    const records = [seen('3', 'a', { role: 'client' }), seen('4', 'a', { role: 'peer' })];
    for (const order of [records, records.toReversed()]) {
      expect(list(order)).toMatchObject([{ role: 'peer', seenAt: '2026-03-01T00:00:00Z' }]);
    }
  });

  it('names the newest certificate of a renewed identity', () => {
    const renewed = [
      seen('1', 'a'),
      seen('3', 'b', { not_before: '2026-02-20T00:00:00Z', not_after: '2028-01-01T00:00:00Z' }),
      seen('5', 'c', { not_before: '2026-04-20T00:00:00Z', not_after: '2029-01-01T00:00:00Z' }),
    ];
    expect(list(renewed).map(({ fingerprint, newer }) => [fingerprint, newer])).toEqual([
      ['a', 'c'],
      ['b', 'c'],
      ['c', null],
    ]);
  });

  it('does not treat two certificates of one subject in the same block as a renewal', () => {
    const pair = [seen('1', 'a'), seen('1', 'b', { not_before: '2026-01-02T00:00:00Z' })];
    expect(list(pair).map(({ newer }) => newer)).toEqual([null, null]);
  });

  it('counts the certificates that a CA issued, excluding its own', () => {
    const ca = seen('1', 'r', { role: 'ca', subject: 'CN=ca', name: 'ca', not_after: '2036-01-01T00:00:00Z' });
    const foreign = seen('1', 'f', { msp: 'Org2MSP' });
    expect(list([ca, seen('1', 'a'), foreign]).at(-1)).toMatchObject({ role: 'ca', identity: null, issued: 1 });
  });
});
