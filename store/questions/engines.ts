import { getOrMake } from '#base/getOrMake.ts';
import { MINUTE_MS } from '#base/timeUnits.ts';
import { EngineClient } from './engineClient.ts';

/** A process keeps its facts this long for the next question. That is also how long it can keep values that have expired. */
const IDLE_MS = 2 * MINUTE_MS;
const MAX_IDLE = 2;

interface Slot {
  engine?: EngineClient;
  /** Settles when the last question that has begun or waits is over. */
  turn: Promise<unknown>;
  questions: number;
  timer?: NodeJS.Timeout;
}

/** By account, the longest idle first. */
const slots = new Map<string, Slot>();

function close(account: string, slot: Slot): void {
  clearTimeout(slot.timer);
  slot.engine?.end();
  slots.delete(account);
}

/** Ends the processes that answer no question now. @param kept how many of the latest ones stay */
export function endIdleEngines(kept = 0): void {
  const idle = [...slots].filter(([, { questions }]) => questions === 0);
  idle.slice(0, Math.max(0, idle.length - kept)).forEach(([account, slot]) => close(account, slot));
}

/**
 * Lends an account its own process, so that a costly question delays nobody else. The questions of one account take turns.
 * @param account differs for each account and each visibility
 */
export async function withEngine<T>(account: string, use: (engine: EngineClient) => Promise<T>): Promise<T> {
  const slot = getOrMake(slots, account, (): Slot => ({ turn: Promise.resolve(), questions: 0 }));
  clearTimeout(slot.timer);
  slot.questions++;
  const result = slot.turn.then(() =>
    use(slot.engine?.hasEnded === false ? slot.engine : (slot.engine = new EngineClient())),
  );
  slot.turn = result.catch(() => {});
  try {
    return await result;
  } finally {
    if (--slot.questions === 0) {
      slots.delete(account);
      slots.set(account, slot);
      slot.timer = setTimeout(() => close(account, slot), IDLE_MS).unref();
      endIdleEngines(MAX_IDLE);
    }
  }
}
