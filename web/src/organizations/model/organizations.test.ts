import { describe, expect, it } from 'vitest';
import type { Certificate, NetworkNode } from '../../shared/api/types.ts';
import { organizationsOf } from './organizations.ts';

const now = Date.parse('2026-12-01T00:00:00Z');
const node = (id: string, kind: NetworkNode['kind']) => ({ id, kind, msp: id.split('/')[0] ?? null }) as NetworkNode;
const certificate = (msp: string, notAfter: string, newer: string | null = null) =>
  ({ msp, notAfter, newer }) as Certificate;

describe('organizationsOf', () => {
  it('joins nodes and certificates by organisation', () => {
    const found = organizationsOf(
      [node('B/orderer', 'orderer'), node('B/peer', 'peer'), node('C/user', 'client')],
      [
        certificate('A', '2026-11-01T00:00:00Z'),
        certificate('A', '2026-11-01T00:00:00Z', 'renewed'),
        certificate('A', '2027-01-20T00:00:00Z'),
        certificate('', '2027-01-20T00:00:00Z'),
      ],
      now,
    );
    expect(found.map(({ msp, nodes, expired, soon }) => [msp, nodes.map(({ id }) => id), expired, soon])).toEqual([
      ['A', [], 1, 1],
      ['B', ['B/peer', 'B/orderer'], 0, 0],
    ]);
  });
});
