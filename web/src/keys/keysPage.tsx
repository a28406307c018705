import { Button, Checkbox, Input, Select, Skeleton } from 'antd';
import { useSearchParams } from 'react-router';
import { useChannels } from '../shared/api/channels.ts';
import { useKeys } from '../shared/api/keys.ts';
import { userText } from '../shared/model/userText.ts';
import { QueryError } from '../shared/parts/inlineError.tsx';
import { ErrorNotice, Notice } from '../shared/parts/states.tsx';
import { usePageTitle } from '../shared/parts/usePageTitle.ts';
import { usePutAddress } from '../shared/parts/usePutAddress.ts';
import { PartialNote } from '../shared/session/partialNote.tsx';
import { KeyTable } from './keyTable.tsx';
import { PrivateKeyFinder } from './privateKeyFinder.tsx';
import { keyTexts } from './texts.ts';
import './keys.css';

const PAGE = 100;

/** `/keys?prefix=…&channel=…&namespace=…`: the keys that were written. */
export function KeysPage() {
  const text = keyTexts.useText();
  const [params] = useSearchParams();
  const put = usePutAddress();
  const prefix = params.get('prefix') ?? '';
  const [channel, chaincode] = [params.get('channel') || undefined, params.get('namespace') || undefined];
  const withSystem = params.get('system') === 'true';
  const system = withSystem || chaincode !== undefined;
  // Policies cost further lookups, so they are shown only for the keys of one chaincode.
  const keys = useKeys(
    { prefix, channel, chaincode, system, policies: chaincode === undefined ? undefined : true },
    PAGE,
  );
  const channels = useChannels().data?.items.filter(({ height }) => height > 0) ?? [];
  usePageTitle(text('listTitle'));
  return (
    <div className="stack keys-page">
      <section className="panel pad stack key-head">
        <div className="header-line">
          <h1>{text('keys')}</h1>
          <Input.Search
            key={prefix}
            className="key-search"
            defaultValue={prefix}
            maxLength={200}
            spellCheck={false}
            aria-label={text('prefix')}
            placeholder={text('prefixHint')}
            enterButton={text('find')}
            onSearch={(typed) => put({ prefix: typed.replace(/\*$/, '') || null })}
          />
          <Input
            key={`chaincode ${chaincode}`}
            className="key-scope"
            defaultValue={chaincode}
            maxLength={200}
            aria-label={text('chaincode')}
            placeholder={text('allChaincodes')}
            onPressEnter={({ currentTarget }) => put({ namespace: currentTarget.value.trim() || null })}
            onBlur={({ currentTarget }) => put({ namespace: currentTarget.value.trim() || null })}
          />
          {(channels.length > 1 || channel !== undefined) && (
            <Select
              className="key-scope"
              aria-label={text('channel')}
              value={channel ?? ''}
              options={[
                { value: '', label: text('allChannels') },
                ...channels.map((one) => ({ value: one.channel, label: userText(one.channel) })),
              ]}
              onChange={(next) => put({ channel: next || null })}
            />
          )}
          {chaincode === undefined && (
            <Checkbox checked={withSystem} onChange={({ target }) => put({ system: target.checked ? 'true' : null })}>
              {text('system')}
            </Checkbox>
          )}
        </div>
        <PartialNote />
      </section>
      <PrivateKeyFinder scope={{ channel, chaincode }} />
      {keys.isPending && (
        <Skeleton active className="panel pad" title={false} paragraph={{ rows: 10, width: '100%' }} />
      )}
      {keys.isError && keys.data === undefined && (
        <ErrorNotice error={keys.error} onRetry={() => void keys.refetch()} />
      )}
      {keys.data?.length === 0 && (
        <Notice symbol="∅" title={text('noKeys')}>
          <p>{text('noKeysWhy')}</p>
        </Notice>
      )}
      {keys.data !== undefined && keys.data.length > 0 && (
        <section className="panel" aria-label={text('keys')}>
          <KeyTable keys={keys.data} />
          <QueryError query={keys} />
          {keys.hasNextPage && (
            <div className="pages">
              <Button loading={keys.isFetchingNextPage} onClick={() => void keys.fetchNextPage()}>
                {text('moreKeys')}
              </Button>
            </div>
          )}
        </section>
      )}
    </div>
  );
}
