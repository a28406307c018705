import { hash, type KeyObject } from 'node:crypto';
import type { SignatureDigest } from './hash.ts';
import { isSameKey } from './keys.ts';
import type { Signer } from './sign.ts';

/** The number of cache slots. A new signature evicts the one in its slot: about 3 % within ten blocks of 100 transactions. */
const SLOTS = 16_384;
/** Room for ECDSA with P-256 and for Ed25519. */
const SIGNATURE_BYTES = 72;
const DIGEST_BYTES = 32;
/** A slot holds the signature's length, the signature, and SHA-256 of the message. */
const SLOT_BYTES = 1 + SIGNATURE_BYTES + DIGEST_BYTES;

/** The signatures of one signer. They are kept outside V8's heap, in which each would live long enough to reach the old generation. */
interface Made {
  readonly signer: Signer;
  readonly slots: Buffer;
}

const made: Made[] = [];
/** Null for keys that this process has not signed with. */
let byKey = new WeakMap<KeyObject, Made | null>();

/**
 * Remembers a signature that this process created. When a block arrives, the peer does not have to verify its own endorsements again. For
 * a transaction with two endorsements, this saves a third of the cost of signatures.
 */
export function rememberSignature(signer: Signer, message: Uint8Array, signature: Uint8Array): void {
  if (signature.length <= SIGNATURE_BYTES) {
    const { slots } = made.find((one) => one.signer === signer) ?? add(signer);
    const at = slotOf(signature);
    slots[at] = signature.length;
    slots.set(signature, at + 1);
    slots.write(digestOf(message), at + 1 + SIGNATURE_BYTES, 'latin1');
  }
}

/**
 * Whether this process created this signature over this message with this key. False is not conclusive, because signatures are
 * forgotten.
 * @param digest the digest for the verification
 */
export function isOwnSignature(
  key: KeyObject,
  message: Uint8Array,
  signature: Uint8Array,
  digest: SignatureDigest = 'sha256',
): boolean {
  const own = madeWith(key);
  if (own === null || own.signer.digest !== digest || signature.length === 0) {
    return false;
  }
  const { slots } = own;
  const at = slotOf(signature);
  return (
    slots[at] === signature.length &&
    signature.every((octet, index) => octet === slots[at + 1 + index]) &&
    slots.toString('latin1', at + 1 + SIGNATURE_BYTES, at + SLOT_BYTES) === digestOf(message)
  );
}

function add(signer: Signer): Made {
  const added = { signer, slots: Buffer.alloc(SLOTS * SLOT_BYTES) };
  made.push(added);
  byKey = new WeakMap();
  return added;
}

function madeWith(key: KeyObject): Made | null {
  let own = byKey.get(key);
  if (own === undefined) {
    own = made.findLast(({ signer }) => isSameKey(key, signer.certificate.publicKey)) ?? null;
    byKey.set(key, own);
  }
  return own;
}

/** Derives the slot from the signature's last bytes, which are random. */
function slotOf(signature: Uint8Array): number {
  return ((((signature.at(-3) ?? 0) << 8) | (signature.at(-2) ?? 0)) % SLOTS) * SLOT_BYTES;
}

function digestOf(message: Uint8Array): string {
  return hash('sha256', message, 'binary');
}
