import { isJson } from '#base/json.ts';
import type { SpanList, StoredRecord, Trace } from '../../shared/api/types.ts';
import { checkTrace, isNewerFormat } from './traceSchema.ts';

/** Larger files cannot be traces, because a trace with 100,000 records has about 60 MB. */
const LARGEST = 200_000_000;

export const FILE_PROBLEMS = [
  'empty',
  'tooLarge',
  'unreadable',
  'notJson',
  'newer',
  'manyTraces',
  'onlyRecords',
  'problem',
  'summary',
  'notTrace',
  'damaged',
] as const;
export type FileProblem = (typeof FILE_PROBLEMS)[number];

export interface TraceFile {
  readonly trace: Trace;
  /** Null if the file contains only the trace. */
  readonly records: readonly StoredRecord[] | null;
  /** Null if the applications reported nothing. */
  readonly spans: SpanList | null;
}

export interface ReadTraceFile extends TraceFile {
  /** Whether another program saved the file in an encoding that lacks or changes characters, such as GBK. */
  readonly hasLostCharacters: boolean;
}

/** Why a file cannot be shown. `detail` is a part of the file or the parser's message. */
export class TraceFileError extends Error {
  readonly problem: FileProblem;
  readonly detail: string;

  constructor(problem: FileProblem, detail = '') {
    super(`${problem} ${detail}`.trim());
    this.name = 'TraceFileError';
    this.problem = problem;
    this.detail = detail;
  }
}

/** Reads a trace that FTL exported, even if another program has saved it again. */
export async function readTraceFile(file: Blob): Promise<ReadTraceFile> {
  if (file.size > LARGEST) {
    throw new TraceFileError('tooLarge');
  }
  let bytes: Uint8Array;
  try {
    bytes = new Uint8Array(await file.arrayBuffer());
  } catch {
    // The file was moved or changed after it was chosen.
    throw new TraceFileError('unreadable');
  }
  const text = decode(bytes);
  return { ...traceOf(text), hasLostCharacters: text.includes('\uFFFD') };
}

/** UTF-8 or UTF-16, with or without a byte order mark. JSON begins with an ASCII character, whose other byte is zero in UTF-16. */
export function decode(bytes: Uint8Array): string {
  const [first, second] = bytes;
  const encoding =
    (first === 0xff && second === 0xfe) || (first !== 0 && second === 0)
      ? 'utf-16le'
      : (first === 0xfe && second === 0xff) || (first === 0 && second !== 0)
        ? 'utf-16be'
        : 'utf-8';
  return new TextDecoder(encoding).decode(bytes);
}

export function traceOf(text: string): TraceFile {
  if (text.trim() === '') {
    throw new TraceFileError('empty');
  }
  const value = unwrapped(parse(text));
  if (typeof value !== 'object' || value === null) {
    throw new TraceFileError('notTrace');
  }
  if (isNewerFormat(value)) {
    throw new TraceFileError('newer');
  }
  const other = otherKind(value);
  if (other !== null) {
    throw new TraceFileError(other);
  }
  const checked = checkTrace(value);
  if ('wrong' in checked) {
    throw new TraceFileError('damaged', checked.wrong);
  }
  return checked;
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    // One JSON object per line, as `ftl traces --json` prints.
    const lines = text.trim().split(/\r?\n/, 2);
    if (lines.length > 1 && isJson(lines[0] ?? '')) {
      throw new TraceFileError('manyTraces');
    }
    throw new TraceFileError('notJson', error instanceof Error ? error.message : '');
  }
}

/** Also accepts a list with one trace, and an object that holds a trace next to its records. */
function unwrapped(value: unknown): unknown {
  if (Array.isArray(value)) {
    return value.length === 1 ? value[0] : { items: value };
  }
  if (typeof value === 'object' && value !== null && 'trace' in value && typeof value.trace === 'object') {
    return { ...value.trace, ...('records' in value ? { records: value.records } : {}) };
  }
  return value;
}

/** Recognises the other kinds of files that FTL exports. */
function otherKind(value: object): FileProblem | null {
  if ('items' in value && Array.isArray(value.items)) {
    const first: unknown = value.items[0];
    return typeof first === 'object' && first !== null && 'record' in first ? 'onlyRecords' : 'manyTraces';
  }
  if ('title' in value && 'status' in value && 'code' in value && !('txId' in value)) {
    return 'problem';
  }
  if (!('txId' in value)) {
    return 'notTrace';
  }
  return 'edges' in value ? null : 'summary';
}
