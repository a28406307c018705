import { compareText } from '#base/compareText.ts';
import { asReturned, returnedErrors } from '#trace/record/returnedErrors.ts';
import type { PartialIdentity } from '#trace/record/identity.ts';
import type { Point } from '#trace/record/points.ts';
import { withMostKeys } from '#trace/record/keyLimits.ts';
import type { FtlFields, ResultDifference, StoredRecord } from '#trace/record/record.ts';
import { FAILED_STATES, type TxState } from '#trace/states.ts';
import type { Trace, TraceSummary } from '#trace/trace.ts';
import type { WrittenPlace } from './endorsements.ts';
import { byTime } from './time.ts';
import { writerOf } from './writer.ts';
import { unansweredCall } from '#trace/findings/callUnanswered.ts';
import { isClientCall, type ReportedCall } from '#trace/record/clientCall.ts';
import { reportedCalls } from '#trace/spans/reportedCalls.ts';

/** A client notices a wait of this length, in microseconds. */
export const DELAYED_US = 5_000_000;

/** A step of a transaction, as a node recorded it. */
export interface Step {
  readonly at: number;
  readonly point: Point;
  readonly by: PartialIdentity | null;
  /** The node that was called, if a gateway recorded the step. */
  readonly called: PartialIdentity | null;
  readonly stage: string | undefined;
  readonly status?: number | undefined;
  readonly durationUs: number | undefined;
  readonly error: string | null;
  /** The identity that a refused caller claimed. */
  readonly refused: string | undefined;
  readonly record: string;
}

/** One difference between the results of two endorsers. */
export interface Mismatch extends Pick<Step, 'by' | 'record'> {
  readonly initial: PartialIdentity;
  readonly invoked: PartialIdentity;
  readonly difference: ResultDifference;
}

export interface StateKey {
  readonly namespace: string;
  readonly key: string;
}

export interface TransactionDetails {
  /** Sorted by time. */
  readonly steps: readonly Step[];
  /** For a read conflict: the key that a peer named, otherwise the keys that the transaction read and wrote. */
  readonly conflictKeys: readonly StateKey[];
  /** A peer logged that the transaction conflicted with an earlier one of the same block. */
  readonly isConflictInBlock?: true;
  readonly mismatches: readonly Mismatch[];
  /** The record that gives the transaction its validation code, or else its last record. */
  readonly outcome?: { readonly record: string; readonly code: string | undefined } | undefined;
  /** For a transaction that only an application reported: its call that got no response. */
  readonly unanswered?: ReportedCall;
  /** For a transaction that failed its endorsement policies, if its block was collected. */
  readonly written?: readonly WrittenPlace[];
}

/** A transaction that failed, was slow or has a warning. */
export interface TroubledTransaction {
  /** The start of the transaction. */
  readonly at: number;
  readonly summary: TraceSummary;
  /** Null if its records were not read. */
  readonly details: TransactionDetails | null;
  /** The transaction's own records were read. Otherwise any details come from a similar transaction. */
  readonly isSampled: boolean;
}

/** Selects the same transactions as a search with `hasProblem` or `minDurationUs`. */
export const isTroubled = ({ state, findings, durationUs }: Trace | TraceSummary): boolean =>
  (FAILED_STATES as readonly TxState[]).includes(state) ||
  findings.some(({ severity }) => severity !== 'info') ||
  (durationUs ?? 0) >= DELAYED_US;

export const isOnlyReported = ({ summary }: Pick<TroubledTransaction, 'summary'>): boolean =>
  summary.state === 'reported';

const CALLS = new Set<Point>(['gateway.submit', 'gateway.evaluate', 'endorse.caller', 'endorse.result']);

const BY_SENDER = new Set<Point>(['chaincode.invoke', 'endorse.mismatch', 'order.forward']);

export function detailsOf(records: readonly StoredRecord[]): TransactionDetails {
  const unanswered = records.every(isClientCall) ? unansweredCall(reportedCalls(records)) : null;
  const own = records.filter(({ record: { ftl } }) => ftl.tx_id !== undefined || ftl.tx_id_prefix !== undefined);
  const returned = returnedErrors(own.map(({ record }) => record));
  const steps = own
    .filter((one) => one.record.ftl.source !== 'block' && !isClientCall(one))
    .map(({ id, record }): Step => {
      const { point, sender, receiver, stage, status, error: logged, duration_us: durationUs } = record.ftl;
      const at = Date.parse(record['@timestamp']);
      const by = writerOf(record, CALLS.has(point) || BY_SENDER.has(point) ? sender : receiver);
      const called = CALLS.has(point) ? (receiver ?? null) : null;
      const error = returned.has(logged) ? asReturned(logged!) : (logged ?? null);
      return { at, point, by, called, error, stage, status, durationUs, refused: refusedIn(record.ftl), record: id };
    });
  const conflictKeys = conflictKeysOf(own.map(({ record }) => record.ftl));
  return {
    steps: steps.toSorted(byTime),
    mismatches: own.flatMap(mismatchIn),
    conflictKeys,
    ...(own.some(({ record }) => record.ftl.conflict?.same_block) && { isConflictInBlock: true }),
    outcome: outcomeOf(own, records),
    ...(unanswered && { unanswered }),
  };
}

const inOrder = (some: readonly StoredRecord[]) =>
  some.toSorted((a, b) => compareText(a.record['@timestamp'], b.record['@timestamp']) || compareText(a.id, b.id));

/** FTL's own peers list the validation codes in their record of the block. */
function outcomeOf(own: readonly StoredRecord[], all: readonly StoredRecord[]): TransactionDetails['outcome'] {
  const txId = own.find(({ record }) => record.ftl.tx_id !== undefined)?.record.ftl.tx_id;
  const codeIn = ({ record: { ftl } }: StoredRecord) => ftl.code ?? ftl.txs?.find(({ id }) => id === txId)?.code;
  const hasCode = (one: StoredRecord) => codeIn(one) !== undefined;
  const found = inOrder(own.filter(hasCode))[0] ?? inOrder(all.filter(hasCode))[0] ?? inOrder(own).at(-1);
  return found && { record: found.id, code: codeIn(found) };
}

export const refusedIn = ({ refused_certificate: certificate }: FtlFields): string | undefined =>
  certificate?.name === undefined ? undefined : `${certificate.msp}/${certificate.name}`;

function mismatchIn({ id, record }: StoredRecord): Mismatch[] {
  const { difference, sender, endorsers: [initial, invoked] = [] } = record.ftl;
  return difference && initial && invoked
    ? [{ by: writerOf(record, sender), initial, invoked, difference, record: id }]
    : [];
}

function conflictKeysOf(fields: readonly FtlFields[]): StateKey[] {
  const { namespace = '', key } = fields.find(({ conflict }) => conflict?.key !== undefined)?.conflict ?? {};
  if (key !== undefined) {
    return [{ namespace, key }];
  }
  const sets = withMostKeys(fields)?.rw_sets ?? [];
  return sets.flatMap((set) => {
    const written = new Set(set.writes.map((write) => write.key));
    return set.reads
      .filter((read) => written.has(read.key))
      .map((read) => ({ namespace: set.namespace, key: read.key }));
  });
}
