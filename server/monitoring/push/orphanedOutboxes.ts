import type { Logger } from 'pino';
import { DAY_MS } from '#base/timeUnits.ts';
import { parseSaved } from './outboxStore.ts';
import type { Receiver } from './receivers/receiver.ts';
import { OutboxState } from './savedOutbox.ts';

/** A receiver that was removed on purpose does not cause a warning for longer than this. */
const WARNED_MS = 7 * DAY_MS;

/** The saved outbox of a receiver that is not configured. */
interface Orphan {
  readonly key: string;
  readonly state: OutboxState;
  /** The receiver that continues this outbox, because it has the same destination and no outbox of its own. */
  readonly heir: Receiver | undefined;
}

/** @param saved the texts of all outboxes, by the key of their receiver */
export function orphanedOutboxes(saved: ReadonlyMap<string, string>, receivers: readonly Receiver[]): Orphan[] {
  const heirs = new Set(receivers.filter(({ key }) => !saved.get(key)));
  return [...saved]
    .filter(([key]) => !receivers.some((one) => one.key === key))
    .flatMap(([key, text]) => {
      const state = parseSaved(OutboxState, text);
      return state === null ? [] : { key, state };
    })
    .toSorted((a, b) => b.state.savedAt - a.state.savedAt || (a.key < b.key ? -1 : 1))
    .map(({ key, state }) => {
      // The key of an address of `--alert-push` is its destination, also in outboxes that do not name their receiver.
      const heir = heirs.values().find(({ destination }) => destination === (state.receiver?.destination ?? key));
      heirs.delete(heir!);
      return { key, state, heir };
    });
}

/** Each entry of an outbox is at least one message: the alert itself, or its resolution. */
export function warnOfOrphans(orphans: readonly Orphan[], logger: Logger, now: number): void {
  for (const { state, heir } of orphans) {
    const waiting = state.entries.length;
    if (heir === undefined && waiting > 0 && now - state.savedAt < WARNED_MS) {
      logger.warn(
        { receiver: state.receiver?.address, waiting },
        'messages wait for a receiver that is no longer configured. Add it again with its former name or address to send them',
      );
    }
  }
}
