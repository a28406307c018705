import { common } from '@hyperledger/fabric-protos';
import type { Signer } from '#fabric/crypto/sign.ts';
import {
  type ConfigSignature,
  type ConfigUpdateEnvelope,
  encodeConfigUpdateEnvelope,
} from '#fabric/channel/configUpdate.ts';
import { channelHeader } from './channelHeader.ts';
import { encodePayload, encodeSignatureHeader, signPayload } from './envelope.ts';

/** Replaces random and current values, for tests. */
export interface SigningOptions {
  /** Returns 24 bytes. */
  readonly nonce?: () => Uint8Array;
  readonly now?: () => Date;
}

/** Signs a serialised `common.ConfigUpdate`, like `peer channel signconfigtx`. */
export async function signConfigUpdate(
  configUpdate: Uint8Array,
  signer: Signer,
  options: SigningOptions = {},
): Promise<ConfigSignature> {
  const signatureHeader = encodeSignatureHeader(signer.identity, options.nonce?.());
  return { signatureHeader, signature: await signer.sign(Buffer.concat([signatureHeader, configUpdate])) };
}

/**
 * Creates the envelope that submits an update to the ordering service.
 * @param signer creator of the envelope. Its signature of the update is not added
 * @returns a serialised `common.Envelope` of type CONFIG_UPDATE
 */
export async function configUpdateEnvelope(
  channelId: string,
  update: ConfigUpdateEnvelope,
  signer: Signer,
  options: SigningOptions = {},
): Promise<Uint8Array> {
  const seconds = Math.floor((options.now?.() ?? new Date()).getTime() / 1000);
  const header = channelHeader({ type: common.HeaderType.CONFIG_UPDATE, channelId, now: new Date(seconds * 1000) });
  const signatureHeader = encodeSignatureHeader(signer.identity, options.nonce?.());
  return signPayload(encodePayload(header, signatureHeader, encodeConfigUpdateEnvelope(update)), signer);
}
