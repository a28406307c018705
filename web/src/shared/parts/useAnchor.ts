import { useEffect } from 'react';

/** Scrolls to an element, and keeps it in view while the page around it loads, until the user acts. */
export function useAnchor(id: string): void {
  useEffect(() => {
    const observer = new ResizeObserver(() => document.getElementById(id)?.scrollIntoView());
    const done = new AbortController();
    done.signal.addEventListener('abort', () => observer.disconnect());
    for (const type of ['wheel', 'pointerdown', 'keydown']) {
      window.addEventListener(type, () => done.abort(), { signal: done.signal });
    }
    observer.observe(document.body);
    return () => done.abort();
  }, [id]);
}
