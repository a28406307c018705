import { expect, it } from 'vitest';
import { encodeVarints } from '#base/varint.ts';
import { readProposal } from './proposal.ts';

type Content = Uint8Array | string;

const join = (parts: readonly Content[]): Buffer => Buffer.concat(parts.map((part) => Buffer.from(part)));
function field(number: number, ...parts: Content[]): Buffer {
  const value = join(parts);
  return join([encodeVarints([number * 8 + 2, value.length]), value]);
}
const repeat = (count: number, bytes: Buffer): Buffer => Buffer.alloc(count * bytes.length, bytes);

const group = (name: string, ...members: Content[]) => field(2, field(1, name), field(2, ...members));
const update = (...members: Content[]) => join([field(1, 'trade'), field(3, ...members)]);
const mspValue = (config: Buffer) => field(3, field(1, 'MSP'), field(2, field(2, field(2, config))));
const policy = (rule: Buffer) => field(4, field(1, 'Admins'), field(2, field(2, field(2, field(2, rule)))));
const nestedRule = (depth: number): Buffer => (depth === 0 ? field(2) : field(2, field(2, nestedRule(depth - 1))));
const organizations = (count: number, config: Buffer) =>
  update(...Array.from({ length: count }, (_, n) => group(`Org${n}`, mspValue(config))));
const signed = (bytes: Buffer, signatures: number) => join([field(1, bytes), repeat(signatures, field(2))]);
const HASH = Buffer.alloc(32, 7);
const blockOf = (envelope: Buffer) => join([field(1, field(3, HASH)), field(2, field(1, envelope))]);

const WIDE = update(repeat(30_000, group('g')));
const WIDE_JSON = `[${'{},'.repeat(30_000)}{}]`;
const ROOT_CERTIFICATE = field(2, '.');

it.for<[string, () => Content, string]>([
  ['800,000 empty groups', () => update(repeat(800_000, group('g'))), '50000 fields'],
  ['many groups in base64', () => WIDE.toString('base64'), '50000 fields'],
  ['many groups behind a protobuf group', () => join([Buffer.of(0x7b, 0x7c), WIDE]), '50000 fields'],
  ['many groups before damaged bytes', () => join([WIDE, Buffer.of(0xff)]), '50000 fields'],
  ['a wide block in hex within base64', () => btoa(blockOf(WIDE).toString('hex')), '50000 fields'],
  ['a wide MSP', () => update(mspValue(repeat(60_000, field(7)))), '50000 fields'],
  ['a wide policy', () => update(policy(field(2, repeat(60_000, field(2))))), '50000 fields'],
  ['wide JSON', () => `{"config_update":${WIDE_JSON}}`, '50000 fields'],
  ['wide JSON in UTF-16', () => Buffer.from(`{"config_update":${WIDE_JSON}}`, 'utf16le'), '50000 fields'],
  ['a wide block in JSON', () => `{"data":{"data":${WIDE_JSON}}}`, '50000 fields'],
  ['a deep policy', () => update(policy(nestedRule(70))), '128 levels'],
  ['deep JSON', () => `{"config_update":${'['.repeat(200)}${']'.repeat(200)}}`, '128 levels'],
  ['many signatures', () => signed(update(), 501), '500 signatures'],
  ['many signatures of a large update', () => signed(update(field(5, '.'.repeat(2 ** 20))), 200), '127 signatures'],
  ['many MSPs', () => organizations(201, ROOT_CERTIFICATE), 'limit for MSPs'],
  ['many certificates in one MSP', () => organizations(1, repeat(101, ROOT_CERTIFICATE)), 'limit for MSPs'],
  ['many certificates in all', () => organizations(21, repeat(100, ROOT_CERTIFICATE)), 'limit for MSPs'],
  ['long revocation lists', () => organizations(3, field(5, '.'.repeat(2 ** 20))), 'limit for MSPs'],
])('refuses a file with %s, and names the limit', ([, file, limit]) => {
  expect(() => readProposal(Buffer.from(file()))).toThrow(
    expect.objectContaining({ code: 'body_too_large', message: expect.stringContaining(limit) }),
  );
});

it('reads an update that is at the limits for MSPs and signatures', () => {
  const file = signed(organizations(200, repeat(10, ROOT_CERTIFICATE)), 500);
  expect(readProposal(file)).toMatchObject({ channel: 'trade' });
});
