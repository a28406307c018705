import type { PartialIdentity } from '#trace/record/identity.ts';
import type { TraceRecord } from '#trace/record/record.ts';
import { overrideOf } from '#trace/topology/address.ts';
import type { Entry } from '../entry.ts';
import { errorOf, makeRecord, statusOf, txIdOf, type Fields } from '../record.ts';
import { reasonOf } from '../reason.ts';
import { type LoggerRules, ofPeer, type Outcome } from '../rule.ts';
import type { FabricState } from '../state.ts';
import { endorserFailed, proposalSubmitted, queryLogged } from './proposalCalls.ts';
import { withWaitsLast } from './slowCalls.ts';
import { submitAnswered, submitSent } from './submitCalls.ts';

/**
 * Rules for the gateway service of a peer (2.4 and later; internal/pkg/gateway). Only these log lines contain both nodes of a call and the
 * full transaction ID. The fields depend on the release: the endorser is in `MSPID` and `endpoint`, or in `endorserMspid` and
 * `endorserAddress`. Some lines lack the channel and the chaincode.
 */
export const gatewayRules: Readonly<Record<string, LoggerRules>> = {
  gateway: ofPeer([
    { starts: 'Sending transaction to orderer', apply: sent },
    { starts: 'Sending to endorser:', apply: call },
    // Only Fabric 2.4.0 includes the transaction ID here.
    { starts: 'Sending to first endorser:', apply: call },
    { starts: 'Endorse call to endorser returned success', apply: result },
    { starts: 'Endorse call to endorser failed', apply: result },
    { starts: 'Endorse call timed out', apply: timedOut },
    { starts: 'Sending to peer:', apply: (entry, state) => evaluate(entry, state, { stage: 'request' }) },
    { starts: 'Evaluate call to endorser returned success', apply: evaluated },
    { starts: 'Evaluate call to endorser failed', apply: evaluated },
    { starts: 'Evaluate call timed out', apply: evaluateTimedOut },
    { starts: 'Error sending transaction to orderer', apply: submitFailed },
    { starts: 'Unsuccessful response sending transaction to orderer', apply: submitRefused },
    // With BFT orderers, the transaction is sent to all of them.
    { starts: 'Successful response from orderer', apply: submitAccepted },
    { starts: 'Submit call timed out', apply: submitFailed },
    { starts: 'Insufficient number of orderers', apply: submitFailed },
  ]),
};

/** Returns the transaction ID, channel and chaincode of a line; undefined without a transaction ID. */
function subject(entry: Entry): Fields | undefined {
  const txId = txIdOf(entry.field('txID'));
  if (txId === undefined) {
    return undefined;
  }
  const channel = entry.field('channel');
  const chaincode = entry.field('chaincode');
  return {
    ...(channel === undefined || channel === '' ? {} : { channel }),
    tx_id: txId,
    ...(chaincode === undefined || chaincode === '' ? {} : { chaincode }),
  };
}

function endorserOf(entry: Entry): { receiver?: PartialIdentity } {
  const address = entry.field('endpoint') ?? entry.field('endorserAddress');
  const msp = entry.field('MSPID') ?? entry.field('endorserMspid');
  if (address === undefined || address === '') {
    return {};
  }
  return { receiver: { kind: 'peer', address, ...(msp === undefined || msp === '' ? {} : { msp }) } };
}

/** Returns the status and error of a response. Only errors from the chaincode have a status (`chaincode response 500, text`). */
function answerOf(entry: Entry): Fields {
  const status = statusOf(entry.field('status'));
  const error = entry.field('error');
  if (error === undefined) {
    return status === undefined ? {} : { status };
  }
  const refused = statusOf(/^chaincode response (\d+),/.exec(error)?.[1]);
  return { ...(refused === undefined ? {} : { status: refused }), error: reasonOf(error) };
}

function call(entry: Entry, state: FabricState): Outcome {
  const about = subject(entry);
  if (about === undefined) {
    return undefined;
  }
  return makeRecord(entry, state, 'endorse.caller', { ...about, sender: state.self(), ...endorserOf(entry) });
}

function result(entry: Entry, state: FabricState): Outcome {
  const about = subject(entry);
  if (about === undefined) {
    return 'unreadable';
  }
  const endorser = endorserOf(entry);
  const answer = answerOf(entry);
  if (answer.error !== undefined) {
    endorserFailed(entry, state, about.tx_id as string);
  }
  const record = makeRecord(entry, state, 'endorse.result', { ...about, sender: state.self(), ...endorser, ...answer });
  const own = ownIdentity(entry, state, about.tx_id as string, endorser.receiver);
  return own === undefined ? record : [own, record];
}

/**
 * Identifies the node of a log that starts after the node's start and is named after its container (`peer1-org1`) or its host: an endorser with a
 * matching name (`peer1.org1.example.com`), called for a transaction that this peer has just executed.
 */
