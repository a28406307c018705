import {
  anything,
  assert,
  constant,
  constantFrom,
  dictionary,
  integer,
  jsonValue,
  oneof,
  property,
  record as object,
  string,
  tuple,
} from 'fast-check';
import { describe, expect, it } from 'vitest';
import { POINT_NAMES } from '#trace/record/points.ts';
import { TraceRecord } from '#trace/record/record.ts';
import { decodeRecord, ftlRecord, isPlainRecord } from './ftlRecord.ts';
import { decodeFabric, recordedLogs } from '#test/kit/logs/recordedLogs.ts';
import { runs } from '#test/kit/setup/testRuns.ts';

const full: TraceRecord = {
  '@timestamp': '2026-11-21T00:20:18.588668Z',
  'log.level': 'info',
  'log.logger': 'endorser',
  message: 'm',
  'ecs.version': '9.2.0',
  'service.type': 'fabric-peer',
  'service.node.name': 'peer0',
  'trace.id': '0'.repeat(32),
  ftl: {
    version: 1,
    point: 'gossip.commit',
    channel: 'c',
    tx_id: 'a'.repeat(64),
    sender: {
      id: 'Org1MSP/peer0',
      kind: 'peer',
      msp: 'Org1MSP',
      name: 'peer0',
      address: 'a:1',
      fingerprint: 'f',
      pki_id: 'p',
    },
    receiver: { kind: 'chaincode', name: 'cc' },
    creator: { kind: 'client' },
    block: { number: 1, last: 2, hash: 'a'.repeat(64), previous_hash: '', data_hash: 'b'.repeat(64) },
    tx_index: 0,
    txs: [{ id: 'x', type: 'CONFIG', code: 'VALID' }],
    tx_count: 1,
    status: 200,
    code: 'VALID',
    duration_us: 1.5,
    endorsers: [{ id: 'x' }],
    signers: [{}],
    client_time: '2026-11-21T00:20:18Z',
    consensus: { node: 1, leader: 2 },
    source: 'record',
    seq: 1,
    chain: 'x',
  },
};

/** Parses a line with the schema alone, as the reference for the fast decoder. */
function bySchema(line: string): unknown {
  const parsed = TraceRecord.safeParse(JSON.parse(line));
  return parsed.success ? { records: [parsed.data] } : 'dead';
}

function byDecoder(line: string): unknown {
  const decoded = decodeRecord(line);
  return decoded.dead === undefined ? decoded : 'dead';
}

