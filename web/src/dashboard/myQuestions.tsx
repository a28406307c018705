import { Link } from 'react-router';
import { periodOf } from '#diagnosis/report/period.ts';
import type { Question } from '#ledger/questions/question.ts';
import { questionText } from '#ledger/questions/questionText.ts';
import { formatDecimal, parseDecimal } from '#ledger/tables/decimal.ts';
import { questionPath } from '#trace/pagePaths.ts';
import { messageOf } from '#trace/texts/render.ts';
import type { Tile, TileFigure } from '../../../server/dashboard/schemas.ts';
import { useSavedQuestions } from '../shared/api/savedQuestions.ts';
import { useGivenNames } from '../shared/contents/useGivenNames.ts';
import { formatCount } from '../shared/model/countWords.ts';
import { userText } from '../shared/model/userText.ts';
import { Doubts } from '../shared/parts/doubts.tsx';
import { PendingPart, QueryError } from '../shared/parts/inlineError.tsx';
import { windowWords } from '../shared/range/ownRange.ts';
import { useSession } from '../shared/session/useSession.ts';
import { type Period, useTile } from './dashboardQueries.ts';
import { worded } from './model/worded.ts';
import { dashboardTexts } from './texts.ts';

const { text } = dashboardTexts;

export function MyQuestions({ period }: { readonly period: Period }) {
  const isAllowed = useSession().data?.contents === true;
  return (
    <section className="panel dashboard-part" aria-label={text('questions')}>
      <h2>{text('questions')}</h2>
      {isAllowed ? <Tiles period={period} /> : <p className="muted">{text('noRight')}</p>}
    </section>
  );
}

function Tiles({ period }: { readonly period: Period }) {
  const query = useSavedQuestions();
  if (query.data === undefined) {
    return <PendingPart query={query} />;
  }
  if (query.data.items.length === 0) {
    return (
      <div className="no-questions">
        <p>{text('noQuestions')}</p>
        <ol>
          <li>{dashboardTexts.rich('stepOpen', { link: <Link to={questionPath()} /> })}</li>
          <li>{text('stepAsk')}</li>
          <li>{text('stepSave')}</li>
        </ol>
      </div>
    );
  }
  return (
    <ul className="question-tiles">
      {query.data.items.map(({ id, question }) => (
        <QuestionTile key={id} id={id} question={question} period={period} />
      ))}
    </ul>
  );
}

/** Each tile makes its own request, so that a slow question holds up nothing else. */
function QuestionTile({
  id,
  question,
  period,
}: {
  readonly id: string;
  readonly question: Question;
  readonly period: Period;
}) {
  const query = useTile(period, id);
  const { shown } = useGivenNames(question);
  const tile = query.data?.items[0];
  return (
    <li>
      <h3>
        <Link to={questionPath(question)}>{worded(messageOf(questionText(shown)))}</Link>
      </h3>
      {query.data === undefined ? <PendingPart query={query} paragraph={{ rows: 2 }} /> : <QueryError query={query} />}
      {query.data && tile && <TileAnswer tile={tile} before={query.data.previous} />}
    </li>
  );
}

function TileAnswer({ tile, before }: { readonly tile: Tile; readonly before: Period }) {
  const { current, previous, problem, unit, meaning } = tile;
  if (current === null) {
    return <p className="warn-text">{problem && worded(problem)}</p>;
  }
  const caveats = current.caveats.map(worded);
  const earlier = (previous?.caveats ?? []).map(worded).filter((caveat) => !caveats.includes(caveat));
  return (
    <>
      <p className="tile-current">
        <Value figure={current} /> <span className="muted">{worded(unit)}</span> <Doubt figure={current} />
      </p>
      {previous && (
        <p className="tile-previous">
          {text('previousPeriod')} <Value figure={previous} /> <Doubt figure={previous} />{' '}
          <small className="muted">{windowWords(periodOf(before), 0)}</small>
        </p>
      )}
      <small className="muted">{worded(meaning)}</small>
      <Doubts items={[...caveats, ...earlier.map((caveat) => text('previousCaveat', { caveat }))]} />
    </>
  );
}

function Value({ figure: { question, value } }: { readonly figure: TileFigure }) {
  const shown =
    value === null
      ? text('unknownValue')
      : value === ''
        ? text('noValue')
        : parseDecimal(value) === null
          ? userText(value)
          : formatDecimal(value);
  return <Link to={questionPath(question)}>{shown}</Link>;
}

/** It stands beside the figure, so that an uncertain 0 never reads as a clearance. */
function Doubt({ figure: { undecided, caveats } }: { readonly figure: TileFigure }) {
  const words = undecided > 0 ? text('undecided', { number: formatCount(undecided) }) : text('uncertain');
  return caveats.length > 0 && <span className="tile-doubt">{words}</span>;
}
