import type { TraceRecord } from '#trace/record/record.ts';
import type { RefusedCertificate } from '#trace/record/recordedNetwork.ts';
import type { Entry } from '../entry.ts';
import { loggedCertificate } from '../loggedIdentity.ts';
import { errorOf, makeRecord, prefixOf } from '../record.ts';
import { reportRefusal } from '../refusalBursts.ts';
import type { Outcome } from '../rule.ts';
import type { FabricState } from '../state.ts';
import type { OpenProposal, RefusedSubmit } from '../stateSnapshot.ts';
import { millisecondsOf } from '../timestamp.ts';
import { ROUNDING_MS, startOfCall } from './callWindow.ts';
import { unrecognised } from './unrecognised.ts';
import { failureOf } from './untracedCalls.ts';

/**
 * Handles the Submit calls that a gateway refuses before it calls an orderer. At every log level, only the access log shows them, without a
 * transaction ID.
 *
 * The candidates of such a call are the transactions that the gateway has endorsed for the same connection and has not sent. If n refusals
 * have n candidates, all of these were refused. That is an inference, because a client may submit what was endorsed elsewhere, and the
 * finding says so. If the numbers do not agree within seconds, the call is counted without a transaction.
 */

/** An endorsed transaction is expected to be submitted within this time. */
const ENDORSED_MS = 30_000;
const MAX_ENDORSED = 128;
/** The other candidates of a refusal are submitted well within this time. */
const WAIT_MS = 5000;
const MAX_WAITING = 64;
const MAX_DENIALS = 16;
/** Stands for the connection of a proposal that may belong to the Endorse calls of several connections. */
const SEVERAL = '';

/** A gateway that has called an orderer never returns these codes. */
const BEFORE_SENDING = new Set([
  'InvalidArgument',
  'PermissionDenied',
  'Unauthenticated',
  'FailedPrecondition',
  'NotFound',
  'ResourceExhausted',
]);
const NOT_A_REFUSAL = new Set(['OK', 'Canceled', 'DeadlineExceeded']);

/** The limit on concurrent calls rejects a call before the peer reads it. Another line counts these calls. */
export const isOverLimit = (entry: Entry): boolean =>
  entry.field('error')?.startsWith('too many requests for ') === true;

/** Handles a successful Endorse call. A single candidate is closed afterwards, so it needs a list of its own. */
export function noteEndorsed(entry: Entry, { endorsed }: FabricState, candidates: readonly OpenProposal[]): void {
  const address = entry.field('grpc.peer_address') ?? SEVERAL;
  if (candidates.length === 1) {
    const { channel, id, time } = candidates[0]!;
    while (endorsed.length >= MAX_ENDORSED || (endorsed[0]?.time ?? time) < time - ENDORSED_MS) {
      endorsed.shift();
    }
    endorsed.push({ channel, id, time, endorsedFor: address });
    return;
  }
  for (const proposal of candidates) {
    if (proposal.id !== '') {
      proposal.endorsedFor = (proposal.endorsedFor ?? address) === address ? address : SEVERAL;
    }
  }
}

export function noteSent({ endorsed }: FabricState, txId: string): void {
  const at = endorsed.findLastIndex(({ id }) => txId.startsWith(id));
  if (at !== -1) {
    endorsed.splice(at, 1);
  }
}

/** The line before a refusal by an ACL names the caller. It is also reported like any other warning. */
export function callerDenied(entry: Entry, state: FabricState): Outcome {
  const certificate = loggedCertificate(entry.field('identities'));
  state.denials = [...state.denials.slice(1 - MAX_DENIALS), { time: millisecondsOf(entry.time), certificate }];
  const { records, repeated } = unrecognised(entry, state);
  state.repeated = repeated;
  return records;
}

/** The caller that was denied during a call, unless there were several. */
function deniedSince({ denials }: FabricState, began: number): RefusedCertificate | undefined {
  const [first, ...others] = denials.filter(({ time }) => time >= began).map(({ certificate }) => certificate);
  return others.every((one) => one?.serial === first?.serial && one?.msp === first?.msp) ? first : undefined;
}

