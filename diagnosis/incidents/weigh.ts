import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import type { Signals } from '../checks/check.ts';
import { absorb, certaintyOf, type Hypothesis } from '../checks/hypothesis.ts';
import { absencesOf } from '../harm/absences.ts';
import { placeAt } from '../harm/place.ts';
import { DELAYED_US } from '../signals/troubledTransaction.ts';
import { describeHarm, unexplained } from '../harm/describeHarm.ts';
import { harmOf } from '../harm/findHarms.ts';
import type { Harm } from '../harm/harm.ts';
import { shareOf } from '../harm/statistics.ts';
import { SLOT_MS } from '../harm/traffic.ts';
import { unexplainedOutages } from '../harm/unexplainedOutages.ts';
import type { ReadTransaction } from '../signals/readTransaction.ts';
import { endOf, isWithin, laterEnd, overlaps } from '../signals/time.ts';
import { withoutConsequences } from './consequences.ts';
import { joinIncidents } from './joinIncidents.ts';

const TEXTS = defineTexts('incident.weigh', {
  rival: ['The evidence fits another explanation equally well: {title}.', '证据同样符合：{title}。'],
});

const supportOf = (hypothesis: Hypothesis): number =>
  Number(certaintyOf(hypothesis) === 'established') - (hypothesis.against?.length ?? 0);

/** The best supported hypothesis. If another is supported equally well, the result is only suspected. */
function bestOf(rivals: readonly Hypothesis[]): Hypothesis | undefined {
  const causes = rivals.filter((one) => !rivals.some((other) => other.explains?.includes(one.kind)));
  const [best, next] = causes.toSorted((a, b) => supportOf(b) - supportOf(a));
  return best === undefined || next === undefined || supportOf(best) > supportOf(next)
    ? best
    : { ...best, wouldTell: paragraph(TEXTS.rival({ title: next.title }), best.wouldTell ?? null) };
}

const fits = (hypothesis: Hypothesis, transaction: ReadTransaction): boolean =>
  (hypothesis.fit(transaction) ?? 'late') !== 'late';

const isDuring = (hypothesis: Hypothesis, { at, endedAt }: ReadTransaction): boolean =>
  overlaps({ from: hypothesis.from - SLOT_MS, to: endOf(hypothesis) + SLOT_MS }, { from: at, to: endedAt });

/** Whether the harm began together with this fault, and at a place that the fault affects. */
function isAtPlace(hypothesis: Hypothesis, { place, channel, from, outcome, key }: Harm): boolean {
  const { nodes, area, severity, harm } = hypothesis;
  const isOnChannel = (hypothesis.channel ?? channel) === channel;
  if (area === 'ordering' && severity === 'critical' && (place.stage === 'order' || place.stage === null)) {
    return isOnChannel;
  }
  // A node that has been down for a long time does not explain a harm that begins now.
  if (Math.abs(from - hypothesis.from) > 3 * SLOT_MS || !isWithin(from, hypothesis, SLOT_MS, SLOT_MS)) {
    return false;
  }
  // Conflicts on no common key can be a side effect of a fault, because the reads of a slower transaction become stale more often.
  const isSideEffect = place.stage === null || (outcome === 'MVCC_READ_CONFLICT' && key === null);
  return (
    place.nodes.some((node) => nodes.includes(node)) ||
    (isOnChannel && place.party === 'ordering' && area === 'ordering') ||
    (isOnChannel && isSideEffect && severity !== 'warning' && (nodes.length > 0 || harm?.effect === 'slow'))
  );
}

/** The fault that accounts for most of a harm. */
function explanationOf(harm: Harm, hypotheses: readonly Hypothesis[], hasOwnCause: boolean): Hypothesis | undefined {
  // Leave out blind spots, because a missing log causes no harm.
  const near = hypotheses.filter(
    (one) =>
      one.kind !== 'blind_spot' &&
      overlaps({ from: one.from - SLOT_MS, to: endOf(one) + (one.reachMs ?? 3 * SLOT_MS) }, harm),
  );
  const shares = near.map((hypothesis) => {
    const byPlace = isAtPlace(hypothesis, harm) ? shareOf(harm.transactions, (one) => isDuring(hypothesis, one)) : 0;
    return {
      hypothesis,
      share:
        shareOf(harm.transactions, (one) => fits(hypothesis, one)) * (overlaps(hypothesis, harm) ? 1 : 0.4) +
        byPlace / 2,
    };
  });
  return shares.toSorted((a, b) => b.share - a.share).find(({ share }) => share > (hasOwnCause ? 0.5 : 0.25))
    ?.hypothesis;
}

/** Whether the transaction was affected too mildly for a halt of ordering to be the cause. */
const isMild = ({ summary }: ReadTransaction): boolean =>
  summary.state === 'valid' && (summary.durationUs ?? 0) < DELAYED_US;

