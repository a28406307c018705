import { allTraces } from '#store/allTraces.ts';
import type { TraceQuery } from '#trace/search/traceQuery.ts';
import type { TraceStore } from '#store/traceStore.ts';
import type { Trace } from '#trace/trace.ts';
import { EvidenceError } from '../evidenceError.ts';
import { keyOf, type Subject } from '../format.ts';

export type PlacedTransaction = Pick<Trace, 'channel' | 'txId' | 'block'>;

/**
 * The transactions of a subject, the oldest first.
 * @throws EvidenceError `not_found`, `too_large`
 */
export async function findTransactions(
  store: Pick<TraceStore, 'trace' | 'traces'>,
  subject: Exclude<Subject, { readonly kind: 'key' | 'statement' }>,
  most: number,
): Promise<readonly PlacedTransaction[]> {
  if (subject.kind === 'transaction') {
    const key = { channel: subject.channel, txId: subject.txId };
    const trace = await store.trace(key);
    if (trace === null) {
      throw new EvidenceError('not_found', `Transaction ${key.txId} is not in the store.`);
    }
    if (trace.state === 'reported') {
      throw new EvidenceError('not_found', `Only an application reported ${key.txId}, and spans are not evidence.`);
    }
    return [{ ...key, block: trace.block }];
  }
  const { from, to, channel } = subject;
  const period: TraceQuery = {
    order: 'asc',
    not: { state: ['reported'] },
    ...(from === undefined ? {} : { from }),
    ...(to === undefined ? {} : { to }),
    ...(channel === undefined ? {} : { channel }),
  };
  const queries =
    subject.kind === 'period'
      ? [period]
      : [
          { ...period, startedBy: subject.msp },
          { ...period, endorsedBy: subject.msp },
        ];
  const found = new Map<string, PlacedTransaction>();
  for (const query of queries) {
    for await (const page of allTraces(store, query, most + 1)) {
      for (const one of page) {
        found.set(keyOf(one), { channel: one.channel, txId: one.txId, block: one.block });
      }
      requireAtMost(found.size, most);
    }
  }
  if (found.size === 0) {
    throw new EvidenceError('not_found', 'No transactions match.');
  }
  return [...found.values()];
}

/** @throws EvidenceError `too_large` */
export function requireAtMost(count: number, most: number): void {
  if (count > most) {
    throw new EvidenceError(
      'too_large',
      `More than ${most} transactions match. Choose a shorter period, or one channel.`,
    );
  }
}
