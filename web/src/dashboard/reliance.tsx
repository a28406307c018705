import { Link } from 'react-router';
import { ANSWER_WORDS } from '#diagnosis/report/dashboardTexts.ts';
import { threeQuestions } from '#diagnosis/report/threeQuestions.ts';
import type { Answer, Fact } from '../../../server/dashboard/schemas.ts';
import { formatCount } from '../shared/model/countWords.ts';
import { Figure } from '../shared/parts/figure.tsx';
import { PendingPart } from '../shared/parts/inlineError.tsx';
import { type Period, useReliance } from './dashboardQueries.ts';
import { worded } from './model/worded.ts';
import { dashboardTexts } from './texts.ts';

const SYMBOLS: Readonly<Record<Answer, string>> = { yes: '✔', no: '✘', unknown: '?' };

export function Reliance({ period }: { readonly period: Period }) {
  const text = dashboardTexts.useText();
  const query = useReliance(period);
  // An earlier verdict must not stay on the page as if it still held.
  const data = query.isError ? undefined : query.data;
  return (
    <section className="panel reliance" aria-label={text('reliance')} data-answer={data?.verdict.answer}>
      <header>
        {data && (
          <span className="reliance-symbol" aria-hidden>
            {SYMBOLS[data.verdict.answer]}
          </span>
        )}
        <div>
          <h2>{text('reliance')}</h2>
          {data && <p className="reliance-verdict">{worded(data.verdict)}</p>}
        </div>
        {data && (
          <Figure {...data.transactions}>
            {text('recorded', { count: data.transactions.count, number: formatCount(data.transactions.count) })}
          </Figure>
        )}
      </header>
      {data === undefined ? (
        <div className="pad">
          <PendingPart query={query} paragraph={{ rows: 4 }} />
        </div>
      ) : (
        <ul className="reliance-answers">
          {threeQuestions(data.answers).map(({ topic, question, answer, facts }) => (
            <li key={topic} data-topic={topic} data-answer={answer}>
              <h3>{worded(question)}</h3>
              <p className="reliance-answer">
                <span aria-hidden>{SYMBOLS[answer]}</span> {text(ANSWER_WORDS[answer])}
              </p>
              <ul className="reliance-facts">
                {facts.map((fact) => (
                  <li key={fact.message} data-answer={fact.answer ?? 'note'}>
                    <FactText fact={fact} />
                  </li>
                ))}
              </ul>
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}

function FactText({ fact }: { readonly fact: Fact }) {
  if (fact.transactions !== undefined) {
    return <Figure {...fact.transactions}>{worded(fact)}</Figure>;
  }
  return fact.path === undefined ? worded(fact) : <Link to={fact.path}>{worded(fact)}</Link>;
}
