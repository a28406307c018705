import { inBatches } from '#base/inBatches.ts';
import { giveWayIfDue } from '#base/priority.ts';
import { contributionsOf, fieldsOf, type Grouping, type RecordWrite } from '#ledger/tables/contributions.ts';
import type { KnownRecord } from '#ledger/tables/rewrittenRecords.ts';
import { keyId, writtenVersions } from '#ledger/tables/writtenVersions.ts';
import { allInBlockOrder } from '#store/blockOrder.ts';
import type { TraceQuery } from '#trace/search/traceQuery.ts';
import { transactionsOf } from '../traces/columns.ts';
import type { SumSource } from './sumSource.ts';

const RECORDS_AT_ONCE = 500;
/** The previous write decides for most records. For the others, this many earlier writes are searched. */
const DEPTHS = [1, 20];

interface ComparedRecords {
  /** Each record with its oldest write in the period. */
  known(): Iterable<KnownRecord>;
  addEarlier(write: RecordWrite): void;
  addUnknown(id: string): void;
}

/**
 * Compares the records of a period with the writes that the same search finds before it. Otherwise a record that is rewritten every month
 * would count in every month.
 */
export async function compareWithEarlierVersions(
  source: SumSource,
  withoutPeriod: TraceQuery,
  grouping: Grouping,
  records: ComparedRecords,
): Promise<void> {
  for await (const batch of inBatches([...records.known()], RECORDS_AT_ONCE)) {
    let open: readonly KnownRecord[] = batch;
    for (const depth of DEPTHS) {
      const pending = new Map<string, KnownRecord & { readonly txIds: readonly string[] }>();
      for (const record of open) {
        await giveWayIfDue();
        const { txIds, hasUnknown } = (await source.ledger(record.channel)).versions.writesBefore(
          record,
          record,
          depth,
        );
        if (hasUnknown) {
          records.addUnknown(record.id);
        } else if (txIds.length > 0) {
          pending.set(record.id, { ...record, txIds });
        }
      }
      const among = [...pending.values()].flatMap(({ channel, txIds }) => txIds.map((txId) => ({ channel, txId })));
      const byKey = Map.groupBy(pending.values(), (record) => keyId(record.channel, record));
      const pages = among.length === 0 ? [] : allInBlockOrder(source.store, { ...withoutPeriod, among });
      for await (const traces of pages) {
        for await (const one of transactionsOf(source, traces, fieldsOf(grouping))) {
          const { records: writes, omitted } = contributionsOf(one, grouping);
          const isEarlierWrite = (id: string) => pending.get(id)?.txIds.includes(one.trace.txId) === true;
          for (const write of writes.filter(({ id }) => isEarlierWrite(id))) {
            records.addEarlier(write);
            pending.delete(write.id);
          }
          // After a version without the field, the number is new.
          const versions = one.contents && grouping.sum ? writtenVersions(one.contents, grouping.sum, writes) : [];
          for (const version of versions.filter(({ hasField }) => !hasField || omitted.size === 0)) {
            const rewritten = byKey.get(keyId(one.trace.channel, version)) ?? [];
            rewritten.filter(({ id }) => isEarlierWrite(id)).forEach(({ id }) => pending.delete(id));
          }
          // A mask or a cut may hide that the earlier version had the number too.
          for (const id of omitted.has('masked') || omitted.has('cut')
            ? [...pending.keys()].filter(isEarlierWrite)
            : []) {
            records.addUnknown(id);
            pending.delete(id);
          }
        }
      }
      open = [...pending.values()];
    }
  }
}
