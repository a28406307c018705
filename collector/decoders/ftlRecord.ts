import { isObject } from '#base/json.ts';
import { CONTENTS_POINT } from '#trace/contents/contentsRecord.ts';
import { POINTS } from '#trace/record/points.ts';
import { markUnchecked, RECORD_VERSION, TraceRecord, FtlFields } from '#trace/record/record.ts';
import {
  type Decoded,
  type DecoderFactory,
  type LineOrigin,
  type StreamDecoder,
  NOTHING,
  undecodable,
} from './decoder.ts';
import { parseRecordJson } from './recordJson.ts';
import { isAsWritten } from './recordStream/chain.ts';
import { RecordStreams } from './recordStream/recordStreams.ts';

/**
 * The decoder for FTL's records, with one JSON object per line. Unknown fields are accepted, known ones are validated. Nested ECS fields
 * from Elasticsearch clients or Filebeat processors (`{"log":{"level":"info"}}`) are converted to dotted names.
 */
export const ftlRecord: DecoderFactory = {
  name: 'ftl',
  accepts: (line) => line.startsWith('{') && !isStockEntry(line) && line.includes('"ftl":') && BEGINS.test(line),
  create: (options, snapshot) => (options.checkRecords === false ? unchecked : new CheckingDecoder(snapshot)),
};

/** A JSON object with a member. Other programs write `{app="peer"}`. */
const BEGINS = /^\{\s*"[^"]*"\s*:/;

/** Detects a Fabric log entry from its start: the level, followed by the logger. */
function isStockEntry(line: string): boolean {
  if (!line.startsWith('{"level":"')) {
    return false;
  }
  const name = line.indexOf('"name":"');
  return name > 0 && name < 120;
}

/** Maximum length of a record in characters, enough for a block with some thousand transactions. */
const MAX_RECORD = 4_000_000;

/** Rejects records that only collectors may create. Contents from a log would bypass the masks. */
function decodeLine(text: string): Decoded {
  const decoded = decodeRecord(text);
  const point = decoded.records[0]?.ftl.point;
  return ['stream.check', 'container.event', 'probe.event', 'probe.canary', 'client.call', CONTENTS_POINT].includes(
    point ?? '',
  )
    ? undecodable('bad_record', `${point} records are created by collectors and not accepted as input`)
    : decoded;
}

const unchecked: StreamDecoder = {
  line(text) {
    const decoded = decodeLine(text);
    const [record] = decoded.records;
    return record === undefined ? decoded : { records: [markUnchecked(record, 'disabled')] };
  },
  flush: () => NOTHING,
  // Records are independent, so there is no state.
  snapshot: () => ({}),
};

/** Decodes and verifies records of nodes that number and hash them. */
class CheckingDecoder implements StreamDecoder {
  readonly #streams: RecordStreams;

  constructor(snapshot: unknown) {
    this.#streams = new RecordStreams(snapshot);
  }

  line(text: string, origin?: LineOrigin): Decoded {
    const decoded = decodeLine(text);
    const [record] = decoded.records;
    if (record === undefined) {
      return decoded;
    }
    const found = this.#streams.check(record, text, origin?.damaged);
    const { chain } = record.ftl;
    if (chain === undefined || origin?.damaged === true || !isAsWritten(text, chain)) {
      return {
        records: [...found, markUnchecked(record, chain === undefined ? 'unchained' : 'rewritten')],
        earlier: found.length,
      };
    }
    return found.length === 0 ? decoded : { records: [...found, record], earlier: found.length };
  }

  newFile(): void {
    this.#streams.newFile();
  }

  flush(): Decoded {
    const records = this.#streams.flush();
    return records.length === 0 ? NOTHING : { records };
  }

  snapshot(): unknown {
    return this.#streams.snapshot();
  }
}

/** Decodes a line to a record or a dead letter. */
export function decodeRecord(text: string): Decoded {
  if (text.length > MAX_RECORD) {
    return undecodable('too_long', `a record of ${text.length} characters exceeds the limit of ${MAX_RECORD}`);
  }
  let value: unknown;
  try {
    value = parseRecordJson(text);
  } catch (error) {
    return undecodable('bad_json', (error as Error).message.slice(0, 200));
  }
  if (!isObject(value)) {
    return undecodable('bad_record', 'not a JSON object');
  }
  const record = dotted(value);
  // Leave a record that contains `__proto__` to the schema, because that key would set the prototype of a copied object.
  if (isPlainRecord(record) && !text.includes('__proto__')) {
    return { records: [record] };
  }
  const parsed = TraceRecord.safeParse(record);
  if (parsed.success) {
    return { records: [parsed.data] };
  }
  const { path, message } = parsed.error.issues[0]!;
  return undecodable('bad_record', `${path.join('.')}: ${message}`.slice(0, 500));
}

/** ECS fields of the schema, by group. */
const NESTED: readonly (readonly [string, readonly string[]])[] = [
  ['log', ['level', 'logger']],
  ['ecs', ['version']],
  ['trace', ['id']],
];

function dotted(value: Record<string, unknown>): Record<string, unknown> {
  for (const [group, names] of NESTED) {
    lift(value, value[group], group, names);
  }
  const { service } = value;
  if (isObject(service)) {
    lift(value, service['node'], 'service.node', ['name']);
    if (isObject(service['node']) && Object.keys(service['node']).length === 0) {
      delete service['node'];
    }
    lift(value, service, 'service', ['type']);
  }
  return value;
}

