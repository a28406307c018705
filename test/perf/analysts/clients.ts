import { request } from 'node:http';
import { setTimeout as delay } from 'node:timers/promises';

/** What an analyst asks about the whole store of a generated ledger. */
export const QUESTIONS = {
  export: 'traces.csv',
  'counted search in contents': 'traces?content=e&count=true',
  statistics: 'statistics?by=function,organization,node',
  conflicts: 'conflicts',
} as const;

/** The durations in milliseconds of the requests of one kind that succeeded, and the reasons of those that failed. */
export class Tally {
  readonly times: number[] = [];
  /** When each of them began (`performance.now`). */
  readonly began: number[] = [];
  readonly failures: string[] = [];
}

/**
 * Reads a whole response and drops it. Each request has its own connection, because a server that is blocked for seconds may close an idle
 * one just as it is reused.
 */
export async function timedGet(url: string, tally: Tally): Promise<void> {
  const began = performance.now();
  const failure = await new Promise<string | null>((resolve) => {
    request(url, { agent: false }, (response) => {
      const { statusCode } = response;
      response.on('error', ({ message }) => resolve(message));
      response.on('end', () => resolve(statusCode === 200 ? null : `status ${statusCode}`)).resume();
    })
      .on('error', ({ message }) => resolve(message))
      .end();
  });
  if (failure === null) {
    tally.times.push(performance.now() - began);
    tally.began.push(began);
  } else {
    tally.failures.push(`${new URL(url).pathname}: ${failure}`);
  }
}

/** Repeats a step with a pause until the signal aborts, and finishes the last step. */
export async function repeat(pauseMs: number, signal: AbortSignal, step: () => Promise<unknown>): Promise<void> {
  while (!signal.aborted) {
    await step();
    await delay(pauseMs, undefined, { signal }).catch(() => {});
  }
}

/** Runs two clients for each question, with a pause of one second. Resolves with a tally for each question. */
export async function analysts(url: string, signal: AbortSignal): Promise<ReadonlyMap<string, Tally>> {
  const tallies = new Map(Object.keys(QUESTIONS).map((name) => [name, new Tally()]));
  await Promise.all(
    Object.entries(QUESTIONS).flatMap(([name, path]) =>
      [1, 2].map(() => repeat(1000, signal, () => timedGet(`${url}/api/v1/${path}`, tallies.get(name)!))),
    ),
  );
  return tallies;
}
