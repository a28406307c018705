/** One attribute of a subject or an issuer, such as `CN=bob`. The value has no escapes. */
export interface NameAttribute {
  readonly type: string;
  readonly value: string;
}

/** The parts of a name in the order of the certificate. A part has several attributes if, for example, Fabric CA added an affiliation. */
export type DistinguishedName = readonly (readonly NameAttribute[])[];

export const ATTRIBUTE_TYPE = String.raw`[A-Za-z\d][A-Za-z\d.-]{0,63}`;
const WITH_COMMAS = new RegExp(
  String.raw`(${ATTRIBUTE_TYPE})=(?:"((?:[^"\\]|\\.)*)"|((?:[^,+"\\]|\\.)*?))(, ?(?!$)|(?: \+ |\+)(?!$)|$)`,
  'gsy',
);
/** Node's library writes no type for an attribute that it does not know. */
const AFTER_SLASH = new RegExp(String.raw`(?<!\\)/(${ATTRIBUTE_TYPE}|)=`);

/** Reads `CN=bob,OU=client`, with the escapes, quotes and spaces of Go, Java and OpenSSL. Null for any other text. */
export function readCommaName(text: string): DistinguishedName | null {
  const parts: NameAttribute[][] = [[]];
  for (const [, type = '', quoted, bare = '', separator = ''] of text.matchAll(WITH_COMMAS)) {
    parts.at(-1)!.push({ type, value: unescaped(quoted ?? bare) });
    if (separator === '') {
      return parts.toReversed();
    }
    if (separator.startsWith(',')) {
      parts.push([]);
    }
  }
  return null;
}

/** Reads `/OU=client/CN=bob`. Null for any other text. */
export function readSlashName(text: string): DistinguishedName | null {
  const [before, ...pieces] = text.split(AFTER_SLASH);
  if (before !== '' || pieces.length === 0) {
    return null;
  }
  return Array.from({ length: pieces.length / 2 }, (_, n) => [
    { type: pieces[2 * n]!, value: pieces[2 * n + 1]!.replace(String.raw`\/`, '/') },
  ]);
}

export const valuesOfType = (name: DistinguishedName, wanted: string): string[] =>
  name.flat().flatMap(({ type, value }) => (type === wanted ? [value] : []));

const unescaped = (value: string): string =>
  value.replaceAll(/\\(?:([0-7][\dA-F])|(.))/gs, (_, hex?: string, character = '') =>
    hex === undefined ? (character as string) : String.fromCodePoint(Number.parseInt(hex, 16)),
  );

/** How each of Fabric's chaincode libraries writes the value of an attribute. */
export const ESCAPES = {
  go: (value: string): string => value.replaceAll(/[,+"\\<>;]|^[ #]| $/g, String.raw`\$&`),
  // The library escapes only the first slash.
  node: (value: string): string => value.replace('/', String.raw`\/`),
  // Java leaves a value as it is if the value begins and ends with a quote.
  java: (value: string): string =>
    !/^".*"$/s.test(value) && /[,+=\n<>#;\\"]|^ | $| {2}/.test(value)
      ? `"${value.replaceAll(/["\\]/g, String.raw`\$&`)}"`
      : value,
};
