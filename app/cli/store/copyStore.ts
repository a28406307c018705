import { hash, randomUUID } from 'node:crypto';
import { CodedError } from '#base/codedError.ts';
import { positionsForCopy } from '#app/opentelemetry/positionsForCopy.ts';
import { tryParseJson } from '#base/json.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { StoreError } from '#store/errors.ts';
import type { ExportPage, TraceStore } from '#store/traceStore.ts';
import { copyIncidents } from './copyIncidents.ts';
import { copyJournal } from './copyJournal.ts';
import { RecordDigest } from './recordDigest.ts';
import { RecordIdSet } from './recordIdSet.ts';

export type CopyPhase = 'copying' | 'verifying' | 'summarising';

export interface CopyOptions {
  /** Records per page (default: 2,000). */
  readonly pageSize?: number;
  /** Stops between two pages with `CopyError` `interrupted`. */
  readonly signal?: AbortSignal;
  /** `done` of about `total` records. During `summarising`, they count traces. */
  readonly onProgress?: (phase: CopyPhase, done: number, total: number) => void;
}

export interface CopyResult {
  /** The number of records that an earlier, interrupted run had copied. */
  readonly resumedAt: number;
  readonly added: number;
  readonly known: number;
  /** The number of source records, all of which are identical in the target. */
  readonly records: number;
  readonly hash: string;
  readonly checkpoints: number;
  /** Entries of the journal that the target lacked. */
  readonly journal: number;
  /** Records that only the target contains. */
  readonly others: number;
  /** Records that were added to the source during the copy. */
  readonly late: number;
}

/**
 * `interrupted`: running the same copy again resumes it. `differs`: the records of source and target are different. `same_store`: source
 * and target are one store.
 */
export class CopyError extends CodedError<'interrupted' | 'differs' | 'same_store'> {
  override readonly name = 'CopyError';
}

/** Prefix of the target's checkpoints that store the progress of a copy, one per source. */
const NOTE_PREFIX = 'store-copy ';
/** A temporary checkpoint, used to test whether source and target are the same store. */
const PROBE_KEY = `${NOTE_PREFIX}probe`;
const PAGE_SIZE = 2000;

interface Note {
  /** Cursor of the source; null before the first page. */
  readonly after: string | null;
  readonly copied: number;
}

/**
 * Copies all records to another store, compares both by count and hash, and then copies the journal and the checkpoints, so that a
 * collector can resume with the target. The progress is saved in the target with each page, so an interrupted copy can be resumed. Other records of the target
 * are kept.
 * @throws CopyError, StoreError
 */
export async function copyStore(
  source: TraceStore,
  target: TraceStore,
  options: CopyOptions = {},
): Promise<CopyResult> {
  await checkTwo(source, target);
  const from = await source.info();
  const noteKey = NOTE_PREFIX + hash('sha256', from.location).slice(0, 16);
  const totals = { added: 0, known: 0 };
  const note = readNote((await target.checkpoints(noteKey)).get(noteKey));
  await copyPages(source, target, { ...options, note, noteKey, total: from.records, totals });
  // Read the checkpoints before the comparison, so that it includes all records that they cover.
  const checkpoints = await source.checkpoints();
  const compared = await verify(source, target, options, from.records);
  const journal = await copyJournal(source, target);
  const carried = new Map([...checkpoints].filter(([key]) => !key.startsWith(NOTE_PREFIX)));
  await summarise(target, options);
  await copyIncidents(source, target);
  const positions = await positionsForCopy(carried, source, target);
  await target.append([], new Map([...carried, ...positions, [noteKey, '']]));
  const added = totals.added + compared.late;
  return { resumedAt: note.copied, added, known: totals.known, ...compared, checkpoints: carried.size, journal };
}

/** Different locations may lead to the same store, for example a path and a link to it, or an IP address and a host name. */
async function checkTwo(source: TraceStore, target: TraceStore): Promise<void> {
  const probe = randomUUID();
  await target.append([], new Map([[PROBE_KEY, probe]]));
  const seen = (await source.checkpoints(PROBE_KEY)).get(PROBE_KEY);
  await target.append([], new Map([[PROBE_KEY, '']]));
  if (seen !== probe) {
    return;
  }
  const [from, to] = [(await source.info()).location, (await target.info()).location];
  const names = from === to ? `${from} cannot` : `${from} and ${to} are the same store. It cannot`;
  throw new CopyError('same_store', `${names} be copied into itself.`);
}

