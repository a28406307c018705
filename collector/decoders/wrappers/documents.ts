import { isObject, tryParseJson } from '#base/json.ts';
import { DELIMITERS, type StrictRow, strictRows } from '#base/readCsv.ts';
import { CustomFormat } from '../fabricLog/customFormat.ts';
import { chooseDecoder, isKnownLine } from '../registry.ts';
import { unbrokenLines } from './brokenLines.ts';
import { type Json, parseObject } from './entryFields.ts';
import { insideObject } from './objects.ts';
import { isNewestFirst, oldestFirst } from './rowOrder.ts';

/**
 * Extracts log lines from exported documents: JSON from Grafana, CloudWatch, Elasticsearch, Google Cloud or Splunk, and CSV tables. Each
 * line becomes a JSON object with its metadata, which a stream decoder can read. The oldest line comes first, because decoding depends on
 * the order.
 */

export interface DocumentLines {
  /** `broken`: text with wrapped lines. */
  readonly form: 'JSON' | 'CSV' | 'broken';
  readonly lines: readonly string[];
}

/** Returns the log lines in a document; undefined if the text is not a document or contains no log lines. */
export function linesInDocument(text: string): DocumentLines | undefined {
  const start = /^[\ufeff\s]*/.exec(text)?.[0].length ?? 0;
  const turned = turnedRound(text.slice(start));
  if (turned !== undefined) {
    return { form: 'JSON', lines: turned };
  }
  const rows = text[start] === '{' || text[start] === '[' ? jsonRows(text.slice(start)) : csvRows(text.slice(start));
  if (rows === undefined || rows.rows.length === 0) {
    const lines = unbrokenLines(text.slice(start), entryTestOf(text.slice(start)));
    return lines === undefined ? undefined : { form: 'broken', lines };
  }
  return { form: rows.form, lines: rows.rows.map((row) => JSON.stringify(row)) };
}

/**
 * A line in a custom format is only recognised if its message is known. Other lines must not be mistaken for the rest of a wrapped line.
 */
function entryTestOf(text: string): (line: string) => boolean {
  for (const sample of text.slice(0, MAX_SAMPLE).split(/\r?\n/, SAMPLE)) {
    const format = isEntry(sample) ? undefined : CustomFormat.learn(sample);
    if (format instanceof CustomFormat) {
      return (line) => format.rewrite(line) !== undefined || isKnownLine(line);
    }
  }
  return isKnownLine;
}

/** Returns the lines of a dump with one object per line in reverse order if the newest is first. Other dumps are read like logs. */
function turnedRound(text: string): readonly string[] | undefined {
  const feed = text.indexOf('\n');
  if (feed === -1 || parseObject(text.slice(0, feed)) === undefined) {
    return undefined;
  }
  const lines = text.split(/\r?\n/).filter((line) => line !== '');
  const ends = [...lines.slice(0, SAMPLE), ...lines.slice(-SAMPLE)].map(parseObject);
  return isNewestFirst(ends.filter((row) => row !== undefined)) ? lines.toReversed() : undefined;
}

interface Rows {
  readonly form: DocumentLines['form'];
  readonly rows: readonly Json[];
}

function jsonRows(text: string): Rows | undefined {
  const value = tryParseJson(text);
  if (value === undefined) {
    // Several objects in a row are not a document. The stream decoder reads them.
    return undefined;
  }
  // A single entry is not a document, but a log with one line.
  if (isObject(value) && holdsLine(value)) {
    return undefined;
  }
  return { form: 'JSON', rows: rowsIn(value, {}, 0) };
}

const MAX_DEPTH = 8;

/** Finds log lines in the lists of a document. `labels` apply to all lines of a list (Loki's `stream`). */
function rowsIn(value: unknown, labels: Json, depth: number): readonly Json[] {
  if (depth > MAX_DEPTH) {
    return [];
  }
  if (Array.isArray(value)) {
    const rows = value.map((item: unknown) => rowOf(item, labels));
    if (rows.some((row) => row !== undefined && holdsLine(row))) {
      return oldestFirst(rows.filter((row) => row !== undefined));
    }
    return value.flatMap((item: unknown) => rowsIn(item, labels, depth + 1));
  }
  if (!isObject(value)) {
    return [];
  }
  const { stream } = value;
  const inner = isObject(stream) ? { fields: stream } : labels;
  return Object.values(value).flatMap((member) => rowsIn(member, inner, depth + 1));
}

