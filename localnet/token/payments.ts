import { randomInt } from 'node:crypto';

/** The names differ from those that the manual adds with `ftl network add-user`. */
const CUSTOMERS = ['ana', 'ben', 'chen', 'dara', 'emil'] as const;
export const CLIENTS = ['treasury', ...CUSTOMERS] as const;
export type Client = (typeof CLIENTS)[number];

/** A mint has no payer, and a burn has no payee. */
export type Payment = readonly [from: Client | null, to: Client | null, amount: number];

/** The first payments of each start. They contain the patterns that a regulator looks for. */
export const OPENING_PAYMENTS: readonly Payment[] = [
  [null, 'treasury', 200_000],
  ['treasury', 'ana', 12_000],
  ['treasury', 'ben', 9000],
  ['treasury', 'chen', 15_000],
  ['treasury', 'dara', 7000],
  ['treasury', 'emil', 10_500],
  // These payments form a chain, in which each client passes on nearly the whole amount.
  ['treasury', 'ana', 50_000],
  ['ana', 'ben', 49_700],
  ['ben', 'chen', 49_400],
  ['chen', 'dara', 49_000],
  // These payments form a ring, in which the same amount returns to its first payer.
  ['ben', 'emil', 4000],
  ['emil', 'ana', 4000],
  ['ana', 'ben', 4000],
  ['dara', 'emil', 18_000],
  ['treasury', null, 20_000],
];

/** Two different customers. */
export function randomPair(): readonly [Client, Client] {
  const first = randomInt(CUSTOMERS.length);
  return [CUSTOMERS[first]!, CUSTOMERS[(first + randomInt(1, CUSTOMERS.length)) % CUSTOMERS.length]!];
}
