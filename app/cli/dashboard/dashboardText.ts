import { terminalText, terminalTexts } from '#base/terminalText.ts';
import type { DashboardParts } from '#diagnosis/report/dashboardParts.ts';
import { ANSWER_WORDS } from '#diagnosis/report/dashboardTexts.ts';
import { inIso } from '#diagnosis/report/period.ts';
import { formatCount, shortTxId, UNKNOWN, wordingOf } from '#diagnosis/report/wording.ts';
import type { WhoDidWhat } from '#server/dashboard/schemas.ts';
import { dashboardInWords } from '#server/report/dashboardInWords.ts';
import type { Dashboard } from '#server/report/readDashboard.ts';
import type { ReportRequest } from '#server/report/reportQuery.ts';
import { textTable } from '../terminal/textTable.ts';
import { beside, proseWidth } from '../terminal/wrapText.ts';

type Wording = ReturnType<typeof wordingOf>;

const MAX_ENTRIES = 20;
const MAX_IDS = 3;
const MARKS = { yes: '✔', no: '✘', unknown: '?' } as const;

const line = (label: string, text: string): string => `${beside(label, terminalText(text), proseWidth())}\n`;
const note = (text: string): string => line('', text);

/** The four parts for a terminal. */
export function dashboardText(dashboard: Dashboard, request: ReportRequest): string {
  const wording = wordingOf(request);
  const { say, span } = wording;
  const { period, channel, timeZone } = request;
  const { reliance, worthALook, questions } = dashboardInWords(dashboard, request);
  const scope = channel === undefined ? say('allChannels') : say('oneChannel', { channel });
  return [
    [note(`${span(inIso(period))} · ${scope} · Times in ${timeZone}`)],
    [note(say('reliance')), ...relianceLines(reliance, wording)],
    [note(say('worthALook')), ...(worthALook === null ? [] : entryLines(worthALook, wording))],
    [note(say('whoDidWhat')), ...whoDidWhatLines(dashboard.whoDidWhat, wording)],
    [note(say('questions')), ...questionLines(questions ?? [], wording)],
  ]
    .map((part) => part.join(''))
    .join('\n');
}

const relianceLines = ({ verdict, answers }: DashboardParts['reliance'], { say }: Wording): string[] => [
  note(verdict),
  ...answers.flatMap(({ question, answer, facts }) =>
    [line(`${MARKS[answer]} `, `${question} ${say(ANSWER_WORDS[answer])}`)].concat(
      facts.map(({ message }) => line('    ', message)),
    ),
  ),
];

function entryLines(list: NonNullable<DashboardParts['worthALook']>, { say, time }: Wording): string[] {
  const { total, expected, gaps, caveat } = list;
  const items = list.items.slice(0, MAX_ENTRIES);
  const entries = items.flatMap(({ at, reports }, n) => {
    const { sourceName, channel, chaincode, txIds } = reports[0]!;
    const ids = txIds.slice(0, MAX_IDS).map(shortTxId);
    const about = [sourceName, time(at), channel, chaincode, ids.join(' ') + (txIds.length > MAX_IDS ? ' …' : '')];
    return reports
      .map(({ message }, place) => line(place === 0 ? `${n + 1}. `.padStart(4) : '    ', message))
      .concat([...new Set(reports.flatMap(({ decisions }) => decisions))].map((words) => line('    ', words)))
      .concat(line('    ', about.filter(Boolean).join(' · ')));
  });
  return [
    ...(total === 0 ? [note(say('noEntries'))] : entries),
    ...(total > items.length
      ? [note(`The first ${items.length} of ${formatCount(total)} entries. --json has more.`)]
      : []),
    ...(expected > 0 ? [note(say('expectedEntries', { count: formatCount(expected) }))] : []),
    ...gaps.map((gap) => line('Note: ', gap)),
    note(caveat),
  ];
}

function whoDidWhatLines({ organizations, flows, flowMeaning, notes }: WhoDidWhat, { say }: Wording): string[] {
  const figure = ({ count, isMinimum }: WhoDidWhat['organizations'][number]['signed']) =>
    isMinimum && count === 0 ? say('noneKnown') : `${isMinimum ? '≥ ' : ''}${formatCount(count)}`;
  const rows = organizations.map(({ msp, signed, failed, approved, functions }) => [
    msp ?? 'unknown',
    figure(signed),
    figure(failed),
    approved === null ? UNKNOWN : figure(approved),
    functions.map((call) => `${call.chaincode}.${call.function}`).join(', '),
  ]);
  const headings = ['ORGANISATION', 'SIGNED', 'FAILED', 'APPROVED FOR OTHERS', 'MOST USED'];
  return [
    rows.length === 0
      ? note('FTL knows no transaction of this period.')
      : textTable([headings, ...terminalTexts(rows)]),
    ...(organizations.some(({ signed }) => signed.isMinimum) ? [note(say('minimums'))] : []),
    ...flows.map(({ from, to, count }) => line('    ', `${from} → ${to}: ${formatCount(count)}`)),
    ...(flows.length === 0 ? [] : [note(flowMeaning.message)]),
    ...notes.map(({ message }) => line('Note: ', message)),
  ];
}

function questionLines(questions: NonNullable<DashboardParts['questions']>, { say }: Wording): string[] {
  const lines = questions.flatMap(({ sentence, unit, current, previous, notes }) => {
    const figures =
      current === null ? [] : [`${unit}: ${current.shown} (previous period: ${previous?.shown ?? UNKNOWN})`];
    return [line('- ', sentence)].concat([...figures, ...notes].map((text) => line('    ', text)));
  });
  return questions.length === 0 ? [note(say('noQuestions'))] : lines;
}
