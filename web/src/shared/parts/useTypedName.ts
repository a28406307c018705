import { useState } from 'react';
import { readStored, writeStored } from '../model/browserStorage.ts';

const STORED = 'ftl.report.author';

/** The name that the person typed last, kept in this browser. */
export function useTypedName(): readonly [string, (name: string) => void] {
  const [name, setName] = useState(() => readStored(STORED) ?? '');
  const change = (next: string) => {
    setName(next);
    writeStored(STORED, next);
  };
  return [name, change];
}
