import { Button } from 'antd';
import { Link } from 'react-router';
import { tracePath } from '../shared/api/client.ts';
import { useNewest } from '../shared/api/recorded.ts';
import { shortTxId } from '../shared/model/names.ts';
import { apiQuery, parseQuery } from '../shared/model/parseQuery.ts';
import { searchPath } from '../shared/model/paths.ts';
import { QUERY_KEYS, tokenValue, unknownKeys, withToken } from '../shared/model/query.ts';
import { formatMinute, isoOf } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { Elsewhere } from '../shared/fleet/elsewhere.tsx';
import { wantedName } from '../shared/fleet/wantedName.ts';
import { Notice } from '../shared/parts/states.tsx';
import { Suggestion } from './suggestion.tsx';
import { ErrorMessages } from './errorMessages.tsx';
import { readPasted } from '../shared/model/pasted.ts';
import { searchTexts } from './texts.ts';

interface Props {
  readonly text: string;
  /** The text may be an error message, but the catalogue of causes does not know it. */
  readonly isUnknownError: boolean;
  readonly onShowAll: () => void;
}

/** Says why nothing may have been found, and what to do. */
export function NothingFound({ text, isUnknownError, onShowAll }: Props) {
  const words = searchTexts.useText();
  const [txId, ...others] = readPasted(text).txIds;
  const [word] = unknownKeys(text);
  return (
    <Notice symbol="∅" title={words('none')}>
      {word !== undefined && (
        <p role="alert">
          {words('notFilter', { word: userText(word), keys: QUERY_KEYS.map((key) => `${key}:`).join(' ') })}
        </p>
      )}
      <Suggestion text={text} />
      {isUnknownError && <p>{words('notKnownError')}</p>}
      <ErrorMessages text={text} />
      {txId !== undefined && others.length === 0 ? (
        <p>
          {words('notCollected', { id: shortTxId(txId) })}{' '}
          <Link to={tracePath(undefined, txId)}>{words('openAnyway')}</Link>
        </p>
      ) : (
        <>
          <p>{words('noneHint')}</p>
          {parseQuery(text).filter.text !== undefined && <p>{words('contentsHint')}</p>}
        </>
      )}
      <Elsewhere wanted={txId ?? wantedName(text)} />
      <OutsideRange text={text} />
      <Button onClick={onShowAll}>{words('showAll')}</Button>
    </Notice>
  );
}

/** Says when the newest matching transaction was, because in a recording the last hour is empty. */
function OutsideRange({ text }: { readonly text: string }) {
  const words = searchTexts.useText();
  const hasRange = ['since', 'until'].some((key) => tokenValue(text, key) !== undefined);
  const anyTime = withToken(withToken(text, 'since', null), 'until', null);
  // Pass 0 as the current time, because a query without a time range does not depend on it.
  const { data: newest } = useNewest(hasRange ? apiQuery(parseQuery(anyTime), 0) : null);
  return newest == null ? null : (
    <p>
      {words('outsideRange', { time: formatMinute(isoOf(newest)) })}{' '}
      <Link to={searchPath(anyTime)}>{words('anyTimeInstead')}</Link>
    </p>
  );
}
