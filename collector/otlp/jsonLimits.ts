import { type DecodeLimits, excessOfJson } from '#base/decodeLimits.ts';
import { OtlpError } from './otlpError.ts';

const LIMITS: DecodeLimits = {
  // 16 MiB of spans with the shortest usual attributes have 1.8 million values.
  maxParts: 2_000_000,
  // The decoder takes 100 nested messages, and JSON needs up to two levels for each.
  maxDepth: 256,
};

/** @throws OtlpError `too_large`; RangeError if it is nested too deeply */
export function checkJsonLimits(json: Uint8Array): void {
  const excess = excessOfJson(json, LIMITS);
  if (excess === 'depth') {
    throw new RangeError(`more than ${LIMITS.maxDepth} levels of nesting`);
  }
  if (excess === 'width') {
    throw new OtlpError('too_large', 'The request has too many JSON values. Send smaller batches');
  }
}
