import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import type { Signals } from '../hypotheses/check.ts';
import { absorb, type Hypothesis, isUndisputed } from '../hypotheses/hypothesis.ts';
import { absencesOf } from '../hypotheses/ofHarm/absences.ts';
import { DELAYED_US } from '../signals/troubledTransaction.ts';
import { unexplained, withHarm } from '../hypotheses/ofHarm/describeHarm.ts';
import { harmOf } from '../harm/findHarms.ts';
import type { Harm } from '../harm/harm.ts';
import { shareOf } from '../basics/statistics.ts';
import { SLOT_MS } from '../signals/traffic.ts';
import { unexplainedOutages } from '../hypotheses/ofHarm/unexplainedOutages.ts';
import { idleGateways, untracedHarms } from '../hypotheses/ofHarm/untracedCalls.ts';
import type { ReadTransaction } from '../signals/readTransaction.ts';
import { endOf, overlaps } from '../signals/time.ts';
import { mergeSymptoms, withoutConsequences } from './mergeSymptoms.ts';
import { needsOf } from '../hypotheses/dependencies.ts';
import { elementOfHarm, reachOf } from '../hypotheses/elements.ts';
import { beganWith, dependenceOn, explains, isRefutedBy } from '../hypotheses/explains.ts';
import type { Timeline } from '../signals/timeline.ts';
import { type ContainerHypothesis, isOfContainer, withContainer } from '../hypotheses/containerEvidence.ts';

const TEXTS = defineTexts('incident.weigh', {
  rival: ['The evidence fits another explanation equally well: {title}.', '证据同样符合：{title}。'],
});

const supportOf = (hypothesis: Hypothesis): number => Number(isUndisputed(hypothesis));

/** The best supported hypothesis. If another is supported equally well, the result is only suspected. */
function bestOf(timeline: Timeline, rivals: readonly Hypothesis[]): Hypothesis | undefined {
  const isEffect = (one: Hypothesis) =>
    rivals.some((root) => root !== one && supportOf(root) >= supportOf(one) && explains(timeline, root, one) !== null);
  const [best, next] = rivals.filter((one) => !isEffect(one)).toSorted((a, b) => supportOf(b) - supportOf(a));
  return best === undefined || next === undefined || supportOf(best) > supportOf(next)
    ? best
    : { ...best, wouldTell: paragraph(TEXTS.rival({ title: next.title }), best.wouldTell ?? null) };
}

const fits = (hypothesis: Hypothesis, transaction: ReadTransaction): boolean =>
  (hypothesis.fit(transaction) ?? 'late') !== 'late';

const isDuring = (hypothesis: Hypothesis, { at, endedAt }: ReadTransaction): boolean =>
  overlaps({ from: hypothesis.from - SLOT_MS, to: endOf(hypothesis) + SLOT_MS }, { from: at, to: endedAt });

/** The fault that accounts for most of a harm. */
function explanationOf(timeline: Timeline, harm: Harm, hypotheses: readonly Hypothesis[], hasOwnCause: boolean) {
  // Leave out blind spots, because a missing log causes no harm.
  const near = hypotheses.filter(
    (one) =>
      one.kind !== 'blind_spot' &&
      overlaps({ from: one.from - SLOT_MS, to: endOf(one) + reachOf(one, 3 * SLOT_MS) }, harm) &&
      !isRefutedBy(harm, one),
  );
  const needs = needsOf(timeline, elementOfHarm(harm), harm.from);
  const shares = near.map((hypothesis) => {
    const byPlace = beganWith(hypothesis, harm, dependenceOn(hypothesis, needs))
      ? shareOf(harm.transactions, (one) => isDuring(hypothesis, one))
      : 0;
    const byFit = shareOf(harm.transactions, (one) => fits(hypothesis, one)) * (overlaps(hypothesis, harm) ? 1 : 0.4);
    return { hypothesis, share: byFit + byPlace / 2 };
  });
  return shares.toSorted((a, b) => b.share - a.share).find(({ share }) => share > (hasOwnCause ? 0.5 : 0.25))
    ?.hypothesis;
}

/** Whether the transaction was affected too mildly for a halt of ordering to be the cause. */
const isMild = ({ summary }: ReadTransaction): boolean =>
  summary.state === 'valid' && (summary.durationUs ?? 0) < DELAYED_US;

/** Decides which hypotheses become incidents. Each harm ends up in an incident, with or without a cause. */
export function weigh(signals: Signals, offered: readonly Hypothesis[]): readonly Hypothesis[] {
  const { timeline, harms } = signals;
  const byHarm = Map.groupBy(offered, ({ harm }) => harm);
  const found = byHarm.get(undefined) ?? [];
  const withContainers = (all: readonly Hypothesis[], ...proofs: ContainerHypothesis['proves'][]) =>
    proofs
      .flatMap((proof) => found.filter(isOfContainer).filter(({ proves }) => proves === proof))
      .reduce((known, added) => withContainer(timeline, known, added), all);
  const logged = found.filter((one) => !isOfContainer(one));
  const faults = withoutConsequences(timeline, logged);
  const stated = [...withContainers([...faults, ...unexplainedOutages(signals, offered)], 'failure', 'reason')];
  // Harm with a cause of its own comes first, because it may explain the rest.
  const open = harms.toSorted(
    (a, b) =>
      Number(byHarm.has(b)) - Number(byHarm.has(a)) ||
      Number(b.effect === 'slow') - Number(a.effect === 'slow') ||
      b.transactions.length - a.transactions.length,
  );
  for (const harm of open) {
    const best = bestOf(timeline, byHarm.get(harm) ?? []);
    const others = stated.filter(
      (other) => best === undefined || (other.kind !== best.kind && explains(timeline, best, other) === null),
    );
    const cause = explanationOf(timeline, harm, others, best !== undefined && isUndisputed(best));
    if (cause !== undefined) {
      const own = new Set(harm.transactions.filter((one) => isDuring(cause, one) || fits(cause, one)));
      const fit: Hypothesis['fit'] = (one) =>
        own.has(one) && (cause.severity !== 'critical' || !isMild(one)) ? 'by_time' : null;
      stated[stated.indexOf(cause)] = withHarm(absorb(cause, { evidence: [], nodes: [], fit }), harm);
      const rest = harm.located.filter(({ transaction }) => !own.has(transaction));
      open.push(...(rest.length === 0 ? [] : [harmOf(timeline, harm.outcome, rest)]));
    } else if (best !== undefined) {
      stated.push(best);
    } else if (
      !harm.isBrief &&
      shareOf(harm.transactions, (one) => stated.some((other) => isDuring(other, one) && fits(other, one))) < 0.5
    ) {
      stated.push(unexplained(harm));
    }
  }
  stated.push(...untracedHarms(signals, stated));
  stated.push(...idleGateways(timeline, stated));
  // What proves nothing comes last, so that no harm is attributed to it.
  return withContainers(mergeSymptoms(timeline, [...stated, ...absencesOf(timeline)]), 'nothing');
}
