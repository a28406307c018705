import { X509Certificate } from 'node:crypto';
import { msp } from '@hyperledger/fabric-protos';
import type { Attributes } from '@opentelemetry/api';
import { RecentMap } from './recentMap.ts';

/** Parsing a certificate costs more than all the rest of a span. */
const creators = new RecentMap<Attributes>();

/** Names a serialised identity by its MSP ID and common name. An identity without a name, as with Idemix, is `MSP/client`. */
export function creatorOf(serialized: Uint8Array): Attributes {
  const key = Buffer.from(serialized.buffer, serialized.byteOffset, serialized.length).toString('latin1');
  return creators.get(key) ?? creators.remember(key, { 'fabric.transaction.creator': nameOf(serialized) });
}

function nameOf(serialized: Uint8Array): string {
  const identity = msp.SerializedIdentity.deserializeBinary(serialized);
  try {
    const { subject } = new X509Certificate(identity.getIdBytes_asU8()).toLegacyObject();
    return `${identity.getMspid()}/${String(subject.CN ?? 'client')}`;
  } catch {
    return `${identity.getMspid()}/client`;
  }
}
