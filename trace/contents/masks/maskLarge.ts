import type { ContentValue, RecordedContents } from '../../record/contents.ts';
import { mapValues, MASK } from '../flatten.ts';
import { isTelling, maskWhole } from './maskScalars.ts';
import { maskTexts, maskUnnamed } from './maskTexts.ts';

// Under a mask, FTL shows only the beginning of a large transaction, and no field of a batch with many masked values. Operators rely on
// that, so these limits must never grow. `contentsUnmask: large` lifts them.

const MAX_BYTES = 256 * 1024;
const MAX_WRITES = 1000;
const MAX_ARGUMENTS = 100;
const MAX_MASKED_VALUES = 256;

/**
 * Hides what exceeds the limits in contents whose fields are masked already.
 * @param keys the keys of the transaction, without escapes
 * @param maskedValues the number of values that the masks hid
 */
export function maskLarge(contents: RecordedContents, keys: readonly string[], maskedValues: number): RecordedContents {
  const beyond = valuesBeyondLimits(contents);
  // A value without a name may have been kept only because a field beyond the limits has it too.
  const kept =
    beyond.size === 0
      ? contents
      : maskUnnamed(
          mapValues(contents, (value) => (beyond.has(value) ? maskWhole(value) : value)),
          keys,
        );
  const { event } = kept;
  const hidesName = maskedValues > MAX_MASKED_VALUES && event && isTelling(event.name);
  return mapValues(hidesName ? { ...kept, event: { ...event, name: MASK } } : kept, (value) =>
    maskInBatch(value, maskedValues),
  );
}

/** With too many masked values in its transaction, any text of a value counts as a copy of one. */
export const maskInBatch = (value: ContentValue, maskedValues: number): ContentValue =>
  maskedValues > MAX_MASKED_VALUES ? maskTexts(value, isTelling) : value;

/** Writes count first, because they are what the ledger keeps. */
export function valuesBeyondLimits(contents: RecordedContents): Set<ContentValue> {
  const { writes, arguments: given = [], response, event, message } = contents;
  const written = writes.map(({ value }) => value);
  const beyond = [...written.slice(MAX_WRITES), ...given.slice(MAX_ARGUMENTS)];
  let left = MAX_BYTES;
  for (const value of [
    ...written.slice(0, MAX_WRITES),
    ...given.slice(0, MAX_ARGUMENTS),
    response,
    event?.payload,
    message,
  ]) {
    left -= value?.size ?? 0;
    if (value && left < 0) {
      beyond.push(value);
    }
  }
  return new Set(beyond.filter((value) => value !== null));
}
