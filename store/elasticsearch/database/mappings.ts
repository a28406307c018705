import { recordJsonSchema } from '#trace/record/record.ts';
import { indexNames, SCHEMA_VERSION, type IndexNames } from './indices.ts';

/**
 * The mappings, generated from the record schema. Every mapping is closed (`dynamic: false`). Fields that are not in the schema stay in the
 * document but are not mapped. Fields that are in the schema must match it, otherwise the document is rejected.
 */
type Mapping = Readonly<Record<string, unknown>>;

/** Fields used in lookups, with an inverted index and doc values. */
const SEARCHED: ReadonlySet<string> = new Set([
  'ftl.point',
  'ftl.channel',
  'ftl.tx_id',
  'ftl.tx_id_prefix',
  'ftl.block.number',
  'ftl.block.last',
  'ftl.txs.id',
  'ftl.span.trace_id',
  'service.node.name',
]);
/** Fields for filters and groups in Kibana. They only have doc values, which halves the cost. */
const FILTERED: ReadonlySet<string> = new Set([
  'log.level',
  'service.type',
  'ftl.sender.id',
  'ftl.receiver.id',
  'ftl.status',
  'ftl.code',
  'ftl.chaincode',
  'ftl.function',
  'ftl.stage',
  'ftl.source',
  'ftl.tx_type',
  'ftl.duration_us',
]);
/** Longer text is stored but cannot be searched. An ID has at most 256 characters, and a term at most 32,766 bytes. */
const LONGEST_TEXT = 1024;
const LONGEST_ID = 256;
const IDS: ReadonlySet<string> = new Set(['ftl.tx_id', 'ftl.tx_id_prefix', 'ftl.txs.id']);

interface Schema {
  readonly type?: string;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly items?: Schema;
}

/**
 * Returns the properties of a record's mapping in the format of `PUT /index`. They are nested in the way in which Elasticsearch interprets
 * dotted names.
 */
export function recordMapping(): Mapping {
  const fields: Record<string, Mapping> = {};
  collect(recordJsonSchema(), '', fields);
  const properties = nest(fields);
  return {
    dynamic: false,
    properties: { ...properties, ftl_record: { type: 'keyword', index: false, doc_values: false } },
  };
}

/** Leaf fields for searches and filters. All others are only in the document. */
function collect(schema: Schema, path: string, fields: Record<string, Mapping>): void {
  if (path === '@timestamp') {
    // `ignore_malformed` keeps a record with an impossible time, such as 30 February.
    fields[path] = { type: 'date_nanos', ignore_malformed: true };
    return;
  }
  const { properties } = schema.items ?? schema;
  if (properties !== undefined) {
    for (const [name, property] of Object.entries(properties)) {
      collect(property, path === '' ? name : `${path}.${name}`, fields);
    }
    return;
  }
  const searched = SEARCHED.has(path);
  if (!searched && !FILTERED.has(path)) {
    return;
  }
  fields[path] = { ...typeOf(schema, path), ...(!searched && { index: false }) };
}

function typeOf(schema: Schema, path: string): Mapping {
  if (schema.type === 'integer') {
    return { type: 'long' };
  }
  if (schema.type === 'number') {
    return { type: 'double' };
  }
  if (schema.type === 'boolean') {
    return { type: 'boolean' };
  }
  return { type: 'keyword', ignore_above: IDS.has(path) ? LONGEST_ID : LONGEST_TEXT };
}

function nest(fields: Readonly<Record<string, Mapping>>): Record<string, unknown> {
  const root: Record<string, unknown> = {};
  for (const [path, mapping] of Object.entries(fields).toSorted(([a], [b]) => (a < b ? -1 : 1))) {
    const names = path.split('.');
    let properties = root;
    for (const name of names.slice(0, -1)) {
      const object = (properties[name] ??= { dynamic: false, properties: {} }) as {
        properties: Record<string, unknown>;
      };
      properties = object.properties;
    }
    properties[names.at(-1) as string] = mapping;
  }
  return root;
}

const keyword = { type: 'keyword', ignore_above: LONGEST_TEXT };
const id = { type: 'keyword', ignore_above: LONGEST_ID };
const long = { type: 'long' };
/** For fields that no query sorts or groups by. */
const onlySearched = { ...keyword, doc_values: false };
/** For fields without an index. A search can still scan their doc values. */
const onlyRead = { ...long, index: false };
const unsearched = { type: 'object', enabled: false };

