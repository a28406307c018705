import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { blockFormOf } from './blockContent.ts';
import { decodeBlock } from './blockSource.ts';
import { realBlock } from '#test/kit/blocks/changedBlock.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';

const CASES = join(import.meta.dirname, '../../test/vectors/field-cases/blocks');
const file = (name: string) => readFileSync(join(CASES, name));
const configs = (name: string) => decodeBlock(file(name)).flatMap(({ record: { ftl } }) => ftl.config ?? []);
const idsOf = (bytes: Uint8Array) => decodeBlock(bytes).map(({ id }) => id);

const codes = (name: string) =>
  decodeBlock(file(name)).flatMap(({ record: { ftl } }) => (ftl.point === 'block.tx' ? [ftl.code] : []));

const json = file('cargo_8.json');
const block = file('from-peer/cargo_8.block');
const base64 = block.toString('base64');

describe('a block', () => {
  it.each([
    ['in JSON of configtxlator', 'json', json],
    ['in that JSON, compact and in another order', 'json', Buffer.from(reordered(json.toString()))],
    ['in that JSON, saved by PowerShell', 'json', Buffer.from(`\ufeff${json.toString()}`, 'utf16le')],
    ['in base64', 'base64', Buffer.from(`${base64}\n`)],
    ['in base64 in quotes', 'base64', Buffer.from(`"${base64}"`)],
    ['in base64 in lines', 'base64', Buffer.from(base64.replaceAll(/.{76}/g, '$&\r\n'))],
    ['in hex', 'hex', Buffer.from(block.toString('hex'))],
    ['with a line feed behind it', 'protobuf', Buffer.concat([block, Buffer.from('\n')])],
  ])('%s gives the same records as the binary block', (_name, form, bytes) => {
    expect(blockFormOf(bytes.subarray(0, 1000))).toBe(form);
    expect(idsOf(bytes)).toEqual(idsOf(block));
  });

  it('reads a configuration block from JSON, whose maps have lost their order', () => {
    expect(configs('config_block.json')).toEqual(configs('config_block.pb'));
    expect(configs('config_block.json')).toHaveLength(1);
  });

  it("reads a system channel's block that creates a channel from JSON", () => {
    const records = decodeBlock(
      readFileSync(vectorPath('user-reports', 'system-channel-block-as-json', 'system-channel_1.json')),
    ).map(({ record }) => record.ftl);
    expect(records.find(({ point }) => point === 'block.header')).toMatchObject({
      channel: 'system-channel',
      block: { number: 1 },
      txs: [{ type: 'ORDERER_TRANSACTION' }],
    });
  });

  it('refuses a block whose JSON was altered', () => {
    const changed = json.toString().replace('UpdateAsset', 'x').replace('"is_delete": false', '"is_delete": true');
    expect(() => decodeBlock(Buffer.from(changed))).toThrow(
      expect.objectContaining({ code: 'data_hash_mismatch', message: expect.stringContaining('peer channel fetch') }),
    );
  });

  it('refuses a block whose JSON is truncated or nested too deeply', () => {
    const nested = `${'{"n_out_of":{"rules":['.repeat(500)}${']}}'.repeat(500)}`;
    const damaged = [
      json.subarray(0, 20_000).toString(),
      '{"data":{"data":[{"payload":7}]}}',
      `{"data":{"data":[{"payload":{"header":{"channel_header":{"type":1}},"data":{"config":{"channel_group":{"policies":{"a":{"policy":{"type":1,"value":{"rule":${nested}}}}}}}}}}]}}`,
    ];
    for (const text of damaged) {
      expect(() => decodeBlock(Buffer.from(text))).toThrow(expect.objectContaining({ code: 'undecodable' }));
    }
  });

  it('does not mistake other JSON, text or logs for a block', () => {
    for (const text of ['{"data":{"type":1}}', 'CkYIARIg', '', '{}', 'abcdef', realBlock(3).toString()]) {
      expect(blockFormOf(Buffer.from(text))).toBeNull();
    }
  });
});

describe('validation codes', () => {
  it("reads validation codes from a peer's copy, and finds none in an orderer's", () => {
    expect(codes('from-peer/cargo_8.block')).toEqual(['VALID', 'MVCC_READ_CONFLICT', 'VALID', 'VALID', 'VALID']);
    expect(codes('from-orderer/cargo_8.block')).toEqual([undefined, undefined, undefined, undefined, undefined]);
    expect(codes('config_block.pb')).toEqual([undefined]);
  });

  it("reads the commit hash and the creator from a peer's copy of a block", () => {
    const records = decodeBlock(block).map(({ record }) => record.ftl);
    expect(records.find(({ point }) => point === 'block.header')?.commit_hash).toBe(
      'd99033738fb05905e9459b12a914f5ee982612b9ccd0916676f61f46989bc2ac',
    );
    expect(records.find(({ point }) => point === 'block.tx')?.sender?.id).toMatch(/^NordfrachtMSP\//);
  });
});

/** Returns the same JSON with the keys of every object in reverse order, and without spaces. */
function reordered(text: string): string {
  const turned = (value: unknown): unknown => {
    if (Array.isArray(value)) {
      return value.map(turned);
    }
    if (typeof value !== 'object' || value === null) {
      return value;
    }
    return Object.fromEntries(
      Object.entries(value)
        .toReversed()
        .map(([key, one]) => [key, turned(one)]),
    );
  };
  return JSON.stringify(turned(JSON.parse(text)));
}
