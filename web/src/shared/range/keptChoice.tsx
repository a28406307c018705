import { createContext, type ReactNode, useContext, useState } from 'react';
import { NavigationType, useLocation, useNavigationType } from 'react-router';
import { choiceOfPage, isSearch, paramsWith, usualOf } from './pageChoice.ts';
import { isChosen, NO_CHOICE, type RangeChoice } from './pageRange.ts';
import { Redirect } from '../parts/redirect.tsx';

interface Kept {
  readonly choice: RangeChoice;
  readonly keep: (choice: RangeChoice) => void;
  /** Whether a link has led to a page whose address should get the kept range. */
  readonly isMissing: boolean;
}

const KeptChoice = createContext<Kept>({ choice: NO_CHOICE, keep: () => {}, isMissing: false });

/** The time range of the last page that had one. */
export const useKeptChoice = (): RangeChoice => useContext(KeptChoice).choice;
export const useKeepChoice = (): Kept['keep'] => useContext(KeptChoice).keep;

/** Keeps the time range from page to page. The address takes precedence, so that Back and copied addresses keep their range. */
export function KeepChoice({ children }: { readonly children: ReactNode }) {
  const location = useLocation();
  const { pathname, search } = location;
  const isLink = useNavigationType() === NavigationType.Push;
  const [{ choice, seen }, setKept] = useState({ choice: NO_CHOICE, seen: {} });
  const shown = choiceOfPage(pathname, new URLSearchParams(search));
  const hasRange = usualOf(pathname) !== null;
  // No range is added to a search, because a search for an ID or an incident must find it regardless of time.
  const isMissing = hasRange && isLink && !isSearch(pathname) && !isChosen(shown) && isChosen(choice);
  if (seen !== location) {
    // Do not keep a report's range, because a report writes its default period into its URL without any choice by the user.
    const isKept =
      hasRange && !pathname.startsWith('/reports/') && (isChosen(shown) || !(isLink || isSearch(pathname)));
    setKept({ choice: isKept ? shown : choice, seen: location });
  }
  const keep = (next: RangeChoice) => setKept({ choice: next, seen: location });
  // oxlint-disable-next-line react/jsx-no-constructed-context-values -- This component renders again only when the URL changes.
  return <KeptChoice value={{ choice, keep, isMissing }}>{children}</KeptChoice>;
}

/** Shows a page after the kept time range was added to its address. */
export function WithKeptChoice({ children }: { readonly children: ReactNode }) {
  const { choice, isMissing } = useContext(KeptChoice);
  const { pathname, search, hash } = useLocation();
  if (!isMissing) {
    return children;
  }
  const params = paramsWith(pathname, new URLSearchParams(search), choice);
  return <Redirect to={{ pathname, search: `?${params}`, hash }} />;
}
