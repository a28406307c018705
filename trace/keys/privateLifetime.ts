import { implicitOwner } from '#base/implicitCollections.ts';
import type { Definitions } from './definitionBefore.ts';
import type { KeyName } from './keyHistory.ts';

/**
 * The `blockToLive` of a key's collection, which no later definition may change. It is 0 for a key that never expires. If it is unknown,
 * the result names the block to import again, or null if no definition of the collection was collected.
 */
export function blockToLiveOf(
  ofChannel: Definitions,
  { namespace, collection }: Pick<KeyName, 'namespace' | 'collection'>,
): number | { readonly definedIn: number | null } {
  if (collection === undefined || implicitOwner(collection) !== null) {
    return 0;
  }
  const definitions = ofChannel.filter(({ value }) => value.name === namespace);
  const collections = definitions.flatMap(
    ({ value }) => value.collections?.find(({ name }) => name === collection) ?? [],
  );
  const known = collections.find((one) => one.block_to_live !== undefined);
  const last = definitions.at(-1);
  const mayDefineIt = collections.length > 0 || last?.value.collections === undefined;
  return known?.block_to_live ?? { definedIn: mayDefineIt ? (last?.block ?? null) : null };
}

/** The block with whose commit peers remove a private key that was last written in `block`. Infinity if the key never expires. */
export const expiryBlock = (block: number, blockToLive: number): number =>
  blockToLive === 0 ? Infinity : block + blockToLive + 1;
