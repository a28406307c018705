import { describe, expect, test } from 'vitest';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { Signer } from '#fabric/crypto/sign.ts';
import { mspConfigOf } from '#fabric/msp/mspDefinition.ts';
import { channelConfig, makeOrganization } from '#test/kit/channel/signedChannel.ts';
import { authority, definition, type Holder, issue, revocationList, setup } from '#test/kit/organization/authority.ts';
import { PeerCrypto } from './peerCrypto.ts';

const CHANNEL = 'mychannel';
const mspId = 'Org1MSP';
const [first, second] = [authority('first'), authority('second')];
const peerOf = (ca: Holder): Holder => issue(ca, { units: ['peer'] });
const [own, renewed, revokedByChannel, revokedLocally] = [peerOf(first), peerOf(second), peerOf(first), peerOf(first)];

function signerOf({ privateKey, pem }: Holder): Signer {
  return new Signer({ mspId, keyPem: privateKey.export({ format: 'pem', type: 'pkcs8' }), certificatePem: pem });
}

const inChannel = definition([first, second], { mspId, revocationLists: [revocationList(first, [revokedByChannel])] });
const organization = { ...makeOrganization(mspId, 'peer'), config: mspConfigOf(inChannel).serializeBinary() };
const config = channelConfig([organization], makeOrganization('OrdererMSP', 'orderer'));
const bundle = ChannelBundle.fromConfig(CHANNEL, config);
const crypto = new PeerCrypto({
  localMsp: setup([first], { mspId, revocationLists: [revocationList(first, [revokedLocally])] }),
  signer: signerOf(own),
  channels: { list: () => [CHANNEL], channel: (channelId) => (channelId === CHANNEL ? { bundle } : null) },
});

async function verifies(holder: Holder, data = 'data'): Promise<boolean> {
  const signer = signerOf(holder);
  const signature = await signer.sign(Buffer.from('data'));
  return crypto.verify({ identity: signer.identity, data: Buffer.from(data), signature });
}

describe('in gossip, a peer of the same organisation', () => {
  test('accepts a peer of the same organisation whose CA is listed only in the channel', async () => {
    expect(crypto.identify(signerOf(renewed).identity).mspId).toBe(mspId);
    expect([await verifies(renewed), await verifies(renewed, 'other data')]).toEqual([true, false]);
  });

  test('refuses a peer whose CA is listed neither in the channel nor in the local MSP', async () => {
    const stranger = peerOf(authority('third'));
    expect(() => crypto.identify(signerOf(stranger).identity)).toThrow(mspId);
    expect(await verifies(stranger)).toBe(false);
  });

  test('refuses a peer that the local MSP revokes, although the channel accepts it', async () => {
    expect(() => crypto.identify(signerOf(revokedLocally).identity)).toThrow('revoked');
    expect(await verifies(revokedLocally)).toBe(false);
  });

  test('refuses a peer in a channel that revokes it, although the local MSP accepts it', () => {
    const isValid = (holder: Holder): boolean => crypto.isValidIn(CHANNEL, signerOf(holder).identity);
    expect([own, renewed, revokedByChannel].map(isValid)).toEqual([true, true, false]);
    expect(crypto.isValidIn('other', signerOf(own).identity)).toBe(false);
  });
});
