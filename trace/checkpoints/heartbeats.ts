import { z } from 'zod';
import { tryOr } from '#base/tryOr.ts';

/** A checkpoint that a running collector saves even while no records arrive. It distinguishes an idle network from a stopped collector. */
const Heartbeat = z.object({
  /** Milliseconds. The start of the collector. */
  since: z.number(),
  /** Milliseconds. The collector has read everything that was written before this time. */
  until: z.number(),
  /** Milliseconds. When the heartbeat was saved. This is much later than `until` if a source cannot be read. */
  at: z.number().optional(),
});
export type Heartbeat = z.infer<typeof Heartbeat>;

export const HEARTBEAT_PREFIX = 'heartbeat:';
export const HEARTBEAT_MS = 2000;
/** A collector counts as stopped after this long without a heartbeat, which allows a busy collector to miss some beats. */
export const STOPPED_AFTER_MS = 30_000;

/** The last heartbeat of each collector that has ever run. */
export const readHeartbeats = (texts: Iterable<string>): Heartbeat[] =>
  [...texts].flatMap((text) => {
    return tryOr(() => [Heartbeat.parse(JSON.parse(text))], []);
  });

/** The period that all running collectors have followed; null if none is running. */
export function joinHeartbeats(texts: Iterable<string>, now: number): Heartbeat | null {
  const running = readHeartbeats(texts).filter(({ until }) => now - until < STOPPED_AFTER_MS);
  if (running.length === 0) {
    return null;
  }
  return {
    since: Math.max(...running.map(({ since }) => since)),
    until: Math.min(...running.map(({ until }) => until)),
  };
}
