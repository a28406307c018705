import { isClientCall, type ReportedCall } from '../record/clientCall.ts';
import type { StoredRecord } from '../record/record.ts';
import { distinct, inTimeOrder } from '../record/recordLists.ts';

const MAX_CALLS = 50;

/** The earliest calls that applications reported, in order of time. @param txId leaves out other transactions, if it is a full ID */
export function reportedCalls(records: readonly StoredRecord[], txId = ''): ReportedCall[] {
  const calls = inTimeOrder(distinct(records.filter(isClientCall))).flatMap(({ id, record }) => {
    const { client_call: call, duration_us: durationUs = 0 } = record.ftl;
    const isOwn = call !== undefined && (txId.length < call.transaction.length || txId === call.transaction);
    return isOwn ? Object.assign({}, call, { startedAt: record['@timestamp'], durationUs, record: id }) : [];
  });
  return calls.slice(0, MAX_CALLS);
}
