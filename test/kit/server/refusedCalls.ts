import { client, type Given, P1, P2, peer, record, txIdOf } from '#store/conformance/exampleRecords.ts';
import { lastWordsFields } from '#trace/record/lastWords.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { RETURNED } from '#trace/record/returnedErrors.ts';
import { CHANNEL } from './ledgerWithContents.ts';

/** Matches what the chaincode wrote. */
export const CHAINCODE_TEXT = /rosalind/i;
/** Other words of the error. An answer may repeat the words of a search, so they must not be the marker. */
export const GUESSED_WORDS = 'is overdrawn';
const ERROR = `the account of Rosalind ${GUESSED_WORDS}`;
const OUTPUT = 'panic: no account of Rosalind';
/** This many calls, this far apart, open an incident. */
const REPEATS = 5;
const INTERVAL_MS = 8000;

const ofPeer = { point: 'endorse.response', status: 500 } as const;

/** The ways in which nodes record the text of a chaincode. */
const FORMS = {
  ownPeer: { ...ofPeer, stage: RETURNED, error: ERROR },
  goPeer: { ...ofPeer, error: `transaction returned with failure: ${ERROR}` },
  goGateway: {
    point: 'endorse.result',
    node: P1,
    sender: peer(P1),
    status: 500,
    error: `chaincode response 500, ${ERROR}`,
  },
  // The catalogue of causes repeats the function's name.
  explained: { ...ofPeer, stage: RETURNED, error: 'Function PayRosalind not found in contract Accounts' },
  crash: { ...ofPeer, error: `chaincode stream terminated: container exited with 2:\n${OUTPUT}` },
} as const satisfies Record<string, Given>;

const txIdIn = (form: number, n: number) => txIdOf(`dead${form}${n.toString(16).padStart(3, '0')}`);

/** One transaction for each form. An application has also reported the first. */
export const REFUSED_CALLS = Object.keys(FORMS).map((_, form) => txIdIn(form, 0));

/**
 * Calls of Org2 that a chaincode refuses.
 * @param repeated the forms that occur often enough for an incident, which is still open at the end
 */
export function refusedCalls(startMs: number, repeated = Object.keys(FORMS)): StoredRecord[] {
  const sender = { ...client, id: 'Org2MSP/User1@org2.example.com', msp: 'Org2MSP' };
  const calls = Object.entries(FORMS).flatMap(([name, response], form) =>
    Array.from({ length: repeated.includes(name) ? REPEATS : 1 }, (_, n) => {
      const ms = startMs + n * INTERVAL_MS + form * 100;
      const about = { channel: CHANNEL, tx_id: txIdIn(form, n), chaincode: name, function: 'Pay' };
      const call = { ...about, node: P2, sender, receiver: peer(P2) };
      return [record({ ...call, ms, point: 'endorse.request' }), record({ ...call, ms: ms + 10, ...response })];
    }),
  );
  const lastWords = lastWordsFields('crash', OUTPUT, 1);
  return [
    ...calls.flat(),
    record({ ms: startMs + 405, node: P2, sender: peer(P2), point: 'node.event', ...lastWords }),
    ...reportOfApplication(startMs),
  ];
}

function reportOfApplication(ms: number): StoredRecord[] {
  const [transaction, trace] = [REFUSED_CALLS[0]!, 'ab'.repeat(16)];
  const about = { ms, source: 'otlp', channel: CHANNEL, tx_id: transaction, duration_us: 20_000 } as const;
  const details = [{ address: 'peer0:7051', msp: 'Org2MSP', message: `chaincode response 500, ${ERROR}` }];
  const events = [{ at: new Date(0).toISOString(), name: 'exception', attributes: { 'exception.message': ERROR } }];
  return [
    record({
      ...about,
      point: 'span',
      error: `Payment failed: ${ERROR}`,
      span: { trace_id: trace, span_id: 'cd'.repeat(8), name: 'pay', kind: 'client', status: 'error', events },
    }),
    record({
      ...about,
      point: 'client.call',
      client_call: { operation: 'endorse', transaction, trace, address: 'peer0:7051', status: 'ABORTED', details },
    }),
  ];
}
