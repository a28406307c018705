import { defineTexts } from '#trace/texts/templates.ts';
import { sum } from '../../basics/statistics.ts';
import { MIN_EVIDENCE } from '../../harm/findHarms.ts';
import { placeAt } from '../../harm/place.ts';
import { type Normal, pairOf } from '../../signals/normal.ts';
import { seenAt } from '../../signals/seen.ts';
import type { Period } from '../../signals/time.ts';
import type { Timeline } from '../../signals/timeline.ts';
import type { MeasuredSlot } from '../../signals/traffic.ts';
import { type Observation, observedAt } from '../observation.ts';

const TEXTS = defineTexts('incident.absence', {
  title: ['No transactions or endorsements from {organization}', '没有 {organization} 的交易和背书'],
});

/** The share of the transactions that an organisation must usually create, and the share that it must usually endorse for others. */
const MIN_SHARE = 0.1;
/** The endorsements must be missing in this many time slots, because one burst of calls may avoid an organisation by chance. */
const MIN_SLOTS = 2;

/** Consecutive time slots in which other organisations had valid transactions, and one organisation created and endorsed none. */
interface Gap extends Period {
  readonly channel: string;
  readonly organization: string;
  /** The traffic in each of these slots. */
  readonly traffic: readonly Normal[];
  /** The usual traffic before the gap. */
  readonly baseline: Normal;
}

/** A gap is an absence if all these conditions hold. */
const ABSENCE_CONDITIONS: readonly ((gap: Gap, timeline: Timeline) => boolean)[] = [
  usuallyCreatesAndEndorses,
  spansSeveralSlots,
  isUnlikelyByChance,
  hasNotLeftChannel,
];

/**
 * Finds organisations that disappeared from the blocks while others kept working. Their clients' failures leave no record, but the blocks
 * alone show the absence.
 */
export const absencesOf = (timeline: Timeline): Observation[] =>
  timeline.channels
    .flatMap((channel) => timeline.evidence.traffic.history(channel).flatMap((slots) => gapsIn(channel, slots)))
    .filter((gap) => ABSENCE_CONDITIONS.every((holds) => holds(gap, timeline)))
    .map((gap) => observedAbsence(timeline, gap));

/** @param slots the history of one chaincode */
function gapsIn(channel: string, slots: readonly MeasuredSlot[]): Gap[] {
  // A slot without valid transactions says nothing about any organisation.
  const busy = slots.filter(({ measured }) => measured.starters.size > 0);
  return busy.flatMap(({ at: from, measured }, first) => {
    const previous = busy[first - 1];
    if (previous?.normal == null) {
      return [];
    }
    const baseline = previous.normal;
    const gone = participantsOf(previous.measured).filter((organization) => !takesPart(measured, organization));
    return gone.map((organization) => {
      let end = first;
      while (end < busy.length && !takesPart(busy[end]!.measured, organization)) {
        end++;
      }
      const traffic = busy.slice(first, end).map((slot) => slot.measured);
      return { channel, organization, from, to: busy[end]?.at ?? null, traffic, baseline };
    });
  });
}

const participantsOf = ({ starters, endorsers }: Normal): string[] => [
  ...new Set([...starters.keys(), ...endorsers.keys()]),
];

const takesPart = ({ starters, endorsers }: Normal, organization: string): boolean =>
  starters.has(organization) || endorsers.has(organization);

/**
 * The shares of the baseline's transactions that the organisation created, and that it endorsed for others. One transaction is added to the
 * total (additive smoothing), so that an endorsement that never failed still counts as uncertain.
 */
function usualSharesOf({ baseline: { starters, endorsers }, organization }: Gap) {
  const total = sum([...starters.values()]) + 1;
  return { created: (starters.get(organization) ?? 0) / total, endorsed: (endorsers.get(organization) ?? 0) / total };
}

/**
 * For each slot, the number of transactions that the organisation might have endorsed. Transactions that need no other organisation do not
 * count, nor do the transactions of clients that never ask this organisation.
 */
function chancesToEndorse({ traffic, baseline, organization }: Gap): number[] {
  return traffic.map(({ starters, endorsers }) => {
    const ofUsualClients = [...starters].filter(([starter]) => baseline.pairs.has(pairOf(starter, organization)));
    const endorsementsForOthers = sum([...endorsers.values()]);
    return Math.min(sum(ofUsualClients.map(([, count]) => count)), endorsementsForOthers);
  });
}

/** One role alone proves nothing. Clients may pause while their peers keep endorsing, and clients may avoid a peer without any harm. */
function usuallyCreatesAndEndorses(gap: Gap): boolean {
  const { created, endorsed } = usualSharesOf(gap);
  return created >= MIN_SHARE && endorsed >= MIN_SHARE;
}

function spansSeveralSlots(gap: Gap): boolean {
  return chancesToEndorse(gap).filter((count) => count > 0).length >= MIN_SLOTS;
}

/**
 * A likelihood-ratio test with a binomial model. A working organisation endorses each transaction of the others with probability p, so it
 * misses n of them with probability (1 − p)^n. An absent organisation misses them all, so the log-likelihood ratio is −n · ln(1 − p). With
 * p = 0.5, that takes 13 transactions. The organisation's own missing transactions are not evidence, because clients may pause at any time.
 */
function isUnlikelyByChance(gap: Gap): boolean {
  const { created, endorsed } = usualSharesOf(gap);
  // The total lacks transactions whose creator has no MSP ID, so the quotient can exceed 1.
  const probability = Math.min(1, endorsed / (1 - created));
  const logLikelihoodRatio = -sum(chancesToEndorse(gap)) * Math.log(1 - probability);
  return logLikelihoodRatio >= MIN_EVIDENCE;
}

/** The last gap of an organisation that was removed from the channel is expected. Its earlier gaps still count. */
function hasNotLeftChannel({ channel, organization, to }: Gap, timeline: Timeline): boolean {
  const members = timeline.evidence.network.config(channel, Infinity)?.organizations;
  return to !== null || members === undefined || members.some(({ msp }) => msp === organization);
}

function observedAbsence(timeline: Timeline, gap: Gap): Observation {
  const { channel, organization, from, to } = gap;
  const { created, endorsed } = usualSharesOf(gap);
  const { party } = placeAt(timeline, 'endorse', [], organization);
  return observedAt(timeline, [], {
    type: 'absence',
    fact: { organization, share: created + endorsed },
    kind: 'organization_absent',
    severity: party === 'other' ? 'warning' : 'error',
    channel,
    element: { organization },
    subject: `${channel} ${organization}`,
    from,
    to,
    evidence: [seenAt(from, null, TEXTS.title({ organization }))],
  });
}
