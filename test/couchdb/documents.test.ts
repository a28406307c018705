import { afterAll, beforeAll, expect, inject, it } from 'vitest';
import { CouchClient } from '#node/ledger/state/couch/couchClient.ts';
import { namespaceDatabase } from '#node/ledger/state/couch/databaseNames.ts';
import { type CouchDocument, encodeDocument, entryOfDocument } from '#node/ledger/state/couch/documents.ts';
import { couchSettings } from '../kit/couchdb/testSettings.ts';

const client = new CouchClient(couchSettings(inject('couchDbAddress')));
const database = namespaceDatabase(`${client.settings.databasePrefix}my.channel`, 'Assets+$$pOwners');
const version = { block: 300, tx: 2 };
let count = 0;

beforeAll(() => client.request({ operation: 'test', method: 'PUT', database }));
afterAll(() => client.close());

const deep = (levels: number): string => `{"a": ${'['.repeat(levels - 1)}${']'.repeat(levels - 1)}}`;

// Each character represents one byte.
it.each([
  ['sorts names by their bytes', '{ "b":1, "10":2, "9":{"z":[],"a":{}} }', '{"10":2,"9":{"a":{},"z":[]},"b":1}'],
  ['is unchanged with two equal names', '{"b": 1, "a":{"x":1},"\\u0061":{"y":2}}', null],
  ['escapes as Go does', '{"<":"&\\/\\u2028\\u0008\\u0000\x7f"}', '{"\\u003c":"\\u0026/\xe2\x80\xa8\\b\\u0000\x7f"}'],
  ['rounds to float64', '{"a":[1.0,1e2,9007199254740993,0.10,1e-400]}', '{"a":[1,100,9007199254740992,0.1,0]}'],
  ['has the numbers that CouchDB writes', '{"a":[-0,1e21,1e-7,1.5e300]}', '{"a":[0,1e+21,1e-7,1.5e+300]}'],
  ['is unchanged with broken UTF-8', '{"a": "\xe2\x82"}', null],
  ['is unchanged with half a surrogate pair', '{"a": "\\ud800"}', null],
  ['is unchanged with a reserved name before an error', '{"_a": 1, "b"', null],
  ['keeps noncharacters', '{"a":"\\uffff\\udbff\\udfff"}', '{"a":"\xef\xbf\xbf\xf4\x8f\xbf\xbf"}'],
  ['keeps a nested __proto__', '{"a": {"__proto__":1}}', '{"a":{"__proto__":1}}'],
  ['is rewritten at 10,000 levels', deep(10_000), deep(10_000).replace(' ', '')],
  ['is unchanged above 10,000 levels', deep(10_001), null],
  ['is unchanged with a number beyond float64', '{"b": 1e999, "b":1, "_a":2}', null],
  ['is unchanged if it is an array', '[1.0, 2]', null],
  ['is unchanged if it is null', 'null', null],
  ['is unchanged if it is not JSON', '{"a":\xff\x00', null],
])('a value read from CouchDB %s', async (_, written, expected) => {
  const path = `key${count++}`;
  const metadata = Uint8Array.of(1, 2);
  const { members } = encodeDocument({ value: Buffer.from(written, 'latin1'), metadata, version });
  await client.request({ operation: 'test', method: 'PUT', database, path, body: `{${members}}` });
  const request = { operation: 'test', method: 'GET', database, path: `${path}?attachments=true` } as const;
  const { value, ...rest } = entryOfDocument('cc', await client.request<CouchDocument>(request));
  expect(Buffer.from(value).toString('latin1')).toBe(expected ?? written);
  expect(rest).toEqual({ namespace: 'cc', key: path, metadata, version });
});

it('reads a document in the form that release 0.5.0 wrote', async () => {
  const members = '"a":"\ufffd\\u2028","~version":"CgUCASwBAg=="';
  await client.request({ operation: 'test', method: 'PUT', database, path: 'old', body: `{${members}}` });
  const entry = entryOfDocument(
    'cc',
    await client.request<CouchDocument>({ operation: 'test', method: 'GET', database, path: 'old' }),
  );
  expect([Buffer.from(entry.value).toString(), entry.version]).toEqual(['{"a":"\ufffd\u2028"}', version]);
});
