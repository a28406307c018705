import { DAY_MS } from '#base/timeUnits.ts';
import { type Client, type Json, partsOf, type Value } from '../../reference/generator/application.ts';

// The terms of docs/reference/habits.md that concern a single key or value.

export interface Field {
  readonly path: string;
  readonly text: string;
  readonly isInList: boolean;
}

function scalarsOf(value: Json, path: string, isInList: boolean): Field[] {
  if (typeof value !== 'object' || Object.keys(value).length === 0) {
    return [{ path: path || 'value', text: typeof value === 'string' ? value : JSON.stringify(value), isInList }];
  }
  return Object.entries(value).flatMap(([name, part]: [string, Json]) =>
    Array.isArray(value) ? scalarsOf(part, path, true) : scalarsOf(part, path ? `${path}.${name}` : name, isInList),
  );
}

export const allFields = (value: Value, mask: string | null): Field[] =>
  scalarsOf(value, '', false).filter(
    ({ path }) => !path.split('.').includes(mask!) && path.length <= 64 && !/\d{3}/.test(path),
  );

/** The texts by their paths. */
export type Fields = ReadonlyMap<string, string>;

export const plainFields = (value: Value, mask: string | null): Fields =>
  new Map(
    allFields(value, mask)
      .filter(({ isInList }) => !isInList)
      .slice(0, 16)
      .map(({ path, text }) => [path, text]),
  );

const isEpoch = (text: string) => /^1(\d{9}|\d{12})$/.test(text);
const isDay = (text: string) => /^\d{4}-\d\d-\d\d$/.test(text);

export function typeOf(text: string): 'date' | 'number' | 'flag' | 'text' {
  if (isEpoch(text) || (isDay(text.slice(0, 10)) && /^$|^[T ]\d\d:\d\d/.test(text.slice(10)))) {
    return 'date';
  }
  if (/^-?\d+(\.\d+)?$/.test(text)) {
    return 'number';
  }
  return ['true', 'false', 'null', '[]', '{}', ''].includes(text) ? 'flag' : 'text';
}

function timeOf(text: string): number {
  if (isEpoch(text)) {
    return Number(text.padEnd(13, '0'));
  }
  return Date.parse(isDay(text) || /(Z|[+-]\d\d:\d\d)$/.test(text) ? text : `${text.replace(' ', 'T')}Z`);
}

const order = (a: number, b: number) => (a === b ? '=' : a < b ? '<' : '>');

/** The outcome of a pair, or null if it is no case. */
export function compared(left: string, right: string): string | null {
  const type = typeOf(left);
  if (type !== typeOf(right) || type === 'flag') {
    return null;
  }
  if (type === 'text') {
    return left === right ? '=' : '!=';
  }
  if (type === 'date') {
    const isWholeSecond = [left, right].some((text) => new Date(timeOf(text)).getUTCMilliseconds() === 0);
    const unit = isDay(left) || isDay(right) ? DAY_MS : isWholeSecond ? 1000 : 1;
    return order(Math.floor(timeOf(left) / unit), Math.floor(timeOf(right) / unit));
  }
  const [a, b] = [Number(left), Number(right)];
  if (a === b) {
    return left === right ? '=' : null;
  }
  return order(a, b).repeat(a / b >= 0.5 && a / b <= 2 ? 1 : 2);
}

export const wordOf = (text: string): string =>
  text.length <= 32 && text.replaceAll(/\D/g, '').length <= 1 ? text : '*';

export const isIdentifier = (text: string): boolean =>
  typeOf(text) === 'text'
    ? text.length >= 3 && text.length <= 200
    : typeOf(text) === 'number' && /^\d{6,}$/.test(text) && !text.endsWith('00');

/** A client ID names everybody with its common name, whatever their organisation. */
export function namesSigner(text: string, { msp, identity, name }: Client): boolean {
  const commonName = /^x509::CN=([^,:]+)/.exec(Buffer.from(text, 'base64').toString())?.[1];
  return [msp, identity, name].includes(text) || commonName === name;
}

const isComposite = (key: string) => key.startsWith('\0');
const SEPARATORS = ':_~/.|#-';

/** What precedes the first digit or separator, and that separator. */
function prefixOf(key: string): [kind: string, separator: string] {
  const end = key.split('').findIndex((one) => `0123456789${SEPARATORS}`.includes(one));
  return end <= 0 ? ['', ''] : [key.slice(0, end), SEPARATORS.includes(key[end]!) ? key[end]! : ''];
}

export const groupName = (chaincode: string, kind: string, parts: number): string => `${chaincode}/${kind}/${parts}`;

export const groupOf = (chaincode: string, key: string): string =>
  isComposite(key)
    ? groupName(chaincode, partsOf(key)[0]!, partsOf(key).length - 1)
    : groupName(chaincode, prefixOf(key)[0], 0);

export function idOf(key: string): string {
  const [kind, separator] = prefixOf(key);
  const attributes = partsOf(key).slice(1);
  const last = attributes.at(-1) ?? '';
  const ofComposite =
    /\d/.test(last) && /\D/.test(last) && !/\d/.test(attributes.slice(0, -1).join('')) ? last : attributes.join('\0');
  const id = isComposite(key) ? ofComposite : separator === '' ? key : key.slice(kind.length + 1);
  return /^\d*$/.test(id) ? key : id;
}
