import type { JournalEntry } from '#store/journal.ts';
import type { TraceStore } from '#store/traceStore.ts';

/**
 * Adds the entries of the source's journal that the target lacks. They get new numbers if the target has entries of its own.
 * @returns how many were added
 */
export async function copyJournal(source: TraceStore, target: TraceStore): Promise<number> {
  const known = new Set(await Array.fromAsync(allEntries(target), contentOf));
  let added = 0;
  for await (const entry of allEntries(source)) {
    if (!known.has(contentOf(entry))) {
      const { seq: _seq, ...rest } = entry;
      await target.addToJournal(rest);
      added++;
    }
  }
  return added;
}

async function* allEntries(store: TraceStore): AsyncGenerator<JournalEntry> {
  for (let after = 0; ; ) {
    const entries = await store.journal(after);
    yield* entries;
    const last = entries.at(-1);
    if (last === undefined) {
      return;
    }
    after = last.seq;
  }
}

function contentOf({ at, by, verified, kind, subject, content }: JournalEntry): string {
  return JSON.stringify([at, by, verified, kind, subject, content]);
}
