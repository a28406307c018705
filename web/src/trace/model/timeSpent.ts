import { SLOW_STAGE_US, STAGES, type StageName, unassignedUs } from '#trace/figures.ts';
import type { Trace } from '../../shared/api/types.ts';
import { formatDuration, microsOf } from '../../shared/model/time.ts';
import { traceTexts } from '../texts.ts';

const { text } = traceTexts;

/** Time outside the stages is mentioned from this share of the transaction's duration. */
const NOTABLE_SHARE = 0.2;

/** A stage whose duration is known, or the wait before it. */
export interface TimeSpent {
  readonly stage: StageName;
  readonly us: number;
  /** For a wait: the stage that had ended. */
  readonly after?: StageName;
}

/** Waits matter because Go peers do not log a block's arrival at the level `info`, so a late block lengthens no stage. */
export function timeSpent({ stages, durationUs }: Trace): TimeSpent[] {
  const timed = STAGES.filter((stage) => stages[stage].durationUs !== null);
  return timed.flatMap((stage, index) => {
    const [own, after] = [{ stage, us: stages[stage].durationUs ?? 0 }, timed[index - 1]];
    // If ordering was not timed, the gap includes it and is not a wait.
    if (after === undefined || !timed.includes('order')) {
      return [own];
    }
    const [from, to] = [microsOf(stages[after].endedAt), microsOf(stages[stage].startedAt)];
    const us = from === null || to === null ? 0 : to - from;
    return us > NOTABLE_SHARE * (durationUs ?? Infinity) ? [{ stage, us, after }, own] : [own];
  });
}

/** Whether a time exceeds its stage's threshold, in a transaction that the diagnosis found slow. */
export const isSlow = ({ stage, us }: TimeSpent, { findings, incidents = [] }: Trace): boolean =>
  us > SLOW_STAGE_US[stage] &&
  (findings.some(({ code }) => code === 'slow_stage') || incidents.some(({ effect }) => effect === 'delayed'));

const nameOf = (stage: StageName) => text(`stage_${stage}`).toLowerCase();

/** Says where most time went. Empty if that is unknown. */
export function timeSummary(trace: Trace): string {
  const parts = timeSpent(trace);
  const [longest] = parts.toSorted((a, b) => b.us - a.us);
  if (!trace.durationUs || longest === undefined) {
    return '';
  }
  const total = formatDuration(trace.durationUs);
  const rest = unassignedUs(trace.durationUs, (stage) => sumOf(parts.filter((part) => part.stage === stage))) ?? 0;
  if (rest > longest.us) {
    return text('timeOutside', { duration: formatDuration(rest), total });
  }
  const values = { stage: nameOf(longest.stage), duration: formatDuration(longest.us), total };
  return longest.after === undefined
    ? text('timeLongest', values)
    : text('timeBetween', { ...values, after: nameOf(longest.after) });
}

export const sumOf = (parts: readonly TimeSpent[]): number => parts.reduce((sum, { us }) => sum + us, 0);