const joined = (first: Hypothesis, second: Hypothesis): Hypothesis => ({
  ...absorb(first, second),
  from: Math.min(first.from, second.from),
  to: laterEnd(first.to, second.to),
});

/** Decides which hypotheses become incidents. Each harm ends up in an incident, with or without a cause. */
export function weigh(signals: Signals, offered: readonly Hypothesis[]): Hypothesis[] {
  const { timeline, harms } = signals;
  const byHarm = Map.groupBy(offered, ({ harm }) => harm);
  const {
    fault = [],
    cause: causes = [],
    failure = [],
    context = [],
  } = Object.groupBy(byHarm.get(undefined) ?? [], ({ joins }) => joins?.as ?? 'fault');
  const faults = [...withoutConsequences(timeline, fault), ...unexplainedOutages(signals, offered)];
  let stated = joinIncidents(faults, [...failure, ...causes]);
  // Harm with a cause of its own comes first, because it may explain the rest.
  const open = harms.toSorted(
    (a, b) =>
      Number(byHarm.has(b)) - Number(byHarm.has(a)) ||
      Number(b.effect === 'slow') - Number(a.effect === 'slow') ||
      b.transactions.length - a.transactions.length,
  );
  for (const harm of open) {
    const best = bestOf(byHarm.get(harm) ?? []);
    const parts = stated.filter((other) => best !== undefined && isPartOf(other, best));
    const others = stated.filter((other) => !parts.includes(other));
    const cause = explanationOf(harm, others, best !== undefined && certaintyOf(best) === 'established');
    if (cause !== undefined) {
      const own = new Set(harm.transactions.filter((one) => isDuring(cause, one) || fits(cause, one)));
      const fit: Hypothesis['fit'] = (one) =>
        own.has(one) && (cause.severity !== 'critical' || !isMild(one)) ? 'by_time' : null;
      stated[stated.indexOf(cause)] = { harm, ...absorb(cause, { evidence: [], nodes: [], fit }) };
      const rest = harm.located.filter(({ transaction }) => !own.has(transaction));
      open.push(...(rest.length === 0 ? [] : [harmOf(timeline, harm.outcome, rest)]));
    } else if (best !== undefined) {
      stated = [...others, parts.reduce(merged, best)];
    } else if (
      !harm.isBrief &&
      shareOf(harm.transactions, (one) => stated.some((other) => isDuring(other, one) && fits(other, one))) < 0.5
    ) {
      stated.push(unexplained(harm));
    }
  }
  for (const absence of absencesOf(timeline)) {
    if (!stated.some((other) => explainsAbsence(signals, other, absence))) {
      stated.push(absence);
    }
  }
  return joinIncidents(stated, context);
}

function explainsAbsence({ timeline }: Signals, fault: Hypothesis, absence: Hypothesis): boolean {
  const { nodes, area, place, from, channel } = fault;
  const isRecent = absence.from - from <= 3 * SLOT_MS;
  const places = nodes.length === 0 ? [place] : nodes.map((id) => placeAt(timeline, null, [id]));
  return (
    isWithin(absence.from, fault, 2 * SLOT_MS) &&
    (channel === null ? isRecent : channel === absence.channel) &&
    places.some((one) =>
      one?.organization == null ? area !== 'ordering' && isRecent : one.organization === absence.place!.organization,
    )
  );
}

/** Whether `other` is the same fault on another channel or in another stage, or is one of its effects. */
const isPartOf = (other: Hypothesis, whole: Hypothesis): boolean =>
  overlaps({ from: other.from - SLOT_MS, to: endOf(other) + SLOT_MS }, whole) &&
  // Compare repeated errors by their title, because they share one incident kind but have many causes.
  ((other.kind === whole.kind && (whole.kind !== 'repeated_error' || other.title.id === whole.title.id)) ||
    (whole.explains?.includes(other.kind) === true && other.from >= whole.from - 2 * SLOT_MS)) &&
  (whole.nodes.length === 0 || whole.kind === 'overload'
    ? (other.channel ?? whole.channel) === whole.channel
    : other.nodes.some((node) => whole.nodes.includes(node)));

function merged(whole: Hypothesis, part: Hypothesis): Hypothesis {
  const isSame = part.kind === whole.kind;
  // If a limit refuses calls, `limit_reached` is a more precise diagnosis than an overload.
  if (!isSame && part.kind !== 'limit_reached') {
    return joined(whole, part);
  }
  const { harm } = whole;
  return {
    ...joined(part, whole),
    channel: isSame && part.channel !== whole.channel ? null : part.channel,
    ...(harm &&
      part.harm === undefined && { harm, cause: paragraph(part.cause, isSame ? describeHarm(harm) : whole.cause) }),
  };
}
