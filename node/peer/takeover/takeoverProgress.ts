import type { LogSink } from '#base/logSink.ts';
import { blockProgress, REPORT_MS } from '#node/ledger/blocks/blockProgress.ts';
import { throwIfStopped } from './takeoverError.ts';

export interface TakeoverModules {
  readonly log: LogSink;
  /** Aborts when the peer shall stop. */
  readonly signal: AbortSignal;
}

/**
 * Logs the progress of a step over the blocks from `from` to below `height`.
 * @returns the function to call before each block. It throws TakeoverError `interrupted`
 */
export function progressOf(
  { log, signal }: TakeoverModules,
  step: string,
  { channel, from, height }: { readonly channel: string; readonly from: number; readonly height: number },
): (block: number) => void {
  const reached = blockProgress({ from, height }, (progress) => log.info({ channel, ...progress }, step));
  return (block) => {
    throwIfStopped(signal);
    reached(block);
  };
}

/** Passes items on, and logs their count every few seconds. @throws TakeoverError `interrupted` */
export async function* counted<T>(
  { log, signal }: TakeoverModules,
  step: string,
  channel: string,
  items: AsyncIterable<T>,
): AsyncGenerator<T> {
  let reportedAt = performance.now();
  let count = 0;
  for await (const item of items) {
    throwIfStopped(signal);
    if (++count % 1000 === 0 && performance.now() - reportedAt >= REPORT_MS) {
      reportedAt = performance.now();
      log.info({ channel, count }, step);
    }
    yield item;
  }
}
