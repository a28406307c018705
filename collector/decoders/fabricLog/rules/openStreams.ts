import type { Entry } from '../entry.ts';
import { makeRecord } from '../record.ts';
import type { Outcome } from '../rule.ts';
import type { FabricState } from '../state.ts';
import { ROUNDING_MS, startOfCall } from './callWindow.ts';

/** Fewer streams come near no limit of Fabric's. */
const MIN_RECORDED = 50;
const MAX_KEPT = 5000;

/** Whether an access log line is about a stream of an orderer's Deliver service. */
export const isOrdererDeliver = (line: string, at: number): boolean =>
  line.includes('orderer.AtomicBroadcast', at) && /grpc\.method(?:=|":")Deliver\b/.test(line);

/** Round numbers and their successors, so that few records show whether a round limit was exceeded: 50, 51, 60, 61 … 1000, 1001, 1100. */
const isWorthARecord = (streams: number): boolean =>
  streams >= MIN_RECORDED && streams % Math.max(10, 10 ** (String(streams).length - 2)) <= 1;

/**
 * Records how many Deliver streams an orderer had open at once, when that is more than before in this run. The log shows a stream only
 * when it ends, so the number is a lower bound.
 */
export function deliverStreamEnded(entry: Entry, state: FabricState): Outcome {
  const end = Date.parse(entry.time);
  const earliest = startOfCall(entry, end);
  if (earliest === undefined) {
    return undefined;
  }
  // Each pair is the end of a stream and the number of ended streams that were open then. The numbers fall, because a time with no more
  // streams than a later one can never have more: a stream that ends now and covers the earlier time covers the later one too.
  const before = state.openStreams[0]?.[1] ?? 0;
  const latestStart = earliest + 2 * ROUNDING_MS;
  const counted = state.openStreams.map(([at, count]): [number, number] => [at, at > latestStart ? count + 1 : count]);
  state.openStreams = [...counted, [end, 1] satisfies [number, number]]
    .filter(([, count], index, all) => count > (all[index + 1]?.[1] ?? 0))
    .slice(0, MAX_KEPT);
  const streams = state.openStreams[0]![1];
  return streams > before && isWorthARecord(streams)
    ? makeRecord(entry, state, 'node.identity', {
        sender: state.self(),
        trait: { name: 'streams', of: 'Deliver', value: String(streams) },
      })
    : undefined;
}
