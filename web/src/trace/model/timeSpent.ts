import { formatShare, SLOW_STAGE_US, STAGES, type StageName, unassignedUs } from '#trace/figures.ts';
import type { Trace } from '../../shared/api/types.ts';
import { toneOfEdge } from '../../shared/model/outcome.ts';
import { formatDuration, microsOf } from '../../shared/model/time.ts';
import { traceTexts } from '../texts.ts';

const { text } = traceTexts;

/** A wait between two stages is shown from this share of the transaction's duration. */
const NOTABLE_SHARE = 0.2;
/** Below this share, the time outside the stages looks like rounding. */
const MIN_REST_SHARE = 0.02;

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
  const isForBlock = longest.stage === 'order' && blockWaitUs(trace) > longest.us / 2;
  const summary =
    longest.after === undefined
      ? text(isForBlock ? 'timeForBlock' : 'timeLongest', values)
      : text('timeBetween', { ...values, after: nameOf(longest.after) });
  const share = rest / trace.durationUs;
  return share < MIN_REST_SHARE ? summary : text('timeRest', { summary, share: formatShare(share) });
}

/** From the last time that an orderer took the transaction until an orderer had its block. Zero if either is unknown. */
function blockWaitUs({ edges, stages }: Trace): number {
  const taken = edges
    .filter((edge) => (edge.point === 'broadcast' || edge.point === 'forward') && toneOfEdge(edge) === 'good')
    .flatMap(({ respondedAt, at }) => microsOf(respondedAt ?? at) ?? []);
  const written = microsOf(stages.deliver.startedAt);
  return written === null || taken.length === 0 ? 0 : written - Math.max(...taken);
}

export const sumOf = (parts: readonly TimeSpent[]): number => parts.reduce((sum, { us }) => sum + us, 0);
