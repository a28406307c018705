import { Button, Input, type InputRef } from 'antd';
import { useEffect, useRef, useState } from 'react';
import { QUERY_KEYS, withToken } from '../shared/model/query.ts';
import { LinkButton } from '../shared/parts/linkButton.tsx';
import { PlainForm } from '../shared/parts/plainForm.tsx';
import { TraceFileEntry } from '../shared/traceFile/traceFileEntry.tsx';
import { readPasted } from '../shared/model/pasted.ts';
import { SavedSearches } from './savedSearches.tsx';
import { searchTexts } from './texts.ts';

const EXAMPLES = [
  ['wentWrong', { is: 'wrong', since: 'today' }],
  ['lastHour', { since: '1h' }],
  ['conflicts', { code: ['MVCC_READ_CONFLICT', 'PHANTOM_READ_CONFLICT'] }],
  ['slow', { duration: '>2s' }],
] as const satisfies readonly (readonly [string, Readonly<Record<string, string | readonly string[]>>])[];

interface Props {
  readonly text: string;
  readonly onSearch: (text: string) => void;
}

/** One field for anything that names a transaction, words, or `key:value`. A pasted ID opens its trace at once. */
export function SearchBox({ text, onSearch }: Props) {
  const words = searchTexts.useText();
  const [typed, setTyped] = useState(text);
  const box = useRef<InputRef>(null);
  useEffect(() => {
    // Without a search, the field gets the focus, because users come to type or to paste.
    if (text === '') {
      box.current?.focus();
    }
  }, [text]);
  return (
    <search>
      <PlainForm onSubmit={() => onSearch(typed)}>
        <div className="search-box">
          <Input
            size="large"
            ref={box}
            allowClear
            value={typed}
            spellCheck={false}
            autoComplete="off"
            aria-label={words('box')}
            aria-describedby="search-help"
            placeholder={words('boxHint')}
            onChange={(event) => {
              setTyped(event.target.value);
              if (event.target.value === '' && text !== '') {
                onSearch('');
              }
            }}
            onPaste={(event) => {
              const pasted = event.clipboardData.getData('text').trim();
              const { txIds, shortIds } = readPasted(pasted);
              // Pasted text is handled here, because the input field would join the lines of an error message.
              if (typed === '' && (txIds.length + shortIds.length > 0 || pasted.includes('\n'))) {
                event.preventDefault();
                setTyped(pasted);
                onSearch(pasted);
              }
            }}
          />
          <Button size="large" type="primary" htmlType="submit">
            {words('search')}
          </Button>
        </div>
        <div id="search-help" className="search-help">
          {EXAMPLES.map(([label, filters]) => (
            <LinkButton
              key={label}
              onClick={() =>
                onSearch(Object.entries(filters).reduce((query, [key, value]) => withToken(query, key, value), typed))
              }
            >
              {words(label)}
            </LinkButton>
          ))}
          <SavedSearches current={text} />
          <TraceFileEntry />
          <span className="muted filter-keys">
            {words('filters', { keys: QUERY_KEYS.map((key) => `${key}:`).join(' ') })}
          </span>
        </div>
      </PlainForm>
    </search>
  );
}
