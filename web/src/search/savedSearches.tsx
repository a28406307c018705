import { useState } from 'react';
import { Link } from 'react-router';
import { searchPath } from '../shared/model/paths.ts';
import { sharedSearchesKey, takeOverSaved, writeSaved } from '../shared/model/saved.ts';
import { userText } from '../shared/model/userText.ts';
import { LinkButton } from '../shared/parts/linkButton.tsx';
import { useOwnKey } from '../shared/session/useOwnKey.ts';
import { useSession } from '../shared/session/useSession.ts';
import { searchTexts } from './texts.ts';

/** Searches kept in this browser, with a button to keep or remove the current one. They may quote contents, so each account has its own. */
export function SavedSearches({ current }: { readonly current: string }) {
  const session = useSession().data;
  // A name can pass to another person.
  const ownKey = useOwnKey(`searches ${session?.accountId ?? ''}`);
  if (session === undefined) {
    return null;
  }
  const storageKey = session.signIn.isRequired ? ownKey : sharedSearchesKey();
  return <SearchList key={storageKey} storageKey={storageKey} current={current} />;
}

function SearchList({ storageKey, current }: { readonly storageKey: string; readonly current: string }) {
  const text = searchTexts.useText();
  const [saved, setSaved] = useState(() => takeOverSaved(storageKey));
  const isSaved = saved.includes(current);
  const put = (searches: readonly string[]) => setSaved(writeSaved(storageKey, searches));
  return (
    <>
      {saved.length > 0 && (
        <span className="saved">
          <span className="muted">{text('saved')}</span>
          {saved.map((search) => (
            <span key={search}>
              <Link to={searchPath(search)}>{userText(search)}</Link>
              <LinkButton
                aria-label={text('removeSaved', { search: userText(search) })}
                onClick={() => put(saved.filter((one) => one !== search))}
              >
                ✘
              </LinkButton>
            </span>
          ))}
        </span>
      )}
      {current !== '' && !isSaved && <LinkButton onClick={() => put([...saved, current])}>{text('save')}</LinkButton>}
    </>
  );
}
