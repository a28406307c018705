import type { Report } from '../evidence/reports.ts';
import { between, MINUTE, type Period, SECOND } from '../evidence/time.ts';
import type { Timeline } from '../evidence/timeline.ts';

const isOfConsenter = ({ kind, source }: Report): boolean => kind === 'consenter_unreachable' && source === 'node';

/**
 * An outage begins earlier if the orderer was already missing a consenter that ran and now misses it: it was cut off. BFT's followers
 * miss such a leader only when a timer expires, and it lacks no block until they have replaced it.
 *
 * @param after the end of its previous outage
 * @returns when it first missed that consenter; null if it did not
 */
export function isolatedSince(timeline: Timeline, node: string, { from, to }: Period, after: number): number | null {
  const reports = between(timeline.reports, from - MINUTE, to ?? Infinity).filter(isOfConsenter);
  const callers = new Set(reports.flatMap((one) => (one.other === node && !one.isEnd ? one.node : [])));
  const own = reports.filter((one) => one.node === node && one.at <= from);
  const first = own.find(
    ({ at, other, channel, isEnd }) =>
      !isEnd &&
      at > after &&
      other !== null &&
      callers.has(other) &&
      !own.some((end) => end.isEnd && end.at > at && end.other === other && end.channel === channel) &&
      [node, other].every(
        (id) =>
          timeline.ranThrough(id, at, from) && between(timeline.node(id).life, at + SECOND, from + SECOND).length > 0,
      ),
  );
  return first?.at ?? null;
}
