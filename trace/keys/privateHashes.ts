import { sha256Hex } from '#base/sha256.ts';
import { looksLikeHash, unescapedKey } from './keyParts.ts';

/** The name that blocks give a private key. @param key the plain key, written as in traces */
export const hashOfKey = (key: string): string => sha256Hex(unescapedKey(key));

/**
 * The hashes that a user may mean. A plain key can have 64 hex digits too. The hash comes first, so that a link to a key never leads to
 * another key.
 */
export const hashesMeantBy = (text: string): string[] =>
  looksLikeHash(text) ? [text.toLowerCase(), hashOfKey(text)] : [hashOfKey(text)];
