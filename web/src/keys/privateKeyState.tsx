import type { KeyName } from '../../../trace/keys/keyHistory.ts';
import { QueryError } from '../shared/parts/inlineError.tsx';
import { useKeyHistory } from './keyQueries.ts';
import { said } from './model/inWords.ts';
import { keyTexts } from './texts.ts';

/** Says whether a private key exists, or was deleted, was purged or has expired. */
export function PrivateKeyState({ name }: { readonly name: KeyName }) {
  const text = keyTexts.useText();
  const history = useKeyHistory(name, { block: null, only: 'versions', limit: 1 });
  const { privateData, isCertain } = history.data ?? {};
  return privateData === undefined ? (
    <QueryError query={history} />
  ) : (
    `${text(isCertain ? 'now' : 'lastKnown')} ${said(privateData)}`
  );
}
