import { inBatches } from '#base/inBatches.ts';
import { contentsOf } from '#trace/contents/contentsRecord.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import type { CommonOptions } from '../options.ts';
import type { RecordStore } from '../pipeline/storeWriter.ts';

/** The limit of `ContentsLookup`. */
const KEYS_AT_ONCE = 1000;

const timeOf = ({ record }: StoredRecord): number => Date.parse(record['@timestamp']);

/**
 * The contents to store of a block that is read again. Contents from before `since` or the retention time only replace stored contents. A
 * new mask must also apply to those stored contents, because retention may be paused and its setting corrected later.
 */
export async function keptContents(
  records: readonly StoredRecord[],
  { contents, history }: Pick<CommonOptions, 'contents' | 'history'>,
  { store, clock }: { readonly store: Pick<RecordStore, 'contents'>; readonly clock: () => number },
): Promise<StoredRecord[]> {
  const unexpired = clock() - (contents?.keepMs ?? Infinity);
  const oldest = Math.max(unexpired, history?.since ?? -Infinity);
  const wanted = store.contents === undefined ? records.filter((one) => timeOf(one) >= unexpired) : records;
  const early = wanted.filter((one) => timeOf(one) < oldest).flatMap(({ record }) => contentsOf(record) ?? []);
  const leftOut = new Set<string | undefined>(early.map(({ txId }) => txId));
  for await (const batch of inBatches(early, KEYS_AT_ONCE)) {
    const keys = batch.map(({ channel, txId }) => ({ channel, txId }));
    for (const { txId } of (await store.contents?.(keys)) ?? keys) {
      leftOut.delete(txId);
    }
  }
  return wanted.filter(({ record }) => !leftOut.has(record.ftl.tx_id));
}
