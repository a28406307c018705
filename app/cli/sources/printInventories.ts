import { hostname } from 'node:os';
import { terminalText } from '#base/terminalText.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { INVENTORY_PREFIX, readInventories, type SavedInventory } from '#trace/checkpoints/savedInventories.ts';
import { InventoryNews } from './inventoryNews.ts';

const EVERY_MS = 1000;

/** Also compares the time of saving, because in a container each run has the same process ID. */
const isOfThisProcess = ({ collector, savedAt }: SavedInventory): boolean =>
  collector.host === hostname() && collector.pid === process.pid && savedAt >= performance.timeOrigin;

/**
 * Prints what the sources of this process find. It polls the store, because the collector may run in another thread.
 * @param store returns undefined until the network has started
 * @returns a function that stops it
 */
export function printInventories(
  store: () => Pick<TraceStore, 'checkpoints'> | undefined,
  print: (line: string) => void,
): () => void {
  const news = new InventoryNews();
  const report = (checkpoints: ReadonlyMap<string, string>): void => {
    for (const line of news.of(readInventories(checkpoints, Date.now()).filter(isOfThisProcess))) {
      print(terminalText(line));
    }
  };
  // Errors are ignored here, because the collector reports store failures.
  const timer = setInterval(
    () =>
      void store()
        ?.checkpoints(INVENTORY_PREFIX)
        .then(report, () => {}),
    EVERY_MS,
  ).unref();
  return () => clearInterval(timer);
}
