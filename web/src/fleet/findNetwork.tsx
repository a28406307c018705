import { Input } from 'antd';
import { useSearchParams } from 'react-router';
import { userText } from '../shared/model/userText.ts';
import { NetworkMatches, useNetworkSearch } from '../shared/fleet/elsewhere.tsx';
import { networkTitle } from '../shared/fleet/networkTitle.ts';
import { InlineError } from '../shared/parts/inlineError.tsx';
import { PlainForm } from '../shared/parts/plainForm.tsx';
import { usePutAddress } from '../shared/parts/usePutAddress.ts';
import { networkTexts } from './texts.ts';

/** Says which network has a transaction, an organisation or an identity. */
export function FindNetwork() {
  const text = networkTexts.useText();
  const [params] = useSearchParams();
  const put = usePutAddress('push');
  const wanted = params.get('find')?.trim() ?? '';
  return (
    <div className="panel pad find-network">
      <search>
        <PlainForm onSubmit={(field) => put({ find: field('find') })}>
          <label htmlFor="find-network">{text('find')}</label>
          <Input
            key={wanted}
            id="find-network"
            type="search"
            name="find"
            defaultValue={wanted}
            placeholder={text('findHint')}
            maxLength={249}
            autoComplete="off"
          />
        </PlainForm>
      </search>
      {wanted !== '' && <Found wanted={wanted} />}
    </div>
  );
}

function Found({ wanted }: { readonly wanted: string }) {
  const text = networkTexts.useText();
  const { data, error, refetch } = useNetworkSearch(wanted);
  if (wanted.length < 2) {
    return <p aria-live="polite">{text('tooShort')}</p>;
  }
  if (data === undefined) {
    return error === null ? null : <InlineError error={error} onRetry={() => void refetch()} />;
  }
  const { items, unanswered } = data;
  return (
    <div aria-live="polite">
      {items.length === 0 ? (
        <p>{text(unanswered.length === 0 ? 'notFound' : 'notFoundYet', { text: userText(wanted) })}</p>
      ) : (
        <dl className="found-networks">
          {items.map((found) => (
            <div key={found.path}>
              <dt>{networkTitle(found)}</dt>
              <dd>
                <NetworkMatches found={found} />
              </dd>
            </div>
          ))}
        </dl>
      )}
      {unanswered.length > 0 && (
        <p className="warn-text">
          {text('notSearched')} {unanswered.map((one) => networkTitle(one)).join(', ')}
        </p>
      )}
    </div>
  );
}
