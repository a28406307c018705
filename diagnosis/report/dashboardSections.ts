import { searchPath } from '#trace/pagePaths.ts';
import type { DashboardParts } from './dashboardParts.ts';
import { ANSWER_WORDS } from './dashboardTexts.ts';
import { type List, organizationList, shortened } from './lists.ts';
import { type Content, lines, linked, section, table, tag } from './markup.ts';
import type { PeriodReport } from './periodReport.ts';
import { formatCount, shortTxId, UNKNOWN, wordingOf } from './wording.ts';

type Answer = DashboardParts['reliance']['answer'];
type Figure = NonNullable<DashboardParts['questions']>[number]['current'];

/** The first report may be only the match of a rule, so the summary has the next report too. */
const MAX_REPORTS = 2;

const COLOURS: Readonly<Record<Answer, string>> = { yes: '.good', no: '.bad', unknown: '' };

/** The four parts of the regulator's dashboard. */
export function dashboardSections(report: PeriodReport): Content {
  const { say } = wordingOf(report);
  const { answer, verdict } = report.dashboard.reliance;
  return [
    section(
      say('reliance'),
      tag(`div.conclusion${COLOURS[answer]}`, tag('p', tag('b', verdict))),
      answerList(report, false),
    ),
    section(say('worthALook'), entryList(report, false)),
    section(say('whoDidWhat'), organizationList(report, false), flowList(report, false)),
    section(say('questions'), questionList(report, false)),
  ];
}

export const answerList: List = (report, isWhole) => {
  const { say, columns } = wordingOf(report);
  const rows = report.dashboard.reliance.answers.map(({ question, answer, facts }) => {
    const { rows: shown, rest } = shortened(report, 'facts', facts, isWhole);
    const each = shown.map(({ message, path, count }) => lines(2, linked(message, path, count)));
    return [question, tag(`b${COLOURS[answer]}`, say(ANSWER_WORDS[answer])), [each, rest]];
  });
  return table(columns({ question: 24, answer: 12, facts: 64 }), rows);
};

export const entryList: List = (report, isWhole) => {
  const { say, time, columns } = wordingOf(report);
  const { worthALook } = report.dashboard;
  if (worthALook === null) {
    return tag('p.note', say('notOfOrganization'));
  }
  const { items, total, expected, gaps, caveat } = worthALook;
  const { rows, rest } = shortened(report, 'entries', items, isWhole);
  const cells = rows.map(({ at, reports }) => {
    const shown = isWhole ? reports : reports.slice(0, MAX_REPORTS);
    const messages = shown.map(({ message }) => message);
    const decisions = [...new Set(reports.flatMap((one) => one.decisions))].join(say('space'));
    const { channel, chaincode, txIds, path } = reports[0]!;
    const place = [channel, chaincode, !isWhole && shortTxId(txIds[0] ?? '')].filter(Boolean).join(' · ');
    const count = reports.length - shown.length;
    return [
      [
        time(at),
        lines(1, tag('span.note', [...new Set(reports.map(({ sourceName }) => sourceName))].join(say('comma')))),
      ],
      [
        // Decisions take their lines from the message, so that the summary keeps its number of pages.
        (isWhole ? messages : [messages.join(say('space'))]).map((words) => lines(decisions === '' ? 6 : 4, words)),
        decisions !== '' && lines(2, tag('b', decisions)),
        lines(1, tag('span.note', [linked(place, path), count > 0 && ` · ${say('more', { count })}`])),
        isWhole && reports.flatMap(({ notes }) => notes).map((note) => tag('div.note', note)),
        isWhole && txIds.map((txId) => tag('div.note', tag('code', txId))),
      ],
    ];
  });
  const lacking = shortened(report, 'gaps', gaps, isWhole);
  return [
    table(columns({ when: 22, entry: 78 }), cells) || tag('p', say('noEntries')),
    rest,
    total > items.length && tag('p.note', say('omitted', { count: formatCount(total - items.length) })),
    expected > 0 && tag('p.note', say('expectedEntries', { count: formatCount(expected) })),
    lacking.rows.map((gap) => tag('p.note.lines2', gap)),
    lacking.rest,
    tag('p.note', caveat),
  ];
};

export const flowList: List = (report, isWhole) => {
  const { say } = wordingOf(report);
  const { flows, flowMeaning, notes } = report.dashboard.whoDidWhat;
  const { rows, rest } = shortened(report, 'flows', flows, isWhole);
  const each = rows.map(({ from, to, count, search }) =>
    tag('div.flow', [
      lines(1, `${from} → ${to}`),
      tag('svg', tag('rect', [], { width: `${(100 * count) / flows[0]!.count}%`, height: '100%' }), {
        'aria-hidden': 'true',
      }),
      tag('a.number', formatCount(count), { href: searchPath(search), 'data-figure': count }),
    ]),
  );
  return [
    flows.length > 0 && [tag('p', tag('b', say('flows'))), each, rest, tag('p.note', flowMeaning)],
    notes.map((note) => tag('p.note', note)),
  ];
};

const figureOf = (figure: Figure): Content => (figure === null ? UNKNOWN : linked(figure.shown, figure.path));

export const questionList: List = (report, isWhole) => {
  const { say, span, columns } = wordingOf(report);
  const { questions } = report.dashboard;
  if (questions === null) {
    const ofContents = report.quotes === 'none' ? 'notQuoted' : 'questionsHidden';
    return tag('p.note', say(report.organization === null ? ofContents : 'notOfOrganization'));
  }
  const { rows, rest } = shortened(report, 'questions', questions, isWhole);
  const cells = rows.map(({ sentence, unit, current, previous, notes }) => [
    [lines(2, sentence), lines(2, tag('span.note', notes.join(say('space'))))],
    [tag('b', figureOf(current)), lines(1, tag('span.note', unit))],
    figureOf(previous),
  ]);
  const before = [say('periodBefore', { period: span(report.before) }), 22, 'number'] as const;
  const headings = [...columns({ question: 60 }), ...columns({ thisPeriod: 18 }, 'number'), before];
  return [table(headings, cells) || tag('p.note', say('noQuestions')), rest];
};