async function copyPages(
  source: TraceStore,
  target: TraceStore,
  run: CopyOptions & {
    readonly note: Note;
    readonly noteKey: string;
    readonly total: number;
    readonly totals: { added: number; known: number };
  },
): Promise<void> {
  let { after, copied } = run.note;
  const limit = run.pageSize ?? PAGE_SIZE;
  let page: ExportPage | null = await source.exportRecords(after, { limit }).catch((error: unknown) => {
    // The cursor is invalid if the saved progress belongs to an earlier store at the same location.
    if (after === null || !(error instanceof StoreError) || error.code !== 'invalid_query') {
      throw error;
    }
    [after, copied] = [null, 0];
    return source.exportRecords(null, { limit });
  });
  while (page !== null) {
    checkSignal(run, copied);
    const { records, next }: ExportPage = page;
    copied += records.length;
    const note: Note = { after: next ?? after, copied };
    // Read the next page while this one is written.
    const [result, following]: [{ added: number; known: number }, ExportPage | null] = await Promise.all([
      target.append(records, new Map([[run.noteKey, JSON.stringify(note)]])),
      next === null ? null : source.exportRecords(next, { limit }),
    ]);
    run.totals.added += result.added;
    run.totals.known += result.known;
    run.onProgress?.('copying', copied, Math.max(copied, run.total));
    after = next;
    page = following;
  }
}

type Compared = Pick<CopyResult, 'records' | 'hash' | 'others' | 'late'>;

/**
 * Reads both stores completely. The target must contain each record of the source exactly once, with the same content. Records that were
 * added to the source during the copy are copied as well.
 * @throws CopyError `differs`
 */
async function verify(source: TraceStore, target: TraceStore, options: CopyOptions, total: number): Promise<Compared> {
  const ids = new RecordIdSet();
  const expected = new RecordDigest();
  let read = 0;
  const tell = () => options.onProgress?.('verifying', ++read, Math.max(read, total * 2));
  for await (const record of allRecords(source, options)) {
    ids.add(record.id);
    expected.add(record);
    tell();
  }
  const found = new RecordDigest();
  let others = 0;
  for await (const record of allRecords(target, options)) {
    if (ids.mark(record.id)) {
      found.add(record);
    } else {
      others++;
    }
    tell();
  }
  const late = ids.size - ids.marked;
  if (late > 0) {
    await fetchLate(source, target, options, ids, found);
  }
  if (expected.records === found.records && expected.hash === found.hash) {
    return { records: expected.records, hash: expected.hash, others, late };
  }
  throw new CopyError(
    'differs',
    `The stores differ. The source contains ${expected.records} records with hash ${expected.hash}, the target ${found.records} of them with hash ${found.hash}. If a retention setting deletes records from one of the stores, disable it and copy again.`,
  );
}

/**
 * Copies the records whose IDs are not marked. Each page is written twice, because the second result shows whether the target has kept it.
 */
async function fetchLate(
  source: TraceStore,
  target: TraceStore,
  options: CopyOptions,
  ids: RecordIdSet,
  found: RecordDigest,
): Promise<void> {
  let page: StoredRecord[] = [];
  const put = async () => {
    await target.append(page);
    const { added } = await target.append(page);
    if (added > 0) {
      throw new CopyError(
        'differs',
        'The target did not keep the copied records. Check whether a retention setting deletes them.',
      );
    }
    for (const record of page) {
      found.add(record);
    }
    page = [];
  };
  for await (const record of allRecords(source, options)) {
    if (!ids.lacksMark(record.id)) {
      continue;
    }
    page.push(record);
    if (page.length === (options.pageSize ?? PAGE_SIZE)) {
      await put();
    }
  }
  await put();
}

async function* allRecords(store: TraceStore, options: CopyOptions): AsyncGenerator<StoredRecord> {
  for (let after: string | null = null; ; ) {
    checkSignal(options, null);
    const { records, next }: ExportPage = await store.exportRecords(after, { limit: options.pageSize ?? PAGE_SIZE });
    yield* records;
    if (next === null) {
      return;
    }
    after = next;
  }
}

async function summarise(target: TraceStore, options: CopyOptions): Promise<void> {
  for (let done = 0; ; ) {
    checkSignal(options, null);
    const { refreshed, remaining } = await target.refresh({ limit: PAGE_SIZE });
    done += refreshed;
    options.onProgress?.('summarising', done, done + remaining);
    if (remaining === 0) {
      return;
    }
  }
}

function checkSignal({ signal }: CopyOptions, copied: number | null): void {
  if (signal?.aborted !== true) {
    return;
  }
  const far = copied === null ? '' : ` after ${copied} records`;
  throw new CopyError('interrupted', `Interrupted${far}. Run the same command again to resume.`);
}

function readNote(text: string | undefined): Note {
  const none: Note = { after: null, copied: 0 };
  if (text === undefined || text === '') {
    return none;
  }
  const { after, copied } = (tryParseJson(text) ?? {}) as Partial<Note>;
  return typeof after === 'string' && typeof copied === 'number' ? { after, copied } : none;
}
