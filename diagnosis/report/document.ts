import { countOf, failedShare, formatShare } from '#trace/figures.ts';
import { appendixOf } from './appendix.ts';
import { assetSheet } from './assetSheet.ts';
import { availabilityChart } from './chart.ts';
import { dashboardSections } from './dashboardSections.ts';
import { comparisonTable } from './figureTables.ts';
import { changeList, channelList, incidentList, unseenList } from './lists.ts';
import { type Content, section, type Tag, tag } from './markup.ts';
import type { PeriodReport } from './periodReport.ts';
import { wordingOf } from './wording.ts';

const RESULTS = { met: ['met', '.good'], missed: ['missed', '.bad'], unknown: ['undecided', ''] } as const;
const QUOTES = { none: 'quotesNone', notes: 'quotesNotes', all: 'quotesAll' } as const;

/** The dashboard and how the network ran. Then come the assets and the appendix if the report has them. */
export function documentOf(report: PeriodReport): Tag {
  const { say, duration } = wordingOf(report);
  return tag('article.report', [
    tag('div.sheet.summary', [
      headOf(report),
      dashboardSections(report),
      tag('h2', say('operation')),
      conclusionOf(report),
      comparisonTable(report),
      availabilityChart(report),
      channelList(report, false),
      tag('p.note', say('definition', { pause: duration(report.maxPauseMs) })),
      section(say('incidents'), incidentList(report, false)),
      section(say('changes'), changeList(report, false)),
      section(say('unobserved'), unseenList(report, false), tag('p.note', say('onlyCollected'))),
      tag('p.note', say('signs')),
    ]),
    report.assets !== undefined && tag('div.sheet', assetSheet(report, report.assets)),
    report.appendix !== undefined && tag('div.sheet', appendixOf(report, report.appendix)),
  ]);
}

function headOf(report: PeriodReport): Content {
  const { say, span, time } = wordingOf(report);
  const { organization: msp, channel, limitedTo, version } = report;
  const period = span(report.period);
  const scope = channel === null ? say('allChannels') : say('oneChannel', { channel });
  const quotes = say(QUOTES[report.quotes]);
  return [
    tag('h1.lines2', msp === null ? say('title', { period }) : say('titleOf', { msp, period })),
    tag(
      'p.note',
      `${scope} · ${say('made', { zone: report.timeZone, time: time(report.madeAt), version })} · ${quotes}`,
    ),
    msp !== null && tag('p.note', say('ofOrganization')),
    limitedTo !== null && tag('p.lines2', say('limited', { names: limitedTo.join(', ') })),
  ];
}

function conclusionOf(report: PeriodReport): Content {
  const { say, duration } = wordingOf(report);
  const { result, availableMs, unavailableMs, unseenMs, allowedMs } = report.period.commitAvailability;
  const [headline, colour] = RESULTS[result];
  const { states, answeredMs = 0 } = report.period;
  const open = report.incidents.filter(({ to }) => to === null).length;
  const sentences = [
    unavailableMs > 0
      ? say('stopped', { time: duration(unavailableMs), allowed: duration(allowedMs) })
      : availableMs > 0 && say('neverStopped'),
    unseenMs > 0 && say('unseenShare', { share: formatShare(unseenMs, availableMs + unavailableMs + unseenMs) }),
    answeredMs > 0 && say('answered', { time: duration(answeredMs) }),
    // Mention failures separately, because ordering may be available while every transaction fails.
    countOf('failed', states) > 0 && say('failedShare', { share: failedShare(states) }),
    open > 0 && tag('b', say('someOpen', { count: open })),
    report.recordGaps.length > 0 && tag('b.bad', say('someGaps')),
  ].map((one) => one && [one, say('space')]);
  const verdict = tag('b', say(headline, { target: report.target }));
  return tag(`div.conclusion${colour}`, [tag('p', verdict), tag('p', sentences)]);
}
