import { createHash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { authority, issue } from '#test/kit/organization/authority.ts';
import { entries, ftlOf, ftlOfAllFormats } from '#test/kit/logs/entries.ts';
import { fieldCase } from '#test/kit/logs/fieldCases.ts';

const request = (nonce: number, digests: string) =>
  entries('gossip.comm', [
    [
      `Entering, Sending to p:1 , msg: GossipMessage: Channel: c, nonce: 0, tag: CHAN_AND_ORG data request: nonce: ${nonce} , Msg_type: BLOCK_MSG, digests: [${digests}], Envelope: 47 bytes`,
    ],
  ]);
const answer = (nonce: number, items: number) =>
  entries('gossip.gossip', [
    [
      `Entering, 1.1.1.1:1 ${'ab'.repeat(32)} sent us GossipMessage: Channel: c, nonce: 0, tag: CHAN_AND_ORG DataUpdate: Type: BLOCK_MSG, items: ${items}, nonce: ${nonce}, Envelope: 9 bytes`,
    ],
  ]);

const leaders = (told: readonly string[]) => ftlOf(told).map(({ stage, channel }) => [stage, channel]);

describe('gossip', () => {
  it("records that an organisation's leader resigns", () => {
    const lines = entries('gossip.service', [
      ['Elected as a leader, starting delivery service for channel c'],
      ['Renounced leadership, stopping delivery service for channel c'],
      ['Stopping chain c'],
      ['Stopping leader election for c'],
    ]);
    expect(ftlOf(lines).map(({ stage, channel }) => [stage, channel])).toEqual([
      ['elected', 'c'],
      ['resigned', 'c'],
    ]);
  });

  it('recognises a static leader in the wording of each release', () => {
    const words =
      'This peer will retrieve blocks from ordering service and disseminate to other peers in the organization';
    const lines = entries('deliveryClient', [
      [words, { channel: 'a' }],
      [`${words} for channel b`],
      [`${words} for channel b`],
    ]);
    expect(leaders(lines)).toEqual([
      ['static', 'a'],
      ['static', 'b'],
    ]);
    for (const release of ['2.2', '2.4']) {
      expect(leaders(fieldCase(`older-releases/retrieve-blocks-${release}.log`))).toEqual([['static', 'trade']]);
    }
  });

  it.each(['gossip.comm', 'gossip.gossip'])(
    'identifies a peer by the certificate in its message, whichever node logs it: %s',
    (logger) => {
      const pem = Buffer.from(issue(authority('ca.org1'), { name: 'peer9.org1', units: ['peer'] }).pem).toString();
      const pkiId = createHash('sha256').update('Org1MSP').update(pem).digest('hex');
      const message = `Got message: GossipMessage: Alive Message:Membership: Endpoint:p:1 PKI-id:${pkiId}Identity:Org1MSP${pem}Timestamp:`;
      expect(ftlOfAllFormats(entries(logger, [[message]]))).toMatchObject([
        { point: 'node.identity', sender: { id: 'Org1MSP/peer9.org1', pki_id: pkiId, address: 'p:1' } },
      ]);
    },
  );

  it('ignores a certificate that does not match its PKI-ID', () => {
    const message = `Got message: GossipMessage: Alive Message:Membership: Endpoint:p:1 PKI-id:${'ab'.repeat(32)}Identity:Org1MSP-----BEGIN CERTIFICATE-----\nMIIC\n-----END CERTIFICATE-----\nTimestamp:`;
    expect(ftlOf(entries('gossip.comm', [[message]]))).toEqual([]);
  });

  it('records which blocks were pulled by digest, if all requested blocks arrived', () => {
    const lines = [
      ...request(7, '62 64 63 66'),
      ...request(8, '70 71'),
      ...answer(7, 4),
      ...answer(8, 1),
      ...answer(9, 1),
    ];
    expect(ftlOf(lines).map(({ stage, block }) => [stage, block])).toEqual([
      ['requested', { number: 62, last: 64 }],
      ['requested', { number: 66 }],
      ['requested', { number: 70, last: 71 }],
      ['received', { number: 62 }],
      ['received', { number: 63 }],
      ['received', { number: 64 }],
      ['received', { number: 66 }],
    ]);
  });
});
