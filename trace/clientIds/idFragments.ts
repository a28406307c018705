import { PLAIN_START, readClientId, toBase64 } from './clientId.ts';
import { ESCAPES } from './distinguishedName.ts';
import { isSought, type KnownClient, readClientName, soughtClients } from './soughtClients.ts';

/** The characters of a name that no library escapes. */
const UNESCAPED = /^[\p{L}\p{N}_.@-]*/u;

/** The Base64 characters that depend on this text alone, if `offset` bytes of a group of three precede it. */
function encodedAt(offset: number, text: string): string {
  const encoded = toBase64(' '.repeat(offset) + text).replace(/.=+$/, '');
  return encoded.slice(offset === 0 ? 0 : offset + 1);
}

/** Each client ID with this common name contains one of these texts. Other IDs may contain them too. */
export function nameHints(name: string): string[] {
  const stem = UNESCAPED.exec(name)![0];
  const endingIn = (ends: readonly string[]) =>
    stem === name ? ends.map((end) => `CN=${name}${end}`) : [`CN=${stem}`, `CN="${stem}`];
  const encoded = endingIn([',', ':', '/']).flatMap((text) => [0, 1, 2].map((offset) => encodedAt(offset, text)));
  return [...endingIn([',', ':', '/', '+', ' +']), ...encoded];
}

const asInKeys = (text: string): string => text.replaceAll('\\', '\\\\');

/** The whole IDs of the known clients that a name means, as keys have them. */
export function knownIdsInKeys(written: string, known: readonly KnownClient[]): string[] {
  const sought = soughtClients(written, known);
  const clients = known.flatMap(({ ids }) => [...ids, ...ids.map(toBase64)]).flatMap((id) => readClientId(id) ?? []);
  return clients.filter((client) => isSought(client, sought)).map(({ id }) => asInKeys(id));
}

/**
 * A key with one of these texts names the client. No index finds a part of a key, so an ordinary word gives none: it must begin with `@`,
 * or be the name of a known client.
 */
export function keyFragments(written: string, known: readonly KnownClient[]): string[] {
  const whole = knownIdsInKeys(written, known);
  if (whole.length === 0 && !written.startsWith('@')) {
    return [];
  }
  const isTagged = readClientName(written).tag !== undefined;
  const ofName = soughtClients(written, known).flatMap(({ name, ids }) =>
    isTagged || ids ? [] : subjectFragments(name),
  );
  return [...new Set([...ofName, ...whole.filter((id) => !ofName.some((fragment) => id.includes(fragment)))])];
}

/** These cover the usual subjects, which end with their common name. */
function subjectFragments(name: string): string[] {
  const [go, java] = [ESCAPES.go, ESCAPES.java].map((escape) => `${PLAIN_START}CN=${escape(name)}`);
  const plain = [`${go},`, `${go}::`, `${java},`, `${java}::`, `/CN=${ESCAPES.node(name)}::/`];
  // Base64 mixes the comma with the first bits of the next type. `O` and `S` have the first bits of all capitals.
  const encoded = [',O', ',S', '::'].map((end) =>
    encodedAt(0, go + end).slice(0, Math.ceil((byteLength(`${go},`) * 4) / 3)),
  );
  return [...plain.map(asInKeys), ...encoded];
}

const byteLength = (text: string): number => new TextEncoder().encode(text).length;
