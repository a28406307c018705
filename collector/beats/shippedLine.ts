import { getOrMake } from '#base/getOrMake.ts';
import { isObject } from '#base/json.ts';
import { BoundedMap } from '#base/boundedMap.ts';
import { isTooWide, MAX_LINE_VALUES } from '../decoders/lineLimits.ts';
import type { DeadLetter } from '../decoders/decoder.ts';
import { streamNameOf, streamPathOf } from '../sources/rotation.ts';
import { recordLine, stockLine } from './decodedFields.ts';

/** A log line from an event, with its origin. */
export interface ShippedLine {
  /**
   * Host and path identify the stream. Rotated files have the path of the original file. Without a file, the path is the name of the
   * container or node.
   */
  readonly host: string;
  readonly path: string;
  /** Distinguishes files at the same path (device and inode, or fingerprint); empty if the sender does not provide this. */
  readonly file: string;
  /** `agent.id`, which a Filebeat keeps as long as its data folder exists; empty if the event has none. */
  readonly agent: string;
  /** The node's name from `service.node.name`, if the sender is configured to add it. */
  readonly node: string | undefined;
  /** Default name until the lines contain the node's name. */
  readonly name: string;
  /** Byte offset of the line in its file; undefined without a file. */
  readonly offset: number | undefined;
  /** Length of the line in the file, including the line feed; undefined if unknown. */
  readonly size: number | undefined;
  /** The original text. It contains several lines if the sender joined them. */
  readonly text: string;
  /** Whether the sender parsed the JSON of the line, so that `text` was restored from the fields. */
  readonly rebuilt: boolean;
}

type Json = Readonly<Record<string, unknown>>;

const MAX_NAME = 512;

/** Parses an event from Filebeat (version 6 or later) or Logstash. The line is in `message`, or in fields from a JSON parser. */
export function readEvent(text: string): ShippedLine | { readonly dead: DeadLetter } {
  if (isTooWide(text)) {
    return dead('bad_event', `the event has more than ${MAX_LINE_VALUES} JSON values`);
  }
  let event: unknown;
  try {
    event = JSON.parse(text);
  } catch (error) {
    return dead('bad_json', `the event is not valid JSON: ${(error as Error).message.slice(0, 200)}`);
  }
  if (!isObject(event)) {
    return dead('bad_event', 'the event is not a JSON object');
  }
  const line = lineOf(event);
  if (line === null) {
    return dead('bad_event', 'the event contains neither a line (message) nor the fields of a record or log entry');
  }
  const log = objectAt(event, 'log');
  const file = objectAt(log, 'file');
  const path = textOf(file?.['path'] ?? event['log.file.path'] ?? event['source'] ?? event['path']) ?? '';
  const offset = log?.['offset'] ?? event['log.offset'] ?? event['offset'];
  const of = path === '' ? NO_FILE : familyOf(path);
  const isWrapped = event['stream'] !== undefined;
  const host = hostOf(event);
  const node = line.rebuilt ? undefined : nodeOf(event);
  const container = containerOf(event);
  const isFile = path !== '' && Number.isSafeInteger(offset) && (offset as number) >= 0;
  return {
    host,
    path: path === '' ? (container ?? node ?? '') : of.path,
    file: fileOf(file),
    agent: shortened(textOf(objectAt(event, 'agent')?.['id']) ?? ''),
    node,
    name: `${container ?? of.name}@${host}`,
    offset: isFile ? (offset as number) : undefined,
    // In the file, a container runtime wraps the line, so its length there is unknown.
    size: isFile && !isWrapped && line.size !== null ? line.size : undefined,
    text: line.text,
    rebuilt: line.rebuilt,
  };
}

/** Parses an event of protocol version 1. Logstash's lumberjack output puts the encoded event into one field. */
export function readPairs(pairs: ReadonlyMap<string, string>): ShippedLine | { readonly dead: DeadLetter } {
  const line = pairs.get('line');
  if (line?.startsWith('{') === true) {
    const event = readEvent(line);
    if (!('dead' in event)) {
      return event;
    }
  }
  const fields: Record<string, unknown> = { message: line, ...Object.fromEntries(pairs) };
  if (typeof fields['offset'] === 'string') {
    fields['offset'] = Number(fields['offset']);
  }
  return readEvent(JSON.stringify(fields));
}

interface Family {
  /** Path of the file before rotation. */
  readonly path: string;
  readonly name: string;
}

const NO_FILE: Family = { path: '', name: 'events' };
/** Maximum number of paths in the cache. Senders usually have few files. */
const MAX_FAMILIES = 4096;
const families = new BoundedMap<string, Family>(MAX_FAMILIES);

function familyOf(path: string): Family {
  return getOrMake(families, path, () => ({ path: streamPathOf(path), name: streamNameOf(path) }));
}

interface Line {
  readonly text: string;
  readonly rebuilt: boolean;
  readonly size: number | null;
}

const rebuiltLine = (fields: Json): string | null => recordLine(fields) ?? stockLine(fields);

function lineOf(event: Json): Line | null {
  const original = textOf(objectAt(event, 'event')?.['original']);
  const under = objectAt(event, 'json');
  const rebuilt = rebuiltLine(event) ?? (under === undefined ? null : rebuiltLine(under));
  if (rebuilt !== null) {
    return original === undefined ? { text: rebuilt, rebuilt: true, size: null } : raw(original);
  }
  const message = textOf(event['message']);
  return message === undefined ? null : raw(message);
}

function raw(text: string): Line {
  return { text, rebuilt: false, size: Buffer.byteLength(text) + 1 };
}

function hostOf(event: Json): string {
  const host = event['host'];
  const agent = objectAt(event, 'agent') ?? objectAt(event, 'beat');
  const name =
    textOf(isObject(host) ? (host['name'] ?? host['hostname']) : (host ?? event['host.name'])) ??
    textOf(agent?.['hostname'] ?? agent?.['name']);
  return shortened(name ?? 'unknown');
}

function nodeOf(event: Json): string | undefined {
  const name = objectAt(objectAt(event, 'service'), 'node')?.['name'] ?? event['service.node.name'];
  return shortened(textOf(name) ?? '') || undefined;
}

/** Returns the container's name, which is more useful than the name of its log file, a hash. */
function containerOf(event: Json): string | undefined {
  const pod = textOf(objectAt(objectAt(event, 'kubernetes'), 'pod')?.['name']);
  const name = pod ?? textOf(objectAt(event, 'container')?.['name']);
  return name === undefined || name === '' ? undefined : shortened(name);
}

function fileOf(file: Json | undefined): string {
  const { fingerprint, inode, device_id: device } = file ?? {};
  if (typeof fingerprint === 'string' && fingerprint !== '') {
    return shortened(fingerprint);
  }
  if (typeof inode !== 'string' && typeof inode !== 'number') {
    return '';
  }
  return shortened(JSON.stringify([device, inode]));
}

function shortened(text: string): string {
  return text.slice(0, MAX_NAME);
}

function objectAt(parent: Json | undefined, key: string): Json | undefined {
  const value = parent?.[key];
  return isObject(value) ? value : undefined;
}

function textOf(value: unknown): string | undefined {
  return typeof value === 'string' ? value : undefined;
}

function dead(code: string, reason: string): { readonly dead: DeadLetter } {
  return { dead: { code, reason } };
}
