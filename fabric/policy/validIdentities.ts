import { type IdentityDeserializer, type MspIdentity } from '#fabric/msp/mspIdentity.ts';
import { MspError } from '#fabric/msp/mspError.ts';
import type { RejectedSignature, SignedData } from './policy.ts';

export interface ValidIdentities {
  /** Without duplicates, in the order of each identity's first valid signature. */
  readonly identities: readonly MspIdentity[];
  readonly rejected: readonly RejectedSignature[];
}

/**
 * The identities with valid signatures (Fabric, `SignatureSetToValidIdentities`). An identity counts once, however often it signed and
 * however its certificate is encoded. Principals check whether it is a valid member. Signatures of different identities are verified in
 * parallel. A further signature of an identity is verified only if those before it are invalid. An attacker therefore cannot repeat one
 * signature to make a node verify thousands of valid ones.
 */
export async function validIdentities(
  signed: readonly SignedData[],
  msps: IdentityDeserializer,
): Promise<ValidIdentities> {
  const signers = new Signers();
  const signerOf = signed.map((one, index) => signers.add(one, index, msps));
  const identities: MspIdentity[] = [];
  const rejected: RejectedSignature[] = [];
  for (let index = 0; index < signed.length; index++) {
    const signer = signerOf[index] as Signer | MspError;
    if (signer instanceof MspError) {
      rejected.push({ index, reason: signer.message });
      continue;
    }
    const { identity: bytes, data, signature, origin } = signed[index] as SignedData;
    const isFirst = index === signer.first;
    // Deserialise each signer again: a pseudonym may return with another proof or role, and the one with a valid signature counts.
    const identity = isFirst ? signer.identity : msps.deserializeIdentity(bytes);
    if (signer.counts) {
      rejected.push({ index, reason: `${identity.label} signed more than once` });
    } else if (await (isFirst ? signer.isFirstValid : identity.verify(data, signature, origin))) {
      signer.counts = true;
      identities.push(identity);
    } else {
      rejected.push({ index, reason: `the signature of ${identity.label} is not valid` });
    }
  }
  return { identities, rejected };
}

interface Signer {
  readonly identity: MspIdentity;
  /** Index of its first signature. */
  readonly first: number;
  readonly isFirstValid: Promise<boolean>;
  counts: boolean;
}

/** Signers in order of appearance, without duplicates. */
class Signers {
  /** Up to this number, a linear search is used, and a map beyond it. Most transactions have two or three signers. */
  static readonly few = 8;
  readonly all: Signer[] = [];
  #names: Map<string, Signer> | null = null;

  /** Starts to verify the signature if it is the first one of its identity. */
  add(
    { identity: bytes, data, signature, origin }: SignedData,
    index: number,
    msps: IdentityDeserializer,
  ): Signer | MspError {
    let identity: MspIdentity;
    try {
      identity = msps.deserializeIdentity(bytes);
    } catch (error) {
      if (error instanceof MspError) {
        return error;
      }
      throw error;
    }
    const known = this.#find(identity);
    if (known !== undefined) {
      return known;
    }
    const added = { identity, first: index, isFirstValid: identity.verify(data, signature, origin), counts: false };
    this.all.push(added);
    if (this.all.length > Signers.few) {
      this.#names ??= new Map();
      this.#names.set(nameOf(identity), added);
    }
    return added;
  }

  #find(identity: MspIdentity): Signer | undefined {
    const { mspId, id } = identity;
    for (let at = 0; at < this.all.length && at < Signers.few; at++) {
      const { identity: known } = this.all[at] as Signer;
      if (known === identity || (known.id === id && known.mspId === mspId)) {
        return this.all[at];
      }
    }
    return this.#names?.get(nameOf(identity));
  }
}

function nameOf({ mspId, id }: MspIdentity): string {
  return `${mspId}\u0000${id}`;
}