/** Converts a list item to an object: a line, `[time, line]`, `[{field, value}…]`, or an object. */
function rowOf(item: unknown, labels: Json): Json | undefined {
  if (typeof item === 'string') {
    return { line: item, ...labels };
  }
  if (isObject(item)) {
    return { ...labels, ...item };
  }
  if (!Array.isArray(item)) {
    return undefined;
  }
  if (item.every((cell) => isObject(cell) && typeof cell['field'] === 'string')) {
    return Object.fromEntries((item as readonly Json[]).map(({ field, value }) => [String(field), value]));
  }
  const [time, line] = item as readonly unknown[];
  return typeof line === 'string' ? { time, line, ...labels } : undefined;
}

function holdsLine(row: Json): boolean {
  const inside = insideObject(row, isKnownLine);
  return inside !== undefined && isKnownLine(inside.text);
}

/** Number of rows to inspect to detect a table. */
const SAMPLE = 50;
const MAX_SAMPLE = 200_000;

/** A header row with column names. */
const HEADER = /^"?[@_]?[A-Za-z][\w .]{0,40}"?(?:[,;\t]"?[@_]?[A-Za-z][\w .]{0,40}"?)+$/;

function csvRows(text: string): Rows | undefined {
  // Log entries may contain commas, even the same number on each line.
  const lines = text.slice(0, MAX_SAMPLE).split(/\r?\n/, SAMPLE);
  if (lines.some(isEntry) && !HEADER.test(lines[0] ?? '')) {
    return undefined;
  }
  for (const delimiter of DELIMITERS) {
    const sample = strictRows(text, delimiter, SAMPLE).filter((row) => typeof row !== 'string');
    const [first] = sample;
    if (first === undefined || (first.length < 2 && !text.startsWith('"'))) {
      continue;
    }
    if (sample.some((cells) => cells.length !== first.length) || !sample.some((cells) => cells.some(isEntry))) {
      continue;
    }
    const isHeader = !first.some(isEntry);
    const names = isHeader ? first : isPapertrail(first) ? PAPERTRAIL : [];
    const nameAt = (at: number) => names[at] ?? `column${at}`;
    const rows = strictRows(text, delimiter);
    if (!readsMore(rows, first.length)) {
      continue;
    }
    const header = isHeader ? rows.findIndex((row) => typeof row !== 'string') : -1;
    const objects = rows
      .filter((_, at) => at !== header)
      .map((row) =>
        typeof row === 'string' ? { line: row } : Object.fromEntries(row.map((cell, at) => [nameAt(at), cell])),
      );
    return { form: 'CSV', rows: oldestFirst(objects) };
  }
  return undefined;
}

/**
 * Returns whether the text is better read as a table than line by line. Reading a single column as a table gains nothing, so any entry
 * outside its cells shows that the quotation marks are not CSV.
 */
function readsMore(rows: readonly StrictRow[], columns: number): boolean {
  const outside = rows.filter((row) => typeof row === 'string' && isKnownLine(row)).length;
  return outside === 0 || (columns > 1 && outside * 2 < rows.length);
}

/** Columns of Papertrail's archives, which have no header. */
const PAPERTRAIL =
  'id generated_at received_at source_id source_name source_ip facility severity program message'.split(' ');

function isPapertrail(cells: readonly string[]): boolean {
  return (
    cells.length === PAPERTRAIL.length && /^\d+ \d{4}-\d\d-\d\dT\S+ \d{4}-\d\d-\d\dT/.test(cells.slice(0, 3).join(' '))
  );
}

function isEntry(line: string): boolean {
  return chooseDecoder(line) !== null;
}
