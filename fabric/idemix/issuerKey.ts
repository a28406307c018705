import { CURRENT_RULES, type RuleSet } from '#fabric/validation/ruleSets.ts';
import type { G1Point, G2Point } from './curve.ts';
import { type Encoding, hashToScalar } from './encoding.ts';
import { ISSUER_KEY } from './messages.ts';
import { encodingOf } from './olderEncoding.ts';
import { bytesOf } from './parameters.ts';
import { decode, encode, type Message } from './schemaMessage.ts';

/** An issuer's public key, with the names of Camenisch, Drijvers and Lehmann (eprint 2016/663). */
export interface IssuerKey {
  /** The rules by which the key was read, and by which proofs under it are verified. */
  readonly rules: RuleSet;
  readonly encoding: Encoding;
  readonly message: Message<typeof ISSUER_KEY>;
  /** Base for a member's secret key. */
  readonly hSk: G1Point;
  /** Base for randomness. */
  readonly hRand: G1Point;
  /** Bases for unit, role, enrollment ID and revocation handle. */
  readonly hAttrs: readonly G1Point[];
  readonly w: G2Point;
  /** Computed from the other fields. The hash that the key states is ignored. */
  readonly hash: Uint8Array;
}

/** Does not check the key's proof: see `setupProblem`. @throws ProtoError */
export function readIssuerKey(bytes: Uint8Array, rules = CURRENT_RULES): IssuerKey {
  const what = 'issuer public key';
  const message = decode(ISSUER_KEY, bytes, what, rules);
  const encoding = encodingOf(rules);
  return {
    rules,
    encoding,
    message,
    hSk: encoding.g1(message.hSk, what),
    hRand: encoding.g1(message.hRand, what),
    hAttrs: message.hAttrs.map((point) => encoding.g1(point, what)),
    w: encoding.g2(message.w, what),
    hash: bytesOf(hashToScalar(encode(ISSUER_KEY, { ...message, hash: new Uint8Array(0) }))),
  };
}
