import { z } from 'zod';
import { tryParseJson } from '#base/json.ts';
import { HEARTBEAT_PREFIX, STOPPED_AFTER_MS } from './heartbeats.ts';

/** A collector saves this checkpoint while it cannot keep up with its sources, or is still reading their backlog after its start. */
const UnreadMark = z.object({
  /** Milliseconds. When the collector saved the mark. */
  at: z.number(),
  /** Milliseconds. The collector has been behind on some source since this time. */
  behindSince: z.number(),
  /** Unread bytes of the followed logs. Other sources do not report their size. */
  bytes: z.number(),
});
export type UnreadMark = z.infer<typeof UnreadMark>;

const SUFFIX = ':unread';

/** The key shares the heartbeats' prefix, so that one read returns both. Its value is empty when the collector has caught up. */
export const unreadMarkKey = (collector: string): string => HEARTBEAT_PREFIX + collector + SUFFIX;

/** The marks of the collectors that are running and behind. */
export const readUnreadMarks = (heartbeats: ReadonlyMap<string, string>, now: number): UnreadMark[] =>
  [...heartbeats].flatMap(([key, text]) => {
    const mark = key.endsWith(SUFFIX) && text !== '' ? UnreadMark.safeParse(tryParseJson(text)).data : undefined;
    return mark !== undefined && now - mark.at < STOPPED_AFTER_MS ? [mark] : [];
  });
