import { implicitOwner } from '#base/implicitCollections.ts';
import type { KeyPolicy, PolicyGap } from '#trace/keys/keyPolicy.ts';
import type { KeyInChannel } from '#trace/keys/keySet.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import type { ChannelHistory } from '#trace/topology/summaries.ts';
import type { Call } from './evidence.ts';
import { isSystemChaincode } from './systemCalls.ts';

/** The public state of a chaincode, or one of its collections. */
export type Place = Omit<KeyInChannel, 'key'>;

/** Stands for all written keys of one place that have the same policy of their own, or none. */
export interface Write extends Place {
  /** False for a deletion, and for a change of only the key's policy. */
  readonly hasValue: boolean;
  readonly own: Pick<KeyPolicy, 'expression' | 'rule'>;
  /** Present if `own` is only the last known policy. */
  readonly gap?: PolicyGap['kind'] | undefined;
}

/** All that decides who must endorse a call, and who can. Calls with equal footprints are judged once. */
export interface Footprint {
  readonly chaincode: string;
  readonly reads: readonly Place[];
  readonly writes: readonly Write[];
}

/** A policy without a rule counts as satisfied. */
export const UNKNOWN_POLICY: Write['own'] = { expression: 'unknown' };

const unique = <T>(all: readonly T[]): T[] =>
  [...new Map(all.map((one) => [JSON.stringify(one), one]))]
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([, one]) => one);

export const placesOf = (keys: readonly Place[]): Place[] =>
  unique(keys.map(({ namespace, collection }) => ({ namespace, collection })));

export const isSamePlace = (a: Place, b: Place): boolean =>
  a.namespace === b.namespace && a.collection === b.collection;

export function footprintOf({ chaincode: name, keys, written }: Call): Footprint {
  const chaincode = name!;
  if (keys === undefined) {
    // Without its keys, a call is assumed to write a public key that has no policy.
    const write = { namespace: chaincode, hasValue: true, own: { expression: null }, gap: 'blocks' } as const;
    return { chaincode, reads: [], writes: [write] };
  }
  const writes = written.map(
    ({ namespace, collection, action, own: { expression, rule, gap } }): Write => ({
      namespace,
      collection,
      hasValue: action === 'write',
      own: { expression, rule },
      gap: gap?.kind,
    }),
  );
  if (keys.truncated && writes.length > 0) {
    // Any policy may apply to the keys that the record leaves out.
    writes.push({ namespace: chaincode, hasValue: true, own: UNKNOWN_POLICY, gap: 'limit' });
  }
  const reads = placesOf([...keys.reads, ...keys.ranges]).filter(({ namespace }) => !isSystemChaincode(namespace));
  return { chaincode, reads, writes: unique(writes) };
}

/** The chaincodes that an endorser must run. */
export const chaincodesOf = ({ chaincode, reads, writes }: Footprint): string[] => [
  ...new Set([chaincode, ...[...reads, ...writes].map(({ namespace }) => namespace)]),
];

/**
 * Whether only a collection's members have endorsed these calls. Blocks show neither transient data, nor whether a call read a private value
 * or only its hash. An endorser from outside proves that the call is not confined to the members.
 */
export function stayedWithMembers(history: ChannelHistory, place: Place, calls: readonly Call[]): boolean {
  const definitions = history.definitions.filter(({ value }) => value.name === place.namespace);
  const owner = implicitOwner(place.collection ?? '');
  return calls.every(({ block, endorsers }) => {
    const { collections } = definitions.findLast((one) => one.block < block!.number)?.value ?? {};
    const members = owner ? [owner] : (collections?.find(({ name }) => name === place.collection)?.members ?? []);
    return members.length === 0 || endorsers.every((id) => members.includes(mspIdOf(id) ?? ''));
  });
}
