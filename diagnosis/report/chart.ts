import { type Content, tag } from './markup.ts';
import type { PeriodReport } from './periodReport.ts';
import { wordingOf } from './wording.ts';

/** The parts of a bar, from top to bottom. */
const PARTS = [
  ['unseen', 'rect.unseen'],
  ['unavailable', 'rect.bad'],
  ['available', 'rect.good'],
] as const;
/** The minimum height of a part, so that an outage of seconds is visible in the bar of its day. */
const MIN_SHARE = 0.1;

/** A bar for each slice of the period. */
export function availabilityChart(report: PeriodReport): Content {
  const { say, time } = wordingOf(report);
  const bars = report.slices.map(({ commits: slice }, n) => {
    const whole = slice.availableMs + slice.unavailableMs + slice.unseenMs;
    const shares = PARTS.map(([name]) => slice[`${name}Ms`] && Math.max(MIN_SHARE, slice[`${name}Ms`] / whole));
    const above = (count: number) => shares.slice(0, count).reduce((sum, share) => sum + share, 0);
    const scaled = (share: number) => (share / above(PARTS.length)).toFixed(3);
    return shares.map(
      (share, at) =>
        share > 0 && tag(PARTS[at]![1], [], { x: n, width: 0.88, y: scaled(above(at)), height: scaled(share) }),
    );
  });
  const square = { width: 9, height: 9 };
  const legend = PARTS.toReversed().map(([name, shape]) =>
    tag('span', [tag('svg', tag(shape, [], square), square), say(name)]),
  );
  const frame = { viewBox: `0 0 ${bars.length} 1`, preserveAspectRatio: 'none' };
  const axis = [time(report.period.from), legend, time(report.period.to)].map((part) => tag('span', part));
  return [
    tag('svg.chart', bars, { ...frame, role: 'img', 'aria-label': say('availability') }),
    tag('p.axis.note', axis),
  ];
}
