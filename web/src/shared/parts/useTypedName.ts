import { useState } from 'react';

const STORED = 'ftl.report.author';

/** The name that the person typed last, kept in this browser. */
export function useTypedName(): readonly [string, (name: string) => void] {
  const [name, setName] = useState(() => {
    try {
      return localStorage.getItem(STORED) ?? '';
    } catch {
      return '';
    }
  });
  const change = (next: string) => {
    setName(next);
    try {
      localStorage.setItem(STORED, next);
    } catch {
      // Without storage, the name is kept until the page is closed.
    }
  };
  return [name, change];
}