function ownIdentity(
  entry: Entry,
  state: FabricState,
  txId: string,
  endorser: PartialIdentity | undefined,
): TraceRecord | undefined {
  const { address } = endorser ?? {};
  if (
    state.isNamed ||
    address === undefined ||
    !state.open.some(({ id, ran }) => ran !== undefined && txId.startsWith(id))
  ) {
    return undefined;
  }
  const [own, host] = [state.name, address.replace(/:\d+$/, '')].map((name) =>
    name.toLowerCase().replaceAll(/[._]/g, '-'),
  );
  if (own === undefined || !`${host}-`.startsWith(`${own}-`) || !state.isNew(`own@${address}`)) {
    return undefined;
  }
  return makeRecord(entry, state, 'node.identity', { sender: { ...endorser, ...state.self() } });
}

/** The gateway timed out while it collected endorsements. The slow endorser is not logged. */
function timedOut(entry: Entry, state: FabricState): Outcome {
  const about = subject(entry);
  if (about === undefined) {
    return undefined;
  }
  endorserFailed(entry, state, about.tx_id as string);
  return makeRecord(entry, state, 'gateway.endorse', {
    ...about,
    receiver: state.self(),
    stage: 'failed',
    error: textOf(entry),
  });
}

function evaluate(entry: Entry, state: FabricState, more: Fields): Outcome {
  const about = subject(entry);
  if (about === undefined) {
    return undefined;
  }
  return makeRecord(entry, state, 'gateway.evaluate', {
    ...about,
    sender: state.self(),
    ...endorserOf(entry),
    ...more,
  });
}

function evaluated(entry: Entry, state: FabricState): Outcome {
  queryLogged(state, entry.field('txID') ?? '');
  return evaluate(entry, state, { stage: 'response', ...answerOf(entry) });
}

function evaluateTimedOut(entry: Entry, state: FabricState): Outcome {
  return evaluate(entry, state, { stage: 'response', error: textOf(entry) });
}

function submit(entry: Entry, state: FabricState, more: Fields): TraceRecord | 'unreadable' {
  const txId = txIdOf(entry.field('txID'));
  if (txId === undefined) {
    return 'unreadable';
  }
  const address = entry.field('endpoint');
  return makeRecord(entry, state, 'gateway.submit', {
    tx_id: txId,
    sender: state.self(),
    ...(address === undefined || address === '' ? {} : { receiver: { kind: 'orderer', address } }),
    ...more,
  });
}

function sent(entry: Entry, state: FabricState): Outcome {
  const record = submit(entry, state, {});
  if (record === 'unreadable') {
    return record;
  }
  const txId = record.ftl.tx_id as string;
  const address = entry.field('endpoint') ?? '';
  submitSent(entry, state, txId, address);
  const records = [...proposalSubmitted(entry, state, txId), record];
  // Record an address with its override, because the peer's lines about the delivery of blocks name only the overriding address.
  if (overrideOf(address) !== null && state.isNew(`override@${address}`)) {
    records.push(makeRecord(entry, state, 'node.identity', { sender: { kind: 'orderer', address } }));
  }
  return withWaitsLast(records);
}

function submitFailed(entry: Entry, state: FabricState): Outcome {
  submitAnswered(state, entry.field('txID'), entry.field('endpoint'), false);
  const quorum = statusOf(entry.field('quorum'));
  return submit(entry, state, {
    stage: 'failed',
    error: errorOf(entry.field('err') ?? textOf(entry)),
    ...(quorum !== undefined && { consensus: { quorum } }),
  });
}

/** Values of `common.Status` by name, which the gateway logs for the orderer's response. */
const STATUS: Readonly<Record<string, number>> = {
  SUCCESS: 200,
  BAD_REQUEST: 400,
  FORBIDDEN: 403,
  NOT_FOUND: 404,
  REQUEST_ENTITY_TOO_LARGE: 413,
  INTERNAL_SERVER_ERROR: 500,
  NOT_IMPLEMENTED: 501,
  SERVICE_UNAVAILABLE: 503,
};

function submitAccepted(entry: Entry, state: FabricState): Outcome {
  submitAnswered(state, entry.field('txID'), entry.field('endpoint') ?? '', true);
  return submit(entry, state, { stage: 'response', status: 200 });
}

/** A BFT orderer may already have the transaction from another orderer. The gateway treats this as success. */
const HAS_IT = 'failed to submit request: request already exists';

function submitRefused(entry: Entry, state: FabricState): Outcome {
  const name = entry.field('status') ?? '';
  const status = Object.hasOwn(STATUS, name) ? STATUS[name] : statusOf(name);
  const info = entry.field('info');
  if (info === HAS_IT && status === 503) {
    return submitAccepted(entry, state);
  }
  submitAnswered(state, entry.field('txID'), entry.field('endpoint'), false);
  return submit(entry, state, {
    stage: 'failed',
    ...(status === undefined ? {} : { status }),
    error: errorOf(info === undefined || info === '' ? name : info),
  });
}

/** Returns the message without the structured fields. */
function textOf(entry: Entry): string {
  const field = / [A-Za-z]+=/.exec(entry.message);
  return field === null ? entry.message : entry.message.slice(0, field.index);
}
