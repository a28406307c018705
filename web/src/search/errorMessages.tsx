import { useApi } from '../shared/api/useApi.ts';
import { parseQuery } from '../shared/model/parseQuery.ts';
import { formatDateTime } from '../shared/model/time.ts';
import { TraceLink } from '../shared/parts/transactionCells.tsx';
import { searchTexts } from './texts.ts';
import { NamedText } from '../shared/names/namedText.tsx';

const MIN_TEXT_LENGTH = 4;
const MAX_TEXT_LENGTH = 512;

/** Transactions whose error message contains the text. The search itself covers only names and codes. */
export function ErrorMessages({ text }: { readonly text: string }) {
  const words = searchTexts.useText();
  const { text: wanted = '', ...filters } = parseQuery(text).filter;
  const isAsked =
    wanted.length >= MIN_TEXT_LENGTH && wanted.length <= MAX_TEXT_LENGTH && Object.keys(filters).length === 0;
  const { data } = useApi(['errorMessages', wanted], 'searchErrorMessages', { text: wanted }, { enabled: isAsked });
  if (data === undefined || data.searched === 0) {
    return null;
  }
  if (data.items.length === 0) {
    return <p>{words('noMessages', { count: data.searched })}</p>;
  }
  return (
    <section className="error-messages">
      <h3>{words('messages')}</h3>
      <ul>
        {data.items.map(({ trace: { channel, txId, startedAt }, message }) => (
          <li key={`${channel} ${txId}`}>
            <TraceLink of={{ channel, txId }} />{' '}
            {startedAt !== null && <span className="muted">{formatDateTime(startedAt)}</span>}{' '}
            <NamedText text={message} />
          </li>
        ))}
      </ul>
    </section>
  );
}
