import { tryParseJson } from '#base/json.ts';
import { readUpTo } from '#base/readUpTo.ts';
import { type DocumentLines, linesInDocument } from '../decoders/wrappers/documents.ts';
import { chunksOf, openContent } from './contentReader.ts';
import { textOf } from '#base/textEncoding.ts';

/** Larger files are read line by line, like logs. */
const MAX_BYTES = 256 * 1024 * 1024;
const READ_BYTES = 256 * 1024;

/**
 * Returns the log lines in an exported document, such as a Grafana export or a table; undefined for other files.
 * @param head the start of the file, if known
 */
export async function documentLines(path: string, head?: string): Promise<DocumentLines | undefined> {
  if (head !== undefined && !mayBeDocument(head)) {
    return undefined;
  }
  const reader = await openContent(path, READ_BYTES);
  // A damaged file is read line by line.
  const bytes = await readUpTo(chunksOf(reader), MAX_BYTES).catch(() => null);
  await reader.close();
  return bytes === null ? undefined : linesInDocument(textOf(bytes));
}

/** Returns whether the start looks like a document. */
function mayBeDocument(head: string): boolean {
  const text = head.trimStart();
  if (!/^[[{]/.test(text)) {
    return linesInDocument(head.slice(0, head.lastIndexOf('\n') + 1)) !== undefined;
  }
  const feed = text.indexOf('\n');
  if (feed < 0 || text.slice(feed).trim() === '' || !isObject(text.slice(0, feed))) {
    return true;
  }
  // One JSON object per line is a log, unless the newest line comes first.
  return linesInDocument(text.slice(0, text.lastIndexOf('\n') + 1)) !== undefined;
}

function isObject(line: string): boolean {
  return typeof tryParseJson(line) === 'object';
}
