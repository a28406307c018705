import { type WriteAccess, writeSeenWith } from '#trace/findings/readConflict.ts';
import type { StoredRecord, TxRef } from '#trace/record/record.ts';
import type { Trace } from '#trace/trace.ts';
import { changeValues } from './hideTrace.ts';

const PHANTOM = 'PHANTOM_READ_CONFLICT';

/**
 * The IDs of the transactions whose writes caused a conflict. `invisible` ones are hidden from the viewer, and `own` ones were started by
 * the viewer's organisations.
 */
type Writers = Readonly<Record<'invisible' | 'own', readonly string[]>>;

/**
 * Removes from the viewer's own transaction the information that its read conflict reveals about other organisations. After an MVCC
 * conflict, the transaction has read the key itself. After a phantom read it has only queried a range, so the key belongs to the
 * conflicting writer, and a peer's report may name any key.
 */
export function conflictSeenBy(trace: Trace, { invisible, own }: Writers): Trace {
  const { code, conflictingWrites: writes, hidden = [] } = trace;
  const isPhantom = code === PHANTOM;
  if (!isPhantom && invisible.length === 0) {
    return trace;
  }
  const shown = writes?.filter(({ txId }) => (isPhantom ? own.includes(txId) : !invisible.includes(txId)));
  const access: WriteAccess = {
    seesWriter: (txId) => !invisible.includes(txId),
    seesKey: (txId) => !isPhantom || (txId !== undefined && own.includes(txId)),
  };
  const findings = trace.findings.map((finding) => changeValues(finding, (value) => writeSeenWith(access, value)));
  const named = isPhantom || shown?.length !== 0 ? undefined : writes?.[0];
  const isSame =
    shown?.length === writes?.length && findings.every(({ message }, n) => message === trace.findings[n]?.message);
  return isSame
    ? trace
    : {
        ...trace,
        ...(shown && { conflictingWrites: shown }),
        ...(named && { hiddenWrite: { key: named.key, block: named.block } }),
        findings,
        hidden: [...hidden, 'conflictingWrites'],
      };
}

const withoutReason = ({ reason: _reason, ...tx }: TxRef): TxRef => tx;

/** Removes from a record the peer's explanation of a phantom read. */
export function withoutPhantomKey(stored: StoredRecord): StoredRecord {
  const { message: _message, ftl: all, ...head } = stored.record;
  const { error: _error, conflict: _conflict, txs, ...ftl } = all;
  if (ftl.code !== PHANTOM && txs?.some(({ code }) => code === PHANTOM) !== true) {
    return stored;
  }
  return { id: stored.id, record: { ...head, ftl: { ...ftl, ...(txs && { txs: txs.map(withoutReason) }) } } };
}
