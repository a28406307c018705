import { type CountName, countOf, failedShare, figureOf, mayBeTooLow } from '#trace/figures.ts';
import { searchPath } from '#trace/pagePaths.ts';
import { type Content, lines, table, tag } from './markup.ts';
import type { Figures, PeriodReport } from './periodReport.ts';
import { formatCount, UNKNOWN, wordingOf } from './wording.ts';

type Counted = ReturnType<typeof figureOf>;
type Traffic = Omit<PeriodReport['organizations'][number], 'incidents' | 'msp'> & { readonly msp?: string | null };

/** The table cells for a subset of a period's transactions. */
function cellsOf(report: PeriodReport, period: Figures, { msp, states, isSampled }: Traffic = period) {
  // Show an unobserved period without transactions as unknown, because a 0 would claim that nothing happened.
  const isUnknown = period.availability.percent === null && countOf('total', period.states) === 0;
  const scope = { channel: report.channel, org: msp ?? report.organization, since: period.from, until: period.to };
  const evidence = {
    isComplete: period.isComplete,
    hasLogs: period.availability.percent !== null,
    withoutCreator: msp !== null && scope.org !== null ? period.withoutCreator : {},
  };
  const figure = ({ count: value, search }: Counted, isMinimum: boolean): Content => {
    const hasList = value > 0 && msp !== null && !period.hasExpired;
    const link = { href: searchPath(search), 'data-figure': value };
    const text = formatCount(value);
    if (isUnknown) {
      return UNKNOWN;
    }
    return isMinimum && value === 0
      ? wordingOf(report).say('noneKnown')
      : [isMinimum && '≥ ', hasList ? tag('a', text, link) : text];
  };
  const count = (name: CountName) => figure(figureOf(name, states, scope), mayBeTooLow(name, evidence));
  return {
    count,
    // Only valid transactions count as approved, and blocks show them all.
    approvals: (approved: Counted | null) => (approved === null ? UNKNOWN : figure(approved, !period.isComplete)),
    failed: [count('failed'), countOf('failed', states) > 0 && ` (${failedShare(states)})`] satisfies Content,
    latency: (us: number | null) =>
      us === null ? UNKNOWN : `${isSampled ? '≈ ' : ''}${wordingOf(report).duration(us / 1000)}`,
  };
}

/** Compares the period with the previous period. */
export function comparisonTable(report: PeriodReport): Content {
  const { say, span, duration } = wordingOf(report);
  const rowsOf = (period: Figures): (readonly [string, Content])[] => {
    const { count, failed, latency } = cellsOf(report, period);
    const { percent, availableMs, unavailableMs, unseenMs } = period.commitAvailability;
    const ofSeen = say('ofSeen', { time: duration(availableMs + unavailableMs) });
    return [
      [say('availability'), percent === null ? UNKNOWN : [tag('b', `${percent} %`), ofSeen]],
      [say('unavailable'), percent === null ? UNKNOWN : duration(unavailableMs)],
      [say('unseen'), duration(unseenMs)],
      [say('decided'), count('decided')],
      [say('failedAll'), failed],
      // Without logs the number is unknown, because blocks do not show lost transactions.
      [say('ofThemLost'), percent === null && !period.states.lost ? UNKNOWN : count('lost')],
      [say('withoutOutcome'), count('open')],
      [say('latency'), period.p50Us === null ? UNKNOWN : `${latency(period.p50Us)} / ${latency(period.p95Us)}`],
      [say('incidents'), percent === null && period.incidents === 0 ? UNKNOWN : formatCount(period.incidents)],
    ];
  };
  const before = rowsOf(report.before);
  return table(
    [
      [say('figure'), 34],
      [say('thisPeriod'), 33, 'number'],
      [say('periodBefore', { period: span(report.before) }), 33, 'number'],
    ],
    rowsOf(report.period).map(([name, value], n) => [name, value, before[n]![1]]),
  );
}

export function organizationTable(report: PeriodReport, organizations: PeriodReport['organizations']): Content {
  const { say, columns } = wordingOf(report);
  return table(
    [
      ...columns({ startedBy: 33 }),
      ...columns({ decided: 16, failed: 16, approved: 14, p95: 11, ownIncidents: 10 }, 'number'),
    ],
    organizations.map((one) => {
      const { count, failed, approvals, latency } = cellsOf(report, report.period, one);
      const isUnknown = one.msp === null || (one.incidents === 0 && report.period.availability.percent === null);
      const incidents = isUnknown ? UNKNOWN : formatCount(one.incidents);
      const { approved = null, functions = [] } =
        report.dashboard.whoDidWhat.organizations.find(({ msp }) => msp === one.msp) ?? {};
      const used = functions.map((call) => call.function).join(say('comma'));
      const name = [lines(1, one.msp ?? say('unknown')), lines(2, tag('span.note', used))];
      return [name, count('decided'), failed, approvals(approved), latency(one.p95Us), incidents];
    }),
  );
}
