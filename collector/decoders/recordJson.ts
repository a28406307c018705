import { randomInt } from 'node:crypto';
import { LRUCache } from 'lru-cache';

const MEMBER = '"txs":';
/** Shorter lists cost less to parse than to look up. */
const MIN_LENGTH = 600;
/** A list is looked up by its start, which has the first transaction ID. */
const KEY_LENGTH = 80;
/** Replaces the list while the rest of the line is parsed. It is random, so that no input can contain it on purpose. */
const PLACEHOLDER = randomInt(2 ** 40, 2 ** 47);

interface List {
  readonly text: string;
  readonly value: unknown;
}

/** The cache size counts the characters of whole lines, because a substring keeps its whole string in memory. */
const lists = new LRUCache<string, List>({ max: 512, maxSize: 2_000_000 });

/**
 * `JSON.parse` for a record. Every peer lists all transactions of each block that it commits, so with 100 peers the same list is most of
 * the input. It is parsed once, and the records share it.
 *
 * @throws SyntaxError
 */
export function parseRecordJson(line: string): unknown {
  const member = line.length > MIN_LENGTH ? line.indexOf(`${MEMBER}[`) : -1;
  const start = member + MEMBER.length;
  const end = member === -1 ? -1 : line.indexOf(']', start) + 1;
  return (end - start >= MIN_LENGTH ? withSharedList(line, start, end) : undefined) ?? JSON.parse(line);
}

/** Returns undefined unless `line[start, end)` is the whole of `ftl.txs`. */
function withSharedList(line: string, start: number, end: number): unknown {
  try {
    // The space after the placeholder keeps any following characters from becoming part of that number.
    const record = JSON.parse(`${line.slice(0, start)}${PLACEHOLDER} ${line.slice(end)}`) as { ftl: { txs: unknown } };
    if (record.ftl.txs !== PLACEHOLDER) {
      return undefined;
    }
    const text = line.slice(start, end);
    const key = text.slice(0, KEY_LENGTH);
    let list = lists.get(key);
    if (list?.text !== text) {
      list = { text, value: JSON.parse(text) };
      lists.set(key, list, { size: line.length });
    }
    record.ftl.txs = list.value;
    return record;
  } catch {
    // Let the caller parse the whole line, which either succeeds or throws the error that should be reported.
    return undefined;
  }
}
