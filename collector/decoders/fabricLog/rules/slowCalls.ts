import type { TraceRecord } from '#trace/record/record.ts';
import type { Entry } from '../entry.ts';
import { makeRecord, prefixOf } from '../record.ts';
import type { FabricState } from '../state.ts';
import type { OpenProposal, SlowCall, SlowRun } from '../stateSnapshot.ts';
import { millisecondsOf } from '../timestamp.ts';
import { ROUNDING_MS } from './callWindow.ts';

/**
 * Finds how long a proposal waited before and after its chaincode ran: for the ledger's lock, the state database or another endorser. Only
 * the access log shows that, without a transaction ID. Once the method of a proposal's call is known, the candidates are the calls during
 * which the chaincode ran. The record has the time span that all candidates share, so it is never longer than the real call.
 */

/** A shorter wait is not worth a record. */
const MIN_WAIT_MS = 500;
/** Calls older than this are forgotten. The limit is far above the deadlines of gateways and clients. */
const MAX_AGE_MS = 300_000;
const MAX_KEPT = 128;
const METHODS = ['ProcessProposal', 'Endorse', 'Evaluate'];

const ranDuring = ({ time, ran = 0 }: OpenProposal, { began, ended }: SlowCall): boolean =>
  time - ran >= began && time <= ended;

/** Handles each call with a proposal. A proposal that may belong to a fast call gets no record. */
export function noteCall(
  { time }: Entry,
  state: FabricState,
  method: string,
  began: number,
  candidates: readonly OpenProposal[],
): void {
  const call = { method, time, began, ended: millisecondsOf(time) };
  const isSlow = call.ended - began >= MIN_WAIT_MS;
  const bit = 1 << METHODS.indexOf(method);
  for (const proposal of candidates) {
    const { channel, id, ran, methods = 0 } = proposal;
    if (ran !== undefined && (methods & bit) === 0) {
      proposal.methods = methods | bit;
      if (isSlow && state.slowRuns.push({ channel, id, time: proposal.time, ran, method }) > MAX_KEPT) {
        state.slowRuns.shift();
      }
    }
  }
  if (isSlow && state.slowCalls.push(call) <= MAX_KEPT) {
    return;
  }
  const dropped = isSlow ? state.slowCalls.shift()! : call;
  const isVoid = (run: SlowRun) =>
    call.ended - run.time >= MAX_AGE_MS || (ranDuring(run, dropped) && run.method === dropped.method);
  if (state.slowRuns.some(isVoid)) {
    state.slowRuns = state.slowRuns.filter((run) => !isVoid(run));
  }
}

/** The record of the wait, if there was one. The proposal's own call must have ended. */
export function waitOf(state: FabricState, txId: string, method: string): TraceRecord | undefined {
  const first = txId.charCodeAt(0);
  const at = state.slowRuns.findLastIndex(
    (run) => run.id.charCodeAt(0) === first && run.method === method && txId.startsWith(run.id),
  );
  if (at === -1) {
    return undefined;
  }
  const run = state.slowRuns.splice(at, 1)[0]!;
  const calls = state.slowCalls.filter((call) => call.method === method && ranDuring(run, call));
  const [earliest] = calls;
  if (earliest === undefined) {
    return undefined;
  }
  if (calls.length === 1) {
    state.slowCalls.splice(state.slowCalls.indexOf(earliest), 1);
  }
  const took = earliest.ended - Math.max(...calls.map(({ began }) => began)) - ROUNDING_MS;
  const prefix = prefixOf(run.id);
  if (took - (run.ran ?? 0) < MIN_WAIT_MS || took > MAX_AGE_MS || run.channel === '' || prefix === undefined) {
    return undefined;
  }
  return makeRecord({ time: earliest.time, level: 'info', logger: 'comm.grpc.server' }, state, 'tx.seen', {
    channel: run.channel,
    tx_id_prefix: prefix,
    receiver: state.self(),
    stage: method === 'Endorse' ? 'gateway_call' : 'endorser_call',
    duration_us: Math.round(took * 1000),
  });
}

const isWait = ({ ftl }: TraceRecord): boolean => ftl.point === 'tx.seen' && ftl.duration_us !== undefined;

/** A record's ID contains its position in the line, so wait records come last, to keep the IDs that existing stores have. */
export const withWaitsLast = (records: TraceRecord[]): TraceRecord[] =>
  records.length > 1 && records.some(isWait)
    ? records.toSorted((a, b) => Number(isWait(a)) - Number(isWait(b)))
    : records;
