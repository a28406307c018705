import { wordsWithoutNumbers } from '#base/wordsWithoutNumbers.ts';
import type { Text } from '#trace/texts/text.ts';
import { type Cause, type CauseFinder, findCause, hasForeignText, isChaincodeText } from './findCause.ts';
import { plainMessage, unescaped } from './plainMessage.ts';
import { callOf, placeOf, placeTexts, WRAPPERS } from './wrappers.ts';

/** The inner part of an error whose outer parts only say where it happened. */
export interface InnerError {
  readonly text: string;
  /** Null if the catalogue does not know the part. */
  readonly cause: Cause | null;
  /** What the outer parts prove about the place, the outermost first. */
  readonly places: readonly Text[];
  /** Whether a cause of the text is one of the outer parts. */
  readonly isOuter: (cause: Cause) => boolean;
}

const MAX_LINES = 300;
const MAX_LINE = 8000;
const MAX_PLACES = 2;
const PATTERNS = WRAPPERS.map((wrapper) => ({ wrapper, pattern: new RegExp(wrapper.words, 'gi') }));

/**
 * Takes a wrapped error apart. Null if the text wraps nothing, or if `cause` already explains what it wraps.
 * @param cause of the whole text
 */
export function innerErrorOf(text: string, cause: Cause | null, find: CauseFinder): InnerError | null {
  const messages = messagesIn(text).map((message) => ({ message, cause: find(message) }));
  // A cause that needs several messages to be recognised may be about any of them.
  if (cause?.isSymptom === false && !messages.some((one) => one.cause?.id === cause.id)) {
    return null;
  }
  const all = messages.flatMap((one) => unwrap(one.message, one.cause, find) ?? []);
  const isOuter = ({ id, isSymptom }: Cause) => isSymptom || all.some(({ outer }) => outer?.id === id);
  // One peer's known error does not explain the response of another peer.
  const inner = all.findLast(({ isResponse }) => isResponse) ?? (cause === null || isOuter(cause) ? all.at(-1) : null);
  return inner ? { ...inner, isOuter } : null;
}

/** Each line or gateway detail with a wrapper begins a message, and the lines without one continue it. */
function messagesIn(text: string): string[] {
  const messages: string[] = [];
  const lines = text.split(/\n|(?<=\}), ?(?=\{)/);
  for (const line of lines.slice(-MAX_LINES).map((one) => unescaped(one.slice(0, MAX_LINE)))) {
    if (wrappersIn(line).length > 0 || (line.includes(': ') && findCause(line)?.mayWrap)) {
      messages.push(line);
    } else if (messages.length > 0) {
      messages[messages.length - 1] += `\n${line}`;
    }
  }
  return messages;
}

/** The innermost last. */
const wrappersIn = (line: string) =>
  PATTERNS.flatMap(({ wrapper, pattern }) =>
    Array.from(line.matchAll(pattern), (match) => ({ wrapper, end: match.index + match[0].length })),
  ).toSorted((a, b) => a.end - b.end);

/** What the innermost wrapper in a line proves about the call whose connection failed. */
export const failedCallIn = (line: string): Text | undefined =>
  wrappersIn(unescaped(line.slice(0, MAX_LINE)))
    .flatMap(({ wrapper }) => callOf(wrapper) ?? [])
    .at(-1);

/** Splits a message after the last of the listed wrappers. `text` is empty if they wrap nothing. */
function splitAtWrappers(message: string) {
  const [line = ''] = message.split('\n', 1);
  const all = wrappersIn(line.slice(0, MAX_LINE));
  // What follows a chaincode's response is the chaincode's text, even if it has the words of a wrapper.
  const isFromChaincode = isChaincodeText(plainMessage(line));
  const response = isFromChaincode ? all.findLastIndex(({ wrapper }) => wrapper.isResponse) : -1;
  const wrappers = response === -1 ? all : all.slice(0, response + 1);
  const start = wrappers.at(-1)?.end;
  const text = start === undefined ? line : withoutSurroundings(message.slice(start, start + MAX_LINE));
  const isResponse = wrappers.some(({ wrapper }) => wrapper.isResponse);
  // After Fabric's own words, a single word such as `EOF` or `aborted` says less than those words do.
  const isError = (isResponse ? /\p{L}{2}/u : /\p{L}.{0,300} .{0,300}\p{L}/u).test(text) && !FIELDS.test(text);
  const places = wrappers.flatMap(({ wrapper }) => placeOf(wrapper, isFromChaincode) ?? []);
  return { text: isError ? text : '', places, isResponse };
}

