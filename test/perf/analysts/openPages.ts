import { setTimeout as delay } from 'node:timers/promises';
import { repeat, Tally, timedGet } from './clients.ts';

/** The overview asks again at most this often. */
const REFETCH_MS = 5000;
const HOUR_MS = 3_600_000;
const BUCKET_MS = 60_000;

/** Stands for browsers that show the last hour's overview: each keeps a live stream open, and repeats the page's requests. */
export async function openPages(url: string, count: number, signal: AbortSignal): Promise<Tally> {
  const tally = new Tally();
  const pages = Array.from({ length: count }, async (_, n) => {
    await delay((REFETCH_MS * n) / count);
    const refetch = () => Promise.all(overviewPaths().map((path) => timedGet(`${url}/api/v1/${path}`, tally)));
    await Promise.all([listen(url, signal, tally), repeat(REFETCH_MS, signal, refetch)]);
  });
  await Promise.all(pages);
  return tally;
}

export function overviewPaths(): string[] {
  const to = Math.ceil(Date.now() / BUCKET_MS) * BUCKET_MS;
  const range = `from=${new Date(to - HOUR_MS).toISOString()}&to=${new Date(to).toISOString()}`;
  return [
    'status',
    `statistics?${range}&bucketUs=${BUCKET_MS * 1000}&by=function,organization,node`,
    'traces?limit=20',
  ];
}

/** A stream that ends before the signal counts as a failure. */
async function listen(url: string, signal: AbortSignal, tally: Tally): Promise<void> {
  const reason = await fetch(`${url}/api/v1/live`, { signal })
    .then(({ body }) => body?.pipeTo(new WritableStream()))
    .then(() => 'ended', String);
  if (!signal.aborted) {
    tally.failures.push(`/api/v1/live: ${reason}`);
  }
}
