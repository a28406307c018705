import { ALIASES, isCombinedSearch, tokenise } from '../../shared/model/query.ts';

/** Servers and proxies limit an address to about 8 KiB. */
const MAX_ENCODED = 5500;
/** With this many other words, `name:value` is part of a message and not a filter. */
const MESSAGE_WORDS = 4;
/** A line of a stack trace of JavaScript, Java or Go, and the lines of a certificate. */
const NOISE =
  /^\s+at .*$|^\s+\S+\.(?:go|s):\d+.*$|^(?:github\.com|google\.golang\.org|go\.uber\.org|runtime\.)\S*(?:\(.*\))?$|^[A-Za-z\d+/]{64}(?<![\da-f]{64})$/;

/** Whether a search text may be an error message: several words that are not just filters. */
export function mayBeError(text: string): boolean {
  const tokens = tokenise(text);
  const words = tokens.filter(({ key }) => key === null || ALIASES[key] === undefined);
  const count = words.flatMap(({ value }) => value.split(/\s+/)).length;
  return !isCombinedSearch(text) && count >= (words.length === tokens.length ? 2 : MESSAGE_WORDS);
}

const fits = (one: string) => new URLSearchParams({ one }).toString().length <= MAX_ENCODED;

/** Shortens the text to fit into a URL, by dropping first its stack traces and then its middle. */
export function fitForAddress(text: string): string {
  if (fits(text)) {
    return text;
  }
  const whole = text
    .split(/\r?\n/)
    .filter((line) => !NOISE.test(line))
    .join('\n');
  let shortened = whole;
  for (let kept = MAX_ENCODED; !fits(shortened); kept = Math.floor(kept * 0.9)) {
    shortened = `${whole.slice(0, kept / 3)}\n…\n${whole.slice((-2 * kept) / 3)}`;
  }
  return shortened;
}
