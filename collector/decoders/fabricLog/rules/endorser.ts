import { RETURNED } from '#trace/record/returnedErrors.ts';
import type { Entry } from '../entry.ts';
import { errorOf, makeRecord, prefixOf, remote, statusOf, txIdOf } from '../record.ts';
import { type LoggerRules, ofPeer, type Outcome } from '../rule.ts';
import type { FabricState } from '../state.ts';
import type { Arrival } from '../stateSnapshot.ts';
import { LIFECYCLE, lifecycleFinished } from './approvals.ts';
import { chaincodeFinished } from './chaincodeOutput.ts';
import { proposalOpened } from './proposalCalls.ts';
import { reportProblem } from '../nodeProblems.ts';
import { chaincodeRules, refusalRules } from './refusals.ts';
import { takeReadOnly } from './simulations.ts';

/**
 * Rules for proposals at an endorser (core/endorser). The lines contain the first 8 characters of the transaction ID; only the ledger's
 * simulator logs the full ID (`lockbasedtxmgr`, debug). An empty channel is a call of a system chaincode outside any channel, such as the
 * installation of chaincode, and is ignored.
 */
export const endorserRules: Readonly<Record<string, LoggerRules>> = {
  endorser: ofPeer([
    { starts: 'finished chaincode: ', apply: finished },
    { starts: 'request from', apply: arrived },
    { starts: 'creator is valid', apply: known },
    { starts: 'signature is valid', apply: accepted },
    { starts: 'escc for chaincode ', apply: endorsed },
    { starts: 'chaincode error ', apply: refused },
    { starts: 'Failed to preProcess proposal', apply: dismissed },
    { starts: 'Failed to unpack proposal', apply: unreadable },
    ...refusalRules,
  ]),
  chaincode: chaincodeRules,
  lockbasedtxmgr: ofPeer([{ starts: 'constructing new tx simulator txid = [', apply: simulated }]),
};

/**
 * The creator of a proposal is checked within milliseconds. A proposal that waits longer was rejected, which some releases do not log.
 */
const MAX_WAIT_MS = 2000;
const MAX_WAITING = 256;

function arrived(entry: Entry, state: FabricState): Outcome {
  const address = /^request from ?(\S*)/.exec(entry.message)?.[1] ?? '';
  const { endorse } = state;
  const oldest = Date.parse(entry.time) - MAX_WAIT_MS;
  while (endorse.waiting.length >= MAX_WAITING || Date.parse(endorse.waiting[0]?.[1] ?? entry.time) < oldest) {
    endorse.waiting.shift();
  }
  if (endorse.waiting.length === 0) {
    endorse.mixed = false;
  }
  endorse.waiting.push([address, entry.time]);
  return undefined;
}

/**
 * Finds the arrival of the proposal that a line refers to. It is unambiguous if only one proposal is waiting. If all waiting proposals came
 * from the same address, only the time is unknown. Otherwise, the sender remains unknown until no proposal is waiting. The newest proposal
 * is removed, so that a rejected proposal eventually expires.
 */
function takeWaiting(state: FabricState): Arrival {
  const { endorse } = state;
  const { waiting } = endorse;
  const first = waiting[0];
  if (first === undefined) {
    return {};
  }
  if (waiting.some(([address]) => address !== first[0])) {
    endorse.mixed = true;
  }
  const arrival = endorse.mixed ? {} : { address: first[0], ...(waiting.length === 1 ? { time: first[1] } : {}) };
  waiting.pop();
  if (waiting.length === 0) {
    endorse.mixed = false;
  }
  return arrival;
}

/** The first line with the ID of the proposal. */
function known(entry: Entry, state: FabricState): Outcome {
  state.arrivals.set(keyOf(entry), takeWaiting(state));
  return undefined;
}

function keyOf(entry: Entry): string {
  return `${entry.field('channel') ?? ''}/${entry.field('txID') ?? ''}`;
}

function accepted(entry: Entry, state: FabricState): Outcome {
  const key = keyOf(entry);
  // If the previous line is missing in the log, this is the first line with the ID.
  const { address, time } = state.arrivals.get(key) ?? takeWaiting(state);
  state.arrivals.delete(key);
  const channel = entry.field('channel');
  const prefix = prefixOf(entry.field('txID'));
  if (channel === undefined) {
    return 'unreadable';
  }
  if (channel === '' || prefix === undefined) {
    return undefined;
  }
  const msp = entry.field('mspID');
  const { level, logger } = entry;
  return makeRecord({ time: time ?? entry.time, level, logger }, state, 'endorse.request', {
    channel,
    tx_id_prefix: prefix,
    ...(address === undefined || address === '' ? {} : { sender: remote(state, address) }),
    ...(msp === undefined || msp === '' ? {} : { creator: { kind: 'client', msp } }),
    receiver: state.self(),
  });
}

