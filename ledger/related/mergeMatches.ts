import { RELATIONS } from './answers.ts';
import type { Match } from './chaincodeMatches.ts';
import { isBorrowed } from './ownIds.ts';
import type { Term } from './terms.ts';

/** The records of one table. */
export interface Merged {
  /** The ways that select the records. They have the same relation. */
  readonly matches: Match[];
  /** Further ways in which some of these records are connected. */
  readonly further: Match[];
  readonly keys: Set<string>;
}

/** A match only shares a value, unless that value identifies the record that it seems to name. */
export function withoutFalseNames(match: Match, all: readonly Match[], ofKey: readonly Term[]): Match {
  const { relation, own, other, keys, values } = match;
  const rivals = all.flatMap((one) => (one.other.role === 'key' || one.other.role === 'id' ? one.other : []));
  const isFalse =
    relation === 'names'
      ? isBorrowed(other, own, [...rivals, ...ofKey]) || (other.isInferred === true && keys.size > values.size)
      : relation === 'namedBy' && isBorrowed(own, other, rivals);
  return isFalse ? { ...match, relation: 'shares' } : match;
}

const rank = ({ relation }: Match): number => RELATIONS.indexOf(relation);
const isShared = ({ matches }: Merged): boolean => matches[0]!.relation === 'shares';

/** Gives each kind one table for a relation, and drops a table whose records are all in another one. */
export function mergeMatches(all: readonly Match[]): Merged[] {
  // One question cannot select from two lists, and different shared values have nothing to do with each other.
  const alike = Map.groupBy(all, ({ kind, relation, mayBeChance, own, other }) =>
    JSON.stringify([kind, relation, mayBeChance, other.list, relation === 'shares' && own.column]),
  );
  const tables = Array.from(
    alike.values(),
    (matches): Merged => ({ matches, further: [], keys: new Set(matches.flatMap(({ keys }) => [...keys])) }),
  );
  const kept: Merged[] = [];
  const strongestFirst = tables.toSorted(
    (a, b) =>
      Number(a.matches[0]!.mayBeChance) - Number(b.matches[0]!.mayBeChance) ||
      Number(isShared(a)) - Number(isShared(b)) ||
      b.keys.size - a.keys.size ||
      rank(b.matches[0]!) - rank(a.matches[0]!),
  );
  for (const table of strongestFirst) {
    const larger = kept.find(({ keys }) => table.keys.isSubsetOf(keys));
    if (larger === undefined) {
      kept.push(table);
    } else if (!isShared(table) && table.matches[0]!.mayBeChance === larger.matches[0]!.mayBeChance) {
      larger.further.push(...table.matches);
    }
  }
  return tables.filter((table) => kept.includes(table));
}
