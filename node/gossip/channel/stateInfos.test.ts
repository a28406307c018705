import { beforeEach, describe, expect, test } from 'vitest';
import { TestCrypto, testIdentity, testSignature, testTrust } from '#test/kit/gossip/testIdentities.ts';
import { VirtualClock } from '#test/kit/gossip/virtualClock.ts';
import type { KnownIdentity } from '#node/gossip/gossipCrypto.ts';
import { IdentityStore } from '#node/gossip/identityStore.ts';
import { encodeGossip } from '#node/gossip/message/encodeGossip.ts';
import { encodeEnvelope } from '#node/gossip/message/gossipEnvelope.ts';
import { type ContentOf, TAG } from '#node/gossip/message/gossipMessage.ts';
import { type ReadGossip, readGossip } from '#node/gossip/message/readGossip.ts';
import { channelMac, StateInfos } from './stateInfos.ts';

const CHANNEL = 'mychannel';
const SELF = testIdentity('Org1', 'peer0');
const OTHER = testIdentity('Org2', 'peer0');

/** Creates a peer's state info, signed by that peer or by another peer. */
function info(
  { pkiId, bytes }: KnownIdentity,
  sequence: bigint,
  changes: Partial<ContentOf<'stateInfo'>> = {},
  signer = bytes,
): ReadGossip {
  const content: ContentOf<'stateInfo'> = {
    kind: 'stateInfo',
    pkiId,
    timestamp: { incarnation: 1n, sequence },
    channelMac: channelMac(pkiId, CHANNEL),
    properties: { ledgerHeight: Number(sequence), leftChannel: false, chaincodes: [] },
    ...changes,
  };
  const payload = encodeGossip({ nonce: 0n, channel: '', tag: TAG.CHAN_OR_ORG, content });
  return readGossip(encodeEnvelope({ payload, signature: testSignature(signer, payload), secret: null }))!;
}

describe('the state info of a peer', () => {
  let clock: VirtualClock;
  let infos: StateInfos;
  const heightOf = ({ pkiId }: KnownIdentity): number | undefined => infos.find(pkiId)?.properties.ledgerHeight;
  beforeEach(async () => {
    clock = new VirtualClock();
    const trust = testTrust(['Org1', 'Org2', 'Org3'], { [CHANNEL]: ['Org1', 'Org2'], other: ['Org3'] });
    const crypto = new TestCrypto(SELF, trust);
    const identities = new IdentityStore({ crypto, clock, onRemoved: () => {} });
    identities.put(OTHER.pkiId, OTHER.bytes);
    identities.put(testIdentity('Org3', 'peer0').pkiId, testIdentity('Org3', 'peer0').bytes);
    infos = new StateInfos(CHANNEL, { crypto, identities, clock });
    await infos.configure(['Org1', 'Org2']);
  });

  test("replaces a peer's state info with a newer message", async () => {
    expect(await infos.learn(info(OTHER, 2n))).toBe(true);
    expect(await infos.learn(info(OTHER, 2n))).toBe(false);
    expect(await infos.learn(info(OTHER, 1n))).toBe(false);
    expect(heightOf(OTHER)).toBe(2);
    expect(await infos.learn(info(OTHER, 1n, { timestamp: { incarnation: 2n, sequence: 1n } }))).toBe(true);
    // Copies that are checked at the same time count once.
    const newest = info(OTHER, 9n, { timestamp: { incarnation: 3n, sequence: 1n } });
    expect(await Promise.all([infos.learn(newest), infos.learn(newest)])).toEqual([true, false]);
  });

  test('drops state info that has an invalid signature, is for another channel, or comes from a non-member', async () => {
    const refused = [
      info(OTHER, 1n, {}, SELF.bytes),
      info(OTHER, 1n, { channelMac: channelMac(OTHER.pkiId, 'other') }),
      info(OTHER, 1n, { properties: null }),
      info(testIdentity('Org3', 'peer0'), 1n),
      info(testIdentity('Org2', 'unknown'), 1n),
      info(SELF, 1n),
    ];
    expect(await Promise.all(refused.map((one) => infos.learn(one)))).toEqual(refused.map(() => false));
    expect(infos.all()).toEqual([]);
  });

  test("forgets a peer's state info when its organisation leaves the channel", async () => {
    await infos.learn(info(OTHER, 1n));
    await infos.create({ ledgerHeight: 1, leftChannel: false, chaincodes: [] });
    await infos.configure(['Org1']);
    expect(infos.all().map(({ pkiId }) => pkiId)).toEqual([SELF.pkiId]);
  });

  test('gives each of its own state info messages a later timestamp, even within one millisecond', async () => {
    const properties = { ledgerHeight: 1, leftChannel: false, chaincodes: [] };
    const times = [await infos.create(properties), await infos.create(properties)];
    await clock.run(1);
    times.push(await infos.create(properties));
    const sequences = times.map(({ timestamp }) => timestamp.sequence);
    expect(new Set(sequences).size).toBe(3);
    expect(sequences).toEqual(sequences.toSorted((one, other) => (one < other ? -1 : 1)));
  });
});
