import type { TraceStore } from '#store/traceStore.ts';
import { backfillPercent, CONTENTS_MARK_PREFIX } from '#trace/checkpoints/contentsMarks.ts';

const EVERY_MS = 2000;

/**
 * Prints how far earlier blocks have been read again. It asks the store, because the collector may run in another thread.
 * @returns a function that stops it
 */
export function printBackfill(store: Pick<TraceStore, 'checkpoints'>, print: (line: string) => void): () => void {
  let printed: number | null = null;
  const look = async (): Promise<void> => {
    const percent = backfillPercent(await store.checkpoints(CONTENTS_MARK_PREFIX));
    if (percent !== printed) {
      printed = percent;
      print(
        percent === null
          ? 'The contents of the earlier blocks have been read.'
          : `Reading earlier blocks again for their contents: ${percent} %`,
      );
    }
  };
  // The collector reports a store that fails.
  const timer = setInterval(() => void look().catch(() => {}), EVERY_MS).unref();
  return () => clearInterval(timer);
}
