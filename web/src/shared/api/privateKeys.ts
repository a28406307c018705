import { compositeKey, looksLikeHash } from '../../../../trace/keys/keyParts.ts';
import { hashOfKey } from '../model/hashes.ts';
import { ask } from './client.ts';
import type { KeySearch } from './keys.ts';
import type { KeyList } from './types.ts';

/** Enough digits to find a hash, and too few to give away a plain key that only looks like one. */
const SENT_DIGITS = 12;

/** Finds the private keys that a user means by a plain key or a hash. The server gets only hashes. */
export async function findPrivateKeys(
  typed: string,
  scope: Omit<KeySearch, 'prefix'>,
  signal?: AbortSignal,
): Promise<KeyList['items']> {
  const find = async (hash: string, prefix = hash) => {
    const { items } = await ask('listKeys', { ...scope, prefix, limit: 100 }, signal);
    return items.filter(({ key, collection }) => key === hash && collection !== undefined);
  };
  const [objectType = '', ...attributes] = typed.split(' / ');
  const found = await find(hashOfKey(typed));
  if (found.length === 0 && looksLikeHash(typed)) {
    return find(typed.toLowerCase(), typed.slice(0, SENT_DIGITS).toLowerCase());
  }
  // Nobody types the separators of a composite key, so `color / blue` is also read as its parts.
  return found.length === 0 && attributes.length > 0 ? find(hashOfKey(compositeKey(objectType, attributes))) : found;
}
