import { readFileSync } from 'node:fs';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { vectorPath } from '../setup/vectorPath.ts';

export const MSP_ID = 'AnonMSP';

/** An identity that Go created from a signer's configuration, and its signature over `MESSAGE`. */
export interface RecordedMember {
  readonly signerConfig: Uint8Array;
  /** A serialised `msp.SerializedIdemixIdentity`. */
  readonly idBytes: Uint8Array;
  readonly signature: Uint8Array;
}

export const MESSAGE = Buffer.from('a message');

/** Reads a file of `test/vectors/idemix/`, in which all texts are base64. */
export function readVector(name: string): unknown {
  return JSON.parse(readFileSync(vectorPath('idemix', name), 'utf8'), (_, value: unknown) =>
    typeof value === 'string' ? Buffer.from(value, 'base64') : value,
  );
}

/** From `idemixgen`: a member of the unit `sales`, and an administrator of `audit`. */
export const MATERIAL = readVector('material.json') as {
  readonly issuerKey: Uint8Array;
  readonly revocationKey: Uint8Array;
  readonly member: RecordedMember;
  readonly admin: RecordedMember;
};

/** A serialised `msp.IdemixMSPConfig`. */
export function mspConfig(issuerKey = MATERIAL.issuerKey, signer: Uint8Array | null = null): Uint8Array {
  return new WireWriter()
    .string(1, MSP_ID)
    .bytes(2, issuerKey)
    .element(3, signer)
    .bytes(4, MATERIAL.revocationKey)
    .finish();
}

/** A serialised `msp.SerializedIdentity`. */
export function serialized(idBytes: Uint8Array): Uint8Array {
  return new WireWriter().string(1, MSP_ID).bytes(2, idBytes).finish();
}
