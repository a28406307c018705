import type { TraceRecord } from '#trace/record/record.ts';
import type { Entry } from '../entry.ts';
import { makeRecord, prefixOf, type Fields } from '../record.ts';
import type { FabricState } from '../state.ts';
import type { OpenProposal } from '../stateSnapshot.ts';
import { millisecondsOf } from '../timestamp.ts';
import type { UnpairedCall } from '../unpairedCalls.ts';
import { startOfCall } from './callWindow.ts';
import { noteEndorsed, noteSent, settleRefusals } from './refusedSubmits.ts';
import { noteCall, waitOf } from './slowCalls.ts';
import { untracedCall } from './untracedCalls.ts';

/**
 * Pairs the calls in the access log with the proposals that the peer has executed. Only the access log shows that a proposal was a query
 * (Evaluate) or that the gateway failed, and its lines have no transaction ID.
 *
 * The candidates of a call are the proposals that ran entirely during it. A call with several candidates waits until other lines rule out
 * all but one: they were submitted, or belong to other calls. If n calls with the same result have n candidates, all have that result.
 * Otherwise the candidates get a record that says that the pairing is ambiguous.
 */

/** Default timeout of the gateway for endorsements. */
const OPEN_MS = 30_000;
const MAX_OPEN = 128;
/** Clients submit an endorsed transaction well within this time. */
const UNPAIRED_MS = 5000;
const MAX_UNPAIRED = 64;
/** A placeholder for the proposals that were evicted because of `MAX_OPEN`. */
const FORGOTTEN: OpenProposal = { channel: '', id: '', time: 0 };

/** Remembers a proposal that this peer has executed. The response goes to a client, or to the gateway of this peer or another one. */
export function proposalOpened(entry: Entry, state: FabricState, channel: string, id: string, ran: number): void {
  close(state, id);
  add(state, { channel, id, time: millisecondsOf(entry.time), ran, methods: 0 });
}

function add({ open, unpaired }: FabricState, proposal: OpenProposal): void {
  while (open.length >= MAX_OPEN || (open[0]?.time ?? Infinity) < proposal.time - OPEN_MS) {
    open.shift();
  }
  open.push(proposal);
  unpaired.opened(proposal, open);
}

/** The gateway has logged that an endorser failed or timed out. It may try another endorser, which it logs at debug level or not at all. */
export function endorserFailed(entry: Entry, state: FabricState, txId: string): void {
  const own = state.open.findLast(({ id }) => txId.startsWith(id));
  if (own === undefined) {
    add(state, { channel: entry.field('channel') ?? '', id: txId, time: millisecondsOf(entry.time), failedTxId: txId });
  } else {
    own.failedTxId = txId;
  }
}

/** The gateway has logged the result of a query, which it does at debug level. */
export function queryLogged(state: FabricState, txId: string): void {
  const own = state.open.findLast(({ id }) => txId.startsWith(id));
  if (own !== undefined) {
    own.isLogged = true;
  }
}

/** A transaction that the gateway sends to an orderer is neither a query nor a failed call. */
export function proposalSubmitted(entry: Entry, state: FabricState, txId: string): TraceRecord[] {
  close(state, txId);
  noteSent(state, txId);
  const wait = waitOf(state, txId, 'Endorse');
  const records = settleCalls(entry, state);
  return wait === undefined ? records : [...records, wait];
}

function close(state: FabricState, txId: string): void {
  if (state.unpaired.mayKnow(txId)) {
    closeAll(state, [txId]);
  }
}

function closeAll({ open, unpaired }: FabricState, txIds: readonly string[]): void {
  for (const txId of txIds) {
    // Comparing one character is much faster than `startsWith`.
    const first = txId.charCodeAt(0);
    const at = open.findLastIndex(({ id }) => id.charCodeAt(0) === first && txId.startsWith(id));
    if (at !== -1) {
      open.splice(at, 1);
    }
  }
  unpaired.ruleOut(txIds);
}

const beganAt = (entry: Entry): number => startOfCall(entry, millisecondsOf(entry.time)) ?? -Infinity;

/** The open proposals that ran during the call that ends with this access log line. */
export function candidatesOf(entry: Entry, { open }: FabricState, began = beganAt(entry)): OpenProposal[] {
  const first = open.findLastIndex(({ time }) => time < began) + 1;
  const within: OpenProposal[] = [];
  for (let at = first; at < open.length; at++) {
    const proposal = open[at]!;
    if (proposal.time - (proposal.ran ?? 0) >= began) {
      within.push(proposal);
    }
  }
  if (first === 0 && open.length >= MAX_OPEN - 1) {
    within.push(FORGOTTEN);
  }
  return within;
}

/** Errors that follow a failure of an endorser. */
const AFTER_ENDORSER_FAILED =
  /failed to (?:collect enough transaction endorsements|endorse transaction)|endorsement timeout expired/;

/**
 * Handles the access log line of a call with a proposal.
 * @param error the gateway's error, unless a record has it already
 * @returns `proposal` if the call has exactly one candidate
 */
