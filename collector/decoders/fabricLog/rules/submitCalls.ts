import type { TraceRecord } from '#trace/record/record.ts';
import type { Entry } from '../entry.ts';
import { makeRecord } from '../record.ts';
import type { FabricState } from '../state.ts';
import type { EndedSubmit, OpenSubmit } from '../stateSnapshot.ts';
import { startOfCall } from './callWindow.ts';

/**
 * Finds the results of a gateway's Submit calls. The gateway logs each attempt and each failure with the transaction ID. Only the access
 * log shows that a Raft orderer accepted the transaction or that the gateway gave up, and it has no ID.
 *
 * The transaction of a call was first sent after the call began. If n calls have succeeded that began after some time, and exactly n
 * transactions sent since then have not failed, all of these were accepted. The same holds for calls that failed. Until the numbers agree,
 * nothing is recorded.
 */

/** Twice the default of `peer.limits.concurrency.gatewayService`. */
const MAX_OPEN = 1000;
/** The longest time that a Submit call is expected to take. By default, a gateway waits 30 s for each orderer. */
const MAX_CALL_MS = 300_000;
/** A gateway sends a transaction within this time of the Submit call. If no such line is found, the log begins later or has a gap. */
const MAX_SEND_DELAY_MS = 500;

export function submitSent(entry: Entry, state: FabricState, id: string, endpoint: string): void {
  const { submits } = state;
  const open = submits.findLast((one) => one.id === id);
  if (open !== undefined && !open.waiting.includes(endpoint)) {
    open.waiting.push(endpoint);
    return;
  }
  const began = Date.parse(entry.time);
  while (submits.length >= MAX_OPEN || (submits[0]?.began ?? began) < began - MAX_CALL_MS) {
    const forgotten = submits.shift()!;
    state.endedSubmits = state.endedSubmits.filter((call) => call.began > forgotten.began);
  }
  submits.push({ id, began, waiting: [endpoint] });
}

/** @param endpoint undefined if the gateway has stopped waiting for all orderers */
export function submitAnswered(
  state: FabricState,
  id: string | undefined,
  endpoint: string | undefined,
  isAccepted: boolean,
): void {
  const open = state.submits.findLast((one) => one.id === id);
  if (open === undefined) {
    return;
  }
  open.waiting = open.waiting.filter((one) => one !== endpoint);
  if (endpoint === undefined) {
    open.outcome = 'gave_up';
  } else if (isAccepted) {
    open.outcome ??= 'accepted';
  }
}

/** Handles the access log line of a Submit call. */
export function submitEnded(entry: Entry, state: FabricState, error: string | undefined): TraceRecord[] {
  const { submits } = state;
  const began = startOfCall(entry, Date.parse(entry.time));
  if (began === undefined) {
    return [];
  }
  const first = submits.findLastIndex((one) => one.began < began) + 1;
  const isForgotten = first === 0 && submits.length >= MAX_OPEN - 1;
  if (isForgotten || (submits[first]?.began ?? Infinity) > began + MAX_SEND_DELAY_MS) {
    return [];
  }
  const call: EndedSubmit = error === undefined ? { began } : { began, error };
  // Fabric 2.4.0 logs no warning if an orderer rejects the transaction, so the only candidate may not be known to have failed.
  if (first === submits.length - 1 && state.endedSubmits.length === 0) {
    return resultOf(entry, state, submits.pop()!, [call], true);
  }
  state.endedSubmits = [...state.endedSubmits.slice(1 - MAX_OPEN), call].toSorted((a, b) => b.began - a.began);
  return [...pairCalls(entry, state, call, true), ...pairCalls(entry, state, call, false)];
}

const hasFailed = ({ outcome, waiting }: OpenSubmit): boolean =>
  outcome === 'gave_up' || (outcome === undefined && waiting.length === 0);

/** Pairs the calls that failed, or the calls that succeeded, from the newest to the oldest. */
function pairCalls(entry: Entry, state: FabricState, current: EndedSubmit, failed: boolean): TraceRecord[] {
  const records: TraceRecord[] = [];
  const done = new Set<EndedSubmit | OpenSubmit>();
  let calls: EndedSubmit[] = [];
  let candidates: OpenSubmit[] = [];
  let at = state.submits.length - 1;
  for (const call of state.endedSubmits.filter(({ error }) => (error !== undefined) === failed)) {
    calls.push(call);
    for (; at >= 0 && state.submits[at]!.began >= call.began; at--) {
      if (hasFailed(state.submits[at]!) === failed) {
        candidates.push(state.submits[at]!);
      }
    }
    if (candidates.length > calls.length) {
      continue;
    }
    // Pair them only if the counts are equal. Fewer transactions than calls mean that log lines are missing.
    for (const open of candidates.length === calls.length ? candidates.toReversed() : []) {
      records.push(...resultOf(entry, state, open, calls, calls.length === 1 && call === current));
      done.add(open);
    }
    for (const one of calls) {
      done.add(one);
    }
    calls = [];
    candidates = [];
  }
  if (done.size > 0) {
    state.submits = state.submits.filter((one) => !done.has(one));
    state.endedSubmits = state.endedSubmits.filter((one) => !done.has(one));
  }
  return records;
}

/**
 * @param calls the candidate calls, one of which belongs to this transaction
 * @param isThisLine whether `entry` logs the call, so that the time of the response is known
 */
function resultOf(
  entry: Entry,
  state: FabricState,
  { id, waiting, outcome }: OpenSubmit,
  calls: readonly EndedSubmit[],
  isThisLine: boolean,
): TraceRecord[] {
  const { error } = calls[0]!;
  const about = { tx_id: id, sender: state.self() };
  if (error !== undefined) {
    const reason = calls.every((call) => call.error === error) && { error };
    return [makeRecord(entry, state, 'gateway.submit', { ...about, stage: 'gave_up', ...reason })];
  }
  // No record is needed if the responses are already known, because the gateway logs the responses of BFT orderers itself.
  if (outcome !== undefined || waiting.length === 0) {
    return [];
  }
  const [address] = waiting;
  if (waiting.length > 1 || address === '') {
    return [makeRecord(entry, state, 'gateway.submit', { ...about, stage: 'accepted' })];
  }
  const stage = isThisLine ? 'response' : 'accepted';
  const receiver = { kind: 'orderer', address } as const;
  return [makeRecord(entry, state, 'gateway.submit', { ...about, receiver, stage, status: 200 })];
}
