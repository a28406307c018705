import { CELLS, cellNamed } from './cells.ts';
import { COLOURS } from './colours.ts';
import { FORMAT_QUOTES, formatQuotesNamed } from './formatQuotes.ts';
import { LEVEL_FIRST } from './levelFirst.ts';
import { NAMES } from './names.ts';
import { AROUND_OBJECTS, FLUENT_BIT, memberNamed, OBJECTS } from './objects.ts';
import { prefixNamed } from './prefix.ts';
import { fileNamed, KEYS, keyNamed, PAIRS, QUOTES } from './quotes.ts';
import { RUNTIMES } from './runtimes.ts';
import { SYSLOG } from './syslog.ts';
import { TERMINAL } from './terminal.ts';
import { TIMES } from './times.ts';
import type { Wrapper } from './wrapper.ts';

/** All wrappers. The first match is used, so wrappers with a source come before wrappers that would misread the source. */
export const WRAPPERS: readonly Wrapper[] = [
  ...RUNTIMES,
  FLUENT_BIT,
  ...OBJECTS,
  FORMAT_QUOTES,
  ...PAIRS,
  LEVEL_FIRST,
  ...SYSLOG,
  ...NAMES,
  ...TIMES,
  ...COLOURS,
  ...QUOTES,
  AROUND_OBJECTS,
  ...KEYS,
  TERMINAL,
  ...CELLS,
];

/** Returns the wrapper for a name in a checkpoint. */
export function wrapperNamed(saved: string): Wrapper | undefined {
  const made = [prefixNamed, cellNamed, memberNamed, fileNamed, keyNamed, formatQuotesNamed].map((make) => make(saved));
  return WRAPPERS.find(({ name }) => name === saved) ?? made.find((wrapper) => wrapper !== undefined);
}
