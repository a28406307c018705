import { compareText } from '#base/compareText.ts';
import type { PartialIdentity } from '#trace/record/identity.ts';
import type { StoredRecord, TraceRecord } from '#trace/record/record.ts';
import { writerOf } from './writer.ts';

/** When each orderer wrote a block and each peer committed it. */
export interface BlockWork {
  readonly number: number;
  readonly steps: readonly {
    readonly by: PartialIdentity;
    readonly at: number;
    readonly record: string;
    readonly commitHash: string | undefined;
    /** The duration of a commit, and of its steps. */
    readonly durationUs?: number | undefined;
    readonly durationsUs?: TraceRecord['ftl']['durations_us'];
    /** The log's time zone is ambiguous, so the time cannot be compared with those of other logs. */
    readonly isZoneUnknown?: boolean;
  }[];
  /** The orderers that signed a collected copy. */
  readonly signers: readonly PartialIdentity[];
  /** The timestamp in a collected copy of the block, which comes from a client's clock. */
  readonly requestedAt: number | null;
  /** The size of that copy. */
  readonly size?: { readonly transactions: number; readonly bytes: number };
  /** The record of that copy's header. */
  readonly record?: string | undefined;
  /** The headers of the copies that FTL has read itself. The signatures of a forged copy are invalid. */
  readonly headers: readonly { readonly hash: string; readonly previousHash: string; readonly isForged: boolean }[];
}

/** Whether FTL made the record from a block. A line of a record file may claim that too, but it has a hash or is marked as unchecked. */
export const isFromBlock = ({ ftl }: TraceRecord): boolean =>
  ftl.source === 'block' && ftl.chain === undefined && ftl.unchecked === undefined;

/** Reads the work on a block from its records. Only writing counts, because a block that a leader creates may be discarded. */
export function blockWorkOf(number: number, records: readonly StoredRecord[]): BlockWork {
  const steps = records.flatMap(({ id, record }) => {
    const { point, stage, sender, receiver, zone } = record.ftl;
    const { commit_hash: commitHash, duration_us: durationUs, durations_us: durationsUs } = record.ftl;
    const isWrite = point === 'order.block' && stage === 'written';
    const by = isWrite || point === 'gossip.commit' ? writerOf(record, isWrite ? sender : receiver) : null;
    const at = Date.parse(record['@timestamp']);
    return by === null
      ? []
      : { by, at, record: id, commitHash, durationUs, durationsUs, isZoneUnknown: zone !== undefined };
  });
  const unsigned = new Set(
    records.flatMap(({ record: { ftl } }) =>
      ftl.faults?.some(({ kind }) => kind === 'signatures') === true ? [ftl.block?.hash] : [],
    ),
  );
  const headers = records.filter(({ record }) => record.ftl.point === 'block.header');
  const [header] = headers.toSorted((a, b) => compareText(a.id, b.id));
  const { txs, data_bytes: bytes } = header?.record.ftl ?? {};
  return {
    number,
    ...(txs && bytes !== undefined && { size: { transactions: txs.length, bytes } }),
    steps,
    signers: header?.record.ftl.signers ?? [],
    requestedAt: header === undefined ? null : Date.parse(header.record['@timestamp']),
    record: header?.id,
    headers: headers.flatMap(({ record }) => {
      const { block, signatures } = record.ftl;
      // Releases up to 0.5.0 stored the result in the header.
      const isForged = signatures?.state === 'invalid' || unsigned.has(block?.hash);
      return isFromBlock(record) && block?.hash
        ? { hash: block.hash, previousHash: block.previous_hash ?? '', isForged }
        : [];
    }),
  };
}
