import { runsNode } from '#trace/record/containerEvent.ts';
import { containersOf } from '../../signals/containers.ts';
import { endOf, isWithin } from '../../signals/time.ts';
import type { Check } from '../../hypotheses/check.ts';
import { APART_MS, STOPPING_MS } from '../../signals/durations.ts';
import { REMEDIES, seenOf, TEXTS, valuesOf } from './texts.ts';
import { containerFault } from '../../hypotheses/containerEvidence.ts';

/** A paused container. A short pause, as during `docker commit`, is only context. */
export const containerPause: Check = ({ timeline }) => {
  const { pauses, exits } = containersOf(timeline);
  return pauses.map((pause) => {
    const { slot, from, to } = pause;
    const { who, time } = valuesOf(pause);
    const isBrief = endOf(pause) - from < APART_MS;
    // If the container exits, the pause is not the outage's cause, because the outage then continues for a different reason.
    const hasExited = exits.some((exit) => exit.slot === slot && isWithin(exit.at, pause, 0, STOPPING_MS));
    return containerFault(pause, {
      ...(runsNode(pause) && { kind: 'node_frozen' }),
      from,
      to,
      title: (to === null ? TEXTS.paused : TEXTS.wasPaused)({ who }),
      cause: TEXTS.seenPaused({ who, time }),
      remedy: to === null ? REMEDIES.unpause() : REMEDIES.findPauser(),
      evidence: [seenOf(pause, TEXTS.wasPaused({ who }))],
      proves: isBrief ? 'nothing' : hasExited ? 'failure' : 'reason',
    });
  });
};
