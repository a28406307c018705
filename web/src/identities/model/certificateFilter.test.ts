import { describe, expect, it } from 'vitest';
import type { Certificate } from '../../shared/api/types.ts';
import { filterCertificates, readFilter } from './certificateFilter.ts';

const now = Date.parse('2026-12-01T00:00:00Z');
const certificate = (fingerprint: string, notAfter: string, more: Partial<Certificate> = {}) =>
  ({ fingerprint, notAfter, msp: 'Org1MSP', role: 'client', newer: null, ...more }) as Certificate;
const all = [
  certificate('a', '2026-11-01T00:00:00Z'),
  certificate('b', '2026-11-02T00:00:00Z', { newer: 'e' }),
  certificate('c', '2026-12-10T00:00:00Z', { role: 'peer' }),
  certificate('d', '2027-02-10T00:00:00Z', { msp: 'Org2MSP' }),
  certificate('e', '2036-02-10T00:00:00Z'),
];
const filtered = (query: string) => {
  const { shown, ...counted } = filterCertificates(all, readFilter(new URLSearchParams(query)), now);
  return { shown: shown.map(({ fingerprint }) => fingerprint).join(''), ...counted };
};

describe('filterCertificates', () => {
  it('leaves renewed certificates out of the counts per expiry period', () => {
    expect(filtered('')).toEqual({ shown: 'acde', counts: { all: 4, expired: 1, '30': 1, '90': 2 }, renewed: 1 });
    expect(filtered('renewed=1').shown).toBe('abcde');
  });

  it.each([
    ['expires=expired', 'a'],
    ['expires=30', 'c'],
    ['expires=90', 'cd'],
    ['expires=90&organization=Org2MSP', 'd'],
    ['kind=peer', 'c'],
    ['kind=identity,peer', 'c'],
    ['expires=tomorrow', 'acde'],
  ])('%s', (query, shown) => {
    expect(filtered(query).shown).toBe(shown);
  });
});
