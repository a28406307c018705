import { tryOr } from '#base/tryOr.ts';
import { ATTRIBUTE_TYPE, readCommaName, readSlashName, valuesOfType } from './distinguishedName.ts';

/** The text by which a chaincode knows its caller: `x509::SUBJECT::ISSUER`, which Go's library also encodes in Base64. */
export interface ClientId {
  /** The text that the chaincode uses. */
  readonly id: string;
  /** The subject's common name. Anybody can write such a text, so only a certificate shows that the client exists. */
  readonly name: string;
  readonly subject: string;
  readonly issuer: string;
}

export const PLAIN_START = 'x509::';
export const ENCODED_START = 'eDUwOTo6';
/** Longer texts are not examined, because clients choose them. */
export const MAX_CLIENT_ID = 2048;

const UTF8 = new TextDecoder('utf-8', { fatal: true });
const SLASH_NAMES = new RegExp(`^${PLAIN_START}(/.+?)::(/(?:${ATTRIBUTE_TYPE})?=.*)$`, 's');
const COMMA_NAMES = new RegExp(`^${PLAIN_START}(.+?)::(${ATTRIBUTE_TYPE}=.*)$`, 's');

/** Null unless the whole text is a client ID with a common name. */
export function readClientId(id: string): ClientId | null {
  const plain = id.length > MAX_CLIENT_ID ? '' : id.startsWith(ENCODED_START) ? fromBase64(id) : id;
  const [names, read] = plain.startsWith(`${PLAIN_START}/`)
    ? [SLASH_NAMES, readSlashName]
    : [COMMA_NAMES, readCommaName];
  const [, subject, issuer] = names.exec(plain) ?? [];
  if (subject === undefined || issuer === undefined || issuer.includes(PLAIN_START) || read(issuer) === null) {
    return null;
  }
  const name = valuesOfType(read(subject) ?? [], 'CN').at(-1);
  return name ? { id, name, subject, issuer } : null;
}

/** The ID before Base64. */
export const plainId = ({ subject, issuer }: Pick<ClientId, 'subject' | 'issuer'>): string =>
  `${PLAIN_START}${subject}::${issuer}`;

/** The name with six digits of a checksum of the ID, such as `bob#3fa9c1`. It tells namesakes apart, and searches accept it. */
export function taggedName({ id, name }: Pick<ClientId, 'id' | 'name'>): string {
  // This is FNV-1a, because browsers have no synchronous SHA-256. Saved searches depend on it.
  let hash = 0x811c9dc5;
  for (let at = 0; at < id.length; at++) {
    hash = Math.imul(hash ^ id.charCodeAt(at), 0x01000193);
  }
  return `${name}#${(((hash >>> 24) ^ hash) & 0xffffff).toString(16).padStart(6, '0')}`;
}

export const toBase64 = (text: string): string => btoa(String.fromCodePoint(...new TextEncoder().encode(text)));

/** Empty unless Go would encode the result in the same way. Without its padding, an ID is a different account. */
const fromBase64 = (encoded: string): string =>
  tryOr(() => {
    const bytes = atob(encoded);
    if (btoa(bytes) !== encoded) {
      return '';
    }
    return /[\x80-\xff]/.test(bytes) ? UTF8.decode(Uint8Array.from(bytes, (one) => one.charCodeAt(0))) : bytes;
  }, '');
