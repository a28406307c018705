import { useSearchParams } from 'react-router';

/** Sets parameters in the page's URL. Null removes a parameter. */
export function usePutAddress(
  history: 'replace' | 'push' = 'replace',
): (changes: Readonly<Record<string, string | null>>) => void {
  const [, setParams] = useSearchParams();
  return (changes) => {
    // Starts from the current URL and not from the last render, because a recent change may not be rendered yet.
    const next = new URLSearchParams(window.location.search);
    for (const [name, value] of Object.entries(changes)) {
      if (value === null) {
        next.delete(name);
      } else {
        next.set(name, value);
      }
    }
    setParams(next, { replace: history === 'replace', preventScrollReset: true });
  };
}