/** The proposal was rejected before or after the creator check, so its arrival may still be waiting. */
function dismissed(entry: Entry, state: FabricState): Outcome {
  if (state.endorse.waiting.length > 0) {
    state.endorse.mixed = true;
  }
  const error = (entry.field('error') ?? '').replace(/\. Creator \[\w*\]$/, '');
  // The `access denied` line has already reported this, with the transaction ID.
  if (error === '' || error.startsWith('error validating proposal')) {
    return undefined;
  }
  const id = DUPLICATE.exec(error)?.[1];
  if (id === undefined) {
    return reportProblem(entry, state, { event: 'request_refused', error: errorOf(error) });
  }
  return makeRecord(entry, state, 'endorse.response', { tx_id: id, status: 500, error, receiver: state.self() });
}

/** The only reason with the transaction ID: a duplicate transaction. */
const DUPLICATE = /^duplicate transaction found \[([0-9a-f]{64})\]/;

function unreadable(_entry: Entry, state: FabricState): Outcome {
  takeWaiting(state);
  return undefined;
}

function finished(entry: Entry, state: FabricState): Outcome {
  const match = /^finished chaincode: (\S+) duration: (\d{1,12})ms/.exec(entry.message);
  if (match === null) {
    return 'unreadable';
  }
  const channel = entry.field('channel');
  const prefix = prefixOf(entry.field('txID'));
  if (channel === undefined || prefix === undefined) {
    return undefined;
  }
  const chaincode = match[1] as string;
  proposalOpened(entry, state, channel, prefix, Number(match[2]));
  if (channel === '') {
    return undefined;
  }
  const answer = chaincodeFinished(entry, state, { channel, prefix, chaincode });
  const key = chaincode === LIFECYCLE && !state.refusals.has(prefix) ? LIFECYCLE : prefix;
  const error = state.refusals.get(key) ?? answer.error;
  state.refusals.delete(key);
  const invoked = makeRecord(entry, state, 'chaincode.invoke', {
    channel,
    tx_id_prefix: prefix,
    chaincode,
    duration_us: Number(match[2]) * 1000,
    ...(error === undefined ? {} : { error }),
    ...(error !== undefined && error === answer.error && { stage: RETURNED }),
    sender: state.self(),
    receiver: { kind: 'chaincode', name: chaincode },
  });
  if (chaincode === LIFECYCLE) {
    return [invoked, ...lifecycleFinished(entry, state, channel, prefix)];
  }
  return answer.refused === undefined ? invoked : [invoked, answer.refused];
}

function endorsed(entry: Entry, state: FabricState): Outcome {
  const chaincode = /^escc for chaincode (\S+) is /.exec(entry.message)?.[1];
  return chaincode === undefined ? 'unreadable' : response(entry, state, 200, chaincode);
}

/** The chaincode returned a status from 400 to 499, so the proposal was not endorsed. */
function refused(entry: Entry, state: FabricState): Outcome {
  const status = statusOf(/^chaincode error (\d+)/.exec(entry.message)?.[1]);
  return status === undefined ? 'unreadable' : response(entry, state, status);
}

function response(entry: Entry, state: FabricState, status: number, chaincode?: string): Outcome {
  const channel = entry.field('channel');
  const prefix = prefixOf(entry.field('txID'));
  if (channel === undefined || channel === '' || prefix === undefined) {
    return undefined;
  }
  const isReadOnly = takeReadOnly(state, prefix);
  return makeRecord(entry, state, 'endorse.response', {
    channel,
    tx_id_prefix: prefix,
    ...(chaincode === undefined ? {} : { chaincode }),
    // A chaincode that fails may not have reached its writes, so only a successful call can be read-only.
    ...(status === 200 && isReadOnly !== undefined && { read_only: isReadOnly }),
    status,
    receiver: state.self(),
  });
}

function simulated(entry: Entry, state: FabricState): Outcome {
  const match = /txid = \[([^\]]*)\]/.exec(entry.message);
  if (match === null) {
    return 'unreadable';
  }
  const id = txIdOf(match[1]);
  // Ignore simulations without a transaction ID, which occur for the genesis block and for configuration updates.
  return id === undefined ? undefined : makeRecord(entry, state, 'tx.seen', { tx_id: id });
}
