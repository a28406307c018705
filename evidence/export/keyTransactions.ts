import { setImmediate } from 'node:timers/promises';
import { gapText } from '#trace/keys/gapText.ts';
import type { KeyName } from '#trace/keys/keyHistory.ts';
import type { TraceReader } from '#trace/reader.ts';
import { english } from '#trace/texts/render.ts';
import { EvidenceError } from '../evidenceError.ts';
import type { Missing } from '../format.ts';
import type { PlacedTransaction } from './findTransactions.ts';

/**
 * The versions and failed attempts of a key, the oldest first, and the gaps between them.
 * @throws EvidenceError `not_found`, `too_large`
 */
export async function keyTransactions(
  store: Pick<TraceReader, 'keyHistory'>,
  { channel, namespace, collection, key }: KeyName,
  most: number,
): Promise<{ readonly transactions: readonly PlacedTransaction[]; readonly missing: readonly Missing[] }> {
  const transactions: PlacedTransaction[] = [];
  const gaps = new Set<string>();
  let cursor: string | undefined;
  do {
    const page = await store.keyHistory({ channel, namespace, collection, key, limit: 1000, cursor });
    for (const { txId, block, index } of page.items) {
      transactions.push({ channel, txId, block: { number: block, index, hash: null } });
    }
    // Skip the gaps of hidden versions, because a file for a user with limited visibility has one general note about hidden data.
    for (const gap of page.gaps.filter(({ kind }) => kind !== 'hidden')) {
      gaps.add(english(gapText(gap)));
    }
    if (transactions.length > most) {
      throw new EvidenceError('too_large', `The history of the key has more than ${most} transactions.`);
    }
    cursor = page.next ?? undefined;
    await setImmediate();
  } while (cursor !== undefined);
  if (transactions.length === 0) {
    throw new EvidenceError('not_found', 'No transactions match.');
  }
  return {
    transactions: transactions.toReversed(),
    missing: [...gaps].map((text) => ({ what: 'other_transactions', text })),
  };
}