/** @param outer the cause of the whole message */
function unwrap(message: string, outer: Cause | null, find: CauseFinder) {
  const { text, places, isResponse } = splitAtWrappers(message);
  if (text === '' || outer?.mayWrap === false) {
    return null;
  }
  // A cause that is also found without a part of the message does not explain that part.
  const isUnexplained = (part: string) =>
    outer === null || find(`${message.slice(0, message.lastIndexOf(part))}…`)?.id === outer.id;
  const part = [text, withoutSurroundings(lastPartOf(text))].find(isUnexplained);
  if (!part) {
    return null;
  }
  return {
    text: part.replaceAll(/\s+/g, ' '),
    cause: hasForeignText(message) ? null : find(message.slice(message.lastIndexOf(part))),
    places: placeTexts(places).slice(-MAX_PLACES),
    isResponse,
    outer,
  };
}

/** What FTL or a gateway appends to an error about its caller. */
const CALLER = / \(called from [^)]{1,100}\)$/;
/** A part with fewer words, such as `EOF`, says nothing without the part before it. */
const MIN_WORDS = 3;

/** The words of a text without IDs, addresses and numbers. */
export const wordsIn = (text: string): string[] =>
  wordsWithoutNumbers(text)
    .split(' ')
    .filter((word) => /\p{L}/u.test(word));

/** Go wraps errors as `outer: inner`, so the reason comes last. */
function lastPartOf(text: string): string {
  const parts = text.replace(CALLER, '').split(': ');
  let [first, words] = [parts.length, 0];
  while (first > 0 && words < MIN_WORDS) {
    words += wordsIn(parts[--first]!).length;
  }
  return parts
    .slice(first)
    .join(': ')
    .replace(/^([^"]*?)\\{0,8}"?$/, '$1');
}

/** The end of a wrapped error. The result is a part of the message. Go's stack trace follows a quoted error on the next line. */
export const innermostError = (message: string): string =>
  lastPartOf((splitAtWrappers(message).text || message).split('"\n', 1)[0]!);

/** The fields of an object or a log entry, which follow a message that wraps nothing. */
const FIELDS = /^(?:[[{]\s*(?:[{\]}]|$)|[\w.]{1,40}=)/;
/** A quotation mark after which a field, a bracket or nothing follows. */
const CLOSING_QUOTE = /["'](?=\s{0,8}(?:[,}\])]|$)|\s[\w.]{1,40}[=:])/gm;
const LOG_FIELDS = /(?: [\w.]{1,40}=\S{1,300}){1,20}$/;

/** Removes the quotation marks around a message, and what follows it. Only a quoted message, such as a builder's output, has several lines. */
function withoutSurroundings(rest: string): string {
  if (/^["'](?:[,}\]\s]|$)/.test(rest)) {
    return '';
  }
  const lines = /^ ?["']/.test(rest) ? rest : rest.split('\n', 1)[0]!.replace(LOG_FIELDS, '');
  const text = lines.replace(/^[\s"']+/, '');
  const isUnpaired = ({ 0: quote, index }: RegExpExecArray) =>
    text.slice(0, index).replaceAll(/\b'\b/g, '').split(quote).length % 2 === 1;
  return text.slice(0, text.matchAll(CLOSING_QUOTE).find(isUnpaired)?.index).trim();
}
