import { excerptOf } from '#base/excerpt.ts';
import type { Entry } from '../entry.ts';
import { loggedCertificate } from '../loggedIdentity.ts';
import { errorOf, makeRecord, prefixOf } from '../record.ts';
import { reasonOf, reasonOfStack } from '../reason.ts';
import type { LoggerRules, Outcome, Rule } from '../rule.ts';
import type { FabricState } from '../state.ts';
import { reportProblem } from '../nodeProblems.ts';
import { isFirstTelling } from './chaincodeOutput.ts';
import { noteSimulation } from './simulations.ts';

/**
 * Rules for failed endorsements (core/endorser, warn and above). A failed chaincode call is logged twice: with 8 characters of the
 * transaction ID and a Go stack, then on one line without an ID. Earlier failures only have the second line. Without a transaction ID,
 * they become events of the node.
 */
export const refusalRules: readonly Rule[] = [
  { starts: 'failed to invoke chaincode ', multiline: true, apply: failed },
  { starts: 'Failed to invoke chaincode', apply: failedAgain },
  { starts: 'access denied', apply: denied },
];

/** Rules for failed requests of a chaincode to its peer (core/chaincode). The chaincode may handle the error or fail. */
export const chaincodeRules: LoggerRules = {
  kind: 'peer',
  rules: [{ starts: '[', wanted: isRefusal, multiline: true, apply: refusedToChaincode }],
  note: noteSimulation,
};

const STATUS = 500;
const MAX_FAILURES = 16;

function failed(entry: Entry, state: FabricState): Outcome {
  const match = /^failed to invoke chaincode (\S+), error: ([^]*)$/.exec(entry.text);
  if (match === null) {
    return 'unreadable';
  }
  const [, chaincode, error] = match as unknown as [string, string, string];
  const channel = entry.field('channel');
  const prefix = prefixOf(entry.field('txID'));
  // A call of a system chaincode outside any channel, such as the installation of chaincode.
  if (channel === undefined || channel === '' || prefix === undefined) {
    return undefined;
  }
  const reason = reasonOfStack(error);
  state.failures = [
    ...state.failures.slice(1 - MAX_FAILURES),
    { channel, chaincode, prefix, reason: reason.slice(0, 200) },
  ];
  state.refusals.delete(prefix);
  // The error may already have been reported from the chaincode's output.
  if (!isFirstTelling(state, channel, prefix)) {
    return undefined;
  }
  const id = fullId(error, prefix);
  return makeRecord(entry, state, 'endorse.response', {
    channel,
    ...(id === undefined ? { tx_id_prefix: prefix } : { tx_id: id }),
    chaincode,
    status: STATUS,
    error: reason,
    receiver: state.self(),
  });
}

/** The ID of the failed transaction in an error text, which may also contain other IDs. */
const OWN_ID =
  /(?:failed to execute transaction|failed: transaction ID:|for transaction|from transaction|private collection, txID) ([0-9a-f]{64})\b/;

function fullId(text: string, prefix: string): string | undefined {
  const id = OWN_ID.exec(text.slice(0, 64_000))?.[1];
  return id?.startsWith(prefix) === true ? id : undefined;
}

function failedAgain(entry: Entry, state: FabricState): Outcome {
  const error = entry.field('error') ?? '';
  const channel = entry.field('channel') ?? '';
  const chaincode = entry.field('chaincode') ?? '';
  if (channel === '') {
    return undefined;
  }
  const reason = reasonOf(error);
  if (!CHAINCODE_NAME.test(chaincode)) {
    const invalid = errorOf(`invalid chaincode name ${JSON.stringify(chaincode)}`);
    return reportProblem(entry, state, { event: 'request_refused', channel, error: invalid });
  }
  const id = OWN_ID.exec(error)?.[1];
  const told = state.failures.findIndex(
    (one) =>
      one.channel === channel &&
      one.chaincode === chaincode &&
      (reason.startsWith(one.reason) || (one.prefix !== undefined && id?.startsWith(one.prefix) === true)),
  );
  if (told !== -1) {
    state.failures = state.failures.toSpliced(told, 1);
    return undefined;
  }
  if (id !== undefined) {
    return makeRecord(entry, state, 'endorse.response', {
      channel,
      tx_id: id,
      ...(chaincode === '' ? {} : { chaincode }),
      status: STATUS,
      error: reason,
      receiver: state.self(),
    });
  }
  if (!UNAVAILABLE.test(reason)) {
    return reportProblem(entry, state, { event: 'request_refused', channel, error: reason });
  }
  const receiver = { kind: 'chaincode' as const, name: chaincode };
  return reportProblem(entry, state, { event: 'chaincode_unavailable', channel, receiver, error: reason });
}

/** Matches valid chaincode names. With any other name, the error only repeats the client's input. */
const CHAINCODE_NAME = /^[\w.+-]*$/;

/** Errors for unavailable chaincode. */
const UNAVAILABLE =
  /is not installed|not yet been approved|not found|could not launch|could not find handler|has not been initialized/;

/** The creator is omitted from the record, because its signature or identity was found to be invalid. */
function denied(entry: Entry, state: FabricState): Outcome {
  const channel = entry.field('channel');
  const prefix = prefixOf(entry.field('txID'));
  if (channel === undefined) {
    return 'unreadable';
  }
  state.arrivals.delete(`${channel}/${entry.field('txID') ?? ''}`);
  const error = entry.field('error');
  // In Fabric 2.3 and earlier, the cause is part of the message.
  const reason = errorOf(error === undefined ? entry.text : `${entry.text}: ${error}`);
  // A call outside any channel, such as joining one, is not a transaction.
  if (channel === '') {
    return reportProblem(entry, state, { event: 'request_refused', error: reason });
  }
  if (prefix === undefined) {
    return undefined;
  }
  const certificate = loggedCertificate(entry.field('identity'));
  return makeRecord(entry, state, 'endorse.response', {
    channel,
    tx_id_prefix: prefix,
    status: STATUS,
    error: reason,
    ...(certificate !== undefined && { refused_certificate: certificate }),
    receiver: state.self(),
  });
}

const REFUSAL = '] Failed to handle ';

function isRefusal(line: string, at: number): boolean {
  const close = line.indexOf(']', at);
  return close - at <= 9 && line.startsWith(REFUSAL, close);
}

function refusedToChaincode(entry: Entry, state: FabricState): Outcome {
  const match = /^\[([^\]]*)\] Failed to handle (\w+)\. error: ([^]*)$/.exec(entry.text);
  if (match === null) {
    return 'unreadable';
  }
  const [, short, call, text] = match as unknown as [string, string, string, string];
  const prefix = prefixOf(short);
  if (prefix === undefined) {
    return undefined;
  }
  const reason = reasonOfStack(text).replace(OWN_CALL, '');
  // If one chaincode calls another, both report the failure. The first report contains the reason.
  if (!state.refusals.has(prefix)) {
    state.refusals.set(prefix, excerptOf(`${call} failed: ${reason}`, 500));
  }
  const id = fullId(text, prefix);
  return id === undefined ? undefined : makeRecord(entry, state, 'tx.seen', { tx_id: id });
}

const OWN_CALL = /^\w+ failed: transaction ID: \S+: /;
