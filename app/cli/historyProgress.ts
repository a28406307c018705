import { completenessText } from '#trace/history/completenessText.ts';
import { type HistoryReader, readCompleteness } from '#trace/history/readCompleteness.ts';
import { english } from '#trace/texts/render.ts';

const EVERY_MS = 5000;
const STEP_PERCENT = 10;

/**
 * Prints from when the history is complete, at each tenth of a backfill and at its end.
 * @param storeOf the network's store, which may be replaced
 * @param onLook learns whether earlier blocks are being read
 * @returns a function that stops
 */
export function printHistory(
  storeOf: () => HistoryReader | undefined,
  print: (line: string) => void,
  onLook?: (isFilling: boolean) => void,
): () => void {
  let printed: string | null = null;
  const look = async (): Promise<void> => {
    const store = storeOf();
    if (store === undefined) {
      return;
    }
    const completeness = await readCompleteness(store);
    const { reading, summarising } = completeness ?? {};
    onLook?.(Boolean(reading));
    const progress = reading && [Math.floor(reading.percent / STEP_PERCENT), reading.secondsLeft === null];
    const step = completeness && JSON.stringify(progress ?? summarising === null);
    if (step !== printed) {
      printed = step;
      print(completeness === null ? 'History is complete.' : english(completenessText(completeness)));
    }
  };
  // The collector reports a store that fails.
  const timer = setInterval(() => void look().catch(() => {}), EVERY_MS).unref();
  return () => clearInterval(timer);
}
