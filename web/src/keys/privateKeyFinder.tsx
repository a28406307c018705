import { Input } from 'antd';
import { useState } from 'react';
import type { KeySearch } from '../shared/api/keys.ts';
import { usePrivateKeys } from '../shared/api/usePrivateKeys.ts';
import { QueryError } from '../shared/parts/inlineError.tsx';
import { KeyTable } from './keyTable.tsx';
import { keyTexts } from './texts.ts';

/** Finds a private key by its plain name. Unlike other searches, it keeps the text out of the address, and so out of the history. */
export function PrivateKeyFinder({ scope }: { readonly scope: Omit<KeySearch, 'prefix'> }) {
  const text = keyTexts.useText();
  const [typed, setTyped] = useState<string | null>(null);
  const found = usePrivateKeys(typed, scope);
  return (
    <section className="panel" aria-label={text('privateKeys')}>
      <div className="header-line pad">
        <h2>{text('privateKeys')}</h2>
        <Input.Search
          className="key-search"
          spellCheck={false}
          autoComplete="off"
          aria-label={text('privateKey')}
          placeholder={text('privateKeyHint')}
          enterButton={text('lookUp')}
          loading={found.isLoading}
          onSearch={(key) => setTyped(key || null)}
        />
      </div>
      {found.data?.length === 0 && <output className="pad muted key-nothing">{text('noPrivateKey')}</output>}
      {found.data !== undefined && found.data.length > 0 && <KeyTable keys={found.data} withStates />}
      <QueryError query={found} />
    </section>
  );
}
