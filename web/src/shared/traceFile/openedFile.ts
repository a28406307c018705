import { createContext } from 'react';
import type { SpanList, StoredRecord } from '../api/types.ts';

interface Opened {
  readonly name: string;
  readonly records: readonly StoredRecord[] | null;
  readonly spans: SpanList | null;
}

/** The file that the displayed trace is from; null if it is from this FTL's store. */
export const OpenedFile = createContext<Opened | null>(null);
