import type { Text } from '#trace/texts/text.ts';
import { type Cause, findCause, hasForeignText, isChaincodeText } from './findCause.ts';
import { plainMessage } from './plainMessage.ts';
import { isWrapper, placeOf, WRAPPERS } from './wrappers.ts';

/** The innermost part of an error whose outer parts only say where it happened. */
export interface InnerError {
  readonly text: string;
  /** Null if the catalogue does not know the part. */
  readonly cause: Cause | null;
  /** What the outer parts prove about the place, the outermost first. */
  readonly places: readonly Text[];
}

const MAX_LINES = 300;
const MAX_LINE = 8000;
const MAX_PLACES = 2;
const PATTERNS = WRAPPERS.map((wrapper) => ({ wrapper, pattern: new RegExp(wrapper.words, 'gi') }));

/**
 * Takes a wrapped error apart. Null if the text wraps nothing, or if `cause` already explains what it wraps.
 * @param cause of the whole text
 */
export function innerErrorOf(text: string, cause: Cause | null, release?: string): InnerError | null {
  const messages = messagesIn(text).map((message) => ({ message, cause: findCause(message, release) }));
  const isExplained = cause !== null && !isWrapper(cause);
  // A cause that needs several messages to be recognised may be about any of them.
  if (isExplained && !messages.some((one) => one.cause?.id === cause.id)) {
    return null;
  }
  const inner = messages
    .filter((one) => one.cause === null || isWrapper(one.cause))
    .flatMap(({ message }) => unwrap(message, release) ?? []);
  // One peer's known error does not explain the response of another peer.
  return inner.findLast(({ isResponse }) => isResponse) ?? (isExplained ? null : (inner.at(-1) ?? null));
}

/** Each line or gateway detail with a wrapper begins a message, and the lines without one continue it. */
function messagesIn(text: string): string[] {
  const messages: string[] = [];
  const lines = text.split(/\n|(?<=\}), ?(?=\{)/);
  for (const line of lines.slice(-MAX_LINES).map((one) => unescaped(one.slice(0, MAX_LINE)))) {
    if (wrappersIn(line).length > 0) {
      messages.push(line);
    } else if (messages.length > 0) {
      messages[messages.length - 1] += `\n${line}`;
    }
  }
  return messages;
}

/** The `peer` command prints the bytes of other characters than ASCII in octal, and JSON escapes quotation marks and line breaks. */
const unescaped = (line: string): string =>
  line
    .replaceAll(/(?:\\[23][0-7]{2})+/g, (bytes) =>
      new TextDecoder().decode(Uint8Array.from(bytes.split('\\').slice(1), (byte) => Number.parseInt(byte, 8))),
    )
    .replaceAll(/\\{1,8}(?:[nrt]|(["']))/g, (_, quote?: string) => quote ?? ' ');

/** The innermost last. */
const wrappersIn = (line: string) =>
  PATTERNS.flatMap(({ wrapper, pattern }) =>
    Array.from(line.matchAll(pattern), (match) => ({ wrapper, end: match.index + match[0].length })),
  ).toSorted((a, b) => a.end - b.end);

function unwrap(message: string, release?: string): (InnerError & { readonly isResponse: boolean }) | null {
  const [line = ''] = message.split('\n', 1);
  const all = wrappersIn(line);
  // What follows a chaincode's response is the chaincode's text, even if it has the words of a wrapper.
  const isFromChaincode = isChaincodeText(plainMessage(line));
  const response = isFromChaincode ? all.findLastIndex(({ wrapper }) => wrapper.isResponse) : -1;
  const wrappers = response === -1 ? all : all.slice(0, response + 1);
  const rest = message.slice(wrappers.at(-1)!.end);
  const text = withoutSurroundings(rest.slice(0, MAX_LINE));
  const isResponse = wrappers.some(({ wrapper }) => wrapper.isResponse);
  // After Fabric's own words, a single word such as `EOF` or `aborted` says less than those words do.
  if (!(isResponse ? /\p{L}{2}/u : /\p{L}.{0,300} .{0,300}\p{L}/u).test(text) || FIELDS.test(text)) {
    return null;
  }
  const found = hasForeignText(message) ? null : findCause(rest, release);
  const places = wrappers.flatMap(({ wrapper }) => placeOf(wrapper, isFromChaincode) ?? []);
  const distinct = places.filter(({ id }, n) => places.findLastIndex((one) => one.id === id) === n);
  return {
    text,
    cause: found,
    places: distinct.filter(({ id }, n) => id !== 'wrapper.response' || n === distinct.length - 1).slice(-MAX_PLACES),
    isResponse,
  };
}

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
  return text.slice(0, text.matchAll(CLOSING_QUOTE).find(isUnpaired)?.index).replaceAll(/\s+/g, ' ').trim();
}
