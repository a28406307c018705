import { createHash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { makeOrganization } from '#test/kit/channel/signedChannel.ts';
import { aliveMembers } from './certificate.ts';

const identity = Buffer.from(makeOrganization('OneMSP', 'peer').node.identity).toString();
const PEM = identity.slice(identity.indexOf('-----BEGIN')).trim();
const pkiIdOf = (pem: string) => createHash('sha256').update(`OneMSP${pem}`).digest('hex');
const alive = (pkiId: string, pem = PEM) =>
  `Alive Message:Membership: Endpoint:p:1 PKI-id:${pkiId}Identity:OneMSP${pem}\nTimestamp: `;
const identityIn = (text: string) => aliveMembers(text, 0)[0]?.identity();

describe('the members in a gossip message', () => {
  it('identifies a node by its certificate, with or without a final line feed', () => {
    for (const pem of [PEM, `${PEM}\n`]) {
      const pki_id = pkiIdOf(pem);
      expect(identityIn(alive(pki_id))).toEqual({
        id: 'OneMSP/peer0.OneMSP',
        kind: 'peer',
        msp: 'OneMSP',
        name: 'peer0.OneMSP',
        fingerprint: expect.stringMatching(/^[0-9a-f]{64}$/) as string,
        pki_id,
      });
    }
  });

  it('identifies nobody from a certificate that is somebody else’s, truncated or invalid', () => {
    const broken = PEM.replace('MII', 'MIX');
    const cut = PEM.slice(0, -10);
    for (const [pkiId, pem] of [
      ['a'.repeat(64), PEM],
      [pkiIdOf(cut), cut],
      [pkiIdOf(broken), broken],
    ] as const) {
      expect(identityIn(alive(pkiId, pem))).toBeUndefined();
    }
  });

  it('reads at most sixteen members, starting at a given position in the line', () => {
    const text = alive(pkiIdOf(PEM));
    expect(aliveMembers(text.repeat(17), 0)).toHaveLength(16);
    expect(aliveMembers(text.repeat(3), text.length)).toHaveLength(2);
    expect(aliveMembers(text, text.length)).toEqual([]);
  });
});
