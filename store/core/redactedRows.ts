import { redactAll, redactStored } from '#trace/record/redactRecord.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import type { Rows } from './rows.ts';
import type { Loaded } from './task.ts';

/**
 * Removes secrets from the records that a back end loads for a question. The stored records stay as they are, because their hashes must
 * still verify. Facts about the network are redacted once, by `buildNetwork`.
 */
export function redactedRows(rows: Rows): Rows {
  const redacted: Pick<Rows, 'evidence' | 'spans' | 'blockRecords'> = {
    evidence: (...question) =>
      whenLoaded(rows.evidence(...question), (found) => {
        if (found === null) {
          return null;
        }
        const { own, ofBlocks } = found.evidence;
        return { ...found, evidence: { ...found.evidence, own: redactAll(own), ofBlocks: ofBlocks.map(redactAll) } };
      }),
    spans: (...question) => whenLoaded(rows.spans(...question), redactEach),
    blockRecords: (...question) =>
      whenLoaded(
        rows.blockRecords(...question),
        (blocks) => new Map(blocks.entries().map(([number, records]) => [number, redactAll(records)])),
      ),
  };
  // The other methods are inherited and not copied, because SQLite replaces them with each snapshot.
  return Object.assign(Object.create(rows) as Rows, redacted);
}

const whenLoaded = <T, U>(rows: Loaded<T>, change: (rows: T) => U): Loaded<U> =>
  rows instanceof Promise ? rows.then(change) : change(rows);

/** Spans are loaded one by one, so that a reader can stop when they become too long. */
function* redactEach(spans: Iterable<StoredRecord>): Iterable<StoredRecord> {
  for (const span of spans) {
    yield redactStored(span);
  }
}
