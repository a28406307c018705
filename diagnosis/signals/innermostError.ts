import { wordsWithoutNumbers } from '#trace/record/nodeEvents.ts';

/** What FTL or a gateway appends to an error about its caller. */
const CALLER = / \(called from [^)]{1,100}\)$/;
/** gRPC puts its status before an error, and quotes the errors of its transport. */
const STATUS = /^code = \w+ desc = /;
const CLOSING_QUOTE = /^([^"]*)"$/;
/** A part with fewer words, such as `EOF`, says nothing without the part before it. */
const MIN_WORDS = 3;

/** The end of a wrapped error. Go wraps errors as `outer: inner`, so the reason comes last. The result is a part of the message. */
export function innermostError(message: string): string {
  const parts = message.replace(CALLER, '').split(': ');
  let first = parts.length - 1;
  while (first > 0 && wordsIn(parts.slice(first).join(' ')).length < MIN_WORDS) {
    first--;
  }
  return parts.slice(first).join(': ').replace(STATUS, '').replace(CLOSING_QUOTE, '$1');
}

const wordsIn = (text: string): string[] =>
  wordsWithoutNumbers(text)
    .split(' ')
    .filter((word) => /\p{L}/u.test(word));

/** The innermost error without its IDs, addresses and numbers. It is the same for all calls that failed alike. */
export const errorKey = (message: string): string => wordsIn(innermostError(message)).join(' ');