describe("records of FTL's own nodes", () => {
  it('passes valid records through unchanged', () => {
    expect(decodeRecord(JSON.stringify(full))).toEqual({ records: [full] });
    for (const { lines } of recordedLogs('fabric-v2.5.9')) {
      for (const record of decodeFabric(lines).records) {
        expect(decodeRecord(JSON.stringify(record))).toEqual({ records: [record] });
      }
    }
  });

  it('keeps unknown fields at any level', () => {
    const more = {
      ...full,
      host: { name: 'h' },
      ftl: { ...full.ftl, future: [1], sender: { ...full.ftl.sender, shoe: 42 } },
    };
    expect(decodeRecord(JSON.stringify(more))).toEqual({ records: [more] });
  });

  it('converts nested ECS fields to dotted names', () => {
    const nested = {
      '@timestamp': full['@timestamp'],
      log: { level: 'info', logger: 'endorser', file: { path: '/x' } },
      ecs: { version: '9.2.0' },
      service: { type: 'fabric-peer', node: { name: 'peer0' } },
      trace: { id: '0'.repeat(32) },
      ftl: full.ftl,
    };
    expect(decodeRecord(JSON.stringify(nested)).records[0]).toEqual({
      '@timestamp': full['@timestamp'],
      'log.level': 'info',
      'log.logger': 'endorser',
      log: { file: { path: '/x' } },
      'ecs.version': '9.2.0',
      'service.type': 'fabric-peer',
      'service.node.name': 'peer0',
      'trace.id': '0'.repeat(32),
      ftl: full.ftl,
    });
  });

  it.each([
    [{ log: { level: 'x' }, 'log.level': 'info' }, { 'log.level': 'info' }],
    [{ service: { node: { name: 'p', id: 1 } } }, { service: { node: { id: 1 } }, 'service.node.name': 'p' }],
    [{ service: { node: { name: 'p' }, id: 1 } }, { service: { id: 1 }, 'service.node.name': 'p' }],
    [{ service: { node: {} } }, {}],
    [{ service: { type: 'fabric-peer' } }, { 'service.type': 'fabric-peer' }],
    [
      { log: 'a line', trace: ['x'] },
      { log: 'a line', trace: ['x'] },
    ],
  ])('keeps other nested fields: %j', (nested, dotted) => {
    const shared = { '@timestamp': full['@timestamp'], ftl: full.ftl };
    expect(decodeRecord(JSON.stringify({ ...shared, ...nested })).records).toStrictEqual([{ ...shared, ...dotted }]);
  });

  it('refuses kinds of records that only a collector may create', () => {
    const check = { stream: 's', from: 1, to: 1, since: full['@timestamp'], until: full['@timestamp'] };
    const line = JSON.stringify({ ...full, ftl: { version: 1, point: 'stream.check', stage: 'missing', check } });
    expect(decodeRecord(line).dead).toBeUndefined();
    for (const checkRecords of [true, false]) {
      const decoder = ftlRecord.create({ fallbackName: 'node', checkRecords });
      expect(decoder.line(line).dead?.reason).toMatch(/created by collectors/);
      expect(decoder.flush().records).toEqual([]);
    }
  });

  it('accepts records of up to four million characters', () => {
    const line = JSON.stringify({ ...full, message: '' });
    const long = line.replace('"message":"', (start) => start + 'x'.repeat(4_000_000 - line.length));
    expect(decodeRecord(long).records).toHaveLength(1);
    expect(decodeRecord(`${long} `).dead?.code).toBe('too_long');
  });

  it.each([
    [{ ...full, '@timestamp': 'now' }, /^@timestamp: /],
    [{ ...full, ftl: { ...full.ftl, point: 'nowhere' } }, /^ftl\.point: /],
    [{ ...full, ftl: { ...full.ftl, version: 2 } }, /^ftl\.version: /],
    [{ ...full, ftl: { ...full.ftl, block: { number: -1 } } }, /^ftl\.block\.number: /],
    [{ ...full, ftl: { ...full.ftl, endorsers: [{ kind: 'robot' }] } }, /^ftl\.endorsers\.0\.kind: /],
    [{ ...full, log: { level: 7 }, 'log.level': undefined }, /^log\.level: /],
    [{ '@timestamp': full['@timestamp'] }, /^ftl: /],
    [[1], /^not a JSON object/],
  ])("turns an invalid record into a dead letter with the field's path and the reason: %#", (value, reason) => {
    const { records, dead } = decodeRecord(JSON.stringify(value));
    expect(records).toEqual([]);
    expect(dead).toEqual({ code: 'bad_record', reason: expect.stringMatching(reason) as string });
  });

  it('turns invalid JSON and overlong lines into dead letters', () => {
    expect(decodeRecord('{"ftl":{').dead?.code).toBe('bad_json');
    expect(decodeRecord(`{"ftl":"${'x'.repeat(4_000_001)}"}`).dead?.code).toBe('too_long');
  });

  it('recognises records by their ftl field', () => {
    expect(ftlRecord.accepts(JSON.stringify(full))).toBe(true);
    expect(ftlRecord.accepts(' { "ftl":{}}')).toBe(false);
    expect(ftlRecord.accepts('{ "ftl":{}}')).toBe(true);
    expect(ftlRecord.accepts('{app="peer"} "ftl":{}')).toBe(false);
    expect(ftlRecord.accepts('{"level":"info","msg":"x"}')).toBe(false);
    // An entry of Fabric may quote a record.
    const entries = [4, 107, 108].map((length) => `{"level":"${'x'.repeat(length)}","name":"a","msg":"x","ftl":{}}`);
    expect(entries.map((line) => ftlRecord.accepts(line))).toEqual([false, false, true]);
  });
});

