import { failedCollection } from '#trace/record/probe.ts';
import type { Text, TextValue } from '#trace/texts/text.ts';
import { paragraph } from '#trace/texts/templates.ts';
import { type ProbeFailure, probeFailuresOf } from '../../signals/probeFailures.ts';
import { endOfAll, groupsOf, isWithin, timeValue } from '../../signals/time.ts';
import type { Timeline } from '../../signals/timeline.ts';
import type { Check } from '../../hypotheses/check.ts';
import { BACKOFF_MS, NOTICE_MS, STALL_MS } from '../../signals/durations.ts';
import { faultOf, type Hypothesis } from '../../hypotheses/hypothesis.ts';
import { nodeList, seenIn } from '../../signals/seen.ts';
import { uniqueIds } from '../../basics/distinct.ts';
import { PROBE_TEXTS as TEXTS } from '../../hypotheses/probeTexts.ts';

const CERTIFICATE = { area: 'certificates', element: { part: 'identity' } } as const;
const CALLS = { kind: 'transactions_failing', area: 'chaincode' } as const;

/** The fault that each topic shows, and its remedy. Silence and missing blocks are symptoms of outages instead. */
const FAULTS = {
  own_link: [{ kind: 'blind_spot', severity: 'warning' }, TEXTS.checkLink],
  expired: [{ ...CERTIFICATE, kind: 'certificate_expired' }, TEXTS.checkDates],
  not_yet_valid: [{ ...CERTIFICATE, kind: 'misconfiguration' }, TEXTS.checkDates],
  wrong_name: [{ ...CERTIFICATE, kind: 'certificate_wrong_name' }, TEXTS.replace],
  untrusted: [{ ...CERTIFICATE, kind: 'misconfiguration' }, TEXTS.replace],
  hash: [{ kind: 'ledgers_diverge', area: 'ledgers', severity: 'critical' }, TEXTS.compare],
  deliver: [{ kind: 'channel_stopped', wouldTell: TEXTS.mayLackLeader() }, TEXTS.readLogs],
  endorsers: [CALLS, TEXTS.findEndorsers],
  query: [CALLS, TEXTS.readLogs],
  transaction: [CALLS, TEXTS.readLogs],
} as const;

type Known = ProbeFailure & { readonly topic: keyof typeof FAULTS };

const keyOf = ({ topic, channel, answer }: Known) => [channel, answer.chaincode ?? topic].join();

const areOne = (a: Known, b: Known) =>
  keyOf(a) === keyOf(b) && isWithin(b.from, a, 0, STALL_MS) && (a.channel !== null || b.from - a.from < NOTICE_MS);

/** Finds the faults that the answers to `--probe` show, apart from the outages of nodes. */
export const failedProbes: Check = ({ timeline }) => {
  const failures = probeFailuresOf(timeline)
    .filter((one): one is Known => one.topic in FAULTS)
    // A peer need not join a channel, even if the configuration names it as an anchor peer.
    .filter(({ topic, node }) => topic !== 'deliver' || timeline.names.kindOf(node) === 'orderer')
    // Elections, and peers that have just started, fail these questions for some seconds.
    .filter((one) => !needsOthers(one) || (one.to ?? timeline.at) - one.from > STALL_MS);
  return groupsOf(failures, areOne).map((group) => describe(timeline, group));
};

const needsOthers = ({ topic, answer }: ProbeFailure): boolean => topic === 'deliver' || answer.chaincode !== undefined;

function titleOf(
  { topic, answer }: Known,
  values: Readonly<Record<'nodes' | 'channel' | 'chaincode', TextValue>>,
): Text {
  const collection = failedCollection(answer);
  return collection === undefined ? TEXTS[topic](values) : TEXTS.collection({ ...values, collection });
}

function describe(timeline: Timeline, group: readonly Known[]): Hypothesis {
  const first = group.find(({ topic }) => topic === 'endorsers') ?? group[0]!;
  const { topic, channel, answer } = first;
  const [{ from }, [fields, remedy], chaincode] = [group[0]!, FAULTS[topic], answer.chaincode ?? null];
  const asked = uniqueIds(group.map((one) => (one.topic === topic ? one.node : null)));
  const values = { nodes: nodeList(asked), channel: channel ?? '', chaincode: chaincode ?? '', time: timeValue(from) };
  const collection = failedCollection(answer);
  // Only a node that failed shortly before can explain this failure. Gossip and elections delay the effect.
  const lost = probeFailuresOf(timeline)
    .filter((one) => one.channel === null && isWithin(from, one, STALL_MS, NOTICE_MS) && from - one.from < BACKOFF_MS)
    .map(({ node }) => node);
  const part = lost.length === 0 || topic === 'query' || topic === 'endorsers' ? 'endorser' : 'client';
  // The peer that FTL asks about a policy, or uses as a gateway, is only a witness.
  return faultOf(timeline, topic === 'endorsers' || topic === 'transaction' ? [] : asked, {
    ...fields,
    ...(needsOthers(first) && { element: { part, chaincode, nodes: topic === 'query' ? asked : asked.concat(lost) } }),
    isProbed: true,
    subject: `probe ${channel} ${chaincode ?? first.node}`,
    channel,
    from,
    to: endOfAll(group),
    title: titleOf(first, values),
    cause: paragraph(
      TEXTS.measured(values),
      topic === 'own_link' ? (answer.all_silent ? TEXTS.allSilent : TEXTS.running)() : null,
      answer.error === undefined ? null : TEXTS.error({ quote: { quote: answer.error, by: first.node } }),
    ),
    remedy: collection === undefined ? remedy(values) : TEXTS.findMembers({ ...values, collection }),
    // The evidence names what failed, because only the evidence remains if an outage explains this fault.
    evidence: group.map((one) =>
      Object.assign(seenIn(one), { text: titleOf(one, { ...values, nodes: nodeList([one.node]) }) }),
    ),
  });
}
