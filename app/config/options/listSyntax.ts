import { existsSync } from 'node:fs';
import { globSync, isDynamicPattern } from 'tinyglobby';
import { SEPARATOR, splitList, withoutBrackets, withoutQuotes } from '#base/settings/typedList.ts';

/** Splits at separators, except where `isLiteral` says that the separator belongs to the preceding entry. */
function splitExcept(text: string, isLiteral: (entry: string, separator: string, rest: string) => boolean): string[] {
  const inner = withoutBrackets(text);
  if (inner !== text.trim()) {
    return splitExcept(inner, isLiteral).map(withoutQuotes);
  }
  const entries: string[] = [];
  let from = 0;
  for (const { 0: separator, index } of text.matchAll(new RegExp(SEPARATOR, 'g'))) {
    const [entry, rest] = [text.slice(from, index).trimStart(), text.slice(index + 1)];
    if (entry === '' || rest.trim() === '' || !isLiteral(entry, separator, rest)) {
      entries.push(entry);
      from = index + 1;
    }
  }
  return [...entries, text.slice(from)].map((entry) => entry.trim()).filter((entry) => entry !== '');
}

const OPEN_GROUP = /\{([^{}]|\{[^{}]*\})*$|\[[^\]]*$|[@+?*!]\([^)]*$/;

const exists = (path: string): boolean =>
  existsSync(path) ||
  (isDynamicPattern(path) && globSync(path, { onlyFiles: false, expandDirectories: false }).length > 0);

/** A separator does not split inside the braces or brackets of a glob, or inside the name of an existing file or folder. */
export const splitPaths = (text: string): string[] =>
  existsSync(text)
    ? [text]
    : splitExcept(
        text,
        (entry, separator, rest) =>
          OPEN_GROUP.test(entry) ||
          rest
            .matchAll(new RegExp(String.raw`${SEPARATOR.source}|[/\\]|$`, 'g'))
            .some(({ index }) => exists(entry + separator + rest.slice(0, index))),
      );

/** The password, the path and the query of a URL can contain separators. */
export const splitUrls = (text: string): string[] =>
  splitExcept(
    text,
    (entry, _separator, rest) =>
      (/\/\/.*[/?]/.test(entry) || /^[^/]*@/.test(rest)) && !/^(\s|\W*https?[:：])/i.test(rest),
  );

/** Splits between networks only. A store's URL can contain separators, for example between Elasticsearch nodes. */
export const splitNetworks = (text: string): string[] =>
  splitExcept(
    text,
    (entry, _separator, rest) =>
      entry.includes('=') && !/^\s*([^=/:]+=|[\w-]*\s*$)/.test(rest.split(SEPARATOR)[0] ?? ''),
  );

/** Normalises only the `*:` prefix of a mask, because names of fields can contain spaces and full-width characters. */
export const splitMasks = (text: string): string[] => splitList(text).map((mask) => mask.replace(/^[*＊][:：]/, '*:'));

/** The start of `CHANNEL/CHAINCODE/FUNCTION`. */
export const CALL_START = /^[a-z][a-z\d.-]*\/[\w-]+\/[^/]/;

/** Splits only at the end of a line and before the next call, because an argument can contain separators. */
export const splitCalls = (text: string): string[] =>
  splitExcept(text, (_entry, separator, rest) => separator !== '\n' && !CALL_START.test(rest.trimStart()));
