import { clientOf, hasKnownClient } from '#trace/behaviour/acts.ts';
import { type Hour, joinedHours } from '#trace/behaviour/hours.ts';
import type { BehaviourSums } from '#trace/behaviour/sums.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import type { Shape } from '#trace/search/attributes.ts';
import { isOwn, seenBy, type View } from '#trace/search/view.ts';
import type { Presence, StoredBehaviour } from './behaviourCodec.ts';

/** The sums of a period are read and written in one step, so a period with more entries gets no sums. Its parts are read instead. */
export const MAX_ENTRIES = 20_000;

/** Returns the key under which transactions are grouped into a `Presence`. */
export const presenceName = (audience: string, shape: Shape): string =>
  `${audience} ${clientOf(shape) === null ? shape.creator : ''}`;

export function addPresence(
  to: Presence<unknown>,
  transactions: number,
  oldestAt: number,
  days: readonly number[],
): void {
  to.transactions += transactions;
  to.oldestAt = Math.min(to.oldestAt, oldestAt);
  for (const day of days) {
    if (!to.days.includes(day)) {
      to.days.push(day);
    }
  }
}

export const joinedByChannel = (hours: readonly Hour[]): Hour[] =>
  [...Map.groupBy(hours, ({ first }) => first.channel).values()].flatMap(joinedHours);

export function shownBehaviour<Key>(
  { presences, hours }: StoredBehaviour<Key>,
  shapeOf: (key: Key) => Shape,
  view?: View,
): BehaviourSums {
  const shown = presences.flatMap(({ shape: key, transactions, oldestAt, days }) => {
    const shape = shapeOf(key);
    const seen = view === undefined ? shape : seenBy(view, shape);
    return seen === null ? [] : { transactions, oldestAt, days: hasKnownClient(seen) ? days : [] };
  });
  return {
    oldestAt: Math.min(...shown.map(({ oldestAt }) => oldestAt)),
    transactions: shown.reduce((sum, { transactions }) => sum + transactions, 0),
    days: [...new Set(shown.flatMap(({ days }) => days))],
    hours:
      view === undefined
        ? hours
        : hours.filter(
            ({ identity, first }) => view.channels?.includes(first.channel) !== false && isOwn(view, mspIdOf(identity)),
          ),
  };
}
