import type { DashboardParts } from '#diagnosis/report/dashboardParts.ts';
import { DASHBOARD_TEXTS } from '#diagnosis/report/dashboardTexts.ts';
import { threeQuestions } from '#diagnosis/report/threeQuestions.ts';
import { wordingOf } from '#diagnosis/report/wording.ts';
import { formatDecimal, parseDecimal } from '#ledger/tables/decimal.ts';
import { SOURCE_NAMES } from '#trace/entrySources.ts';
import { questionPath, searchPath } from '#trace/pagePaths.ts';
import { figureText } from '#trace/texts/figureText.ts';
import { renderIn } from '#trace/texts/render.ts';
import type { Language } from '#trace/texts/text.ts';
import type { Reliance, Sentence, Tile, TileFigure, WhoDidWhat } from '../dashboard/schemas.ts';
import type { Report, WorthALook } from '../worthALook/schemas.ts';
import type { Dashboard } from './readDashboard.ts';
import type { ReportRequest } from './reportQuery.ts';
import { sentenceOf } from './selection.ts';

type Reader = Pick<ReportRequest, 'language' | 'timeZone'>;

const wordsIn =
  (language: Language) =>
  ({ message, translations }: Sentence): string =>
    language === 'zh' ? translations['zh-CN'] : message;

/** Keeps the dashboard's sentences in one language, and drops what only its page needs. */
export const dashboardInWords = (
  { reliance, worthALook, whoDidWhat, tiles }: Dashboard,
  reader: Reader,
): DashboardParts => ({
  reliance: relianceInWords(reliance, reader),
  worthALook: worthALook && entriesInWords(worthALook, reader),
  whoDidWhat: whoDidWhatInWords(whoDidWhat, reader),
  questions: tiles && tiles.items.map((tile) => tileInWords(tile, reader)),
});

function relianceInWords({ verdict, answers }: Reliance, { language }: Reader): DashboardParts['reliance'] {
  const words = wordsIn(language);
  return {
    answer: verdict.answer,
    verdict: words(verdict),
    answers: threeQuestions(answers).map(({ question, answer, facts }) => ({
      question: words(question),
      answer,
      // The report has room for few facts, so those that decide the answer come first.
      facts: facts
        .toSorted((a, b) => Number(b.answer === answer) - Number(a.answer === answer))
        .map((fact) => ({
          message: words(fact),
          path: fact.transactions === undefined ? (fact.path ?? null) : searchPath(fact.transactions.search),
          count: fact.transactions?.count,
        })),
    })),
  };
}

export function entriesInWords({ items, total, expected, gaps, caveat }: WorthALook, reader: Reader) {
  return {
    items: items.map((entry) => ({
      at: entry.at,
      reports: entry.reports.map(({ source, text, notes, at, channel, chaincode, transactions, path, ...decided }) => ({
        source,
        sourceName: sentenceOf(reader, SOURCE_NAMES[source]()),
        message: sentenceOf(reader, text),
        notes: notes.map((note) => sentenceOf(reader, note.text)),
        decisions: decisionsInWords(decided, reader),
        at,
        channel,
        chaincode,
        txIds: transactions.map(({ txId }) => txId),
        path,
      })),
    })),
    total,
    expected: expected.total,
    gaps: gaps.map(({ text }) => sentenceOf(reader, text)),
    caveat: sentenceOf(reader, caveat.text),
  };
}

const FOLLOW_UP_WORDS = { open: 'followUpOpen', in_progress: 'followUpInProgress', closed: 'followUpClosed' } as const;

function decisionsInWords({ followUp, expectedUntil }: Pick<Report, 'followUp' | 'expectedUntil'>, reader: Reader) {
  const { say, time } = wordingOf(reader);
  const notes = (followUp?.notes ?? []).map(({ note, at, by, verified }) =>
    say('followUpNote', { note, time: time(at), by: verified ? by : say('unverifiedName', { by }) }),
  );
  return [
    ...(expectedUntil === null ? [] : [say('expectedUntil', { time: time(expectedUntil) })]),
    ...(followUp === null ? [] : [[say(FOLLOW_UP_WORDS[followUp.state]), ...notes].join(say('space'))]),
  ];
}

function whoDidWhatInWords({ organizations, flows, flowMeaning, notes }: WhoDidWhat, { language }: Reader) {
  const words = wordsIn(language);
  return {
    organizations: organizations.map(({ msp, approved, functions }) => ({ msp, approved, functions })),
    flows,
    flowMeaning: words(flowMeaning),
    notes: notes.map(words),
  };
}

function tileInWords({ sentence, unit, meaning, current, previous, problem }: Tile, { language }: Reader) {
  const words = wordsIn(language);
  const caveats = (current?.caveats ?? []).map(words);
  const earlier = (previous?.caveats ?? [])
    .map(words)
    .filter((caveat) => !caveats.includes(caveat))
    .map((caveat) => renderIn(language, DASHBOARD_TEXTS.previousCaveat({ caveat })));
  return {
    sentence: words(sentence),
    unit: words(unit),
    current: current && figureInWords(current, language),
    previous: previous && figureInWords(previous, language),
    notes: problem === null ? [...caveats, ...earlier, words(meaning)] : [words(problem)],
  };
}

function figureInWords({ question, value, caveats }: TileFigure, language: Language) {
  const isCertain = caveats.length === 0;
  const none = isCertain && value === '' ? DASHBOARD_TEXTS.noValue() : DASHBOARD_TEXTS.unknownValue();
  const text = value ? figureText(parseDecimal(value) === null ? value : formatDecimal(value), isCertain) : none;
  return { shown: renderIn(language, text), path: questionPath(question) };
}
