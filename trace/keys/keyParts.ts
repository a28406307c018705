/** A composite key, as `CreateCompositeKey` of a chaincode makes it. The parts are written as keys are in traces. */
export interface KeyParts {
  readonly objectType: string;
  readonly attributes: string[];
}

/** The separator between a composite key's parts, as traces show it. */
const SEPARATOR = String.raw`\u0000`;

/** Null if the key is not composite. */
export function keyParts(key: string): KeyParts | null {
  if (!key.startsWith(SEPARATOR)) {
    return null;
  }
  const joined = key.slice(SEPARATOR.length);
  const parts = joined.includes('\\\\') ? splitWithBackslashes(joined) : joined.split(SEPARATOR);
  const rest = parts.pop();
  const [objectType, ...attributes] = parts;
  return rest !== '' || objectType === undefined ? null : { objectType, attributes };
}

function splitWithBackslashes(joined: string): string[] {
  const parts = [''];
  // A doubled backslash is one token, so that the `u0000` after it stays text.
  for (const [token] of joined.matchAll(/\\u0000|\\\\|[^\\]+|\\/g)) {
    if (token === SEPARATOR) {
      parts.push('');
    } else {
      parts[parts.length - 1] += token;
    }
  }
  return parts;
}

/** The composite key of these parts. It is also the prefix of all keys with further attributes. */
export const compositeKey = (objectType: string, attributes: readonly string[] = []): string =>
  ['', objectType, ...attributes, ''].join(SEPARATOR);

/** Formats a key for display, such as `color~name / blue / marble1` for a composite key. */
export function keyLabel(key: string): string {
  const parts = keyParts(key);
  return parts === null ? key : [parts.objectType, ...parts.attributes].join(' / ');
}

/**
 * The prefix that a key shares with others of its kind: the object type of a composite key, otherwise what precedes the first digit or
 * ends with the first punctuation mark (`item` of `item22`, `order:` of `order:a7`). It is the whole key if there is neither, and
 * empty if the key begins with one of them.
 */
export function keyPrefix(key: string): string {
  const parts = keyParts(key);
  return parts === null ? (/^[^\d:_~/.|#-]+[:_~/.|#-]?/.exec(key)?.[0] ?? '') : compositeKey(parts.objectType);
}

/** Records cut a key after this many characters, and add an ellipsis. */
export const MAX_KEY_LENGTH = 512;

/** Whether a key was truncated, so that it represents all keys with the same beginning. */
export const isCutKey = (key: string): boolean => key.length > MAX_KEY_LENGTH && key.endsWith('…');

/** In records, non-printable characters are written as `\u0000` or `\u{10ffff}`, and a backslash is doubled. */
export const unescapedKey = (shown: string): string =>
  !shown.includes('\\')
    ? shown
    : shown.replaceAll(/\\(?:u\{([0-9a-f]{1,6})\}|u([0-9a-f]{4})|\\)/g, (match, long?: string, short?: string) => {
        const code = Number.parseInt(long ?? short ?? '5c', 16);
        return code > 0x10ffff ? match : String.fromCodePoint(code);
      });

/** Whether a text can be the SHA-256 of a private key. */
export const looksLikeHash = (text: string): boolean => /^[\da-f]{64}$/i.test(text);
