import type { TraceRecord } from '#trace/record/record.ts';
import type { Entry } from '../entry.ts';
import { reasonOf } from '../reason.ts';
import type { FabricState } from '../state.ts';
import type { LoggerRules, Outcome } from '../rule.ts';
import { callerRecord } from './caller.ts';
import { settleMismatches } from './mismatch.ts';
import { deliverStreamEnded, isOrdererDeliver } from './openStreams.ts';
import { proposalCallEnded } from './proposalCalls.ts';
import { isRefusedCall, NOT_A_CONSENTER, refusedCall, refusedStep } from './refusedCall.ts';
import { callerDenied, isOverLimit, submitRefused } from './refusedSubmits.ts';
import { withWaitsLast } from './slowCalls.ts';
import { submitEnded } from './submitCalls.ts';
import { untracedCall } from './untracedCalls.ts';

/**
 * Rules for the gRPC access log (`comm.grpc.server`, info), which has one line at the end of each call. It contains no channel or
 * transaction ID. It provides the TLS certificate for an address, because other lines only contain the address, and shows when a proposal
 * is complete. If that proposal is unambiguous, it also provides the caller and the result of the gateway. Some errors are only logged here.
 */
export const accessRules: Readonly<Record<string, LoggerRules>> = {
  'comm.grpc.server': {
    rules: [
      { starts: 'unary call completed', wanted: isRefusedCall, apply: refused },
      { starts: 'unary call completed', wanted: settles, apply: settle },
      { starts: 'streaming call completed', has: NOT_A_CONSENTER, apply: refusedOrderer },
      { starts: 'streaming call completed', wanted: (line) => FAILED_EVENTS.test(line), apply: untracedCall },
      { starts: 'streaming call completed', wanted: isOrdererDeliver, apply: deliverEnded },
    ],
    note: noteSubject,
  },
  policy: { rules: [{ starts: 'Failed evaluating policy on signed data', apply: callerDenied }] },
};

const ADDRESS = 'grpc.peer_address';
const SUBJECT = 'grpc.peer_subject';
const METHOD = 'grpc.method';
const CODE = 'grpc.code';
const FAILED_EVENTS = /(?:gateway\.Gateway|protos\.Deliver)\b.{0,1000}\berror\b/;

function settles(line: string, at: number, state: FabricState): boolean {
  const key = line.indexOf(METHOD, at);
  const method = key === -1 ? undefined : valueAt(line, key + METHOD.length);
  if (method === 'Submit' && state.submits.length > 0) {
    return true;
  }
  // The trace already shows how long a successful CommitStatus call waited.
  if (method === 'CommitStatus' || method === 'Submit') {
    return valueAt(line, line.indexOf(CODE, key) + CODE.length) !== 'OK';
  }
  const isAnyOpen = state.open.length + state.mismatches.length + state.unpaired.length + state.slowRuns.length > 0;
  return method === 'Evaluate' || method === 'Endorse' || (isAnyOpen && method === 'ProcessProposal');
}

/** Errors for which the gateway needs the result of the first endorser. */
const AFTER_EXECUTION = /failed to select a set of endorsers|requires endorsement from organisation/;

/** Most of these calls failed before the chaincode was executed, so they do not belong to an open proposal. */
function refused(entry: Entry, state: FabricState): Outcome {
  noteCaller(state, entry.field(ADDRESS), entry.field(SUBJECT));
  const event = refusedCall(entry, state);
  if (event === 'unreadable') {
    return event;
  }
  const hasRun = entry.field(METHOD) === 'Submit' || AFTER_EXECUTION.test(entry.field('error') ?? '');
  return [event ?? [], hasRun ? settle(entry, state) : untracedCall(entry, state)].flat();
}

function refusedOrderer(entry: Entry, state: FabricState): Outcome {
  noteCaller(state, entry.field(ADDRESS), entry.field(SUBJECT));
  return refusedStep(entry, state);
}

function deliverEnded(entry: Entry, state: FabricState): Outcome {
  noteCaller(state, entry.field(ADDRESS), entry.field(SUBJECT));
  return deliverStreamEnded(entry, state);
}

function settle(entry: Entry, state: FabricState): TraceRecord[] {
  noteCaller(state, entry.field(ADDRESS), entry.field(SUBJECT));
  const method = entry.field(METHOD) ?? '';
  // Only a call that failed has this field.
  const error = entry.field('error');
  const unsent = method === 'Submit' ? submitRefused(entry, state) : null;
  if (unsent !== null || isOverLimit(entry)) {
    return unsent ?? [];
  }
  if (method === 'CommitStatus') {
    return error === undefined ? [] : untracedCall(entry, state);
  }
  const refusal = error === undefined ? undefined : reasonOf(error);
  if (method === 'Submit') {
    return submitEnded(entry, state, refusal);
  }
  const mismatches = settleMismatches(state, method === 'Endorse', refusal);
  const isRecorded = mismatches.some(({ ftl }) => ftl.point === 'gateway.endorse');
  const { proposal, records } = proposalCallEnded(entry, state, method, isRecorded ? undefined : refusal);
  const caller = proposal && method === 'ProcessProposal' ? callerRecord(entry, state, proposal) : undefined;
  return withWaitsLast([...mismatches, ...records, ...(caller === undefined ? [] : [caller])]);
}

function noteSubject(line: string, at: number, state: FabricState): void {
  const key = line.indexOf(ADDRESS, at);
  if (key === -1) {
    return;
  }
  const subject = line.indexOf(SUBJECT, key);
  noteCaller(
    state,
    valueAt(line, key + ADDRESS.length),
    subject === -1 ? undefined : valueAt(line, subject + SUBJECT.length),
  );
}

function noteCaller(state: FabricState, address: string | undefined, subject: string | undefined): void {
  if (address === undefined || address === '') {
    return;
  }
  const name = commonNameIn(subject);
  // Ports are reused, so only the latest call from an address counts, even if it had no certificate.
  if (name === undefined) {
    state.subjects.delete(address);
  } else {
    state.subjects.set(address, name);
  }
}

/** Returns the value after a key: `":"value"` in JSON, `=value` or `="value"` in the console format; undefined if it contains an escape. */
function valueAt(line: string, from: number): string | undefined {
  const json = line.startsWith('":"', from);
  const quoted = json || line.startsWith('="', from);
  const start = from + (json ? 3 : quoted ? 2 : 1);
  let end = line.indexOf(quoted ? '"' : ' ', start);
  if (end === -1) {
    if (quoted) {
      return undefined;
    }
    end = line.length;
  }
  if (end - start > 512) {
    return undefined;
  }
  const value = line.slice(start, end);
  return value.includes('\\') ? undefined : value;
}

/** Returns the common name of a subject in RFC 2253 format: `CN=peer0.org1.example.com,L=San Francisco,C=US`. */
function commonNameIn(subject: string | undefined): string | undefined {
  return /(?:^|[,+])CN=([^,+]+)/.exec(subject ?? '')?.[1];
}
