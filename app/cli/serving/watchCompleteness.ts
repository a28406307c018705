import { onTicks } from '#base/ticks.ts';
import type { Completeness } from '#trace/history/completeness.ts';
import { type HistoryReader, readCompleteness } from '#trace/history/readCompleteness.ts';

const EVERY_MS = 5000;

/** Called with null if the history is complete. */
export type CompletenessListener = (completeness: Completeness | null) => void;

/**
 * Reports to the listeners every few seconds since when the history is complete.
 * @param storeOf the network's store, which may be replaced
 * @returns a function that stops
 */
export function watchCompleteness(
  storeOf: () => HistoryReader | undefined,
  ...listeners: readonly CompletenessListener[]
): () => void {
  const look = async (): Promise<void> => {
    const store = storeOf();
    if (store !== undefined) {
      const completeness = await readCompleteness(store);
      listeners.forEach((listener) => listener(completeness));
    }
  };
  // Errors are ignored here, because the collector reports store failures.
  const timer = onTicks(EVERY_MS, () => void look().catch(() => {}));
  return () => timer.cancel();
}
