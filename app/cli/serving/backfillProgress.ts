import { BACKGROUND_CLOCK } from '#base/clock.ts';
import { orTimeout } from '#base/race.ts';
import { onTicks } from '#base/ticks.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { backfillPercent, CONTENTS_MARK_PREFIX, hasBackfillBegun } from '#trace/checkpoints/contentsMarks.ts';

const EVERY_MS = 2000;
const LAST_LOOK_MS = 500;
const READING = 'Reading earlier blocks again for their contents';

/**
 * Prints the start, progress and end of a backfill of earlier blocks, even of a short one. It polls the store, because the
 * collector may run in another thread.
 * @param since when the collector started, in milliseconds since 1970
 * @returns a function that polls once more and stops
 */
export function printBackfill(
  store: Pick<TraceStore, 'checkpoints'>,
  print: (line: string) => void,
  since = performance.timeOrigin,
): () => Promise<void> {
  /** Undefined before the first line, and null after the last. */
  let printed: number | null | undefined;
  const report = (marks: ReadonlyMap<string, string>): void => {
    const percent = backfillPercent(marks);
    if (percent === printed || (percent === null && printed === undefined && !hasBackfillBegun(marks, since))) {
      return;
    }
    if (percent !== null || printed === undefined) {
      print(`${READING}: ${percent ?? 100} %`);
    }
    if (percent === null) {
      print('The contents of the earlier blocks have been read.');
    }
    printed = percent;
  };
  // Errors are ignored here, because the collector reports store failures.
  const look = () => store.checkpoints(CONTENTS_MARK_PREFIX).then(report, () => {});
  const timer = onTicks(EVERY_MS, () => void look());
  void look();
  return async () => {
    timer.cancel();
    // A store that does not answer must not delay the shutdown.
    await orTimeout(look(), LAST_LOOK_MS, () => {}, BACKGROUND_CLOCK);
  };
}
