import { z } from 'zod';
import { keyPrefix } from '#trace/keys/keyParts.ts';
import type { KeyInChannel } from '#trace/keys/keySet.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { getOrMake } from '#base/getOrMake.ts';
import { Called, Example } from './advice.ts';

export const CONFLICT_CODES = ['MVCC_READ_CONFLICT', 'PHANTOM_READ_CONFLICT'] as const;
/** Each list has at most this many entries. The entries with the most conflicts are kept. */
export const MAX_GROUPS = 20;

/** A write that made a transaction's read stale. */
export interface WinningWrite extends KeyInChannel {
  /** Null if unknown. */
  readonly isInSameBlock: boolean | null;
  /** Null if the transaction is unknown, or not visible. */
  readonly by: Pick<TraceSummary, 'chaincode' | 'function'> | null;
}

export interface Conflict {
  readonly loser: Pick<TraceSummary, 'channel' | 'txId' | 'chaincode' | 'function'>;
  /** Empty if no record shows the key. */
  readonly writes: readonly WinningWrite[];
}

const Counts = z.object({
  conflicts: z.int().describe('Transactions that failed'),
  sameBlock: z.int().describe('The failed transactions that lost only to transactions of their own block'),
  earlierBlock: z
    .int()
    .describe(
      'The failed transactions that lost to a transaction of an earlier block. For the rest, the block is unknown',
    ),
  example: Example.describe('The newest failed transaction'),
});
const Place = z.object({ channel: z.string(), namespace: z.string() });

export const ConflictAnalysis = z.object({
  analysed: z.int().describe('Number of conflicts that the lists are made of'),
  withoutKey: z.int().describe('The conflicts for which no record shows the key. They are in none of the lists'),
  sameBlock: Counts.shape.sameBlock,
  earlierBlock: Counts.shape.earlierBlock,
  keyCount: z.int().describe('Number of different keys'),
  keys: z.array(
    z.object({
      ...Place.shape,
      collection: z.string().optional().describe('For private data. `key` is then a hash'),
      key: z.string(),
      ...Counts.shape,
    }),
  ),
  prefixes: z
    .array(z.object({ ...Place.shape, prefix: z.string(), keyCount: z.int(), ...Counts.shape }))
    .describe('Prefixes with conflicts on at least two keys'),
  pairs: z.array(z.object({ winner: Called.describe('Null where unknown or hidden'), loser: Called, ...Counts.shape })),
});
export type ConflictAnalysis = z.infer<typeof ConflictAnalysis>;

/**
 * Counts conflicts by key, by prefix and by pair of functions. A transaction that had conflicts on several keys counts once in each group.
 * @param conflicts the newest first
 */
export function analyseConflicts(conflicts: readonly Conflict[]): ConflictAnalysis {
  const keys = grouped(conflicts, ({ channel }, { namespace, collection, key }) => ({
    channel,
    namespace,
    ...(collection !== undefined && { collection }),
    key,
  }));
  const prefixes = grouped(conflicts, ({ channel }, { namespace, collection, key }) => {
    const prefix = collection === undefined ? keyPrefix(key) : '';
    return prefix === '' ? null : { channel, namespace, prefix };
  });
  const pairs = grouped(conflicts, (loser, { by }) => ({ winner: calledBy(by), loser: calledBy(loser) }));
  return {
    analysed: conflicts.length,
    withoutKey: conflicts.filter(({ writes }) => writes.length === 0).length,
    ...byBlock(conflicts),
    keyCount: keys.length,
    keys: keys.slice(0, MAX_GROUPS).map(counted),
    prefixes: prefixes
      .map((group) => Object.assign(counted(group), { keyCount: keyCountOf(group.members) }))
      .filter(({ keyCount }) => keyCount > 1)
      .slice(0, MAX_GROUPS),
    pairs: pairs.slice(0, MAX_GROUPS).map(counted),
  };
}

const calledBy = (one: WinningWrite['by']) => ({ chaincode: one?.chaincode ?? null, function: one?.function ?? null });

const keyCountOf = (conflicts: readonly Conflict[]): number =>
  new Set(conflicts.flatMap(({ writes }) => writes.map(({ key }) => key))).size;

/** The largest group first. Each member is reduced to the writes that belong to its group. */
function grouped<Name extends object>(
  conflicts: readonly Conflict[],
  nameOf: (loser: Conflict['loser'], write: WinningWrite) => Name | null,
) {
  const groups = new Map<string, { name: Name; members: Conflict[] }>();
  for (const { loser, writes } of conflicts) {
    for (const [id, own] of Map.groupBy(writes, (write) => JSON.stringify(nameOf(loser, write)))) {
      const name = nameOf(loser, own[0]!);
      if (name !== null) {
        getOrMake(groups, id, () => ({ name, members: [] })).members.push({ loser, writes: own });
      }
    }
  }
  return [...groups.values()].toSorted((a, b) => b.members.length - a.members.length);
}

function counted<Name extends object>({ name, members }: ReturnType<typeof grouped<Name>>[number]) {
  const { channel, txId } = members[0]!.loser;
  return { ...name, conflicts: members.length, ...byBlock(members), example: { channel, txId } };
}

/** Splits conflicts by whether they are within a block. One write in an earlier block decides, as no reordering could then help. */
function byBlock(conflicts: readonly Conflict[]): Pick<ConflictAnalysis, 'sameBlock' | 'earlierBlock'> {
  const places = conflicts.map(({ writes }) => writes.map(({ isInSameBlock }) => isInSameBlock));
  return {
    sameBlock: places.filter((own) => own.length > 0 && own.every((is) => is === true)).length,
    earlierBlock: places.filter((own) => own.includes(false)).length,
  };
}
