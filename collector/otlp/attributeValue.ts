import { URL_PASSWORD } from '#base/urlPassword.ts';
import type { AnyValue, Int64 } from './definitions.ts';

/** A value as in JSON. */
export type PlainValue = string | number | boolean | null | PlainValue[] | { readonly [key: string]: PlainValue };

/** URLs can have a password before the host, and tokens or personal data in the query. */
const URLS: ReadonlySet<string> = new Set(['url.full', 'http.url', 'http.target']);

/**
 * @param name with the names of the objects around the value, as in `http.request.header.cookie`
 * @param isStored tells by its name whether to store a part of an object
 */
export function plainValue(
  value: AnyValue | null | undefined,
  name: string,
  isStored: (name: string) => boolean,
): PlainValue {
  // The field that is set is the only own key, because decoded messages inherit the defaults of all other fields.
  const field = Object.keys(value ?? {}).at(-1);
  const sent = field === undefined ? null : value?.[field as keyof AnyValue];
  if (sent === null || sent === undefined) {
    return null;
  }
  if (typeof sent === 'string') {
    return URLS.has(name) ? withoutSecrets(sent) : sent;
  }
  if (typeof sent === 'number') {
    // Store infinity and NaN as text, because JSON has no such numbers.
    return Number.isFinite(sent) ? sent : String(sent);
  }
  if (typeof sent === 'boolean') {
    return sent;
  }
  if (sent instanceof Uint8Array) {
    return Buffer.from(sent).toString('base64');
  }
  if ('low' in sent) {
    return integerOf(sent);
  }
  if (field === 'arrayValue') {
    return (value?.arrayValue?.values ?? []).map((one) => plainValue(one, name, isStored));
  }
  const parts = (value?.kvlistValue?.values ?? []).map(({ key, value: part }) => ({ key: key ?? '', part }));
  return Object.fromEntries(
    parts
      .filter(({ key }) => isStored(`${name}.${key}`))
      .map(({ key, part }) => [key, plainValue(part, `${name}.${key}`, isStored)]),
  );
}

/** Returns an unsigned integer, such as a time. */
export function unsignedOf({ low, high }: Int64): bigint {
  return (BigInt(high >>> 0) << 32n) | BigInt(low >>> 0);
}

/** Returns a large integer as text, because it would lose digits as a number. */
function integerOf(value: Int64): number | string {
  const integer = BigInt.asIntN(64, unsignedOf(value));
  const number = Number(integer);
  return Number.isSafeInteger(number) ? number : String(integer);
}

function withoutSecrets(url: string): string {
  const parsed = url.includes('@') ? URL.parse(url) : null;
  if (parsed?.password === '' && parsed.href.search(URL_PASSWORD) === parsed.protocol.length - 1) {
    // Keep only the host name, because what was parsed as port and path may be a password, and the text after the @ may be a query.
    return `${parsed.protocol}//${parsed.hostname}:***`;
  }
  return url.replace(/[?#].*$/s, '').replace(/^([a-z][a-z0-9+.-]*:)?\/\/[^/]*@/i, '$1//');
}
