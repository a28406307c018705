import { randomBytes } from 'node:crypto';

/** Gossip's source of randomness. Simulations pass a seeded source. */
export interface Random {
  /** 0 to 1, without 1. */
  number(): number;
  /** 64 bits. */
  nonce(): bigint;
}

export const SYSTEM_RANDOM: Random = {
  number: Math.random,
  nonce: () => randomBytes(8).readBigUInt64LE(),
};

/** Up to `count` of the items that satisfy the condition, each equally likely. */
export function choose<T>(
  items: readonly T[],
  count: number,
  random: Random,
  condition: (item: T) => boolean = () => true,
): T[] {
  const left = [...items];
  const chosen: T[] = [];
  while (chosen.length < count && left.length > 0) {
    const at = Math.floor(random.number() * left.length);
    const item = left[at] as T;
    left[at] = left.at(-1) as T;
    left.pop();
    if (condition(item)) {
      chosen.push(item);
    }
  }
  return chosen;
}
