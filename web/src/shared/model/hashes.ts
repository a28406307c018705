import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { unescapedKey } from '../../../../trace/keys/keyParts.ts';

/** It is computed in JavaScript, because a page that is served over plain HTTP has no `crypto.subtle`. */
export const sha256Hex = (bytes: Uint8Array): string => bytesToHex(sha256(bytes));

/** The name that blocks give a private key. @param key the plain key, written as in traces */
export const hashOfKey = (key: string): string => sha256Hex(new TextEncoder().encode(unescapedKey(key)));
