import { failedCollection } from '#trace/record/probe.ts';
import type { Text } from '#trace/texts/text.ts';
import { type ProbeFailure, probeFailuresOf } from '../../signals/probeFailures.ts';
import { endOfAll, groupsOf, isWithin } from '../../signals/time.ts';
import type { Timeline } from '../../signals/timeline.ts';
import { BACKOFF_MS, NOTICE_MS, STALL_MS } from '../../signals/durations.ts';
import { nodeList, seenIn } from '../../signals/seen.ts';
import { uniqueIds } from '../../basics/distinct.ts';
import type { ProbedFault } from '../facts.ts';
import { type Observation, observedAt, type Observer } from '../observation.ts';
import { PROBE_TEXTS } from './probeTexts.ts';

const CERTIFICATE = { area: 'certificates', element: { part: 'identity' } } as const;
const CALLS = { kind: 'transactions_failing', area: 'chaincode' } as const;

/** The fault that each topic shows. Silence and missing blocks are signals of outages instead. */
const FAULTS = {
  own_link: { kind: 'blind_spot', severity: 'warning' },
  expired: { ...CERTIFICATE, kind: 'certificate_expired' },
  not_yet_valid: { ...CERTIFICATE, kind: 'misconfiguration' },
  wrong_name: { ...CERTIFICATE, kind: 'certificate_wrong_name' },
  untrusted: { ...CERTIFICATE, kind: 'misconfiguration' },
  hash: { kind: 'ledgers_diverge', area: 'ledgers', severity: 'critical' },
  // An orderer without a leader also delivers no blocks.
  deliver: { kind: 'channel_stopped', isAmbiguous: true },
  endorsers: CALLS,
  query: CALLS,
  transaction: CALLS,
} as const;

const keyOf = ({ topic, channel, answer }: ProbedFault) => [channel, answer.chaincode ?? topic].join();

const areOne = (a: ProbedFault, b: ProbedFault) =>
  keyOf(a) === keyOf(b) && isWithin(b.from, a, 0, STALL_MS) && (a.channel !== null || b.from - a.from < NOTICE_MS);

/** Finds the faults that the answers to `--probe` show, apart from the outages of nodes. */
export const failedProbes: Observer = ({ timeline }) => {
  const failures = probeFailuresOf(timeline)
    .filter((one): one is ProbedFault => one.topic in FAULTS)
    // A peer need not join a channel, even if the configuration names it as an anchor peer.
    .filter(({ topic, node }) => topic !== 'deliver' || timeline.names.kindOf(node) === 'orderer')
    // Elections, and peers that have just started, fail these questions for some seconds.
    .filter((one) => !needsOthers(one) || (one.to ?? timeline.at) - one.from > STALL_MS);
  return groupsOf(failures, areOne).map((group) => observe(timeline, group));
};

const needsOthers = ({ topic, answer }: ProbeFailure): boolean => topic === 'deliver' || answer.chaincode !== undefined;

/** Says which question the nodes failed. */
export function probedText({ topic, answer, channel }: ProbedFault, asked: readonly string[]): Text {
  const values = { nodes: nodeList(asked), channel: channel ?? '', chaincode: answer.chaincode ?? '' };
  const collection = failedCollection(answer);
  return collection === undefined ? PROBE_TEXTS[topic](values) : PROBE_TEXTS.collection({ ...values, collection });
}

function observe(timeline: Timeline, group: readonly ProbedFault[]): Observation<'probe'> {
  const first = group.find(({ topic }) => topic === 'endorsers') ?? group[0]!;
  const { topic, channel, answer } = first;
  const [{ from }, chaincode] = [group[0]!, answer.chaincode ?? null];
  const asked = uniqueIds(group.map((one) => (one.topic === topic ? one.node : null)));
  // Only a node that failed shortly before can explain this failure. Gossip and elections delay the effect.
  const lost = probeFailuresOf(timeline)
    .filter((one) => one.channel === null && isWithin(from, one, STALL_MS, NOTICE_MS) && from - one.from < BACKOFF_MS)
    .map(({ node }) => node);
  const part = lost.length === 0 || topic === 'query' || topic === 'endorsers' ? 'endorser' : 'client';
  // The peer that FTL asks about a policy, or uses as a gateway, is only a witness.
  return observedAt(timeline, topic === 'endorsers' || topic === 'transaction' ? [] : asked, {
    type: 'probe',
    fact: { failure: first, asked },
    ...FAULTS[topic],
    ...(needsOthers(first) && { element: { part, chaincode, nodes: topic === 'query' ? asked : asked.concat(lost) } }),
    subject: `probe ${channel} ${chaincode ?? first.node}`,
    channel,
    from,
    to: endOfAll(group),
    // The evidence names what failed, because only the evidence remains if an outage explains this fault.
    evidence: group.map((one) => Object.assign(seenIn(one), { text: probedText(one, [one.node]) })),
  });
}