export function proposalCallEnded(
  entry: Entry,
  state: FabricState,
  method: string,
  error: string | undefined,
): { readonly proposal: OpenProposal | undefined; readonly records: TraceRecord[] } {
  const began = beganAt(entry);
  // The gateway logs the timeout of a query with its ID, and the chaincode may still be running.
  const hasTimedOut = error?.endsWith('evaluate timeout expired') === true;
  let candidates = hasTimedOut ? [] : candidatesOf(entry, state, began);
  if (Number.isFinite(began)) {
    noteCall(entry, state, method, began, candidates);
  }
  const untraced = candidates.length === 0 && !hasTimedOut ? untracedCall(entry, state) : [];
  const failed = candidates.filter(({ failedTxId }) => failedTxId !== undefined);
  if (failed.length > 0 && method !== 'Endorse') {
    candidates = candidates.filter(({ failedTxId }) => failedTxId === undefined);
  } else if (failed.length > 0 && error !== undefined && AFTER_ENDORSER_FAILED.test(error)) {
    candidates = failed;
  }
  const [only] = candidates;
  const proposal = candidates.length === 1 && only !== FORGOTTEN ? only : undefined;
  // A successful Endorse call needs no record. Its proposal stops being a candidate for other calls when the client submits it.
  if (method === 'Endorse' && error === undefined) {
    noteEndorsed(entry, state, candidates);
    if (proposal !== undefined) {
      close(state, proposal.id);
    }
  } else if (only !== undefined) {
    const isFailure = error !== undefined && method !== 'ProcessProposal';
    state.unpaired.add({ method, time: entry.time, error: isFailure ? error : undefined, candidates });
  } else if (method === 'Evaluate' && error === undefined) {
    return { proposal, records: [...settleCalls(entry, state), ...forwarded(entry, state), ...untraced] };
  }
  return { proposal, records: [...settleCalls(entry, state), ...untraced] };
}

/** The limit is low because the stores keep these records among the network's facts, which must stay few. */
const MAX_FORWARDED_PER_HOUR = 30;

/** A query that this peer did not run. A gateway forwards it if another peer has a higher block, or if it lacks the chaincode. */
function forwarded(entry: Entry, state: FabricState): TraceRecord[] {
  const end = millisecondsOf(entry.time);
  const began = startOfCall(entry, end);
  const known = state.forwarded;
  const { since, count } = known && Math.abs(end - known.since) < 3_600_000 ? known : { since: end, count: 0 };
  if (began === undefined || count >= MAX_FORWARDED_PER_HOUR) {
    return [];
  }
  state.forwarded = { since, count: count + 1 };
  return [
    makeRecord(entry, state, 'gateway.forward', {
      sender: state.self(),
      duration_us: Math.round((end - began) * 1000),
    }),
  ];
}

/**
 * Returns the records of the calls that can now be paired, and of those that have waited too long.
 * @param entry the current line; null at the end of the log
 */
export function settleCalls(entry: Pick<Entry, 'time'> | null, state: FabricState): TraceRecord[] {
  const records: TraceRecord[] = [];
  const { unpaired } = state;
  for (let group = unpaired.takeGroup(); group !== null; group = unpaired.takeGroup()) {
    const { calls, candidates } = group;
    for (const proposal of candidates) {
      records.push(...resultOf(state, proposal, calls));
      const wait = waitOf(state, proposal.id, calls[0]!.method);
      if (wait !== undefined) {
        records.push(wait);
      }
    }
    closeAll(
      state,
      candidates.map(({ id }) => id),
    );
  }
  const since = entry === null || unpaired.length === 0 ? Infinity : millisecondsOf(entry.time) - UNPAIRED_MS;
  while (unpaired.length > MAX_UNPAIRED || (unpaired.length > 0 && millisecondsOf(unpaired.oldest!.time) < since)) {
    records.push(...ambiguous(state, unpaired.takeOldest()));
  }
  records.push(...settleRefusals(entry, state));
  return records;
}

/** @param calls the candidate calls, one of which belongs to this proposal */
function resultOf(state: FabricState, proposal: OpenProposal, calls: readonly UnpairedCall[]): TraceRecord[] {
  const call = calls.at(-1)!;
  const { method, error } = call;
  if (method === 'ProcessProposal' || (error === undefined && proposal.isLogged === true)) {
    return [];
  }
  const reason = error !== undefined && calls.every((one) => one.error === error) && { error };
  if (method === 'Endorse') {
    return recordOf(state, call, proposal, 'gateway.endorse', { receiver: state.self(), stage: 'failed', ...reason });
  }
  const stage = error === undefined ? 'response' : 'failed';
  return recordOf(state, call, proposal, 'gateway.evaluate', { sender: state.self(), stage, ...reason });
}

function ambiguous(state: FabricState, call: UnpairedCall): TraceRecord[] {
  const { method, error, candidates } = call;
  if (method === 'ProcessProposal') {
    return [];
  }
  const fields = { receiver: state.self(), stage: 'ambiguous', ...(error !== undefined && { error }) };
  return candidates.flatMap((proposal) => {
    // Write one record for each proposal, even if several calls could belong to it.
    if (proposal.isLogged === true || proposal === FORGOTTEN) {
      return [];
    }
    const key = `${proposal.channel}/${proposal.id}`;
    const isNew = !state.ambiguous.has(key);
    state.ambiguous.set(key, true);
    return isNew ? recordOf(state, call, proposal, 'tx.seen', fields) : [];
  });
}

function recordOf(
  state: FabricState,
  { time }: UnpairedCall,
  { channel, id, failedTxId }: OpenProposal,
  point: 'gateway.endorse' | 'gateway.evaluate' | 'tx.seen',
  fields: Fields,
): TraceRecord[] {
  const prefix = channel === '' ? undefined : prefixOf(id);
  if (failedTxId === undefined && prefix === undefined) {
    return [];
  }
  return [
    makeRecord({ time, level: 'info', logger: 'comm.grpc.server' }, state, point, {
      ...(channel !== '' && { channel }),
      ...(failedTxId === undefined ? { tx_id_prefix: prefix } : { tx_id: failedTxId }),
      ...fields,
    }),
  ];
}
