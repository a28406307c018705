import { createReadStream } from 'node:fs';
import { createInterface } from 'node:readline';
import { tryParseJson } from '#base/json.ts';
import { nextChain, splitChainedLine } from './auditChain.ts';
import {
  type AuditEntry,
  type AuditTrail,
  entryOf,
  exportDigest,
  type ExportedEntries,
  type TrailCheck,
} from './auditTrail.ts';
import { ENTRIES_PER_PAGE } from './trailTable.ts';

export interface TrailFileCheck extends Omit<TrailCheck, 'deletedUpTo'> {
  /** `unknown`: nothing contradicts the file, but nothing proves that it is complete. */
  readonly result: 'unchanged' | 'changed' | 'cut' | 'unknown';
  /** Number of the first entry that differs from the trail; null if none does, or if there is nothing to compare with. */
  readonly differsAt: number | null;
  /** Number of the file's last entry that the trail lacks, although it has not expired; null if there is none. */
  readonly missingInTrail: number | null;
  /** How many of the file's entries the trail still has. */
  readonly compared: number;
  /** The trail's entry about the export of these entries, or else about the first export that had them all; null if there is none. */
  readonly recorded: RecordedExport | null;
  /** Null if there is no trail to compare with. */
  readonly trail: TrailCheck | null;
}

type RecordedExport = AuditEntry & { readonly exported: ExportedEntries };

/**
 * Checks an exported audit trail (NDJSON) by its hashes, and compares it with the trail. The file alone proves nothing, because every part
 * of a chain is a chain too. Only the trail's entry about the export shows where the file began and ended.
 */
export async function checkTrailFile(path: string, trail: AuditTrail): Promise<TrailFileCheck> {
  const { firstLine, lastLine, lastMissing, ...file } = await readFile(path, trail);
  // The trail is checked last, so that entries which expired during the comparison do not count as missing.
  const ofTrail = await trail.check();
  const missingInTrail = ofTrail !== null && lastMissing >= (ofTrail.first ?? 1) ? lastMissing : null;
  const { first, last } = file;
  const recorded = first === null || last === null ? null : await findExport(trail, first, last);
  const isSameRange = recorded?.exported.first === first && recorded.exported.last === last;
  const isOtherFile = isSameRange && recorded.exported.digest !== exportDigest(firstLine, lastLine);
  const differsAt = file.differsAt ?? (isOtherFile ? first : null);
  const found = { ...file, differsAt, missingInTrail, recorded, trail: ofTrail };
  if ((file.brokenAt ?? differsAt ?? missingInTrail ?? ofTrail?.brokenAt ?? null) !== null) {
    return { result: 'changed', ...found };
  }
  // A file whose last entry lacks `about` may be a whole export of FTL 0.5.0, which did not record the entries of its exports.
  const isCut = recorded !== null && entryOf(lastLine).about !== undefined;
  return { result: isSameRange ? 'unchanged' : isCut ? 'cut' : 'unknown', ...found };
}

async function readFile(path: string, trail: AuditTrail) {
  const none = null as number | null;
  const file = { entries: 0, first: none, last: none, chain: '', brokenAt: none, differsAt: none, compared: 0 };
  let [firstLine, lastLine, lastMissing] = ['', '', 0];
  const lineAt = lineReader(trail);
  for await (const line of createInterface({
    input: createReadStream(path, 'utf8'),
    crlfDelay: Number.POSITIVE_INFINITY,
  })) {
    const found = linkOf(line);
    const seq = found?.seq ?? (file.last ?? 0) + 1;
    const isNext =
      found !== null &&
      (file.last === null || (seq === file.last + 1 && found.chain === nextChain(file.chain, found.content)));
    const kept = await lineAt(seq);
    file.brokenAt ??= isNext ? null : seq;
    file.differsAt ??= kept === null || kept === line ? null : seq;
    file.compared += kept === null ? 0 : 1;
    file.entries++;
    file.first ??= seq;
    file.last = seq;
    file.chain = found?.chain ?? '';
    firstLine ||= line;
    lastLine = line;
    lastMissing = kept === null ? seq : lastMissing;
  }
  return { ...file, firstLine, lastLine, lastMissing };
}

/** Returns null if the line is not an entry. */
function linkOf(line: string) {
  const found = splitChainedLine(line);
  const seq = (tryParseJson(found?.content ?? '') as { seq?: number } | undefined)?.seq;
  return found !== null && Number.isSafeInteger(seq) ? { ...found, seq: seq! } : null;
}

async function findExport(trail: AuditTrail, first: number, last: number): Promise<RecordedExport | null> {
  let larger: RecordedExport | null = null;
  for await (const page of trail.pages({ actions: ['export'], after: last })) {
    for (const entry of page.map(entryOf)) {
      const { exported } = entry;
      if (exported?.first === first && exported.last === last) {
        return { ...entry, exported };
      }
      larger ??=
        exported !== undefined && exported.first <= first && exported.last >= last ? { ...entry, exported } : null;
    }
  }
  return larger;
}

/** Returns a function that finds an entry by its number, or null if the trail lacks it. It reads ahead, because the numbers ascend. */
function lineReader(trail: AuditTrail): (seq: number) => Promise<string | null> {
  let page = { first: Number.NaN, lines: new Map<number, string>() };
  return async (seq) => {
    if (!(seq >= page.first && seq < page.first + ENTRIES_PER_PAGE)) {
      const lines = await trail.lines({ after: seq - 1, before: seq + ENTRIES_PER_PAGE, limit: ENTRIES_PER_PAGE });
      page = { first: seq, lines: new Map(lines.map((line) => [entryOf(line).seq, line])) };
    }
    return page.lines.get(seq) ?? null;
  };
}
