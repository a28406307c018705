import { isAbsolute, join } from 'node:path';
import { parse } from 'yaml';
import { goDurationMs } from '#base/goDuration.ts';
import type { KeyKind } from './keySpec.ts';

const SIZE = /^(\d+)\s*([kmg])?b?$/i;
const SIZES: Readonly<Record<string, number>> = { k: 1024, m: 1024 ** 2, g: 1024 ** 3 };
const TRUE = new Set(['1', 't', 'T', 'true', 'TRUE', 'True']);
const FALSE = new Set(['0', 'f', 'F', 'false', 'FALSE', 'False', '']);

/** The type of a key's value by kind. Durations are in milliseconds, sizes in bytes. */
export interface KindValues {
  text: string;
  switch: boolean;
  count: number;
  integer: number;
  number: number;
  duration: number;
  size: number;
  path: string;
  texts: readonly string[];
  paths: readonly string[];
  structure: unknown;
}

/**
 * Parses a value like Fabric's libraries spf13/viper and spf13/cast.
 * @returns null if it does not have this kind
 */
export function readValue(kind: KeyKind, value: unknown, folder: string): unknown {
  switch (kind) {
    case 'text':
      return isScalar(value) ? String(value) : null;
    case 'switch':
      return typeof value === 'boolean' ? value : readSwitch(String(value));
    case 'count':
      return readNumber(value, /^\d+$/);
    case 'integer':
      return readNumber(value, /^-?\d+$/);
    case 'number':
      return readNumber(value, /^-?\d+(?:\.\d+)?$/);
    case 'duration':
      return readDuration(value);
    case 'size':
      return readSize(value);
    case 'path':
      return isScalar(value) ? inFolder(String(value), folder) : null;
    case 'texts':
      return readList(value);
    case 'paths':
      return readList(value)?.map((path) => inFolder(path, folder)) ?? null;
    default:
      return value;
  }
}

/** Converts the value of an environment variable to the form of a value in YAML. */
export function fromEnvironment(kind: KeyKind, text: string): unknown {
  if (kind === 'structure') {
    return parse(text);
  }
  return kind === 'texts' || kind === 'paths'
    ? text
        .replace(/^\[(.*)\]$/, '$1')
        .split(/[\s,]+/)
        .filter((one) => one !== '')
    : text;
}

/** The fields of a map within a structure, by their names in lower case. Other values have none. */
export function fieldsOf(value: unknown): ReadonlyMap<string, unknown> {
  const entries = typeof value === 'object' ? Object.entries(value ?? {}) : [];
  return new Map(entries.map(([name, one]) => [name.toLowerCase(), one]));
}

function isScalar(value: unknown): value is string | number | boolean {
  return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean';
}

/** Like Go's `strconv.ParseBool`, and false if empty. @returns null for any other text */
export function readSwitch(text: string): boolean | null {
  return TRUE.has(text) ? true : FALSE.has(text) ? false : null;
}

function readNumber(value: unknown, form: RegExp): number | null {
  const text = String(value).trim();
  return form.test(text) && Number.isSafeInteger(Math.trunc(Number(text))) ? Number(text) : null;
}

function readDuration(value: unknown): number | null {
  const text = String(value).trim();
  return /^\d+$/.test(text) ? Number(text) / 1e6 : goDurationMs(text);
}

function readSize(value: unknown): number | null {
  const match = SIZE.exec(String(value).trim());
  const bytes = match === null ? Number.NaN : Number(match[1]) * (SIZES[(match[2] ?? '').toLowerCase()] ?? 1);
  return Number.isSafeInteger(bytes) ? bytes : null;
}

function readList(value: unknown): readonly string[] | null {
  const list = Array.isArray(value)
    ? value
    : isScalar(value)
      ? (fromEnvironment('texts', String(value)) as unknown[])
      : null;
  return list !== null && list.every(isScalar) ? list.map(String) : null;
}

function inFolder(path: string, folder: string): string {
  return path === '' || isAbsolute(path) ? path : join(folder, path);
}
