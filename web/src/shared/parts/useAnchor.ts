import { useEffect } from 'react';
import { useLocation } from 'react-router';

/** Scrolls to the element of the hash, or else to `usual`, and keeps it in view while the page around it loads, until the user acts. */
export function useAnchor(usual = ''): void {
  const { pathname, hash } = useLocation();
  const id = hash.slice(1) || usual;
  const entry = (window.history.state as { readonly idx?: number } | null)?.idx;
  useEffect(() => {
    const observer = new ResizeObserver(() => document.getElementById(id)?.scrollIntoView());
    const done = new AbortController();
    done.signal.addEventListener('abort', () => observer.disconnect());
    for (const type of ['wheel', 'pointerdown', 'keydown']) {
      window.addEventListener(type, () => done.abort(), { signal: done.signal });
    }
    observer.observe(document.body);
    return () => done.abort();
    // oxlint-disable-next-line react/exhaustive-deps -- Scroll after a link, but not after a filter has replaced the history entry.
  }, [pathname, entry]);
}
