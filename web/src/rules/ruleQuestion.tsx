import '../shared/model/withoutEval.ts';
import { Alert } from 'antd';
import { Link } from 'react-router';
import { tryParseJson } from '#base/json.ts';
import { atAnswersBlock } from '#ledger/questions/drillDown.ts';
import { Question } from '#ledger/questions/question.ts';
import { columnText, questionText } from '#ledger/questions/questionText.ts';
import { questionPath } from '#trace/pagePaths.ts';
import { renderIn } from '#trace/texts/render.ts';
import type { Text } from '#trace/texts/text.ts';
import type { RuleFinding, RuleOutcome } from '../shared/api/rules.ts';
import { useGivenNames } from '../shared/contents/useGivenNames.ts';
import { currentLanguage } from '../shared/i18n/i18n.ts';
import { userText } from '../shared/model/userText.ts';
import { NamedText } from '../shared/names/namedText.tsx';
import { TraceLink } from '../shared/parts/transactionCells.tsx';
import { questionRuleTexts } from './questionTexts.ts';

type Answer = NonNullable<RuleOutcome['answer']>;

const worded = (text: Text): string => userText(renderIn(currentLanguage(), text));

/** The question in an address as a rule takes it. The page Tables pins a question to a block whenever somebody opens a figure's rows. */
export function ruleQuestionOf(written: string): { readonly question: Question; readonly wasPinned: boolean } | null {
  const { data } = Question.safeParse(tryParseJson(written));
  if (data === undefined) {
    return null;
  }
  const { block, time, undecided, ...question } = data;
  return { question, wasPinned: (block ?? time) !== undefined || undecided === true };
}

export function RuleQuestion({ question }: { readonly question: Question }) {
  const { shown } = useGivenNames(question);
  return (
    <p>
      {questionRuleTexts.useText()('eachRow')} <Link to={questionPath(question)}>{worded(questionText(shown))}</Link>
    </p>
  );
}

/** The size of the latest answer, and what FTL could not judge in it. */
export function AnswerFacts({ question, answer }: { readonly question: Question; readonly answer: Answer }) {
  const text = questionRuleTexts.useText();
  const { count, earlier, blocks, cannotTell, undecidedGroups, isRemembered } = answer;
  const undecided = (words: string, asked: Question) => (
    <Alert
      type="warning"
      title={
        <p>
          {words} <Link to={questionPath({ ...asked, undecided: true })}>{text('showThem')}</Link>
        </p>
      }
    />
  );
  return (
    <>
      <p>
        {text('answer', { count, earlier })}{' '}
        {blocks
          .map(({ channel, block }) => text('afterBlock', { channel: userText(channel), block: String(block) }))
          .join(' ')}
      </p>
      {cannotTell > 0 && undecided(text('cannotTell', { count: cannotTell }), { ...question, having: undefined })}
      {undecidedGroups > 0 && undecided(text('undecidedGroups', { count: undecidedGroups }), question)}
      {!isRemembered && <Alert type="warning" title={text('notRemembered')} />}
    </>
  );
}

interface RowProps {
  readonly question: Question;
  readonly answer: Answer;
  readonly row: NonNullable<RuleFinding['row']>;
}

/** A row that the answer has gained. FTL stores none of its values, so a row that has left is found through the answer of that time. */
export function GainedRow({ question, answer, row: { state, isEarlier, blocks, cells, txId } }: RowProps) {
  const text = questionRuleTexts.useText();
  const { shownColumn } = useGivenNames(question);
  const named = answer.columns.flatMap(({ column, by }, n) => {
    const cell = cells?.[n] === '' ? text('empty') : (cells?.[n] ?? text('unknownCell'));
    // The row's own transaction is a link.
    return column === 'tx.id' && txId !== undefined
      ? []
      : [`${worded(columnText(shownColumn(column), by))}: ${userText(cell)}`];
  });
  return (
    <p className="rule-facts">
      {state !== 'present' && <span className="muted">{text(state)}</span>}
      {state === 'present' && named.length > 0 && (
        <span>
          <NamedText text={named.join(', ')} />
        </span>
      )}
      {answer.columns.length === 0 && <span>{text('total')}</span>}
      {txId !== undefined && <TraceLink of={{ channel: question.from.channel ?? blocks[0]!.channel, txId }} />}
      {isEarlier && <span className="muted">{text('earlier')}</span>}
      {blocks.length === 1 && <Link to={questionPath(atAnswersBlock(question, blocks))}>{text('answerThen')}</Link>}
    </p>
  );
}
