import protobuf from 'protobufjs';
import { describe, expect, it } from 'vitest';
import { atOnce } from '#base/steps.ts';
import { schemaOf } from '#test/kit/collector/protoFiles.ts';
import { valuesOf } from '#trace/contents/flatten.ts';
import type { ContentValue, RecordedContents } from '#trace/record/contents.ts';
import { contentValue } from '../contentValue.ts';
import { Masking } from '../masking.ts';
import { MessageNamer } from './messageNamer.ts';
import { namedContents } from './namedContents.ts';
import type { MessageChoice } from './protoSchema.ts';

const SOURCE = `syntax = "proto3";
  import "google/protobuf/timestamp.proto";
  import "google/protobuf/duration.proto";
  import "google/protobuf/wrappers.proto";
  service Farm { rpc Weigh(Label) returns (Tag); }
  enum Grade { UNGRADED = 0; FINE = 1; }
  message Lot {
    string id = 1; string owner_name = 2; Grade grade = 3; sint64 balance = 4; int32 change = 5; uint64 serial = 6;
    float share = 7; double weight = 8; repeated sint32 readings = 9; map<string, int32> stock = 10; bytes proof = 11;
    google.protobuf.Timestamp picked = 12; google.protobuf.Duration dried = 13; google.protobuf.Int32Value count = 14;
    optional bool organic = 15; repeated Lot parts = 16; sfixed64 offset = 17;
  }
  message Label { string text = 1; }
  message Tag { string name = 1; }
  message SellRequest { string lot = 1; string buyer = 2; }
  message SellResponse { string receipt = 1; string seller = 2; }
  message LotSoldEvent { string lot = 1; string to = 2; }
  message Counter { int64 value = 1; }`;

const root = new protobuf.Root();
for (const name of ['timestamp', 'duration', 'wrappers']) {
  root.addJSON(protobuf.common.get(`google/protobuf/${name}.proto`)!.nested!);
}
protobuf.parse(SOURCE, root, { keepCase: true });

function encoded(message: string, fields: object, ending = ''): ContentValue {
  const type = root.lookupType(message);
  return contentValue(Buffer.concat([type.encode(type.fromObject(fields)).finish(), Buffer.from(ending, 'hex')]), 1e6);
}

interface Setting {
  readonly called?: string;
  readonly choices?: readonly MessageChoice[];
  readonly isMasked?: boolean;
}

function named(contents: Partial<RecordedContents>, { called = 'run', choices, isMasked = false }: Setting = {}) {
  const namers = new Map([['farm', new MessageNamer(schemaOf({ 'farm.proto': SOURCE }, choices))]]);
  return namedContents({ writes: [], ...contents }, namers, { chaincode: 'farm', function: called, isMasked });
}

const write = (key: string, value: ContentValue) => ({ writes: [{ namespace: 'farm', key, value }] });
const typesOf = (contents: RecordedContents) => valuesOf(contents).map(({ messageType }) => messageType);
const fieldsOf = (contents: RecordedContents): unknown => JSON.parse(valuesOf(contents)[0]!.protobuf!);
const PAIR = encoded('SellRequest', { lot: 'lot7', buyer: 'Zoe Smith' });

