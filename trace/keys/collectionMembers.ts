import { implicitOwner } from '#base/implicitCollections.ts';
import { definitionBefore, type Definitions } from './definitionBefore.ts';
import type { KeyName } from './keyHistory.ts';

/** The MSP IDs of a collection's members for the transactions of a block; null if they are unknown. */
export function collectionMembers(
  definitions: Definitions,
  { namespace, collection = '' }: Pick<KeyName, 'namespace' | 'collection'>,
  block: number,
): string[] | null {
  const owner = implicitOwner(collection);
  if (owner !== null) {
    return [owner];
  }
  const { collections = [] } = definitionBefore(definitions, namespace, block)?.value ?? {};
  const { members = [] } = collections.find(({ name }) => name === collection) ?? {};
  return members.length === 0 ? null : [...members];
}
