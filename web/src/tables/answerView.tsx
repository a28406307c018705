import { Button, Checkbox } from 'antd';
import { Link } from 'react-router';
import type { ListedTable, TableAnswer } from '#ledger/questions/answers.ts';
import { atAnswersBlock } from '#ledger/questions/drillDown.ts';
import { isGrouped, type Question, tablesOf, withTables } from '#ledger/questions/question.ts';
import { answerCaveats, questionText, rowText } from '#ledger/questions/questionText.ts';
import { questionPath } from '#trace/pagePaths.ts';
import { addressOf } from '../shared/api/client.ts';
import { useGivenNames } from '../shared/contents/useGivenNames.ts';
import { userText } from '../shared/model/userText.ts';
import { NamedText } from '../shared/names/namedText.tsx';
import { PendingPart, QueryError } from '../shared/parts/inlineError.tsx';
import { usePutAddress } from '../shared/parts/usePutAddress.ts';
import { AlertButton } from './alertButton.tsx';
import { AnswerTable } from './answerTable.tsx';
import { worded } from './labels.ts';
import type { QuickStep } from './quickSteps.ts';
import { SaveButton } from './savedQuestions.tsx';
import { StartingPoints } from './startingPoints.tsx';
import { listedAs } from './tableIdentity.ts';
import { PAGE, useEarlierValues } from './tableQueries.ts';
import { tablesTexts } from './texts.ts';
import type { useAskedAnswer } from './useAskedAnswer.ts';

/** The question in words, and its answer. An earlier answer never stays under a new question, where it would be misread. */
export function AnswerView({
  question,
  asked: { query, offset, isLatest, isLive, settled },
  tables,
  onStep,
}: {
  readonly question: Question;
  readonly asked: ReturnType<typeof useAskedAnswer>;
  readonly tables: readonly ListedTable[];
  readonly onStep: (step: QuickStep) => void;
}) {
  const text = tablesTexts.useText();
  const put = usePutAddress('push');
  // An address can have the name that a table had before its saved definition was removed.
  const { shown } = useGivenNames(
    withTables(question, (table, n) => {
      const own = tablesOf(settled)[n]!;
      return { ...table, select: own.select, name: (listedAs(tables, own)?.table ?? table).name };
    }),
  );
  const { data: answer } = query;
  const count = Math.max(answer?.count ?? 0, answer?.other?.count ?? 0);
  const answered = answer === undefined ? question : atAnswersBlock(answer.question, answer.blocks);
  const turnTo = (first: number) => put({ question: JSON.stringify(answered), offset: String(first) });
  return (
    <section className="panel answer" aria-label={text('answer')}>
      <div className="pad stack">
        <div className="header-line">
          <h2 aria-live="polite">
            <NamedText text={worded(questionText(shown))} />
          </h2>
          <SaveButton question={question} settled={settled} />
          <AlertButton question={settled} />
          <Button href={addressOf('exportQuery', { question: JSON.stringify(settled) })} download>
            {text('csv')}
          </Button>
        </div>
        <p className="muted">
          {worded(rowText(shown))}{' '}
          {answer?.blocks
            .map(({ channel, block }) => text('afterBlock', { channel: userText(channel), block: String(block) }))
            .join(' ')}{' '}
          {isLatest && (
            <Checkbox checked={isLive} onChange={({ target }) => put({ live: target.checked ? 'true' : null })}>
              {text('live')}
            </Checkbox>
          )}
        </p>
        {answer !== undefined && answer.count > 0 && !isGrouped(question) && question.undecided !== true && (
          <StartingPoints question={settled} answer={answer} listed={listedAs(tables, settled.from)} onStep={onStep} />
        )}
        {question.undecided === true && (
          <p>
            <Link to={questionPath({ ...settled, undecided: undefined })}>{text('toAnswer')}</Link>
          </p>
        )}
        {answer === undefined ? (
          <PendingPart query={query} paragraph={{ rows: 4, width: '100%' }} />
        ) : (
          <QueryError query={query} />
        )}
      </div>
      {answer !== undefined && (
        <Result
          question={answered}
          answer={answer}
          offset={offset}
          otherRows={answer.other?.rows}
          onStep={question.undecided === true ? undefined : onStep}
        />
      )}
      {answer?.other !== undefined && (
        <Result
          question={{ ...answered, from: { ...answered.from, of: answer.other.of } }}
          answer={{ ...answer.other, columns: answer.columns }}
          offset={offset}
          otherRows={answer.rows}
        />
      )}
      {(offset > 0 || count > PAGE) && (
        <div className="pages">
          <Button disabled={offset === 0} onClick={() => turnTo(Math.max(0, offset - PAGE))}>
            {text('previous')}
          </Button>
          <Button disabled={offset + PAGE >= count} onClick={() => turnTo(offset + PAGE)}>
            {text('next')}
          </Button>
          {offset < count && (
            <span className="muted">{text('shown', { first: offset + 1, last: Math.min(count, offset + PAGE) })}</span>
          )}
        </div>
      )}
    </section>
  );
}

function Result({
  question,
  answer,
  offset,
  otherRows,
  onStep,
}: {
  readonly question: Question;
  readonly answer: TableAnswer;
  readonly offset: number;
  readonly otherRows: TableAnswer['rows'] | undefined;
  readonly onStep?: ((step: QuickStep) => void) | undefined;
}) {
  const text = tablesTexts.useText();
  const { columns, rows, count, cannotTell, undecidedGroups, omissions } = answer;
  const earlier = useEarlierValues(question, answer, offset);
  const isUndecided = question.undecided === true;
  const caveats = answerCaveats({ ...answer, question }).map(worded);
  const isExact = omissions.length + cannotTell + undecidedGroups === 0;
  const hasGroups = isGrouped(question) && rows.every(({ txId }) => txId === undefined);
  return (
    <div className="answer-result">
      <div className="pad stack">
        {otherRows !== undefined && <h3>{text(question.from.of === 'records' ? 'over_records' : 'over_versions')}</h3>}
        {caveats.length > 0 && (
          <ul className="answer-caveats">
            {caveats.map((caveat) => (
              <li key={caveat}>{caveat}</li>
            ))}
            {!isUndecided && cannotTell > 0 && (
              <li>
                <Link to={questionPath({ ...question, having: undefined, undecided: true })}>
                  {text('showUndecided', { count: cannotTell })}
                </Link>
              </li>
            )}
            {!isUndecided && undecidedGroups > 0 && (
              <li>
                <Link to={questionPath({ ...question, undecided: true })}>
                  {text('showUndecidedGroups', { count: undecidedGroups })}
                </Link>
              </li>
            )}
          </ul>
        )}
        {count === 0 && isExact && !isUndecided && <output>{text('none')}</output>}
        {count > 0 && (!hasGroups || question.groupBy !== undefined) && (
          <output>{text(hasGroups ? 'groupCount' : 'rowCount', { count })}</output>
        )}
      </div>
      {rows.length > 0 && (
        <AnswerTable
          question={question}
          columns={columns}
          rows={rows}
          otherRows={otherRows ?? []}
          earlier={earlier}
          onStep={onStep}
        />
      )}
    </div>
  );
}
