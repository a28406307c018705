// Builds the inputs of the rules about harm directly, which is much faster than deriving them from records.
import type { Harm, Located } from '#diagnosis/harm/harm.ts';
import { measure } from '#diagnosis/signals/normal.ts';
import { Traffic } from '#diagnosis/signals/traffic.ts';
import { type ReadTransaction, readTransactions } from '#diagnosis/signals/readTransaction.ts';
import { isoOf } from '#diagnosis/signals/time.ts';
import { Timeline } from '#diagnosis/signals/timeline.ts';
import { buildNetwork } from '#trace/topology/buildNetwork.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { CHANNEL, hex, networkFacts, ORDERERS, PEERS, policyFacts } from './exampleNetwork.ts';

/** An object with only the fields that the tested rule reads. */
export const stub = <T>(fields: NoInfer<Partial<Record<keyof T, unknown>>>): T => fields as T;

export const times = <T>(length: number, make: (index: number) => T): T[] =>
  Array.from({ length }, (_, index) => make(index));

/** A valid transaction that took `ms`. */
export const summaryOf = (ms: number, fields: Partial<TraceSummary> = {}): TraceSummary =>
  stub({
    channel: CHANNEL,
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
  channel: CHANNEL,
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

function trafficOf(calls: readonly ReadTransaction[]): Traffic {
  const traffic = new Traffic();
  calls.forEach(({ summary, at }) => traffic.add(summary, at));
  return traffic;
}

/** The timeline of the example network, in which only these calls happened. */
export function timelineOf(calls: readonly ReadTransaction[] = [], consensus = 'etcdraft'): Timeline {
  const facts = [...networkFacts(), ...policyFacts()];
  const consenters = ORDERERS.map(({ name, msp, address }, index) => ({ node: index + 1, name, msp, address }));
  facts.forEach(({ record }) => Object.assign(record.ftl.config ?? {}, { consensus, consenters }));
  const nodes = PEERS.map(({ id }) => ({ id, starts: [isoOf(0)], firstSeenAt: null, lastSeenAt: null, channels: [] }));
  return new Timeline(
    stub({
      network: buildNetwork(facts),
      nodes,
      logEnds: new Map(),
      certificates: [],
      blocks: new Map([[CHANNEL, []]]),
      transactions: [],
      traffic: trafficOf(calls),
      at: (calls.at(-1)?.at ?? 0) + 20_000,
    }),
  );
}
