import { Link } from 'react-router';
import type { KeyName } from '../../../trace/keys/keyHistory.ts';
import type { ApiError } from '../shared/api/client.ts';
import { usePrivateKeys } from '../shared/api/usePrivateKeys.ts';
import { keyPath, keysPath, searchPath } from '../shared/model/paths.ts';
import { withToken } from '../shared/model/query.ts';
import { userText } from '../shared/model/userText.ts';
import { KeyText } from '../shared/parts/keyLink.tsx';
import { ErrorNotice, Notice } from '../shared/parts/states.tsx';
import { useNoneVisible } from '../shared/parts/useNoneVisible.ts';
import { keyTexts } from './texts.ts';

interface Props {
  readonly name: KeyName;
  readonly error: ApiError;
  readonly onRetry: () => void;
}

/** Shows an error, or a neutral notice for a key without a history, because traces also link to keys that were only read. */
export function KeyError({ name: { channel, namespace, key }, error, onRetry }: Props) {
  const text = keyTexts.useText();
  const noneVisible = useNoneVisible();
  const isNotFound = error.problem.code === 'key_not_found';
  const elsewhere = usePrivateKeys(isNotFound ? key : null, { channel, chaincode: namespace }).data ?? [];
  if (!isNotFound) {
    return <ErrorNotice error={error} onRetry={onRetry} />;
  }
  return (
    <Notice symbol="∅" title={text('notFound')}>
      <p className="key-state">
        <KeyText name={key} />
      </p>
      <p>{noneVisible ?? text('notFoundWhy')}</p>
      {elsewhere.map((name) => (
        <Link key={name.collection} to={keyPath(name)}>
          {text('privateIn', { collection: userText(name.collection ?? '') })}
        </Link>
      ))}
      <Link to={searchPath(withToken('', 'key', key))}>{text('searchUses')}</Link>
      <Link to={keysPath({ channel, namespace })}>{text('otherKeys')}</Link>
    </Notice>
  );
}