/** Handles the access log line of a Submit call. Returns null unless the gateway refused the call without sending it. */
export function submitRefused(entry: Entry, state: FabricState): TraceRecord[] | null {
  const code = entry.field('grpc.code') ?? 'OK';
  if (NOT_A_REFUSAL.has(code)) {
    return null;
  }
  const { time } = entry;
  const began = startOfCall(entry, millisecondsOf(time)) ?? millisecondsOf(time) - ROUNDING_MS;
  const mayBeSent = (state.submits.at(-1)?.began ?? -Infinity) >= began;
  if (mayBeSent && !BEFORE_SENDING.has(code) && !isOverLimit(entry)) {
    return null;
  }
  const certificate = code === 'PermissionDenied' ? deniedSince(state, began) : undefined;
  state.refusedSubmits.push({
    time,
    address: entry.field('grpc.peer_address') ?? SEVERAL,
    error: errorOf(failureOf(entry)),
    ...(isOverLimit(entry) && { isCounted: true }),
    ...(certificate !== undefined && { certificate }),
  });
  return settleRefusals(entry, state);
}

/**
 * Returns the records of the refusals whose transactions are now known, and of those that have waited too long.
 * @param entry the current line; null at the end of the log
 */
export function settleRefusals(entry: Pick<Entry, 'time'> | null, state: FabricState): TraceRecord[] {
  if (state.refusedSubmits.length === 0) {
    return [];
  }
  const overdue = entry === null ? Infinity : millisecondsOf(entry.time) - WAIT_MS;
  const surplus = new Set(state.refusedSubmits.slice(0, -MAX_WAITING));
  const records: TraceRecord[] = [];
  const settled = new Set<RefusedSubmit>();
  for (const all of Map.groupBy(state.refusedSubmits, ({ address }) => address).values()) {
    let calls: RefusedSubmit[] = [];
    for (const call of all) {
      calls.push(call);
      const candidates = candidatesOf(state, call);
      const isMatch = candidates.length === calls.length;
      if (isMatch || candidates.length < calls.length || surplus.has(call) || millisecondsOf(call.time) < overdue) {
        records.push(...(isMatch ? matched(state, calls, candidates) : calls.flatMap((one) => counted(state, one))));
        // Candidates that stayed would keep the numbers of all later refusals from agreeing.
        forget(state, candidates);
        calls.forEach((one) => settled.add(one));
        calls = [];
      }
    }
  }
  state.refusedSubmits = state.refusedSubmits.filter((one) => !settled.has(one));
  return records;
}

function candidatesOf({ endorsed, open }: FabricState, { address, time }: RefusedSubmit): OpenProposal[] {
  const end = millisecondsOf(time);
  return [...endorsed, ...open].filter(
    (one) =>
      (one.endorsedFor === address || one.endorsedFor === SEVERAL) && one.time <= end && end - one.time <= ENDORSED_MS,
  );
}

function forget(state: FabricState, candidates: readonly OpenProposal[]): void {
  for (const proposal of candidates) {
    delete proposal.endorsedFor;
  }
  state.endorsed = state.endorsed.filter(({ endorsedFor }) => endorsedFor !== undefined);
}

const lineOf = ({ time }: RefusedSubmit) => ({ time, level: 'info', logger: 'comm.grpc.server' });

function counted(state: FabricState, call: RefusedSubmit): TraceRecord | [] {
  return (call.isCounted ? undefined : reportRefusal(lineOf(call), state, call.error, 'call_failed')) ?? [];
}

const withoutDuration = ({ error }: RefusedSubmit) => error.replace(/ after \d+ ms/, '');

/** It is unknown which of the calls belongs to which transaction, so the records have only what all calls share. */
function matched(state: FabricState, calls: readonly RefusedSubmit[], candidates: readonly OpenProposal[]) {
  const last = calls.at(-1)!;
  const [error, { certificate }] = [withoutDuration(last), last];
  const shared = {
    ...(calls.every((one) => withoutDuration(one) === error) && { error }),
    ...(certificate !== undefined &&
      calls.every((one) => one.certificate?.serial === certificate.serial) && { refused_certificate: certificate }),
  };
  return candidates.flatMap(({ channel, id }, n) => {
    const prefix = prefixOf(id);
    return prefix === undefined || channel === ''
      ? counted(state, calls[n]!)
      : makeRecord(lineOf(last), state, 'gateway.submit', {
          channel,
          ...(id.length === 64 ? { tx_id: id } : { tx_id_prefix: prefix }),
          sender: state.self(),
          stage: 'refused',
          ...shared,
        });
  });
}
