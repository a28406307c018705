import { ClientCall } from '#trace/record/clientCall.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { contentId } from '../pipeline/recordId.ts';

/**
 * Returns the record of the gateway call that a span describes; null if it describes none (docs/reference/opentelemetry.md).
 *
 * The record is filed under the shortened ID, like a line of a Go log. Otherwise an invented ID with the prefix of a real transaction
 * would make that transaction's log lines ambiguous, and so remove them from its trace.
 */
export function clientCallRecord({ id, record }: StoredRecord): StoredRecord | null {
  const { span, tx_id: transaction, error, ...ftl } = record.ftl;
  const attributes = span?.attributes ?? {};
  const operation = attributes['fabric.gateway.operation'];
  if (span === undefined || operation === undefined || ftl.channel === undefined) {
    return null;
  }
  const fields = {
    operation,
    transaction,
    trace: span.trace_id,
    service: span.service,
    creator: attributes['fabric.transaction.creator'],
    chaincode: attributes['fabric.chaincode.name'],
    function: attributes['fabric.chaincode.function'],
    address: attributes['fabric.gateway.address'],
    gateway: attributes['fabric.gateway.name'],
    status: attributes['rpc.response.status_code'],
    responded: attributes['fabric.gateway.responded'],
    code: attributes['fabric.transaction.validation_code'],
    error,
    details: (span.events ?? [])
      .filter(({ name }) => name === 'fabric.error_detail')
      .map(({ attributes: { address = '', msp_id: msp = '', message = '' } = {} }) => ({ address, msp, message })),
  };
  const present = Object.entries(fields).filter(([, value]) => value !== undefined && value !== '');
  const { data: call } = ClientCall.safeParse(Object.fromEntries(present));
  if (call === undefined) {
    return null;
  }
  const own = { point: 'client.call', tx_id_prefix: call.transaction.slice(0, 8), client_call: call } as const;
  return { id: contentId('client.call', id), record: { ...record, ftl: { ...ftl, ...own } } };
}
