import { Link, useSearchParams } from 'react-router';
import type { Question } from '#ledger/questions/question.ts';
import { questionText } from '#ledger/questions/questionText.ts';
import { omissionText } from '#ledger/tables/omissionText.ts';
import { questionPath } from '#trace/pagePaths.ts';
import { ContentsHint } from '../../shared/contents/contentsHint.tsx';
import { Omissions } from '../../shared/contents/omissions.tsx';
import { useGivenNames } from '../../shared/contents/useGivenNames.ts';
import { useWording } from '../../shared/i18n/i18n.ts';
import { formatCount } from '../../shared/model/countWords.ts';
import { userText } from '../../shared/model/userText.ts';
import { NamedText } from '../../shared/names/namedText.tsx';
import { PendingPart, QueryError } from '../../shared/parts/inlineError.tsx';
import { Redirect } from '../../shared/parts/redirect.tsx';
import { worded } from '../labels.ts';
import { isIndexing } from '../tableQueries.ts';
import { formerTexts } from './texts.ts';
import { countOf, isExact } from './translation.ts';
import { useTranslation } from './useTranslation.ts';

interface Props {
  readonly address: string;
}

/** Opens the question that stands for an address of the state, of changes, of sums or of events. Several tables are listed. */
export function FormerAddress({ address }: Props) {
  const text = formerTexts.useText();
  const tz = useSearchParams()[0].get('tz');
  const query = useTranslation(address);
  const { data: translation } = query;
  if (translation === undefined) {
    return <PendingPart query={query} />;
  }
  if (translation === null) {
    return <ContentsHint reason="not_stored" />;
  }
  const { offers, omissions, unit } = translation;
  const kept = new URLSearchParams({ ...(!isExact(translation) && { former: address }), ...(tz && { tz }) });
  const pathOf = (question: Question) => [questionPath(question), String(kept)].filter(Boolean).join('&');
  if (offers.length === 1 && !isIndexing(translation)) {
    return <Redirect to={pathOf(offers[0]!.question)} />;
  }
  return (
    <>
      {isExact(translation) ? <Omissions items={omissions} /> : <Differences address={address} />}
      <p>{text(offers.length === 0 ? 'none' : 'several')}</p>
      {offers.length === 0 && omissions.some(({ kind }) => kind === 'contents') && <ContentsHint reason="not_stored" />}
      <ul className="former-offers">
        {offers.map(({ question, count }) => (
          <li key={JSON.stringify(question.from)}>
            <Link to={pathOf(question)}>
              <Sentence question={question} />
            </Link>{' '}
            {count !== null && <span className="muted">{text(`count_${unit}`, { count })}</span>}
          </li>
        ))}
      </ul>
    </>
  );
}

const Sentence = ({ question }: { readonly question: Question }) => (
  <NamedText text={worded(questionText(useGivenNames(question).shown))} isPassive />
);

/** Says how the questions differ from the address that led to them. Its heading is there before any answer is. */
export function Differences({ address }: Props) {
  const text = formerTexts.useText();
  const { language } = useWording();
  const query = useTranslation(address);
  const { data: translation } = query;
  return (
    <div className="answer-caveats former-differences" role="note">
      <b>{text('inexact')}</b>
      <QueryError query={query} />
      {translation && (
        <ul>
          {translation.dropped.length > 0 && (
            <li>{text('dropped', { parts: userText(translation.dropped.join('; ')) })}</li>
          )}
          {countOf(translation) !== translation.expected && (
            <li>
              {text(translation.unit, {
                expected: formatCount(translation.expected),
                count: formatCount(countOf(translation)),
              })}
            </li>
          )}
          {translation.hasOtherClock === true && <li>{text('clock')}</li>}
          {translation.omissions.map((one) => (
            <li key={one.kind}>{text('omission', { reason: omissionText(one)[language] })}</li>
          ))}
          <li>
            <a href={translation.csv} download>
              {text('csv')}
            </a>
          </li>
        </ul>
      )}
    </div>
  );
}
