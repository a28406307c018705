import { generateKeyPairSync } from 'node:crypto';
import { expect, it } from 'vitest';
import type { Chunk } from '#store/lines/chunk.ts';
import { KeptLog } from './keptLog.ts';
import { Secrets } from './secrets.ts';

/** Resumes from a checkpoint before each line. */
function kept(text: string, known: string[] = []): string {
  const chunks: Chunk[] = [];
  const sink = { secrets: new Secrets(), add: (chunk: Chunk) => void chunks.push(chunk), filled: () => {} };
  sink.secrets.add(known);
  let snapshot: unknown;
  for (const line of text.split('\n')) {
    const log = new KeptLog(sink, { name: 'peer0', kind: 'node' }, snapshot);
    log.line(line, 1);
    snapshot = log.snapshot();
  }
  return chunks.flatMap(({ texts }) => texts).join('\n');
}

it.each([
  '      password: «two words»',
  String.raw`{"msg":"couchdbconfig:\n      password: «two words»\n      username: admin"}`,
  '\tGeneral.BCCSP.PKCS11.Pin = «"98765432"»',
  'CORE_LEDGER_STATE_COUCHDBCONFIG_PASSWORD=«adminpw»',
  'Get "http://admin:«p@ss/w»@couchdb0:5984/": refused',
  'registered {"id":"ann","secret":«"a \\" b"»,"type":"client"}',
  String.raw`{"msg":"got {\"enrollmentSecret\":«\"a b\"»}"}`,
  'identity &{Name:admin Pass:«adminpw» Type:client}',
  'sent Authorization: «Basic YWRtaW46YWRtaW5wdw==» to it',
  'headers map[Authorization:«[Basic YWRtaW4=]»]',
  'fabric-ca-server start -b admin:«adminpw» -d',
  'register --id.secret «user1pw» --id.type client',
  'refused «eyJhbGciOiJub25lIn0.eyJzdWIiOiJhbm4ifQ.c2ln» today',
  'got password  =\t«pw» today',
  "Map(1) { 'password' => «'a b'» }",
  'got <db:password>«a b»</db:password>',
  'got dbPass=«pw» bypass=1 BYPASS=1',
  'got hsmPin: «1234»',
  'got userpwd=«pw»',
  'got private_key_pem=«abc»',
  'got privateKey: «<Buffer 2d 30>» today',
  'got {"secret":«{"value":"pw"}»}',
  String.raw`{"msg":"args \"{\\\"password\\\":«\\\"a b\\\"»}\""}`,
  'sent Authorization: «Token abc» to it',
  'args ["--id.secret",«"pw"»,"-d"]',
  '  - COUCHDB_PASSWORD=«two words»',
  'Get http://admin:«12/x»@couchdb0 failed',
  'Get http://admin:«1234/x»@couchdb0:5984/ failed',
  'curl -u admin:«pw» http://couchdb0:5984',
  'enroll -u https://admin:«pw»@ca:7054',
  'datasource root:«p:w»@tcp(db:3306)/ca',
  ...['', 'EC ', 'RSA '].map((kind) => `{"key":"«${btoa(`-----BEGIN ${kind}PRIVATE KEY-----\nMIGH`)}»"}`),
  `{"cert":"${btoa('-----BEGIN CERTIFICATE-----')}"}`,
  'mapping: a, spin=3, the token is invalid, see https://peer0:9443/users/ann@org1',
])('removes exactly the marked part of %s', (line) => {
  expect(kept(line.replaceAll(/[«»]/g, ''))).toBe(line.replace(/«.*»/, '(removed)'));
});

it('removes known secret values anywhere, and still finds other secrets if a known value is "password"', () => {
  expect(kept('tried a+b c and a%2Bb%20c, then password=other', ['a+b c', 'password'])).toBe(
    'tried (removed) and (removed), then (removed)=(removed)',
  );
});

it('removes a known value from a record unless it is a plain word', () => {
  const secrets = new Secrets();
  secrets.add(['kiwi-garden-7', 'couchdb']);
  const ftl = { version: 1, point: 'node.event', error: 'couchdb refused kiwi-garden-7' } as const;
  const { record } = secrets.removeFromRecord({ id: '1', record: { '@timestamp': '2026-01-01T00:00:00Z', ftl } });
  expect(record.ftl.error).toBe('couchdb refused (removed)');
});

const PEM = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  .privateKey.export({ type: 'sec1', format: 'pem' })

  .trim();

it.each([
  ['on several lines', PEM],
  ['as the value of a field', `privateKey: ${PEM}`],
  ['inside JSON', JSON.stringify({ msg: `key ${PEM}` })],
  ['as the value of a field inside JSON', JSON.stringify({ msg: `got privateKey: ${PEM}` })],
  ['passed on by a peer', PEM.replaceAll(/^.*$/gm, '{"name":"peer.chaincode.dev","msg":"$&"}')],
])('removes a private key %s, and keeps the next line', (_, text) => {
  const result = kept(`${text}\nnext line`);
  expect(
    PEM.split('\n')
      .slice(1, -1)
      .filter((part) => result.includes(part)),
  ).toEqual([]);
  expect(result).toMatch(/\nnext line$/);
});
