import { inIso, periodBefore, periodOf } from '#diagnosis/report/period.ts';
import { isGrouped, type Question } from '#ledger/questions/question.ts';
import { answerCaveats, columnText, questionText } from '#ledger/questions/questionText.ts';
import { messageOf } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { verbatim } from '#trace/texts/phrases.ts';
import type { Text } from '#trace/texts/text.ts';
import { isOnChannel } from '../contents/chaincodeChannel.ts';
import { longPart } from '../http/longPart.ts';
import type { Principal } from '../http/principal.ts';
import { ApiProblem } from '../http/problems.ts';
import { type QuestionContext, summariseQuestion } from '../questions/askTables.ts';
import type { RulesContext } from '../rules/ownRules.ts';
import { questionsOf, settledEntry } from '../savedQuestions/savedQuestions.ts';
import { withGivenNames } from '../savedTables/namesInQuestion.ts';
import type { DashboardPeriod, Tile, TileFigure, Tiles } from './schemas.ts';

const TEXTS = defineTexts('tiles', {
  rows: ['rows', '行'],
  groups: ['groups', '组'],
  state: ['The records as they were at the end of each period.', '各期期末时的记录。'],
  period: [
    'Only what happened within each period, by the signers’ clocks.',
    '仅统计各期内发生的内容，以签名者的时钟为准。',
  ],
  fixed: ['The question names its own moment, so the period does not apply.', '该问题自带时间点，因此不受期间影响。'],
  failed: ['This question cannot be answered now.', '目前无法回答此问题。'],
});

export type TilesContext = QuestionContext & RulesContext;

export interface TilesRequest extends DashboardPeriod {
  /** Decides whether the period is a month, and so which period came before. Defaults to UTC. */
  readonly timeZone?: string | undefined;
  /** Only this saved question. */
  readonly id?: string | undefined;
  readonly isExport?: boolean;
}

/**
 * The account's saved questions, each answered for a period and for the one before. The page, the report and the command share it.
 * @throws ApiProblem `forbidden` without the right to see contents
 */
export async function readTiles(context: TilesContext, principal: Principal, request: TilesRequest): Promise<Tiles> {
  const { from, to, channel, timeZone = 'UTC', id, isExport = false } = request;
  context.contents.require();
  const before = periodBefore(periodOf(request), timeZone);
  const previous = inIso({ from: Math.max(0, before.from), to: before.to });
  const saved = await questionsOf(context.rules.journal, principal);
  const items: Tile[] = [];
  for (const one of saved.filter((entry) => !entry.isRemoved && (id ?? entry.id) === entry.id)) {
    if (channel !== undefined && !(await isOnChannel(context.store, one.question.from, channel))) {
      continue;
    }
    const question = await settledEntry(context, principal, one);
    const kind = kindOf(question);
    const periods = kind === 'fixed' ? [{ from, to }] : [{ from, to }, previous];
    const questions = periods.map((period) => limitedTo(question, period));
    context.contents.noteShown();
    items.push({
      id: one.id,
      sentence: messageOf(questionText(await withGivenNames(context.store, question))),
      unit: messageOf(unitOf(question)),
      kind,
      meaning: messageOf(TEXTS[kind]()),
      ...(await figuresOfTile.ask({ questions, isExport }, principal, context)),
    });
  }
  return { previous, items };
}

const kindOf = ({ from, block, time }: Question): Tile['kind'] =>
  (block ?? time) === undefined ? (from.of === 'records' ? 'state' : 'period') : 'fixed';

/** A record exists until it is deleted, so it is counted at a moment. An event, a call or a version happens once, so it has a period. */
function limitedTo(question: Question, { from, to }: DashboardPeriod): Question {
  const within = [
    { column: 'tx.time', is: 'atLeast', value: from },
    { column: 'tx.time', is: 'below', value: to },
  ] as const;
  const limits = {
    fixed: {},
    state: { time: to },
    period: { where: [...(question.where ?? []), ...within] },
  };
  return { ...question, ...limits[kindOf(question)] };
}

/** The total of a question that has totals and no groups. Any other question is summed up by the number of its rows or groups. */
const totalOf = ({ groupBy = [], totals = [], undecided }: Question) =>
  groupBy.length === 0 && undecided !== true ? totals[0] : undefined;

function unitOf(question: Question): Text {
  const total = totalOf(question);
  const hasGroups = isGrouped(question) && question.undecided !== true;
  return total === undefined ? TEXTS[hasGroups ? 'groups' : 'rows']() : columnText(total.as);
}

interface Asked {
  readonly questions: readonly Question[];
  readonly isExport: boolean;
}

/** One question without an answer, such as one about a deleted table, does not fail the other tiles. */
const figuresOfTile = longPart({
  id: 'figuresOfTile',
  long: { reads: 'ledger', module: import.meta.url },
  async read(
    { questions, isExport }: Asked,
    context: QuestionContext,
    principal: Principal,
  ): Promise<Pick<Tile, 'current' | 'previous' | 'problem'>> {
    const figures: TileFigure[] = [];
    try {
      for (const question of questions) {
        figures.push(await figureOf(context, principal, question, isExport));
      }
    } catch (error) {
      if (!(error instanceof ApiProblem) || !['invalid_request', 'chaincode_not_found'].includes(error.code)) {
        throw error;
      }
      const { detail = TEXTS.failed() } = error.details;
      return { current: null, previous: null, problem: messageOf(verbatim(detail)) };
    }
    return { current: figures[0]!, previous: figures[1] ?? null, problem: null };
  },
});

async function figureOf(
  context: QuestionContext,
  principal: Principal,
  question: Question,
  isExport: boolean,
): Promise<TileFigure> {
  const answer = await summariseQuestion(context, principal, question, isExport);
  const { rows, count, cannotTell, undecidedGroups, omissions } = answer;
  const hasTotal = totalOf(question) !== undefined;
  return {
    question,
    value: hasTotal ? (rows[0] === undefined ? '' : (rows[0].cells[0] ?? null)) : String(count),
    isPartial: hasTotal && rows[0]?.partial?.includes(0) === true,
    undecided: cannotTell + undecidedGroups,
    omissions,
    caveats: answerCaveats({ ...answer, question }).map(messageOf),
  };
}
