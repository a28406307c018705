/**
 * What a gateway's report of two differing results means. The report has a type, and a text for each endorser, whose meaning depends on the
 * type: the number of the block that wrote a key for a read, a hash for private data, and otherwise the value itself.
 */
export type ResultPart = 'read' | 'write' | 'policy' | 'metadata' | 'private' | 'event' | 'response';

/** The first match counts. A type begins with `missing` or `extraneous`, or ends with `mismatch`. */
const PARTS: readonly (readonly [words: RegExp, part: ResultPart])[] = [
  [/\(SBE policy\)$/, 'policy'],
  [/\bmetadata\b/, 'metadata'],
  [/\bread\b/, 'read'],
  [/\bwrite\b/, 'write'],
  [/^private collection\b/, 'private'],
  [/^chaincode event\b/, 'event'],
  [/^chaincode response\b/, 'response'],
];

/** What Go's gateway writes for an endorser that lacks a part. For the other parts, it writes nothing. */
const NOTHING: Readonly<Partial<Record<ResultPart, RegExp>>> = {
  // A key that does not exist has no version, so reading it looks the same as not reading it.
  read: /^0$/,
  event: /^chaincodeId: , name: , value: ?$/,
};

/** Null for a type that no known gateway writes. */
export const partOf = (type: string): ResultPart | null => PARTS.find(([words]) => words.test(type))?.[1] ?? null;

/**
 * Returns each endorser's text, or null for the endorser that lacks the part. Returns nothing if neither has a text. The texts may then be
 * hidden, or one endorser has deleted a key that the other has not written, and the type does not reliably say which.
 */
export function sidesOf(type: string, texts: readonly (string | undefined)[]): readonly (string | null)[] {
  const part = partOf(type);
  const nothing = part === null ? undefined : NOTHING[part];
  const sides = texts.map((text) => (text === undefined || text === '' || nothing?.test(text) === true ? null : text));
  return sides.every((side) => side === null) ? [] : sides;
}