export const SUMMARY_MAPPING: Mapping = {
  dynamic: false,
  properties: {
    traceId: id,
    channel: keyword,
    txId: id,
    txIdLower: id,
    '@timestamp': { type: 'date_nanos', ignore_malformed: true },
    started: long,
    duration: long,
    block: long,
    code: keyword,
    state: keyword,
    undecided: { type: 'boolean' },
    chaincode: keyword,
    chaincodeVersion: keyword,
    function: keyword,
    creator: keyword,
    participants: keyword,
    findings: keyword,
    findingKinds: keyword,
    findingIdentities: keyword,
    words: onlySearched,
    stages: { properties: { endorse: onlyRead, order: onlyRead, deliver: onlyRead, commit: onlyRead } },
    calls: { type: 'keyword', index: false },
    callUs: onlyRead,
    edges: {
      type: 'nested',
      dynamic: false,
      properties: { key: { type: 'keyword', ignore_above: 4096 }, failed: { type: 'boolean' }, us: long },
    },
    blockEdges: { dynamic: false, properties: { id: keyword, shape: { ...keyword, index: false } } },
    keys: onlySearched,
    written: onlySearched,
    keyUses: { type: 'keyword', ignore_above: 8191 },
    opens: long,
    reopens: long,
    place: long,
    blocks: long,
    dependence: { type: 'keyword', doc_values: false },
    examinedUntil: long,
    firstRecord: long,
    lastRecord: long,
    until: long,
    from: long,
    settles: onlyRead,
    readBasis: keyword,
    summary: unsearched,
    digest: { type: 'keyword', index: false },
    revision: long,
  },
};

export const BLOCK_MAPPING: Mapping = {
  dynamic: false,
  properties: { channel: keyword, number: long, time: long, revision: long },
};

export const STATE_MAPPING: Mapping = {
  dynamic: false,
  properties: { kind: keyword, name: keyword, channel: keyword, node: keyword },
};

const JOURNAL_MAPPING: Mapping = {
  dynamic: false,
  properties: {
    seq: long,
    '@timestamp': { type: 'date' },
    by: keyword,
    verified: { type: 'boolean' },
    kind: keyword,
    subject: keyword,
    content: unsearched,
  },
};

const term = { type: 'keyword', doc_values: false };
export const CONTENTS_MAPPING: Mapping = {
  dynamic: false,
  properties: {
    traceId: id,
    channel: keyword,
    msp: keyword,
    time: long,
    grams: { type: 'text', analyzer: 'whitespace', norms: false },
    texts: term,
    fields: term,
    numbers: term,
  },
};

interface Template {
  readonly name: string;
  readonly body: Readonly<Record<string, unknown>>;
}

/** Settings that all indices share. Elasticsearch adds replicas automatically if there is a second node. */
function settings(refreshInterval: string, more: Mapping = {}): Mapping {
  return { index: { number_of_shards: 1, auto_expand_replicas: '0-1', refresh_interval: refreshInterval, ...more } };
}

export const CODEC = { codec: 'best_compression' } as const;
/** The indices that grow with the transactions. The others are small, and are read and rewritten all the time. */
export const compressedIndices = (names: IndexNames): string[] => [names.records, names.traces, names.contents];

/**
 * The inbox has no template, because `<prefix>-custom` must not give it more shards. No field is mapped, so no event can be rejected.
 */
export const INBOX_INDEX: Mapping = { settings: settings('500ms'), mappings: { enabled: false } };
/** The index of sums needs no mapping, because its documents are only read by ID. */
export const SUMS_INDEX: Mapping = { settings: settings('30s'), mappings: { enabled: false } };

/**
 * Returns the component templates, and the index templates composed of them. Custom settings (shards, codec, lifecycle) belong in the
 * component `<prefix>-custom`, which is created empty and never overwritten.
 */
export function templatesOf(names: IndexNames = indexNames()): {
  readonly components: readonly Template[];
  readonly custom: Template;
  readonly indices: readonly Template[];
} {
  const { prefix } = names;
  const meta = { version: SCHEMA_VERSION, _meta: { description: 'Made by FTL from the schema of a record.' } };
  // The intervals of state, summaries and blocks can be long, because the leader of a batch refreshes those indices itself.
  const kinds = [
    { name: names.records, pattern: `${names.records}-*`, mappings: recordMapping(), refresh: '5s' },
    { name: names.traces, pattern: `${names.traces}-*`, mappings: SUMMARY_MAPPING, refresh: '30s' },
    { name: names.network, pattern: names.network, mappings: recordMapping(), refresh: '1s' },
    { name: names.blocks, pattern: names.blocks, mappings: BLOCK_MAPPING, refresh: '30s' },
    { name: names.state, pattern: names.state, mappings: STATE_MAPPING, refresh: '5s' },
    { name: names.journal, pattern: names.journal, mappings: JOURNAL_MAPPING, refresh: '1s' },
    { name: names.contents, pattern: names.contents, mappings: CONTENTS_MAPPING, refresh: '1s' },
  ];
  const custom = `${prefix}-custom`;
  return {
    components: kinds.map(({ name, mappings, refresh }) => ({
      name,
      body: {
        template: { settings: settings(refresh, compressedIndices(names).includes(name) ? CODEC : {}), mappings },
        ...meta,
      },
    })),
    custom: {
      name: custom,
      body: { template: {}, _meta: { description: 'Settings of your own for all indices of FTL.' } },
    },
    indices: kinds.map(({ name, pattern }) => ({
      name,
      body: { index_patterns: [pattern], composed_of: [name, custom], priority: 500, ...meta },
    })),
  };
}
