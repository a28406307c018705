import pLimit from 'p-limit';
import { type VerifyRequest, verifySignature } from '#fabric/crypto/verify.ts';

/** Verifies many signatures, at most `inFlight` at once. Results are in the order of the requests. */
export function verifyBatch(requests: Iterable<VerifyRequest>, { inFlight = 64 } = {}): Promise<boolean[]> {
  return pLimit(inFlight).map(requests, ({ key, message, signature, digest }) =>
    verifySignature(key, message, signature, digest),
  );
}
