import { memoised } from '#base/memoised.ts';
import { TIME } from '../metrics/metricChunk.ts';
import { type StoredChunk, unpack } from './metricHistory.ts';

/** At least `count` calls of a gateway's method ended with this gRPC code since the previous scrape. */
export interface GatewayScrape {
  readonly at: number;
  readonly method: string;
  readonly code: string;
  readonly count: number;
}

const COMPLETED = /^grpc_server_unary_requests_completed .*"code":"(\w+)".*"method":"(\w+)".*"gateway_Gateway"/;
/** After a longer gap between two scrapes, the time of the calls is unknown. */
const MAX_GAP_MS = 120_000;

const countersIn = memoised(({ packed }: StoredChunk) =>
  Object.entries(unpack(packed)).map(([target, columns]) => {
    const counters = Object.entries(columns).flatMap(([key, totals]) => {
      const [, code, method] = COMPLETED.exec(key) ?? [];
      return code && method ? { key, code, method, totals } : [];
    });
    return { target, times: columns[TIME]!, counters };
  }),
);

/** The completed calls of each target, sorted by time, and the time of its last scrape. */
export const gatewayScrapes = memoised((chunks: readonly StoredChunk[]) =>
  Array.from(
    Map.groupBy(chunks.flatMap(countersIn), ({ target }) => target),
    ([target, parts]) => {
      const scrapes: GatewayScrape[] = [];
      const latest = new Map<string, number>();
      let until = -Infinity;
      for (const { times, counters } of parts) {
        for (const [step, at] of times.entries()) {
          for (const { key, code, method, totals } of counters) {
            // Fabric omits a counter until it counts. A counter that one scrape lacks must not count from zero again.
            const before = latest.get(key) ?? 0;
            const total = totals[step] ?? before;
            latest.set(key, total);
            if (total > before && at! - until <= MAX_GAP_MS) {
              scrapes.push({ at: at!, method, code, count: total - before });
            }
          }
          until = at ?? until;
        }
      }
      return { target: JSON.parse(target) as Record<string, string>, scrapes, until };
    },
  ),
);
