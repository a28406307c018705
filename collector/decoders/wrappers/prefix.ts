import { isSourceName, namesPeerOrOrderer } from './sourceNames.ts';
import type { Wrapper } from './wrapper.ts';

/** Handles any other prefix before a log entry. */

const BEGINS = /\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d|\{"|\bts=\d|\blevel=\w/g;
const COLOURED = new RegExp(`${String.fromCharCode(0x1b)}\\[[0-9;]*m$`);
const MAX_PREFIX = 400;
const MAX_TRIES = 8;
const NAMED = 'text before the line: ';

/** Returns a wrapper for the prefix of a line; undefined if no entry follows. */
export function prefixOf(line: string, knows: (text: string) => boolean): Wrapper | undefined {
  const head = line.slice(0, MAX_PREFIX + 20);
  let tries = 0;
  for (const { index } of head.matchAll(BEGINS)) {
    const at = index - (COLOURED.exec(line.slice(0, index))?.[0].length ?? 0);
    if (at > 0 && knows(line.slice(at))) {
      return prefixed(line.slice(0, at));
    }
    tries += 1;
    if (tries >= MAX_TRIES) {
      break;
    }
  }
  return undefined;
}

/** Creates a wrapper that removes prefixes like this one, with any numbers. */
export function prefixed(prefix: string, name = 'text before the line'): Wrapper {
  const shape = prefix
    .replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&')
    .replaceAll(/ *\d+/g, ' *\\d+')
    // `grep -C` uses another separator after the numbers of context lines.
    .replaceAll(/(?<=\\d\+)[:-]/g, '[:-]');
  // Also match the prefix without its trailing spaces, which an empty line may have lost.
  const pattern = new RegExp(`^(?:${shape}|${shape.trimEnd()}$)`);
  return {
    name,
    saved: NAMED + prefix,
    examples: [`${prefix}…`],
    open(line) {
      const match = pattern.exec(line);
      if (match === null) {
        return undefined;
      }
      const source = nameIn(match[0]);
      return { text: line.slice(match[0].length), ...(source === undefined ? {} : { source }) };
    },
  };
}

/** Returns the wrapper for a name in a checkpoint. */
export function prefixNamed(saved: string): Wrapper | undefined {
  return saved.startsWith(NAMED) ? prefixed(saved.slice(NAMED.length, NAMED.length + MAX_PREFIX)) : undefined;
}

const TIME = /\d{1,4}[-/.]\d\d?[-/.]\d{1,4}[T ,]*|\d\d?:\d\d(?::\d\d(?:[.,]\d+)?)?(?:Z| ?[ap]m\b)?/gi;

/**
 * Finds the name of a host or container in a prefix, such as `peer0.org1.example.com`, `org1-peer0` or `millpeer`. The last name is the
 * most specific. Timestamps are removed first, because they also contain letters and digits.
 */
export function nameIn(prefix: string): string | undefined {
  const words = prefix.replaceAll(TIME, ' ').match(/(?<![\w.-])[A-Za-z][\w.-]*[A-Za-z\d]/g);
  const names = words?.filter(isSourceName) ?? [];
  return names.findLast((word) => /[\d._-]/.test(word)) ?? names.findLast(namesPeerOrOrderer);
}