describe('the fast check', () => {
  const odd = oneof(
    jsonValue(),
    constantFrom<unknown>(
      null,
      '',
      0,
      -1,
      1.5,
      1e300,
      2 ** 53,
      true,
      [],
      {},
      'peer',
      'fabric-peer',
      'a'.repeat(64),
      'A'.repeat(64),
      '2026-11-21T00:20:18.1234567890Z',
    ),
  );
  const ftlKeys = [
    ...Object.keys(full.ftl),
    'tx_id_prefix',
    'rw_sets',
    'config',
    'definition',
    'check',
    'tx_type',
    'error',
    'stage',
    'node_version',
    'commit_hash',
    'unknown',
    '__proto__',
    'constructor',
  ];

  it('accepts everything that nodes write, up to the limits of each field', () => {
    const others: readonly Readonly<Record<string, unknown>>[] = [
      ...[1, 256].map((length) => ({ tx_id: 'a'.repeat(length) })),
      ...[4, 63].map((length) => ({ tx_id_prefix: 'a'.repeat(length) })),
      ...['record', 'log', 'block'].map((source) => ({ source })),
      ...['client', 'peer', 'orderer', 'chaincode'].map((kind) => ({ sender: { kind } })),
      { duration_us: 0, tx_count: 0, seq: 0, status: -1, block: { number: 0 }, consensus: {} },
      { block: { number: 1, last: 0, previous_hash: '0123456789abcdef'.repeat(4) }, txs: [{ id: '' }] },
    ];
    for (const one of others) {
      expect([one, isPlainRecord({ ...full, ftl: { ...full.ftl, ...one } })]).toEqual([one, true]);
    }
    expect(isPlainRecord({ ...full, ftl: { version: 1, point: 'tx.seen' } })).toBe(true);
    expect(isPlainRecord({ ...full, 'service.type': 'fabric-orderer', more: 1 })).toBe(true);
  });

  it('agrees with the schema for any value of a single field', () => {
    assert(
      property(constantFrom(...ftlKeys), odd, (key, value) => {
        const line = JSON.stringify({ ...full, ftl: { ...full.ftl, [key]: value } });
        expect(byDecoder(line)).toEqual(bySchema(line));
      }),
      { numRuns: runs(3000) },
    );
    assert(
      property(constantFrom(...Object.keys(full), 'unknown', 'log', '__proto__'), odd, (key, value) => {
        const line = JSON.stringify({ ...full, [key === 'log' ? 'logs' : key]: value });
        expect(byDecoder(line)).toEqual(bySchema(line));
      }),
      { numRuns: runs(1000) },
    );
  });

  it('agrees with the schema on identities, blocks and lists of transactions', () => {
    const inner = tuple(
      constantFrom('sender', 'receiver', 'creator', 'block', 'consensus', 'txs', 'endorsers', 'signers'),
      constantFrom(
        'id',
        'kind',
        'msp',
        'name',
        'address',
        'fingerprint',
        'pki_id',
        'number',
        'last',
        'hash',
        'previous_hash',
        'data_hash',
        'node',
        'leader',
        'type',
        'code',
        'x',
      ),
      odd,
    );
    assert(
      property(inner, ([key, part, value]) => {
        const old = full.ftl[key];
        const changed = Array.isArray(old)
          ? [{ ...(old[0] as object), [part]: value }]
          : { ...(old as object), [part]: value };
        const line = JSON.stringify({ ...full, ftl: { ...full.ftl, [key]: changed } });
        expect(byDecoder(line)).toEqual(bySchema(line));
      }),
      { numRuns: runs(3000) },
    );
  });

  it('agrees with the schema on generated records', () => {
    const made = object(
      {
        '@timestamp': constantFrom('2026-11-21T00:20:18Z', '2026-11-21', 1),
        ftl: object(
          {
            version: constantFrom<unknown>(1, 1, 1, 2),
            point: constantFrom<unknown>(...POINT_NAMES, 'x', 'toString'),
            channel: anything(),
            status: integer(),
            tx_id: string(),
          },
          { requiredKeys: ['version', 'point'] },
        ),
        message: oneof(string(), constant(1)),
        extra: dictionary(string(), jsonValue()),
      },
      { requiredKeys: [] },
    );
    assert(
      property(made, (value) => {
        let line: string;
        try {
          line = JSON.stringify(value);
        } catch {
          return;
        }
        expect(byDecoder(line)).toEqual(bySchema(line));
      }),
      { numRuns: runs(1000) },
    );
  });
});
