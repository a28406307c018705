import { isObject } from '#base/json.ts';
import { ADDED } from '../decoders/wrappers/entryFields.ts';

/**
 * Restores lines that the sender has parsed into fields (Filebeat's `ndjson` parser and `json.*` settings). Filebeat does not preserve the
 * order of the fields. Record IDs depend on the line, so the order here is always the same.
 */

type Json = Readonly<Record<string, unknown>>;

/** Fields of a record outside `ftl`. */
const RECORD_FIELDS = [
  '@timestamp',
  'log.level',
  'log.logger',
  'message',
  'ecs.version',
  'service.type',
  'service.node.name',
  'trace.id',
] as const;

/** The first fields of a Fabric log entry in JSON, in the order of the node. */
const STOCK_FIELDS = ['level', 'ts', 'name', 'caller', 'msg'] as const;

/** Restores a line with an FTL record; null for other fields. */
export function recordLine(fields: Json): string | null {
  const ftl = fields['ftl'];
  if (!isObject(ftl)) {
    return null;
  }
  const record: Record<string, unknown> = {};
  for (const name of RECORD_FIELDS) {
    // The sender adds nested fields, so the dotted `ecs.version` of the record takes precedence.
    const value = fields[name] ?? at(fields, name.split('.'));
    if (value !== undefined) {
      record[name] = value;
    }
  }
  record['ftl'] = sorted(ftl);
  return JSON.stringify(record);
}

/** Restores a line of a Fabric log in JSON; null for other fields. */
export function stockLine(fields: Json): string | null {
  const { level, name, msg } = fields;
  if (typeof level !== 'string' || typeof name !== 'string' || typeof msg !== 'string') {
    return null;
  }
  const entry: Record<string, unknown> = {};
  for (const key of [...STOCK_FIELDS, 'stacktrace']) {
    if (fields[key] !== undefined) {
      entry[key] = sorted(fields[key]);
    }
  }
  for (const key of Object.keys(fields).toSorted()) {
    if (!Object.hasOwn(entry, key) && !ADDED.has(key)) {
      entry[key] = sorted(fields[key]);
    }
  }
  return JSON.stringify(entry);
}

function at(fields: Json, path: readonly string[]): unknown {
  return path.reduce<unknown>((value, name) => (isObject(value) ? value[name] : undefined), fields);
}

/** Sorts the fields of all nested objects. Levels deeper than in any record are dropped. */
function sorted(value: unknown, depth = 0): unknown {
  if (depth > 64) {
    return null;
  }
  if (Array.isArray(value)) {
    return value.map((item) => sorted(item, depth + 1));
  }
  if (!isObject(value)) {
    return value;
  }
  return Object.fromEntries(
    Object.keys(value)
      .toSorted()
      .map((key) => [key, sorted(value[key], depth + 1)]),
  );
}
