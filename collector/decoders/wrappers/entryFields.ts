import { isObject } from '#base/json.ts';
import { tryOr } from '#base/tryOr.ts';
import { isTooWide } from '../lineLimits.ts';

/**
 * Detects JSON entries by their members in any order, because jq, log shippers and log services change the spaces and the order, and add
 * members.
 */

export type Json = Readonly<Record<string, unknown>>;

/** The first members of a Fabric log entry in JSON, in the order of the node. */
const FIRST = ['level', 'ts', 'name', 'caller', 'msg'] as const;
/** Alternative names of the members in log services. */
const ALIASES: Readonly<Record<(typeof FIRST)[number], readonly string[]>> = {
  level: ['level', 'severity', 'log.level'],
  ts: ['ts', 'timestamp', 'time', '@timestamp'],
  name: ['name', 'logger'],
  caller: ['caller'],
  msg: ['msg', 'message'],
};

/** Members that log shippers add. All others come from the node. */
export const ADDED: ReadonlySet<string> = new Set([
  '@timestamp',
  '@metadata',
  '@version',
  'agent',
  'beat',
  'cloud',
  'container',
  'docker',
  'ecs',
  'event',
  'fields',
  'host',
  'input',
  'kubernetes',
  'log',
  'orchestrator',
  'prospector',
  'service',
  'stream',
  'tags',
]);

/** Restores the original line from the members, as far as possible; undefined if they are not an entry. */
export function entryLine(value: Json): string | undefined {
  if (isObject(value['ftl']) && typeof value['@timestamp'] === 'string') {
    return JSON.stringify(value);
  }
  const found = new Map<string, string>();
  for (const member of FIRST) {
    const name = ALIASES[member].find((alias) => Object.hasOwn(value, alias));
    if (name !== undefined) {
      found.set(member, name);
    }
  }
  const { level, name, msg } = Object.fromEntries([...found].map(([member, alias]) => [member, value[alias]]));
  if (typeof level !== 'string' || typeof name !== 'string' || typeof msg !== 'string' || !found.has('ts')) {
    return undefined;
  }
  // If members have alternative names, require a Go caller, because logs of other programs may use the same names.
  const isRenamed = [...found].some(([member, alias]) => member !== alias);
  if (isRenamed && !/\.go:\d+$/.test(String(value['caller']))) {
    return undefined;
  }
  const entry: Record<string, unknown> = {};
  for (const [member, alias] of found) {
    entry[member] = value[alias];
  }
  const taken = new Set(found.values());
  for (const [key, member] of Object.entries(value)) {
    if (!taken.has(key) && !ADDED.has(key) && key !== 'stacktrace') {
      entry[key] = member;
    }
  }
  if (value['stacktrace'] !== undefined) {
    entry['stacktrace'] = value['stacktrace'];
  }
  return JSON.stringify(entry);
}

/** Parses a JSON object and preserves the digits of numbers; undefined for other text. */
export function parseObject(text: string): Json | undefined {
  const value: unknown = isTooWide(text) ? undefined : tryOr(() => JSON.parse(text, withDigits), undefined);
  return isObject(value) ? value : undefined;
}

const { rawJSON } = JSON as unknown as { readonly rawJSON: (text: string) => unknown };

function withDigits(this: unknown, _key: string, value: unknown, context?: { readonly source?: string }): unknown {
  const source = context?.source;
  return typeof value === 'number' && source !== undefined && String(value) !== source ? rawJSON(source) : value;
}
