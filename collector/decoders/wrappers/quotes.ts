import { formatQuoteOf } from './formatQuotes.ts';
import { prefixed } from './prefix.ts';
import { namesPeerOrOrderer } from './sourceNames.ts';
import { ofJson, unescaped } from './unescaped.ts';
import type { Inside, Wrapper } from './wrapper.ts';

/** Wrappers from copying, mailing, searching or numbering lines. */

/** PowerShell's `Select-String` marks matching lines. The pattern excludes the hour of a timestamp, which is also followed by a colon. */
const FILE =
  /^(?!\d{4}-\d\d-\d\d[ T])(?:[> ] )?((?:[A-Za-z]:)?[\w./\\~][^:"{}|]{0,255})(?<!(?:^|-)\d\d[ T]\d\d):(?:\d{1,10}:)?/;
const CONTEXT = /^(?!\d{4}-\d\d-\d\d[ T])([\w./\\~][^:"{}|]{0,255}?)(?<!\s\d{4})-\d{1,10}-/;
const NUMBER = /^ *\d{1,10}(?:[:-]|\t| ?[│|] ?| {1,2})/;
const KEY = /^\s*(?:- )?(["']?)[\w.@/-]{1,100}\1 *(?:(?:=>|:) +|=(?=["']))/;

/** Returns the text in quotation marks if the whole line is quoted. Doubled marks belong to a CSV cell and are handled there. */
function unquoted(line: string): string | undefined {
  const [, mark, text] = /^\s*[bu]?(["'])(?![\w.@/-]+\1 *(?:=>|:))(.*)\1,?\s*$/s.exec(line) ?? [];
  if (text === undefined || (mark === '"' && text.includes('""'))) {
    return undefined;
  }
  if (mark === "'" && text.includes("''")) {
    return text.replaceAll("''", "'");
  }
  return unescaped(text).replace(/\n$/, '');
}

const MEMBERS = 'a member or setting by its name (YAML of `gcloud logging read`, Logstash’s rubydebug)';
const KEY_SAVED = 'member by its name: ';
const FILES = 'file names (`grep`, `grep -rn`, `Select-String`)';
const FILE_SAVED = 'lines of the file ';

/** Wrappers with text on both sides of the line. */
export const PAIRS: readonly Wrapper[] = [
  {
    name: 'code and tables in Markdown',
    examples: ['`…`', '| … |'],
    open(line) {
      const match = /^(?:`+(.*?)`+|\| ?(.*?) ?\|)\s*$/s.exec(line);
      return match === null ? undefined : { text: match[1] ?? match[2] ?? '', isCertain: true };
    },
  },
  {
    name: 'quotation marks, text of JSON, YAML or a programming language',
    examples: ['"…"', '"…",', "'…'", "b'…\\n'"],
    writing: 'json',
    isOptional: true,
    open(line) {
      if (formatQuoteOf(line) !== undefined) {
        return undefined;
      }
      const text = unquoted(line);
      if (text !== undefined) {
        return { text };
      }
      // JSON text that was copied without its quotation marks.
      const inside = line.includes('\\"') ? ofJson(line) : undefined;
      return inside === undefined ? undefined : { text: inside };
    },
  },
];

export const QUOTES: readonly Wrapper[] = [
  {
    name: 'quotation, list, indentation (mail, Markdown, a terminal)',
    examples: ['> …', '> > …', '    …', '- …', '\u00a0…'],
    open(line) {
      const marks = /^(?:[\s>*]|- )+/.exec(line)?.[0] ?? '';
      return marks === '' ? undefined : { text: line.slice(marks.length), onward: prefixed(marks, this.name) };
    },
  },
  {
    name: 'text copied out of a web page’s source',
    examples: ['<code>…</code>', '…<br>'],
    writing: 'html',
    isOptional: true,
    open(line) {
      // In HTML, the quotation marks of a JSON entry are escaped.
      if (line.startsWith('{"')) {
        return undefined;
      }
      const text = line.replaceAll(/^(?:<[a-z]+(?: [^<>]*)?>)+|(?:<\/?[a-z]+ ?\/?>)+$/g, '');
      const plain = text.replaceAll(/&(gt|lt|amp|quot|nbsp|#\d{2,3});/g, (_all, name: string) =>
        name.startsWith('#') ? String.fromCharCode(Number(name.slice(1))) : (ENTITIES[name] ?? ''),
      );
      return plain === line ? undefined : { text: plain };
    },
  },
  {
    name: 'line numbers (`grep -n`, `cat -n`, `less -N`, bat)',
    examples: ['12:…', '    12\t…', '     12 …', '  12 │ …'],
    open(line) {
      const number = NUMBER.exec(line)?.[0];
      return number === undefined
        ? undefined
        : { text: line.slice(number.length), onward: prefixed(number, this.name) };
    },
  },
  {
    name: FILES,
    examples: ['peer0.org1.log:…', 'logs/peer0.org1.log:12:…', '> logs\\peer0.log:12:…'],
    open: (line) => ofFile(line, FILE),
  },
  {
    name: 'lines around a match (`grep -C`)',
    examples: ['logs/peer0.org1.log-13-…'],
    open: (line) => ofFile(line, CONTEXT),
  },
];

/** The value is quoted if necessary. */
export const KEYS: readonly Wrapper[] = [
  {
    name: MEMBERS,
    examples: ['textPayload: "…"', '       "message" => "…",'],
    writing: 'json',
    open(line) {
      const key = KEY.exec(line)?.[0];
      return key === undefined ? undefined : keyNamed(KEY_SAVED + key)?.open(line, Boolean);
    },
  },
];

/** Returns the wrapper for a member, also for a name in a checkpoint. */
export function keyNamed(saved: string): Wrapper | undefined {
  if (!saved.startsWith(KEY_SAVED)) {
    return undefined;
  }
  const key = saved.slice(KEY_SAVED.length);
  // The key may be a node's name, as in `millpeer: …`, so use it as the source.
  const source = /[\w.@/-]{2,}/.exec(key)?.[0] ?? '';
  const wrapper: Wrapper = {
    name: MEMBERS,
    saved,
    examples: [],
    open(line) {
      if (!line.startsWith(key)) {
        return undefined;
      }
      const value = line.slice(key.length);
      return { text: unquoted(value) ?? value, onward: wrapper, ...(namesPeerOrOrderer(source) ? { source } : {}) };
    },
  };
  return wrapper;
}

function ofFile(line: string, pattern: RegExp): Inside | undefined {
  const [prefix = '', path] = pattern.exec(line) ?? [];
  if (path === undefined) {
    return undefined;
  }
  const name = /([^/\\]+?)(?:\.(?:log|txt))?(?:\.gz)?$/.exec(path)?.[1];
  return {
    text: line.slice(prefix.length),
    ...(name === undefined ? {} : { source: name }),
    onward: fileNamed(FILE_SAVED + path) as Wrapper,
  };
}

/** Returns the wrapper for matches and context lines of a file, also for a name in a checkpoint. */
export function fileNamed(saved: string): Wrapper | undefined {
  if (!saved.startsWith(FILE_SAVED)) {
    return undefined;
  }
  const path = saved.slice(FILE_SAVED.length);
  const pattern = new RegExp(`^(?:[> ] )?(${escaped(path)})(?::\\d{1,10}:|-\\d{1,10}-|:)`);
  return {
    name: FILES,
    saved,
    examples: [],
    open: (line) => ofFile(line, pattern),
  };
}

function escaped(text: string): string {
  return text.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&');
}

const ENTITIES: Readonly<Record<string, string>> = { gt: '>', lt: '<', amp: '&', quot: '"', nbsp: ' ' };
