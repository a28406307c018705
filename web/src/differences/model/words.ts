import type { Differences } from '../../shared/api/types.ts';
import { formatDateTime, formatDuration } from '../../shared/model/time.ts';
import { differenceTexts } from '../texts.ts';
import type { Area } from './area.ts';

const { text } = differenceTexts;

/** `2 s to 5 s, started 2026-11-21 00:20:40 to 00:20:50` */
export function areaWords({ from, to, minDurationUs = 0, maxDurationUs }: Area): string {
  const shortest = formatDuration(minDurationUs);
  const durations =
    maxDurationUs === undefined
      ? text('longerThan', { shortest })
      : text('durations', { shortest, longest: formatDuration(maxDurationUs + 1) });
  if (from === undefined || to === undefined) {
    return durations;
  }
  const [start, end] = [formatDateTime(from).slice(0, 19), formatDateTime(to).slice(0, 19)];
  return text('area', { durations, from: start, to: end.slice(0, 10) === start.slice(0, 10) ? end.slice(11) : end });
}

type Stage = Differences['stages'][number];

const lossOf = ({ meanUs: { selected, rest } }: Stage): number =>
  selected === null || rest === null ? 0 : selected - rest;

/**
 * How much longer the selected transactions take, and in which stage. It uses means, because they add up and medians do not. Null if they
 * take no longer, or if that may be chance. Transactions that were selected by duration need no test, because the sentence only splits up
 * their time.
 */
export function lossWords({ stages, area }: Pick<Differences, 'stages' | 'area'>): string | null {
  const total = stages.find(({ stage }) => stage === 'total');
  const isByDuration = (area?.minDurationUs ?? 0) > (total?.medianUs.rest ?? Infinity);
  if (total === undefined || lossOf(total) <= 0 || !(isByDuration || total.isSignificant)) {
    return null;
  }
  const longer = text('longer', { loss: formatDuration(lossOf(total)) });
  const [slowest] = stages.filter((one) => one !== total).toSorted((a, b) => lossOf(b) - lossOf(a));
  if (slowest === undefined || lossOf(slowest) <= 0 || !(isByDuration || slowest.isSignificant)) {
    return longer;
  }
  const { selected, rest } = slowest.meanUs;
  const values = { stage: text(slowest.stage), selected: formatDuration(selected), rest: formatDuration(rest) };
  return longer + text('slowerStage', values);
}
