import type { Amount, Application, Value } from '../generator/application.ts';
import type { TrueBlock, TrueTransaction } from '../generator/trueLedger.ts';
import type { BlockRange } from './question.ts';

export const total = (amounts: readonly { readonly amount: Amount }[]): Amount =>
  amounts.reduce((all, { amount }) => all + amount, 0n);

export const placeOf = ({ block, index }: Pick<TrueTransaction, 'block' | 'index'>): number => block * 1000 + index;

export const validIn = (
  blocks: readonly TrueBlock[],
  application: Application,
  { first, last }: BlockRange,
): TrueTransaction[] =>
  blocks
    .filter(({ number }) => number >= first && number <= last)
    .flatMap(({ transactions }) => transactions.filter((one) => one.isValid && one.application === application));

/** The keys that exist after these transactions, each with its value and its writer. */
export function stateAfter(transactions: readonly TrueTransaction[]): Map<string, [Value, TrueTransaction]> {
  const state = new Map<string, [Value, TrueTransaction]>();
  for (const transaction of transactions) {
    for (const [key, value] of transaction.writes) {
      if (value === null) {
        state.delete(key);
      } else {
        state.set(key, [value, transaction]);
      }
    }
  }
  return state;
}
