import type { PartialIdentity } from '#trace/record/identity.ts';
import type { ResultDifference, TraceRecord } from '#trace/record/record.ts';
import type { Entry } from '../entry.ts';
import { makeRecord, prefixOf } from '../record.ts';
import { type LoggerRules, ofPeer, type Outcome } from '../rule.ts';
import type { FabricState } from '../state.ts';
import type { Mismatch } from '../stateSnapshot.ts';
import { reportProblem } from '../nodeProblems.ts';

/**
 * Rules for different results of two endorsers (`gateway.responsechecker`, 2.4.4 and later). The lines contain the endorsers but no
 * transaction ID. The transaction is known if the gateway's own peer has also endorsed it and no other proposal was open. The next call in
 * the access log shows whether the proposal came from this gateway or from another peer.
 */
export const mismatchRules: Readonly<Record<string, LoggerRules>> = {
  'gateway.responsechecker': ofPeer([
    { starts: 'Proposal response mismatch:', apply: differs },
    { starts: 'Failed to analyse response mismatch', apply: differs },
  ]),
};

const MAX_DIFFERENCES = 20;
const MAX_VALUE = 500;

function differs(entry: Entry, state: FabricState): Outcome {
  const endorsers = ['initial-endorser', 'invoked-endorser'].flatMap((name) => endorserOf(entry.field(name)));
  const type = entry.field('type');
  const value = (who: string) =>
    ['value', 'hash', 'event', 'response'].map((what) => entry.field(`${who}-endorser-${what}`)).find(isText);
  const parts = {
    namespace: entry.field('namespace'),
    collection: entry.field('collection'),
    key: entry.field('key'),
    initial: value('initial')?.slice(0, MAX_VALUE),
    invoked: value('invoked')?.slice(0, MAX_VALUE),
  };
  const difference =
    type === undefined
      ? undefined
      : ({ type, ...Object.fromEntries(Object.entries(parts).filter(([, part]) => isText(part))) } as ResultDifference);
  if (state.mismatches.length >= MAX_DIFFERENCES) {
    return undefined;
  }
  const { time, level } = entry;
  state.mismatches = [...state.mismatches, { time, level, endorsers, ...(difference && { difference }) }];
  return undefined;
}

const isText = (text: string | undefined): text is string => text !== undefined && text !== '';

/** `peer0.org1.example.com:7051 (Org1MSP)` */
function endorserOf(text: string | undefined): PartialIdentity[] {
  const match = /^(\S{1,300}) \(([^)]{1,256})\)$/.exec(text ?? '');
  return match === null ? [] : [{ kind: 'peer', address: match[1], msp: match[2] }];
}

/**
 * Must be called when the next call has ended. Assigns the mismatches to a transaction if possible.
 * @param own whether it was a call of this gateway
 * @param refusal the gateway's error if it returned one
 */
export function settleMismatches(state: FabricState, own: boolean, refusal?: string): TraceRecord[] {
  const { mismatches, open } = state;
  state.mismatches = [];
  const proposal = own && open.length === 1 ? open[0] : undefined;
  const prefix = proposal?.channel === '' ? undefined : prefixOf(proposal?.id);
  const records = mismatches.flatMap((one) => {
    const entry = { time: one.time, level: one.level, logger: 'gateway.responsechecker' };
    if (proposal === undefined || prefix === undefined) {
      return unsettled(entry, state, one);
    }
    return makeRecord(entry, state, 'endorse.mismatch', {
      channel: proposal.channel,
      tx_id_prefix: prefix,
      sender: state.self(),
      endorsers: one.endorsers,
      ...(one.difference && { difference: one.difference }),
    });
  });
  const [first] = mismatches;
  if (first === undefined || refusal === undefined || proposal === undefined || prefix === undefined) {
    return records;
  }
  const gaveUp = makeRecord({ time: first.time, level: first.level, logger: 'gateway' }, state, 'gateway.endorse', {
    channel: proposal.channel,
    tx_id_prefix: prefix,
    receiver: state.self(),
    stage: 'failed',
    error: refusal,
  });
  return [...records, gaveUp];
}

function unsettled(entry: Pick<Entry, 'time' | 'level' | 'logger'>, state: FabricState, one: Mismatch): TraceRecord[] {
  const { type = 'results differ', namespace, key } = one.difference ?? {};
  const where = namespace === undefined ? '' : ` in ${namespace}${key === undefined ? '' : `, key ${key}`}`;
  const who = one.endorsers.map(({ address }) => address).join(' and ');
  const event = reportProblem(entry, state, { event: 'endorsements_differ', error: `${type}${where} (${who})` });
  return event === undefined ? [] : [event];
}
