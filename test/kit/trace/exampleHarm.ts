// Builds the inputs of the rules about harm directly, which is much faster than deriving them from records.
import type { Harm, Located } from '#diagnosis/harm/harm.ts';
import { measure } from '#diagnosis/harm/normal.ts';
import { type ReadTransaction, readTransactions } from '#diagnosis/signals/readTransaction.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { hex } from './exampleNetwork.ts';

/** An object with only the fields that the tested rule reads. */
export const stub = <T>(fields: { readonly [Name in keyof T]?: unknown }): T => fields as T;

export const times = <T>(length: number, make: (index: number) => T): T[] =>
  Array.from({ length }, (_, index) => make(index));

/** A valid transaction that took `ms`. */
export const summaryOf = (ms: number, fields: Partial<TraceSummary> = {}): TraceSummary =>
  stub({
    channel: 'trade',
    txId: hex('call'),
    chaincode: 'basic',
    function: null,
    creator: null,
    code: null,
    state: 'valid',
    block: null,
    endedAt: null,
    durationUs: ms * 1000,
    stages: { endorse: null, order: null, deliver: null, commit: null },
    endorsers: [],
    participants: [],
    findings: [],
    ...fields,
  });

export function callOf(at: number, summary = summaryOf(9000), fields: Partial<ReadTransaction> = {}): ReadTransaction {
  const troubled = { at, summary: { ...summary, txId: hex(`${at}`) }, details: null, isSampled: true };
  return { ...readTransactions([troubled], stub({}))[0]!, endedAt: at + summary.durationUs! / 1000, ...fields };
}

/** Slow calls in the first minute. */
export const harmWith = (
  located: readonly Located[],
  place: Partial<Harm['place']> = {},
  fields: Partial<Harm> = {},
): Harm => ({
  channel: 'trade',
  effect: 'slow',
  outcome: 'slow',
  from: 0,
  to: 60_000,
  lastAt: 60_000,
  transactions: located.map(({ transaction }) => transaction),
  located,
  share: 1,
  normal: measure([summaryOf(1000)], null),
  place: { stage: null, nodes: [], organization: null, chaincode: null, party: null, ...place },
  step: place.stage ?? null,
  function: null,
  key: null,
  missingFunction: null,
  untraced: [],
  isBrief: false,
  ...fields,
});
