import { FileLedger, ledgersAmong } from './fileLedger.ts';
import type { History, OpenedLedger } from './history.ts';

export interface ImportedLedgerFile {
  readonly past: OpenedLedger['past'];
  /** The offset of the last block that is left out: -1 if none is, and `Infinity` if the whole file is. */
  readonly after: number;
  /** Notes for the import's report. */
  readonly notes: readonly string[];
}

/** Says where an import begins in each ledger file. Files without an entry are read whole. */
export async function openImportedLedgers(
  paths: readonly string[],
  history: History,
  nameOf: (folder: string) => string,
): Promise<Map<string, ImportedLedgerFile>> {
  const files = new Map<string, ImportedLedgerFile>();
  for (const [folder, own] of ledgersAmong(history.isPartial ? paths : [])) {
    // Each import has its own checkpoint, so that it does not overwrite what an earlier import has read.
    const ledger = await FileLedger.open(`${folder}, imported at ${new Date().toISOString()}`, own);
    if (ledger !== null) {
      ledger.copy = nameOf(folder);
      const { past, passed } = await history.open(ledger, { last: undefined });
      const { file, offset } = passed ? await ledger.placeOf(passed.number) : { file: 0, offset: -1 };
      const notes = passed
        ? [`blocks ${ledger.first} to ${passed.number} of ${ledger.channel} left out by --since`]
        : [];
      own.forEach((path, index) =>
        files.set(path, { past, notes, after: index < file ? Infinity : index === file ? offset : -1 }),
      );
    }
  }
  return files;
}
