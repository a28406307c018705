import { observedStates } from './observedStates.ts';
import type { Timeline } from '../../signals/timeline.ts';
import { BASES, caseOf, type Diagnosis } from './outageCase.ts';
import type { Outage } from '../../outages/outages.ts';
import { CAUSES } from './outageTexts.ts';
import { REPORTED_FAULTS } from './reportedFaults.ts';
import { timeValue } from '../../signals/time.ts';
import { paragraph } from '#trace/texts/templates.ts';

/** Sorts by the most direct evidence, then the latest first. */
const bySupport = (a: Diagnosis, b: Diagnosis): number =>
  BASES.indexOf(b.basis) - BASES.indexOf(a.basis) || (b.reports?.at(-1)?.at ?? 0) - (a.reports?.at(-1)?.at ?? 0);

/**
 * The best supported reason why a node did not work. Other faults that it reported are mentioned too, because one fault often leads to the
 * next.
 */
export function diagnose(timeline: Timeline, outage: Outage, wasLeader: boolean): Diagnosis {
  const known = caseOf(timeline, outage, wasLeader);
  const offered = [...REPORTED_FAULTS, ...observedStates(known)]
    .flatMap((offer) => offer(known) ?? [])
    .toSorted(bySupport);
  const best = offered.find(({ isOutdated }) => !isOutdated)!;
  const earlier = offered
    .filter((one) => one !== best && one.basis === 'own_reason')
    .map(({ title, reports }) => CAUSES.also({ what: title, time: timeValue(reports![0]!.at) }));
  return earlier.length === 0 ? best : { ...best, cause: paragraph(best.cause, ...earlier) };
}
