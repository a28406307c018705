import type { LogSink } from '#base/logSink.ts';
import { throwIfStopped } from './takeoverError.ts';

const REPORT_MS = 5000;

export interface TakeoverModules {
  readonly log: LogSink;
  /** Aborts when the peer shall stop. */
  readonly signal: AbortSignal;
}

/**
 * Logs the start of a step over the blocks from `from` to below `height`, and its progress every few seconds.
 * @returns the function to call before each block. It throws TakeoverError `interrupted`
 */
export function progressOf(
  { log, signal }: TakeoverModules,
  step: string,
  { channel, from, height }: { readonly channel: string; readonly from: number; readonly height: number },
): (block: number) => void {
  const startedAt = performance.now();
  let reportedAt = -Infinity;
  return (block) => {
    throwIfStopped(signal);
    const now = performance.now();
    if (now - reportedAt >= REPORT_MS) {
      reportedAt = now;
      const done = block - from;
      const secondsLeft = done === 0 ? undefined : Math.ceil((((now - startedAt) / done) * (height - block)) / 1000);
      log.info({ channel, block, height, percent: Math.floor((100 * done) / (height - from)), secondsLeft }, step);
    }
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
