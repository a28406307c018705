import type { Outage } from '../../outages/outage.ts';
import type { Timeline } from '../../signals/timeline.ts';
import { observedStates } from './observedStates.ts';
import { BASES, caseOf, type OutageFact, type OutageState } from './outageCase.ts';
import { REPORTED_FAULTS } from './reportedFaults.ts';

/** Sorts by the most direct evidence, then the latest first. */
const bySupport = (a: OutageState, b: OutageState): number =>
  BASES.indexOf(b.basis) - BASES.indexOf(a.basis) || (b.reports?.at(-1)?.at ?? 0) - (a.reports?.at(-1)?.at ?? 0);

/** Describes an outage by the state that has the most direct evidence. */
export function outageFact(timeline: Timeline, outage: Outage, wasLeader: boolean): OutageFact {
  const known = caseOf(timeline, outage);
  const states = [...REPORTED_FAULTS, ...observedStates(known)]
    .flatMap((read) => read(known) ?? [])
    .toSorted(bySupport);
  const state = states.find(({ isOutdated }) => !isOutdated)!;
  const earlier = states.filter((one) => one !== state && one.basis === 'own_reason');
  const { runningSince, crashes, next } = known;
  return { outage, runningSince, crashes, next, state, earlier, wasLeader };
}
