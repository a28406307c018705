import { CHANGE_REACH_MS } from '#diagnosis/signals/changes.ts';
import type { RuleChange } from '#trace/changes/ruleChange.ts';

interface Update {
  readonly at: string;
  readonly channel: string;
  readonly block: number;
  readonly changes: readonly RuleChange[];
}

/** Marks each change that soon reversed another change of the list. @param updates newest first */
export function withUndos<U extends Update>(updates: readonly U[]): U[] {
  const latest = new Map<string, { readonly reverse: string; readonly block: number; readonly until: number }>();
  const marked = ({ at, channel, block }: Update, change: RuleChange): RuleChange => {
    const { kind: _kind, strength: _strength, text, ...stated } = change;
    const { before, after, policy, ...names }: Partial<typeof text.values> = { ...text.values, ...stated };
    const element = JSON.stringify([channel, policy ?? [text.id, names]]);
    const last = latest.get(element);
    const isUndo = before !== after && last?.reverse === JSON.stringify([before, after]) && Date.parse(at) < last.until;
    // To undo an undo is to make the change again.
    const until = isUndo ? 0 : Date.parse(at) + CHANGE_REACH_MS;
    latest.set(element, { reverse: JSON.stringify([after, before]), block, until });
    return isUndo ? { ...change, undoes: last.block } : change;
  };
  return Array.from(updates.toReversed(), (update) => ({
    ...update,
    changes: update.changes.map((change) => marked(update, change)),
  })).toReversed();
}

/**
 * The earlier updates on which the marks of a page depend: those up to the first long pause. Without them, a change that was made again
 * would read as the undo of its undo.
 * @param all newest first
 */
export function leadingUpTo<E extends { readonly millis: number }>(oldest: E | undefined, all: readonly E[]): E[] {
  const rest = oldest === undefined ? [] : all.slice(all.indexOf(oldest));
  const pause = rest.findIndex(({ millis }, at) => millis - (rest[at + 1]?.millis ?? -Infinity) >= CHANGE_REACH_MS);
  return rest.slice(1, pause + 1);
}
