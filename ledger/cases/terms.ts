import { sha256Hex } from '#base/sha256.ts';
import { ENCODED_START, PLAIN_START, plainId, readClientId } from '#trace/clientIds/clientId.ts';
import { MASK } from '#trace/contents/flatten.ts';
import { unescapedKey } from '#trace/keys/keyParts.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import type { AccountNames } from '../names/accountNames.ts';
import { MAX_VALUE_LENGTH } from './answers.ts';
import type { SpotText } from './spots.ts';

// Defines when a value occurs exactly: one of its sought terms equals a term of a text. The ledger index stores the terms, so a change
// here needs a new `INDEX_VERSION`.

const MAX_PREFIXES = 4;
/** IDs often contain `-`, `_` and `.` themselves, so these end a prefix only if it has no digit. */
const PREFIX = /^(?:[^\d:~/|#_.-]+[_.-]|[^:~/|#]*[:~/|#]|\p{L}+(?=\d))/u;

/** The values that occur exactly in a text. */
export function termsOf({ text, kind }: SpotText): string[] {
  if (text.length > MAX_VALUE_LENGTH) {
    return [];
  }
  if (kind === 'keyHash') {
    return [privateTerm(text)];
  }
  if (kind === 'signer') {
    const msp = mspIdOf(text);
    return msp === null ? [text] : [text, msp, text.slice(msp.length + 1)];
  }
  const parts = isComposite(text) ? text.split('\0').slice(2, -1) : kind === 'key' ? idsAfterPrefixes(text) : [];
  return [text, ...parts].flatMap(withClient).filter((term) => term !== '' && term !== MASK);
}

/** The terms that stand for a value. A client is the same party as a signer and under the IDs by which chaincodes know it. */
export function soughtTerms(value: string, names: AccountNames): string[] {
  const plain = unescapedKey(value);
  const client = readClientId(plain);
  const ofClient =
    client === null
      ? names.signersNamed(value).flatMap(({ identity, ids }) => [identity].concat(ids))
      : [plainId(client), names.account(plain).identity ?? plain];
  return [...new Set([value, plain, privateTerm(sha256Hex(plain)), ...ofClient])];
}

/** The mark keeps the hash of a private key apart from a document's hash in a field. */
const privateTerm = (hash: string): string => `\u0001${hash}`;

const isComposite = (text: string): boolean => text.startsWith('\0') && text.endsWith('\0');
const mayBeClient = (text: string): boolean => text.startsWith(PLAIN_START) || text.startsWith(ENCODED_START);

/** `LC_trade-1` has the IDs `trade-1` and `1`. */
function idsAfterPrefixes(key: string): string[] {
  const ids: string[] = [];
  for (let rest = key; ids.length < MAX_PREFIXES && !mayBeClient(rest); ) {
    const [prefix] = PREFIX.exec(rest) ?? [];
    if (prefix === undefined) {
      break;
    }
    rest = rest.slice(prefix.length);
    ids.push(rest);
  }
  return ids;
}

function withClient(text: string): string[] {
  const client = mayBeClient(text) ? readClientId(text) : null;
  return client === null ? [text] : [text, plainId(client), client.name];
}
