import { isUtf8 } from 'node:buffer';
import { type Document, LineCounter, parseDocument, Scalar, visit, type YAMLError } from 'yaml';
import { textOf, textStartOf } from '#base/textEncoding.ts';
import { tryOr } from '#base/tryOr.ts';
import { goInteger, isMap } from './goValues.ts';

export type Content = Readonly<Record<string, unknown>>;

/** Why Go cannot read a file. The parser's message is left out, because it quotes the file, which may hold a password. */
export interface SyntaxFlaw {
  readonly reason: string;
  readonly fix: string;
  /** False if Go's parser may accept what FTL's parser refuses. */
  readonly isProven: boolean;
  /** A blank line or a comment starts with a tab. The standard allows that, and so does the newest of Go's parsers. */
  readonly isStrayTab?: true;
}

export interface GoYaml {
  /** Null if the syntax is wrong. */
  readonly content: {
    /** As Fabric 1 and 2 read it: `yes`, `no`, `on` and `off` are booleans. */
    readonly yaml11: Content;
    readonly yaml12: Content;
  } | null;
  readonly flaw: SyntaxFlaw | null;
  /** The first line at which a map repeats a key. Only the newer parser refuses that. */
  readonly repeatedKey?: number | undefined;
  /** The first line that starts with a tab after a comment. Only the older parser refuses that. */
  readonly tabAfterComment?: number | undefined;
}

const OLD_TRUE = /^(?:[yY]|yes|Yes|YES|on|On|ON)$/;
const OLD_FALSE = /^(?:[nN]|no|No|NO|off|Off|OFF)$/;
const CONTROL = /[^\P{Cc}\t\n\r\u0085]/u;
const MAX_TABS = 100;
export const SYNTAX_FIX = 'Correct the syntax. Indent with spaces, not tabs.';

/** Parses a configuration file with the differences of Go's parser from the YAML standard. */
export function parseGoYaml(bytes: Buffer): GoYaml {
  const text = textOf(bytes).replaceAll(/\r\n?/g, '\n');
  const lines = new LineCounter();
  const lineAt = (offset: number) => lines.linePos(offset).line;
  const options = { merge: true, prettyErrors: false, lineCounter: lines, logLevel: 'error' } as const;
  const document = tryOr(() => parseDocument(text, { ...options, uniqueKeys: false }), null);
  const error = document?.errors.find((one) => !isHarmless(one));
  const content = document === null || error !== undefined ? null : contentOf(document);
  if (document === null || content === null) {
    const reason =
      error === undefined
        ? 'it is not a map of keys, or an alias refers to an anchor that is not complete before it'
        : `it is not valid YAML at line ${lineAt(error.pos[0])}`;
    const isProven = document !== null && !(error !== undefined && isOnlyIndentation(error, text));
    return { content: null, flaw: { reason, fix: SYNTAX_FIX, isProven } };
  }
  const tabs = leadingTabs(document, text);
  const tab = tabs.find(({ isAfterComment }) => !isAfterComment)?.offset;
  const flaw =
    encodingFlaw(bytes, text, lineAt) ??
    (tab === undefined
      ? null
      : { ...proven(`line ${lineAt(tab)} starts with a tab`, SYNTAX_FIX), isStrayTab: true as const });
  const [repeatedKey] = duplicateKeys(document).map(lineAt);
  return { content, flaw, repeatedKey, tabAfterComment: tabs[0] && lineAt(tabs[0].offset) };
}

/** Go reads only the first document, and needs no space before a comment. */
const isHarmless = ({ code, message }: YAMLError): boolean =>
  code === 'MULTIPLE_DOCS' || message.startsWith('Comments must be separated');

/** Go does not care how the lines within brackets or quotes are indented. */
function isOnlyIndentation({ message }: YAMLError, text: string): boolean {
  const count = (signs: RegExp) => text.replaceAll(/(?:^|\s)#.*/gm, '').match(signs)?.length ?? 0;
  const quote = /^Missing closing (["'])quote/.exec(message)?.[1];
  return quote === undefined
    ? message.includes('sufficiently indented') && count(/[[{]/g) === count(/[\]}]/g)
    : count(new RegExp(quote, 'g')) % 2 === 0;
}

function contentOf(document: Document): GoYaml['content'] {
  const converted = (convert: (source: string) => unknown): unknown => {
    visit(document, {
      Scalar(role, node) {
        if (role !== 'key' && node.type === Scalar.PLAIN && node.tag === undefined) {
          node.value = convert(node.source ?? '') ?? node.value;
        }
      },
    });
    // The detour through JSON fails for a section that contains itself, which Go refuses too.
    return tryOr(() => JSON.parse(JSON.stringify(document.toJS() ?? {})) as unknown, null);
  };
  const yaml12 = converted((source) => (/^[-+\d]/.test(source) ? goInteger(source.replaceAll('_', '')) : null));
  const yaml11 = converted((source) => (OLD_TRUE.test(source) ? true : OLD_FALSE.test(source) ? false : null));
  return isMap(yaml11) && isMap(yaml12) ? { yaml11, yaml12 } : null;
}

const proven = (reason: string, fix = 'Save the file as UTF-8.'): SyntaxFlaw => ({ reason, fix, isProven: true });

function encodingFlaw(bytes: Buffer, text: string, lineAt: (offset: number) => number): SyntaxFlaw | null {
  const { encoding, mark } = textStartOf(bytes);
  if (encoding !== 'utf-8' && mark === 0) {
    return proven('it is in UTF-16 without a byte-order mark');
  }
  if (encoding === 'utf-8' && !isUtf8(bytes)) {
    return proven(`line ${lineAt(text.indexOf('\ufffd'))} is not in UTF-8`);
  }
  const control = text.search(CONTROL);
  return control < 0 ? null : proven(`line ${lineAt(control)} has a control character`, 'Remove that character.');
}

/** The standard allows a tab at the start of a blank line or a comment, but Go refuses it outside a value. */
function leadingTabs(document: Document, text: string): { offset: number; isAfterComment: boolean }[] {
  const values: (readonly number[])[] = [];
  visit(document, (_, node) => {
    const { flow, range } = node as { flow?: boolean; range?: readonly number[] };
    if (range !== undefined && (flow === true || node instanceof Scalar)) {
      values.push(range);
    }
  });
  const tabs = [];
  let isAfterComment = false;
  for (const { 0: line, index } of text.matchAll(/^.*$/gm)) {
    if (line.startsWith('\t')) {
      tabs.push({ offset: index, isAfterComment });
    }
    isAfterComment = line.includes('#') || (isAfterComment && line.trim() === '');
  }
  return tabs
    .slice(0, MAX_TABS)
    .filter(({ offset }) => !values.some(([start, end]) => offset > start! && offset < end!));
}

function duplicateKeys(document: Document): number[] {
  const offsets: number[] = [];
  visit(document, {
    Map(_, { items }) {
      const seen = new Set<unknown>();
      for (const key of items.map((pair) => pair.key).filter((one) => one instanceof Scalar)) {
        if (seen.has(key.source)) {
          offsets.push(key.range![0]);
        }
        seen.add(key.source);
      }
    },
  });
  return offsets;
}