describe('values with a .proto file', () => {
  it('reads every type as the library wrote it, and keeps the bytes', () => {
    const plain = {
      balance: -7,
      change: -1,
      share: 0.1,
      weight: 2.5,
      readings: [-1, 300],
      stock: { a: 1, b: 0 },
      offset: -3,
    };
    const value = encoded('Lot', {
      ...plain,
      grade: 1,
      serial: '18446744073709551615',
      proof: Buffer.from([0, 255]),
      picked: { seconds: 1_780_272_000, nanos: 120_000_000 },
      dried: { seconds: 90 },
      count: {},
      organic: false,
      parts: [{ id: 'lot1' }],
    });
    const contents = named(write('lot7', value));
    expect(valuesOf(contents)[0]).toMatchObject({
      ...value,
      protobuf: expect.stringContaining(':18446744073709551615,'),
    });
    expect(fieldsOf(contents)).toMatchObject({
      ...plain,
      grade: 'FINE',
      proof: '0x00ff',
      picked: '2026-06-01T00:00:00.120Z',
      dried: '90s',
      count: 0,
      organic: false,
      parts: [{ id: 'lot1' }],
    });
  });

  it('fills in the defaults, but no field that is optional or a message', () => {
    const fields = fieldsOf(named(write('lot7', encoded('Lot', { id: 'lot7' }))));
    expect(fields).toMatchObject({ owner_name: '', grade: 'UNGRADED', balance: 0, readings: [], stock: {} });
    expect(Object.keys(fields as object).filter((name) => ['organic', 'picked'].includes(name))).toEqual([]);
  });

  it('keeps a field of a newer version under its number', () => {
    const value = encoded('Lot', { id: 'lot7', owner_name: 'Zoe' }, 'a00105');
    expect(fieldsOf(named(write(String.raw`\u0000lot\u00007\u0000`, value)))).toMatchObject({ id: 'lot7', f20: 5 });
  });

  it('chooses among messages of the same shape by the function and the event', () => {
    const contents = { arguments: [PAIR], response: PAIR, event: { name: 'LotSold', payload: PAIR } };
    expect(typesOf(named(contents, { called: 'FarmContract:sell' }))).toEqual([
      'SellRequest',
      'SellResponse',
      'LotSoldEvent',
    ]);
    const text = encoded('Label', { text: 'dry' });
    expect(typesOf(named({ arguments: [text], response: text }, { called: 'weigh' }))).toEqual(['Label', 'Tag']);
  });

  it('chooses by fit only if one message fits, and never against the operator', () => {
    const count = encoded('Counter', { value: 5 });
    expect(typesOf(named({ arguments: [count, PAIR] }))).toEqual(['Counter', undefined]);
    const choices = ['arg1', 'arg2'].map((part) => ({ part, name: 'run', message: 'LotSoldEvent' }));
    expect(typesOf(named({ arguments: [count, PAIR] }, { choices }))).toEqual([undefined, 'LotSoldEvent']);
  });

  it('gives a written value the message of the longest configured beginning of its key', () => {
    const choices = [
      { part: 'write', name: '', message: 'Lot' },
      { part: 'write', name: 'sale', message: 'SellResponse' },
    ];
    expect(['x1', 'sale1'].flatMap((key) => typesOf(named(write(key, PAIR), { choices })))).toEqual([
      'Lot',
      'SellResponse',
    ]);
  });

  it('names only the first values of a transaction whose defaults would take megabytes', () => {
    const value = encoded('Lot', { id: 'lot7', parts: Array.from({ length: 300 }, () => ({})) });
    const types = typesOf(named({ arguments: Array.from({ length: 1000 }, () => value) }));
    expect([types[0], types.at(-1)]).toEqual(['Lot', undefined]);
  });

  it('gives up if the defaults of empty elements would take far more room than the value', () => {
    const value = encoded('Lot', { id: 'lot7', parts: Array.from({ length: 20_000 }, () => ({})) });
    expect(typesOf(named(write('lot7', value)))).toEqual([undefined]);
  });
});

function masked(mask: string, contents: Partial<RecordedContents>, called = 'run'): ContentValue[] {
  const values = valuesOf(named(contents, { called, isMasked: true }));
  const masking = atOnce(Masking.of([mask], values, ['lot7']));
  return values.map((value) => atOnce(masking.apply(value)));
}

describe('masks on protobuf', () => {
  const lot = encoded(
    'Lot',
    { id: 'lot7', owner_name: 'Zoe Smith', weight: 2.5, proof: Buffer.from('Zoe Smith') },
    'a2010341424a',
  );

  it.each(['owner_name', 'ownerName'])('%s hides the field, its copies, bytes and undeclared fields', (mask) => {
    const values = masked(mask, { arguments: [PAIR], ...write('lot7', lot) }, 'sell');
    expect(values).toMatchObject([
      { form: 'json', text: '{"lot":"lot7","buyer":"***"}', messageType: 'SellRequest' },
      { form: 'json', text: expect.stringContaining('"weight":2.5'), masked: ['owner_name', 'proof', 'f20'] },
    ]);
    expect(JSON.stringify(values)).not.toMatch(/Zoe|5a6f65|ABJ|protobuf"/);
  });

  it('hides a whole value that only its fit would name', () => {
    expect(masked('owner_name', write('x1', lot))).toEqual([{ form: 'masked', text: '', size: lot.size }]);
  });

  it('hides the texts of a value without names in the messages beside it', () => {
    const unnamed = write('x1', encoded('Lot', { id: 'lot7', owner_name: 'Zoe Smith', change: 4 }));
    expect(masked('owner_name', { arguments: [PAIR], ...unnamed }, 'sell')).toMatchObject([
      { text: '{"lot":"lot7","buyer":"***"}' },
      { form: 'masked' },
    ]);
  });
});
