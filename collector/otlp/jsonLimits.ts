import { countJsonParts } from '#base/json.ts';
import { OtlpError } from './otlpError.ts';

/** Maximum number of opening brackets and commas. 16 MiB of spans with the shortest usual attributes have 1.8 million. */
const MAX_MARKS = 2_000_000;
/** The decoder takes 100 nested messages, and JSON needs up to two levels for each. */
const MAX_DEPTH = 256;

/**
 * `JSON.parse` cannot pause, and needs 100 bytes of memory for the 3 bytes of `{},`. So the values are counted first, without building any.
 * Invalid JSON is left to the parser.
 * @throws OtlpError `too_large`; RangeError if it is nested too deeply
 */
export function checkJsonLimits(json: Uint8Array): void {
  const parts = countJsonParts(json, MAX_DEPTH);
  if (parts === null) {
    throw new RangeError(`more than ${MAX_DEPTH} levels of nesting`);
  }
  if (parts.containers + parts.commas > MAX_MARKS) {
    throw new OtlpError('too_large', 'The request has too many JSON values. Send smaller batches');
  }
}
