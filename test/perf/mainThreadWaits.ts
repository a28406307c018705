import { quantile } from '#base/quantile.ts';
import { repeat, Tally, timedGet } from './analysts/clients.ts';
import { mainThreadMs } from './processUse.ts';

const PAUSE_MS = 50;

/**
 * Asks `/healthz` until the signal aborts. Returns the CPU time that the server's main thread used during each request, which depends
 * far less on the machine's load than the time of the answer does.
 */
export async function mainThreadWaits(url: string, pid: number, signal: AbortSignal): Promise<number[]> {
  const [waits, tally]: [number[], Tally] = [[], new Tally()];
  await repeat(PAUSE_MS, signal, async () => {
    const before = mainThreadMs(pid);
    await timedGet(`${url}/healthz`, tally);
    waits.push(mainThreadMs(pid) - before);
  });
  if (tally.failures.length > 0) {
    throw new Error(`A request failed: ${tally.failures[0]}`);
  }
  return waits;
}

export const describeWaits = (waits: readonly number[]): string =>
  `/healthz waited for ${quantile(waits, 0.95)?.toFixed(0)} ms of the main thread's CPU time (95 %), and at most for ${quantile(waits, 1)?.toFixed(0)} ms.`;