/** Moves `group.name` to the top level, unless the dotted field exists. Unknown fields remain in the group. */
function lift(top: Record<string, unknown>, group: unknown, path: string, names: readonly string[]): void {
  if (!isObject(group)) {
    return;
  }
  for (const name of names) {
    if (!Object.hasOwn(group, name)) {
      continue;
    }
    const key = `${path}.${name}`;
    if (!Object.hasOwn(top, key)) {
      top[key] = group[name];
    }
    delete group[name];
  }
  if (Object.keys(group).length === 0 && !path.includes('.')) {
    delete top[path];
  }
}

/**
 * A fast check for valid records. If it returns false, the record must be checked with the schema, for example because of rare fields
 * (configuration, definitions, read-write sets). It is exported for a property test, which ensures that both agree.
 */
export function isPlainRecord(record: Record<string, unknown>): record is TraceRecord {
  return everyField(record, isRecordField) && record['@timestamp'] !== undefined && record['ftl'] !== undefined;
}

function everyField(object: Record<string, unknown>, isValid: (key: string, value: unknown) => boolean): boolean {
  for (const key in object) {
    if (!isValid(key, object[key])) {
      return false;
    }
  }
  return true;
}

function isRecordField(key: string, value: unknown): boolean {
  switch (key) {
    case '@timestamp':
      return isTimestamp(value);
    case 'log.level':
    case 'log.logger':
    case 'message':
    case 'ecs.version':
    case 'service.node.name':
      return typeof value === 'string';
    case 'service.type':
      return value === 'fabric-peer' || value === 'fabric-orderer';
    case 'trace.id':
      return isHex(value, 32);
    case 'ftl':
      return isObject(value) && isPlainFtl(value);
    default:
      return true;
  }
}

function isPlainFtl(ftl: Record<string, unknown>): boolean {
  return everyField(ftl, isFtlField) && ftl['version'] !== undefined && ftl['point'] !== undefined;
}

function isFtlField(key: string, value: unknown): boolean {
  switch (key) {
    case 'version':
      return value === RECORD_VERSION;
    case 'point':
      return typeof value === 'string' && Object.hasOwn(POINTS, value);
    case 'tx_id':
      return typeof value === 'string' && value.length >= 1 && value.length <= 256;
    case 'tx_id_prefix':
      return typeof value === 'string' && /^.{4,63}$/su.test(value);
    case 'channel':
    case 'tx_type':
    case 'code':
    case 'error':
    case 'chaincode':
    case 'chaincode_version':
    case 'function':
    case 'stage':
    case 'node_version':
    case 'commit_hash':
    case 'chain':
      return typeof value === 'string';
    case 'tx_index':
    case 'tx_count':
    case 'tx_bytes':
    case 'key_limit':
    case 'seq':
      return isCount(value);
    case 'settings_rules':
      return isCount(value) && value !== 0;
    case 'status':
      return Number.isSafeInteger(value);
    case 'duration_us':
      return Number.isFinite(value) && (value as number) >= 0;
    case 'client_time':
      return isTimestamp(value);
    case 'source':
      return value === 'record' || value === 'log' || value === 'block';
    case 'sender':
    case 'receiver':
    case 'creator':
      return isIdentity(value);
    case 'settings':
    case 'environment':
      return Array.isArray(value) && value.every((one) => typeof one === 'string');
    case 'trait':
      return FtlFields.shape.trait.unwrap().strict().safeParse(value).success;
    case 'faults':
      return FtlFields.shape.faults.safeParse(value).success;
    case 'endorsers':
    case 'signers':
      return Array.isArray(value) && value.every(isIdentity);
    case 'block':
      return isBlock(value);
    case 'txs':
      return Array.isArray(value) && value.every(isTx);
    case 'consensus':
      return isObject(value) && isOptionalInt(value['node']) && isOptionalInt(value['leader']);
    case 'rw_sets':
    case 'write_details':
    case 'contents':
    case 'mask_rules':
    case 'config':
    case 'definition':
    case 'refused_certificate':
    case 'misbehaviour':
    case 'container':
    case 'client_call':
    case 'check':
    case 'unchecked':
      return false;
    default:
      return true;
  }
}

function isIdentity(value: unknown): boolean {
  return isObject(value) && everyField(value, isIdentityField);
}

function isIdentityField(key: string, value: unknown): boolean {
  switch (key) {
    case 'kind':
      return value === 'client' || value === 'peer' || value === 'orderer' || value === 'chaincode';
    case 'id':
    case 'msp':
    case 'name':
    case 'address':
    case 'fingerprint':
    case 'pki_id':
    case 'idemix_role':
    case 'idemix_unit':
      return typeof value === 'string';
    default:
      return true;
  }
}

function isBlock(value: unknown): boolean {
  if (!isObject(value) || !isCount(value['number'])) {
    return false;
  }
  const { last, hash, previous_hash: previous, data_hash: data } = value;
  return (
    (last === undefined || isCount(last)) &&
    (hash === undefined || isHex(hash, 64)) &&
    (previous === undefined || previous === '' || isHex(previous, 64)) &&
    (data === undefined || isHex(data, 64))
  );
}

function isTx(value: unknown): boolean {
  if (!isObject(value) || typeof value['id'] !== 'string') {
    return false;
  }
  const { type, code } = value;
  return (type === undefined || typeof type === 'string') && (code === undefined || typeof code === 'string');
}

function isCount(value: unknown): boolean {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}

function isOptionalInt(value: unknown): boolean {
  return value === undefined || Number.isSafeInteger(value);
}

const TIMESTAMP = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d{1,9})?Z$/;

function isTimestamp(value: unknown): boolean {
  return typeof value === 'string' && TIMESTAMP.test(value);
}

const HEX = /^[0-9a-f]*$/;

function isHex(value: unknown, length: number): boolean {
  return typeof value === 'string' && value.length === length && HEX.test(value);
}
