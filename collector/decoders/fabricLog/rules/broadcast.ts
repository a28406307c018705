import type { RefusedCertificate } from '#trace/record/recordedNetwork.ts';
import type { Entry } from '../entry.ts';
import { loggedCertificate } from '../loggedIdentity.ts';
import { errorOf, makeRecord, remote, txIdOf } from '../record.ts';
import { reportRefusal } from '../refusalBursts.ts';
import { type LoggerRules, ofOrderer, type Outcome } from '../rule.ts';
import type { FabricState } from '../state.ts';
import { reportProblem } from '../nodeProblems.ts';
import type { PendingBroadcast } from '../stateSnapshot.ts';
import { joinOutcomes } from './eventRule.ts';
import { callerRefused } from './refusedCall.ts';

const NO_PROCESSOR = '] Could not get message processor for ';

/**
 * Rules for transactions that arrive at an orderer (orderer/common/broadcast). Only the request line contains the transaction ID. A
 * response belongs to the oldest open request from the same address.
 */
export const broadcastRules: Readonly<Record<string, LoggerRules>> = {
  'orderer.common.broadcast': ofOrderer([
    // This rule is first, because a channel name that does not exist may contain the words of the other rules, also before a line break.
    { starts: '[channel: ', has: NO_PROCESSOR, apply: unknownChannel },
    { starts: '[channel: ', has: '] Broadcast is processing normal message from ', apply: arrived },
    { starts: '[channel: ', has: '] Broadcast is processing config update message from ', apply: updateArrived },
    { starts: '[channel: ', has: '] Broadcast has successfully enqueued message of type ', apply: enqueued },
    {
      starts: '[channel: ',
      has: '] Rejecting broadcast of ',
      multiline: true,
      idsByFirstLine: true,
      apply: rejected,
    },
  ]),
  'orderer.common.msgprocessor': ofOrderer([{ starts: 'SigFilter evaluation failed', apply: signerRefused }]),
};

/** The channel name comes from the caller, so the event belongs to the node. */
function unknownChannel(entry: Entry, state: FabricState): Outcome {
  return reportProblem(entry, state, { event: 'request_refused', error: errorOf(entry.message.trim()) });
}

/** Maximum number of open requests per address. */
const MAX_QUEUE = 64;

function enqueue(state: FabricState, address: string, item: PendingBroadcast): void {
  const queue = state.broadcasts.get(address) ?? [];
  if (queue.length >= MAX_QUEUE) {
    queue.shift();
  }
  queue.push(item);
  state.broadcasts.set(address, queue);
}

/** Returns the oldest open request; undefined if there is none, null for a request without a transaction ID. */
function dequeue(state: FabricState, address: string): PendingBroadcast | undefined {
  const queue = state.broadcasts.get(address);
  const item = queue?.shift();
  if (queue?.length === 0) {
    state.broadcasts.delete(address);
  }
  return item;
}

const ARRIVED =
  /^\[channel: ([^\]]*)\] Broadcast is processing normal message from (\S+) with txid '([^']*)' of type (\w*)/;

function arrived(entry: Entry, state: FabricState): Outcome {
  const match = ARRIVED.exec(entry.message);
  if (match === null) {
    return 'unreadable';
  }
  const [, channel, address, id, type] = match as unknown as [string, string, string, string, string];
  const txId = txIdOf(id);
  enqueue(state, address, txId === undefined ? null : { channel, tx_id: txId });
  if (txId === undefined) {
    return undefined;
  }
  return makeRecord(entry, state, 'broadcast.request', {
    channel,
    tx_id: txId,
    ...(type === '' ? {} : { tx_type: type }),
    sender: remote(state, address),
    receiver: state.self(),
  });
}

function updateArrived(entry: Entry, state: FabricState): Outcome {
  const address = / message from (\S+)/.exec(entry.message)?.[1];
  if (address === undefined) {
    return 'unreadable';
  }
  enqueue(state, address, null);
  return undefined;
}

function enqueued(entry: Entry, state: FabricState): Outcome {
  const address = / of type \w* from (\S+)/.exec(entry.message)?.[1];
  if (address === undefined) {
    return 'unreadable';
  }
  return answer(entry, state, address, 200);
}

/** The line before a rejection names the signer. The same filter checks the readers of blocks. */
function signerRefused(entry: Entry, state: FabricState): Outcome {
  const certificate = loggedCertificate(entry.field('signingIdentity'));
  if (certificate !== undefined && entry.field('policyName')?.endsWith('/Writers') === true) {
    const isAmbiguous = state.refusedSigner !== undefined && state.refusedSigner?.serial !== certificate.serial;
    state.refusedSigner = isAmbiguous ? null : certificate;
  }
  return undefined;
}

function rejected(entry: Entry, state: FabricState): Outcome {
  const match =
    /\] Rejecting broadcast of (?:\w+ )?message from (\S+) (because of error|with SERVICE_UNAVAILABLE): ([^]*)$/.exec(
      entry.message,
    );
  if (match === null) {
    return 'unreadable';
  }
  const error = match[3] as string;
  return answer(entry, state, match[1] as string, match[2] === 'because of error' ? statusOfError(error) : 503, error);
}

/** Classifies errors like the orderer (`ClassifyError`), by the innermost cause at the end of the text. */
function statusOfError(error: string): number {
  if (error.endsWith('channel does not exist')) {
    return 404;
  }
  if (error.endsWith('permission denied')) {
    return 403;
  }
  if (error.endsWith('maintenance mode')) {
    return 503;
  }
  return 400;
}

function answer(entry: Entry, state: FabricState, address: string, status: number, error?: string): Outcome {
  const item = dequeue(state, address);
  const certificate = status === 403 ? (state.refusedSigner ?? undefined) : undefined;
  if (status === 403) {
    state.refusedSigner = undefined;
  }
  // At info level, requests are not logged, so the transaction of a response is unknown. An update of the configuration has no ID.
  if (item === undefined || item === null) {
    if (error === undefined) {
      return undefined;
    }
    return joinOutcomes(refusal(entry, state, address, error, certificate), failedCall(entry, state, status, error));
  }
  return makeRecord(entry, state, 'broadcast.response', {
    channel: item.channel,
    tx_id: item.tx_id,
    sender: remote(state, address),
    receiver: state.self(),
    status,
    ...(error === undefined ? {} : { error: errorOf(error) }),
    ...(certificate !== undefined && { refused_certificate: certificate }),
  });
}

/** Every orderer rejects an invalid transaction, so its client's call has failed. After any other status, it may try the next orderer. */
function failedCall(entry: Entry, state: FabricState, status: number, error: string): Outcome {
  return status < 500 && entry.message.includes('] Rejecting broadcast of normal message ')
    ? reportRefusal(entry, state, errorOf(`Broadcast returned ${STATUS_NAMES[status]}: ${error}`), 'call_failed')
    : undefined;
}

const STATUS_NAMES: Readonly<Record<number, string>> = { 400: 'BAD_REQUEST', 403: 'FORBIDDEN', 404: 'NOT_FOUND' };

function refusal(
  entry: Entry,
  state: FabricState,
  address: string,
  error: string,
  certificate: RefusedCertificate | undefined,
): Outcome {
  const channel = /^\[channel: ([^\]]+)\]/.exec(entry.message)?.[1];
  if (NO_LEADER.test(error)) {
    return reportProblem(entry, state, { event: 'no_leader', channel, error: errorOf(error) });
  }
  return callerRefused(entry, state, address, error, { channel, certificate });
}

const NO_LEADER = /no Raft leader|has no leader/i;
