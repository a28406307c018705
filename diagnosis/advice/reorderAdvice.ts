import { appendTo } from '#base/getOrMake.ts';
import { type AdviceResult, calledBy, exampleOf } from './advice.ts';
import { hasKeys, namespaceOf, type OrderedTransaction, type UsedKeys } from './orderedTransaction.ts';
import { outdatedReads, type StaleReads } from './staleReads.ts';
import { groupedBy, maxBy } from '../signals/time.ts';

const MIN_SAVED = 3;
const MIN_SAVED_SHARE = 0.05;

/**
 * Counts the conflicts that a different order within their block would avoid. A transaction that reads a key must come before all others
 * that write it, so a failed transaction can join the valid ones if that creates no cycle. The choice is greedy, so a better order may
 * exist.
 */
export function reorderAdvice(all: readonly OrderedTransaction[], stale: StaleReads): AdviceResult<'reorder'> {
  if (!hasKeys(all)) {
    return 'no_blocks';
  }
  const earlierWriters = new Map<string, OrderedTransaction>();
  const saved: { readonly loser: OrderedTransaction; readonly winner: OrderedTransaction }[] = [];
  for (const block of groupedBy(all, (one) => one.block)) {
    const valid = block.filter(({ summary }) => summary.code === 'VALID');
    const isComplete = block.at(-1)!.index + 1 === block.length && valid.every(({ keys }) => keys !== null);
    const losers = isComplete ? block.filter((one) => stale.has(one)) : [];
    const order = new BlockOrder(losers.length === 0 ? [] : valid.map(({ keys }) => keys!));
    for (const loser of losers) {
      const [winner] = stale.get(loser)!.values();
      if (winner !== undefined && outdatedReads(loser, earlierWriters).size === 0 && order.tryToAdd(loser.keys!)) {
        saved.push({ loser, winner });
      }
    }
    for (const one of valid) {
      one.keys?.writes.forEach((_, key) => earlierWriters.set(key, one));
    }
  }
  if (saved.length < Math.max(MIN_SAVED, MIN_SAVED_SHARE * stale.size)) {
    return [];
  }
  const pairs = groupedBy(saved, ({ loser, winner }) => JSON.stringify([calledBy(loser), calledBy(winner)]));
  const { loser, winner } = maxBy(pairs, ({ length }) => length).at(-1)!;
  const typical = { first: calledBy(loser), second: calledBy(winner), example: exampleOf(loser) };
  return [{ kind: 'reorder', channel: loser.summary.channel, conflicts: stale.size, saved: saved.length, ...typical }];
}

/** A set of transactions of one block that can be ordered so that all are valid. A range query counts as a read of its whole namespace. */
class BlockOrder {
  /** The transactions that write each key and each namespace. */
  readonly #writers = new Map<string, UsedKeys[]>();

  constructor(valid: readonly UsedKeys[]) {
    valid.forEach((keys) => this.#add(keys));
  }

  tryToAdd(added: UsedKeys): boolean {
    const written = new Set(writtenBy(added));
    const followed = new Set(readBy(added));
    const seen = new Set<UsedKeys>();
    // The set grows during the iteration, by the reads of all transactions that must come after the added one.
    for (const name of followed) {
      for (const later of this.#writers.get(name) ?? []) {
        for (const read of seen.has(later) ? [] : readBy(later)) {
          if (written.has(read)) {
            return false;
          }
          followed.add(read);
        }
        seen.add(later);
      }
    }
    this.#add(added);
    return true;
  }

  #add(keys: UsedKeys): void {
    for (const name of new Set(writtenBy(keys))) {
      appendTo(this.#writers, name, keys);
    }
  }
}

const readBy = ({ reads, ranges }: UsedKeys): string[] => [...reads.keys(), ...ranges];
const writtenBy = ({ writes }: UsedKeys): string[] => [...writes.keys()].flatMap((key) => [key, namespaceOf(key)]);
