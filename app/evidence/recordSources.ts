import { setImmediate } from 'node:timers/promises';
import { decodeRecord } from '#collector/decoders/ftlRecord.ts';
import { linesOf } from '#collector/sources/linesOf.ts';
import type { WrittenRecord } from '#evidence/export/streamSegments.ts';
import type { TraceStore } from '#store/traceStore.ts';

const PAGE = 2000;

/** All records of a store. Their lines are as the nodes wrote them, because the store keeps all fields in order. */
export async function* recordsOf(store: Pick<TraceStore, 'exportRecords'>): AsyncGenerator<WrittenRecord, void> {
  let after: string | null = null;
  do {
    const page = await store.exportRecords(after, { limit: PAGE });
    for (const { record } of page.records) {
      yield { record, line: () => JSON.stringify(record) };
    }
    after = page.next;
    await setImmediate();
  } while (after !== null);
}

/** The records in files of FTL's own nodes. */
export async function* recordsIn(files: readonly string[]): AsyncGenerator<WrittenRecord, void> {
  for (const file of files) {
    for await (const line of linesOf(file)) {
      const [record] = line.startsWith('{') ? decodeRecord(line).records : [];
      if (record !== undefined) {
        yield { record, line: () => line };
      }
    }
  }
}
