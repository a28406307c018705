import { type OrderedTransaction, orderedTransaction } from '#diagnosis/advice/orderedTransaction.ts';
import type { TraceSummary } from '#trace/trace.ts';

export interface Sketch {
  readonly block: number;
  readonly index: number;
  readonly code?: string | null;
  readonly function?: string;
  /** Keys with their versions. */
  readonly reads?: Readonly<Record<string, string | null>>;
  readonly writes?: readonly string[];
  readonly hasRange?: boolean;
  readonly truncated?: boolean;
  /** The start, the wait for the block and the commit, in milliseconds. Endorsement takes 10. Without a wait, only the block is known. */
  readonly startMs?: number;
  readonly waitMs?: number;
  readonly commitMs?: number;
}

/** Builds a transaction of the chaincode `basic` on the channel `trade`, in the form that the advice rules take as input. */
export function ordered(sketch: Sketch): OrderedTransaction {
  const { block, index, code = 'VALID', reads = {}, writes = [], startMs = 0, waitMs, commitMs = 20 } = sketch;
  const key = { channel: 'trade', txId: `tx-${block}-${index}` };
  const summary = {
    ...key,
    chaincode: 'basic',
    function: sketch.function ?? 'Update',
    code,
    block: { number: block, hash: null, index },
    startedAt: new Date(Date.UTC(2026, 4, 1) + startMs).toISOString(),
    durationUs: waitMs === undefined ? null : (10 + waitMs + commitMs) * 1000,
    stages:
      waitMs === undefined
        ? { endorse: null, order: null, deliver: null, commit: null }
        : { endorse: 10_000, order: waitMs * 1000, deliver: 0, commit: commitMs * 1000 },
  } as TraceSummary;
  return orderedTransaction(summary, {
    ...key,
    block,
    index,
    reads: Object.entries(reads).map(([name, version]) => ({ namespace: 'basic', key: name, version })),
    writes: writes.map((name) => ({ namespace: 'basic', key: name, action: 'write' })),
    ranges: sketch.hasRange ? [{ namespace: 'basic', startKey: '', endKey: '' }] : [],
    bytes: null,
    truncated: sketch.truncated ?? false,
  })!;
}
