// Asks a rule's question, and names the rows of its answer, so that a later answer can be compared with it.
import { hash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import type { AnswerRow } from '#ledger/questions/answers.ts';
import { atAnswersBlock } from '#ledger/questions/drillDown.ts';
import { type Column, isGrouped, type Question, type TableName } from '#ledger/questions/question.ts';
import { canonical } from '#ledger/questions/values.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Principal } from '../../http/principal.ts';
import { ApiProblem } from '../../http/problems.ts';
import { answerQuestion, type QuestionContext, settledQuestion } from '../../questions/askTables.ts';
import type { QuestionAnswer } from '../../questions/schemas.ts';

export const MAX_WATCHED_ROWS = 10_000;

const TEXTS = defineTexts('ruleRows', {
  tooMany: [
    'The answer has {count} rows, and a rule watches at most {max}. Add a condition to the question.',
    '答案有 {count} 行，而一条规则最多监视 {max} 行。请为该问题添加条件。',
  ],
});

const IDENTIFYING = {
  records: ['key'],
  versions: ['key', 'tx.id'],
  events: ['tx.id'],
  calls: ['tx.id'],
  invalidCalls: ['tx.id'],
} as const;

export interface Reading
  extends Pick<QuestionAnswer, 'question' | 'blocks' | 'cannotTell' | 'undecidedGroups' | 'omissions'> {
  /** The columns that tell the rows apart. */
  readonly columns: readonly Pick<QuestionAnswer['columns'][number], 'column' | 'by'>[];
  /** By the hash of their cells in these columns. */
  readonly rows: ReadonlyMap<string, AnswerRow>;
  /** Whether a row that is not among `rows` may be missing only because FTL cannot tell. */
  readonly isInDoubt: (row: string) => boolean;
}

const identifying = ({ of, list }: TableName): string[] => [
  ...IDENTIFYING[of],
  ...(list === undefined ? [] : ['list.position']),
];

const joinedColumns = ({ joins = [] }: Question): Column[] =>
  joins.flatMap(({ as, table, keep }) =>
    keep === 'unmatched' ? [] : identifying(table).map((name): Column => [as, name]),
  );

/** A record stays the same row when its fields change, and so does a group when its totals change. */
function namedRows({ columns, rows }: QuestionAnswer): Map<string, AnswerRow> {
  return new Map(
    rows.map(({ cells: all, txId }) => {
      const cells = all.filter((_, n) => !columns[n]!.isTotal);
      // `12.50` and `12.5` are one group, whichever names it. Unknown keys would all look alike without their transaction.
      const name = cells.map((cell) => (cell === null ? [txId] : txId === undefined ? canonical(cell) : cell));
      return [hash('sha256', JSON.stringify(name), 'base64url').slice(0, 12), { cells, txId }];
    }),
  );
}

/** Waits until the ledger is read to its end, because the rows of unread blocks would later seem new. @throws ApiProblem */
export async function readRows(context: QuestionContext, principal: Principal, written: Question): Promise<Reading> {
  const question = await settledQuestion(context, principal, written);
  const { sort: _sort, ...unsorted } = question;
  const joined = joinedColumns(question);
  const asked = isGrouped(question) ? unsorted : { ...unsorted, show: [...identifying(question.from), ...joined] };
  const ask = (one: Question) => answerQuestion(context, principal, one, { limit: MAX_WATCHED_ROWS, offset: 0 }, true);
  const current = await ask(asked);
  const { blocks, omissions } = current;
  // On a busy network, logs nearly always show a block that is not collected yet. The answer after the last collected block is not in doubt.
  const pinned = atAnswersBlock(asked, blocks);
  const answer = pinned !== asked && omissions.some(({ kind }) => kind === 'blocks') ? await ask(pinned) : current;
  const { count, cannotTell, undecidedGroups } = answer;
  if (count > MAX_WATCHED_ROWS) {
    throw new ApiProblem('invalid_request', { detail: TEXTS.tooMany({ count, max: MAX_WATCHED_ROWS }) });
  }
  // An undecided group, or a row with an undecided match, cannot be named.
  const isNameable = cannotTell > 0 && cannotTell <= MAX_WATCHED_ROWS && !isGrouped(question) && joined.length === 0;
  const undecided = isNameable ? await ask({ ...pinned, undecided: true }) : null;
  const doubtful =
    undecided?.count === cannotTell && isDeepStrictEqual(undecided.blocks, blocks) ? namedRows(undecided) : null;
  return {
    question,
    blocks,
    cannotTell,
    undecidedGroups,
    omissions,
    columns: answer.columns.filter(({ isTotal }) => !isTotal).map(({ column, by }) => ({ column, by })),
    rows: namedRows(answer),
    isInDoubt: (row) => doubtful?.has(row) ?? cannotTell + undecidedGroups > 0,
  };
}
