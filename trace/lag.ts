import { HEARTBEAT_PREFIX } from './checkpoints/heartbeats.ts';
import { readUnreadMarks } from './checkpoints/unreadMarks.ts';
import { type AnyReader, type Backlog, isLimited, type WholeReader } from './reader.ts';
import type { Lag } from './lagSchema.ts';

/** Shorter delays are normal under load, because a transaction is summarised when its records are complete. */
export const BEHIND_MS = 10_000;
/** This many waiting transactions count as lag in a store that cannot tell how long they have waited. */
const BEHIND_TRANSACTIONS = 10_000;

/** Only recent transactions count as lag, because old ones do not affect the current state. */
export const waitingOfPresent = ({ transactions, past }: Backlog): number => transactions - (past?.transactions ?? 0);

/** Null if the store cannot tell. */
export function waitedMs(backlog: Backlog, now: number): number | null {
  const { oldestAt } = backlog;
  if (waitingOfPresent(backlog) === 0) {
    return 0;
  }
  return oldestAt === null ? null : Math.max(0, now - Date.parse(oldestAt));
}

/** The lag that a store shows, whether it is limited or not. */
export const shownLag = (store: AnyReader): Promise<Lag | null> => (isLimited(store) ? store.lag() : readLag(store));

/** Null while FTL keeps up. */
export async function readLag(
  store: Pick<WholeReader, 'backlog' | 'checkpoints'>,
  now = Date.now(),
): Promise<Lag | null> {
  const [backlog, heartbeats] = await Promise.all([store.backlog(), store.checkpoints(HEARTBEAT_PREFIX)]);
  const transactions = waitingOfPresent(backlog);
  const waited = waitedMs(backlog, now);
  const isBehind = waited === null ? transactions >= BEHIND_TRANSACTIONS : waited >= BEHIND_MS;
  const summarising = isBehind ? { transactions, seconds: waited === null ? null : Math.round(waited / 1000) } : null;
  const marks = readUnreadMarks(heartbeats, now);
  const reading =
    marks.length === 0
      ? null
      : {
          bytes: marks.reduce((sum, { bytes }) => sum + bytes, 0) || null,
          seconds: Math.round(Math.max(...marks.map(({ at, behindSince }) => at - behindSince)) / 1000),
        };
  return summarising === null && reading === null ? null : { summarising, reading };
}

/** Removes the amounts from a lag, because they would reveal how active other organisations are. */
export const withoutAmounts = ({ summarising, reading }: Lag): Lag => ({
  summarising: summarising && { ...summarising, transactions: null },
  reading: reading && { ...reading, bytes: null },
});
