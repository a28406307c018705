import { memoised } from '#base/memoised.ts';
import { countsRefusals } from '../metrics/fabricMetrics.ts';
import { TIME } from '../metrics/metricChunk.ts';
import { type StoredChunk, unpack } from './metricHistory.ts';

/** A counter has risen by at least `count` since the previous scrape. `key` is the key of its column. */
export interface Increase {
  readonly at: number;
  readonly key: string;
  readonly count: number;
}

/** At least `count` calls of a gateway's method ended with this gRPC code since the previous scrape. */
export interface GatewayScrape {
  readonly at: number;
  readonly method: string;
  readonly code: string;
  readonly count: number;
}

const COMPLETED = /^grpc_server_unary_requests_completed .*"code":"(\w+)".*"method":"(\w+)".*"gateway_Gateway"/;
/** After a longer gap between two scrapes, the time of an increase is unknown. */
const MAX_GAP_MS = 120_000;

/** Each chunk is unpacked once, and only the few counters that every derivation reads stay in memory. */
const countersIn = memoised(({ packed }: StoredChunk) =>
  Object.entries(unpack(packed)).map(([target, columns]) => {
    const all = Object.entries(columns);
    const calls = all.filter(([key]) => COMPLETED.test(key));
    const refusals = all.filter(([key, totals]) => countsRefusals(key) && totals.some(Boolean));
    return { target, times: columns[TIME]!, calls, refusals };
  }),
);

/** The increases of each target, sorted by time, and the times of its first and its last scrape. */
const increasesOf = (chunks: readonly StoredChunk[], sort: 'calls' | 'refusals') =>
  Array.from(
    Map.groupBy(chunks.flatMap(countersIn), ({ target }) => target),
    ([target, parts]) => {
      const increases: Increase[] = [];
      const latest = new Map<string, number>();
      let [since, until] = [Infinity, -Infinity];
      for (const part of parts) {
        for (const [step, at] of part.times.entries()) {
          for (const [key, totals] of part[sort]) {
            // Fabric omits a counter until it counts. A counter that one scrape lacks must not count from zero again.
            const before = latest.get(key) ?? 0;
            const total = totals[step] ?? before;
            latest.set(key, total);
            if (total > before && at! - until <= MAX_GAP_MS) {
              increases.push({ at: at!, key, count: total - before });
            }
          }
          [since, until] = [Math.min(since, at ?? since), at ?? until];
        }
      }
      return { target: JSON.parse(target) as Record<string, string>, increases, since, until };
    },
  );

/** The completed calls of each target, sorted by time, and the time of its last scrape. */
export const gatewayScrapes = memoised((chunks: readonly StoredChunk[]) => {
  const callOf = new Map<string, RegExpExecArray>();
  return increasesOf(chunks, 'calls').map(({ target, increases, until }) => {
    const scrapes = increases.map(({ at, key, count }): GatewayScrape => {
      const [, code, method] = callOf.get(key) ?? callOf.set(key, COMPLETED.exec(key)!).get(key)!;
      return { at, method: method!, code: code!, count };
    });
    return { target, scrapes, until };
  });
});

/** The increases of the counters of refusals. */
export const refusalScrapes = memoised((chunks: readonly StoredChunk[]) => increasesOf(chunks, 'refusals'));
