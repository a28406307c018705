// How Go's nodes convert a value from a file or a variable. The peer takes a value that it cannot convert as zero or false. The orderer
// does not start with it.

import { parseGoDuration } from '#base/goDuration.ts';
import { readSwitch } from '#node/settings/values.ts';
import type { GoKind } from '#trace/releases/goKeys.ts';
import { isBefore } from '#trace/releases/release.ts';
import { scalarText } from '../files/readFile.ts';
import type { NodeKind } from '../nodes/nodeSource.ts';

const INTEGER = /^[-+]?(?:0x(?:_?[\da-f])+|0b(?:_?[01])+|0o?(?:_?[0-7])+|0|[1-9](?:_?\d)*)$/i;
const FLOAT = /^[-+]?(?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?$/i;
const SIZE = /^(\d+)\s*([kmg])b?$/i;
const BRACKETS = /^\[[^]*\]$/;

/** A whole number as Go's programs read it, with a prefix for its base. Null if it is not one. */
export function goInteger(text: string): number | null {
  if (!INTEGER.test(text)) {
    return null;
  }
  const digits = text.replaceAll(/[-+_]/g, '').replace(/^0(?=\d)/, '0o');
  return (text.startsWith('-') ? -1 : 1) * Number(digits);
}

export const isMap = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** The peer splits a text at white space. The orderer splits it at commas, and only if it is in brackets. */
function listIn(text: string, node: NodeKind): string[] {
  if (node === 'peer') {
    return text.split(/\s+/).filter((one) => one !== '');
  }
  const entries = text.slice(1, -1).split(',');
  return BRACKETS.test(text) ? entries.map((one) => one.trim()) : [text];
}

function isCount(text: string, limit: number): boolean {
  const count = text === '' ? 0 : goInteger(text);
  return count !== null && count < limit && (count >= 0 || limit === Infinity);
}

/** The peer reads its limit of streams with a parser of its own, which takes a text only in decimal digits. */
export function isStreamLimit(value: unknown): boolean {
  const count =
    typeof value === 'number' || (typeof value === 'string' && /^[-+]?\d+$/.test(value)) ? Number(value) : NaN;
  return count > -1 && count < 2 ** 32;
}

function isSize(text: string): boolean {
  const [, count, unit] = SIZE.exec(text) ?? [];
  return unit === undefined
    ? isCount(text, 2 ** 32)
    : Number(count) * 1024 ** ('kmg'.indexOf(unit.toLowerCase()) + 1) < 2 ** 32;
}

function fits(kind: GoKind, text: string, node: NodeKind, release: string): boolean {
  switch (kind) {
    case 'count':
    case 'integer':
      return isCount(text, Infinity);
    case 'port':
      return isCount(text, 2 ** 16);
    case 'number':
      return text === '' || FLOAT.test(text);
    case 'size':
      return isSize(text);
    case 'duration':
      return (
        parseGoDuration(text) !== null || ((node === 'peer' || isBefore(release, '2.3')) && isCount(text, Infinity))
      );
    default:
      // The orderer takes any text in brackets for a list.
      return node === 'peer' || !BRACKETS.test(text);
  }
}

/** @returns a boolean for a switch, texts for a list, a structure unchanged, and otherwise a text. `undefined` if Go cannot convert it */
export function goValue(kind: GoKind, value: unknown, node: NodeKind, release: string): unknown {
  if (kind === 'structure') {
    return value;
  }
  const text = scalarText(value);
  if (kind === 'texts' || kind === 'paths') {
    if (text !== undefined) {
      return listIn(text, node);
    }
    const entries = Array.isArray(value) ? value.map((one) => scalarText(one ?? '')) : [undefined];
    return entries.includes(undefined) ? undefined : entries;
  }
  if (text === undefined) {
    return undefined;
  }
  if (kind === 'switch') {
    return typeof value === 'string' ? (readSwitch(value) ?? undefined) : Boolean(value);
  }
  if (typeof value === 'string' && !fits(kind, value, node, release)) {
    return undefined;
  }
  return kind === 'count' || kind === 'integer' || kind === 'port' ? String(goInteger(text) ?? text) : text;
}
