import { CHANGE_REACH_MS } from '#diagnosis/signals/changes.ts';
import type { RuleChange } from '#trace/changes/ruleChange.ts';

interface Update {
  readonly at: string;
  readonly channel: string;
  readonly block: number;
  readonly changes: readonly RuleChange[];
}

/** An update whose changes are not read yet. */
export interface UnloadedUpdate<U> {
  readonly millis: number;
  readonly load: () => Promise<U>;
}

const elementsOf = ({ channel, changes }: Update): string[] =>
  changes.flatMap(({ element }) => (element === undefined ? [] : `${channel} ${element}`));

/** Marks each change that soon reversed another change of the list. @param updates newest first */
export function withUndos<U extends Update>(updates: readonly U[]): U[] {
  const latest = new Map<string, { readonly reverse: string; readonly block: number; readonly until: number }>();
  const marked = ({ at, channel, block }: Update, change: RuleChange): RuleChange => {
    if (change.element === undefined) {
      return change;
    }
    const element = `${channel} ${change.element}`;
    const [before, after] = change.transition ?? [change.before, change.after];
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
 * Loads the earlier updates on which the marks of a page depend. It follows each element of the page back to its first long pause, because
 * a change that was made again would otherwise read as the undo of its undo.
 * @param page newest first
 * @param earlier all updates before the page, newest first
 */
export async function leadingUpTo<U extends Update>(
  page: readonly U[],
  earlier: readonly UnloadedUpdate<U>[],
): Promise<U[]> {
  const oldest = page.findLast(({ changes }) => changes.length > 0);
  if (oldest === undefined) {
    return [];
  }
  const elements = new Set(page.flatMap(elementsOf));
  const loaded: U[] = [];
  let since = Date.parse(oldest.at) - CHANGE_REACH_MS;
  for (const { millis, load } of earlier) {
    if (millis <= since) {
      break;
    }
    const update = await load();
    loaded.push(update);
    if (elementsOf(update).some((element) => elements.has(element))) {
      since = millis - CHANGE_REACH_MS;
    }
  }
  return loaded;
}
