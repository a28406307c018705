import { useState } from 'react';
import { readStored, writeStored } from '../model/browserStorage.ts';

const STORED = 'ftl.report.author';

/** For a click that must see what was typed in another part of the page. */
export const typedName = (): string => readStored(STORED) ?? '';

/** The name that the person typed last, kept in this browser. */
export function useTypedName(): readonly [string, (name: string) => void] {
  const [name, setName] = useState(typedName);
  const change = (next: string) => {
    setName(next);
    writeStored(STORED, next);
  };
  return [name, change];
}
