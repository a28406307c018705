import { RETURNED } from '#trace/record/returnedErrors.ts';
import type { TraceRecord } from '#trace/record/record.ts';
import type { Entry } from '../entry.ts';
import { errorOf, makeRecord } from '../record.ts';
import { type LoggerRules, ofPeer, type Outcome } from '../rule.ts';
import type { FabricState } from '../state.ts';

/**
 * Rules for the standard output of chaincode, if the peer logs it, with one logger per container. The output may contain text from
 * clients, so only one message of fabric-chaincode-node is used: the error that the chaincode returned. The endorser does not log this
 * error in all cases.
 */
export const OUTPUT_LOGGERS = 'peer.chaincode.';

export const outputRules: LoggerRules = ofPeer([{ starts: '', has: '() returned error response [', apply: answered }]);

/** The level may be surrounded by colour codes. */
const ANSWER =
  /^\d{4}-\d\d-\d\dT[\d:.]+Z \S*error\S* +\[c-api:lib\/handler\.js\] +\[([a-z][a-z\d.-]*)-([\da-f]{8})\] Calling chaincode (?:Invoke|Init)\(\) returned error response \[([^]*)\]\. Sending (?:ERROR|COMPLETED) message back to peer\s*$/;
/** The status that the library uses for errors. */
const STATUS = 500;

function answered(entry: Entry, state: FabricState): Outcome {
  const match = ANSWER.exec(entry.message);
  if (match === null) {
    return undefined;
  }
  const [, channel, prefix, text] = match as unknown as [string, string, string, string];
  const answer = { container: entry.logger.slice(OUTPUT_LOGGERS.length), error: errorOf(text) };
  const key = `${channel}/${prefix}`;
  const chaincode = state.ran.get(key);
  // The output is logged asynchronously, so it may come before or after the endorser's line.
  if (chaincode === undefined) {
    state.answers.set(key, answer);
  } else if (isOf(answer.container, chaincode)) {
    return refusal(entry, state, { channel, prefix, chaincode }, answer.error);
  }
  return undefined;
}

interface Call {
  readonly channel: string;
  readonly prefix: string;
  readonly chaincode: string;
}

/** Returns the error of a finished chaincode call, if the output contained it, and whether it came from the called chaincode itself. */
export function chaincodeFinished(
  entry: Entry,
  state: FabricState,
  call: Call,
): { readonly error?: string; readonly refused?: TraceRecord } {
  const key = `${call.channel}/${call.prefix}`;
  const answer = state.answers.get(key);
  state.answers.delete(key);
  state.ran.set(key, call.chaincode);
  if (answer === undefined) {
    return {};
  }
  if (!isOf(answer.container, call.chaincode)) {
    return { error: answer.error };
  }
  return { refused: refusal(entry, state, call, answer.error) };
}

/** Must be called when the endorser logs an error. Returns false if the output has already reported it. */
export function isFirstTelling(state: FabricState, channel: string, prefix: string): boolean {
  const key = `${channel}/${prefix}`;
  const isFirst = state.ran.get(key) !== TOLD_BY_OUTPUT;
  state.ran.set(key, TOLD_BY_ENDORSER);
  return isFirst;
}

/** Values that replace the chaincode's name to mark an error as reported. They are not valid chaincode names. */
const TOLD_BY_OUTPUT = '(output)';
const TOLD_BY_ENDORSER = '(endorser)';

/**
 * Returns whether a container belongs to the chaincode, because errors of chaincodes that it calls may be harmless. Containers are named
 * after the package label, which usually consists of the chaincode's name and version.
 */
function isOf(container: string, chaincode: string): boolean {
  const label = `-${container.replace(/-[\da-f]{64}$/, '')}`;
  return label.endsWith(`-${chaincode}`) || label.includes(`-${chaincode}_`);
}

function refusal(entry: Entry, state: FabricState, { channel, prefix, chaincode }: Call, error: string): TraceRecord {
  state.ran.set(`${channel}/${prefix}`, TOLD_BY_OUTPUT);
  return makeRecord(entry, state, 'endorse.response', {
    channel,
    tx_id_prefix: prefix,
    chaincode,
    status: STATUS,
    stage: RETURNED,
    error,
    receiver: state.self(),
  });
}
