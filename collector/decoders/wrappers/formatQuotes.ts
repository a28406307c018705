import { cellsOf, DELIMITERS } from '#base/readCsv.ts';
import { wholeLineFields } from '../fabricLog/logfmt.ts';
import type { Wrapper } from './wrapper.ts';

/**
 * Quotation marks that became part of `FABRIC_LOGGING_FORMAT`, as in a list of Compose's `environment`. The node prints one before the entry
 * and one after the message, which may be on a later line. The fields follow it, and nothing is escaped:
 *
 *     "2026-11-21 01:24:48.082 UTC [endorser] callChaincode -> INFO 063 finished chaincode: a duration: 5ms" channel=c
 */

const NAME = 'a quoted FABRIC_LOGGING_FORMAT';
const MARKS = ['"', "'"] as const;
type Mark = (typeof MARKS)[number];
/** Limits the search for the closing mark. The fields after that mark have only a few quoted values. */
const MAX_TRIES = 32;

export const FORMAT_QUOTES: Wrapper = {
  name: NAME,
  examples: [],
  open(line) {
    const mark = formatQuoteOf(line);
    return mark === undefined ? undefined : { text: withoutClosing(line.slice(1), mark), onward: quotedWith(mark) };
  },
};

/** Returns the opening mark of a line that cannot be a quoted string or a row of a table. */
export function formatQuoteOf(line: string): Mark | undefined {
  const mark = MARKS.find((one) => line.startsWith(one));
  if (mark === undefined) {
    return undefined;
  }
  const rest = line.slice(1).trimEnd();
  const places = placesOf(rest, mark);
  const closing = closingIn(rest, places);
  let isProven: boolean;
  if (closing === undefined) {
    // The message continues on the next line.
    isProven = places.length % 2 === 0 && !rest.replace(/,$/, '').endsWith(mark);
  } else if (mark === "'") {
    isProven = !rest.replace(/,$/, '').endsWith(mark);
  } else {
    isProven = DELIMITERS.every((delimiter) => cellsOf(line.trimEnd(), delimiter) === undefined) && places.length > 1;
    isProven ||= closing < rest.length - 1;
  }
  return isProven ? mark : undefined;
}

/** Returns the wrapper for later lines, which need not prove again that the format is quoted. */
function quotedWith(mark: Mark): Wrapper {
  return ONWARD[MARKS.indexOf(mark)] as Wrapper;
}

const ONWARD = MARKS.map(
  (mark): Wrapper => ({
    name: NAME,
    saved: `${NAME}: ${mark}`,
    examples: [],
    open(line, knows) {
      const entry = line.startsWith(mark) ? withoutClosing(line.slice(1), mark) : undefined;
      return { text: entry !== undefined && knows(entry) ? entry : withoutClosing(line, mark) };
    },
  }),
);

/** Returns the wrapper for a name in a checkpoint. */
export function formatQuotesNamed(saved: string): Wrapper | undefined {
  return ONWARD.find((wrapper) => wrapper.saved === saved);
}

function withoutClosing(text: string, mark: Mark): string {
  const at = closingIn(text.trimEnd(), placesOf(text, mark));
  return at === undefined ? text : text.slice(0, at) + text.slice(at + 1);
}

/** Finds the mark that has no partner in the message, and is followed by fields or nothing. */
function closingIn(text: string, places: readonly number[]): number | undefined {
  return places
    .filter((_, index) => index % 2 === 0)
    .slice(-MAX_TRIES)
    .find(
      (at) => at === text.length - 1 || (text[at + 1] === ' ' && wholeLineFields(text.slice(at + 2)) !== undefined),
    );
}

/** Escaped marks and the apostrophe of "isn't" do not count. */
const PLACES = { '"': /\\.|"/g, "'": /\\.|\w'\w|'/g } as const;

function placesOf(text: string, mark: Mark): number[] {
  return [...text.matchAll(PLACES[mark])].filter(([found]) => found === mark).map(({ index }) => index);
}
