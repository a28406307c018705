import { withoutKeyOfRange, withoutWriter } from '#trace/findings/readConflict.ts';
import type { StoredRecord, TxRef } from '#trace/record/record.ts';
import type { Trace } from '#trace/trace.ts';
import { changeValues } from './hideTrace.ts';

const PHANTOM = 'PHANTOM_READ_CONFLICT';

/** IDs of the transactions that won a conflict, split into those hidden from the viewer and those that its organisations started. */
type Writers = Readonly<Record<'invisible' | 'own', readonly string[]>>;

/**
 * Removes from the viewer's own transaction what its read conflict reveals about other organisations. The loser of an MVCC conflict has
 * read the key itself. The loser of a phantom read has only queried a range, so the key is the winner's, and a peer's report may name any
 * key.
 */
export function conflictSeenBy(trace: Trace, { invisible, own }: Writers): Trace {
  const { code, conflictingWrites: writes, hidden = [] } = trace;
  const isPhantom = code === PHANTOM;
  if (!isPhantom && invisible.length === 0) {
    return trace;
  }
  const shown = writes?.filter(({ txId }) => (isPhantom ? own.includes(txId) : !invisible.includes(txId)));
  const findings = trace.findings.map((finding) =>
    changeValues(finding, (value) => withoutWriter(isPhantom ? withoutKeyOfRange(value, own) : value, invisible)),
  );
  const isSame =
    shown?.length === writes?.length && findings.every(({ message }, n) => message === trace.findings[n]?.message);
  return isSame
    ? trace
    : { ...trace, ...(shown && { conflictingWrites: shown }), findings, hidden: [...hidden, 'conflictingWrites'] };
}

const withoutReason = ({ reason: _reason, ...tx }: TxRef): TxRef => tx;

/** A record without a peer's reason for a phantom read. */
export function withoutPhantomKey(stored: StoredRecord): StoredRecord {
  const { message: _message, ftl: all, ...head } = stored.record;
  const { error: _error, conflict: _conflict, txs, ...ftl } = all;
  if (ftl.code !== PHANTOM && txs?.some(({ code }) => code === PHANTOM) !== true) {
    return stored;
  }
  return { id: stored.id, record: { ...head, ftl: { ...ftl, ...(txs && { txs: txs.map(withoutReason) }) } } };
}
