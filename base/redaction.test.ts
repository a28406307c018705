import { generateKeyPairSync } from 'node:crypto';
import { expect, it } from 'vitest';
import { excerptOf } from './excerpt.ts';
import { isSecretField, redact, redactExcerpt } from './redaction.ts';

const HASH = 'e27b'.repeat(16);

it.each([
  'Error building image: fetching https://build:«SECRET»@repo.example.com/cc.tgz: 401',
  'enrolling at https://ann@org1.example.com:«SECRET»@ca.org1.example.com:7054 failed',
  'npm ERR! //repo.example.com/:_auth=«YTpi» was refused',
  'got password=«{noop}pw» today',
  'got password=«[a]pw» today',
  'sent Authorization: «OAuth abc» to it',
  'refused Bearer token: «abc123def4» today',
  'refused bearer=«abc123def4» today',
  'refused Bearer "«abc123def4»" today',
  'refused Bearer «12|abcdefgh» today',
  `got &{User:ann Secret:«${HASH}» TTL:5}`,
  String.raw`{"url":"https:\/\/ann:«pw»@repo.example.com\/cc"}`,
  'building with HTTPS_PROXY=ann:«pw»@proxy:3128 failed',
  'couchdbaddress: adm:«pw»@127.0.0.1:5984\n',
  'dial redis://:«pw»@cache:6379 failed',
  'cloning https://«ghp_16C7e42F292c6912E7710c838347Ae178B4a»@github.com/acme/cc failed',
  'fetching https://build:«SEC»',
  'fetching https://build:«SEC»…connection refused',
  'connect host=db password=«hunter» dbname=ca',
  'login with password: «hunter» failed',
  'invalid password: «error42»',
  'got passwd=«pw» today',
  'got DBPASS=«pw» today',
  'login with password «"two words"» failed',
  String.raw`{"msg":"the password is «\"pw\"» today"}`,
  "CREATE USER ann WITH PASSWORD «'pw'»;",
  'GET /fetch?url=https%3A%2F%2Fann%3A«p%2Bw»%40repo.example.com%2Fcc failed',
  'fetching https://acme.example.com/cc.tgz?sv=2024-11-04&sig=«Zq7%2BXw9Kv3%3D»&sp=r failed',
  'fetching https://acme.example.com/cc.tgz?X-Amz-Expires=60&X-Amz-Signature=«5d672d79c15b»: 403',
  'GET /cc?token=«abc»',
  'got access_token=«12345» today',
  'got GITHUB_TOKEN: «abc» today',
  'got X-Auth-Token: «abc» today',
  'got token: «s3cr3tT0kenValue» today',
  'got {"token":«"abc"»,"id":1}',
  'got &{User:ann Token:«abc» TTL:5}',
  'got map[token:«abc» user:ann]',
  'got main.Login{User:"ann", Password:«"a b"»}',
  'got http.Header{"Authorization":«[]string{"Basic YTpi"}»}',
  'got api key: «abc» today',
  'got x-api-key=«abc» today',
  'got secret-key=«abc» today',
  'sent Bearer «abcdefghij» to it',
  'sent bearer «abc123def456» to it',
  'sent Basic «YWRtaW46YWRtaW5wdw==» to it',
  'failed to get token: password=«pw» was refused',
  'build failed:\nNPM_TOKEN=«two words»\nexit 1',
  'wrote: “got password=«pw»”. Restart it.',
])('removes exactly the marked part of %j, also if it runs twice', (text) => {
  const redacted = redact(text.replaceAll(/[«»]/g, ''));
  expect(redacted).toBe(text.replace(/«.*»/, '(removed)'));
  expect(redact(redacted)).toBe(redacted);
});

it.each([
  'transaction returned with failure: failed to transfer token: insufficient funds',
  'token: insufficient funds',
  'failed to mint Token: the minter is not authorized',
  'failed to read token: asset1234 does not exist',
  `could not launch chaincode token:${HASH}: timeout expired`,
  'could not launch chaincode mytoken:e27be27b…: timeout expired',
  `could not launch chaincode boardingPass:${HASH}: timeout expired`,
  'could not launch chaincode access-token:1.0: timeout expired',
  'failed to transfer token: MVCC_READ_CONFLICT',
  "chaincode definition for 'token': not found",
  'the bearer token expired, bearer: treasurer',
  'got client_auth=required',
  'cannot reach https://ann@peer0:9443/users/ben@org1',
  'cannot get package for chaincode (token:1.0)',
  'dial tcp: lookup token:7052: no such host',
  'key token:alice was changed',
  'the token=42 is spent, tokenId=a7 is not, see {"token":42}',
  'finished chaincode: token duration: 4ms',
  'invalid token: illegal base64 data at input byte 4',
  'Error:unauthorized,  Status Code:401,  Reason:Name or password is incorrect.',
  'failed to read password: permission denied',
  'failed to get secret: secrets "tls" not found',
  'failed to load privateKey: x509: failed to parse EC private key',
  'Invalid token in authorization header: Token signature validation failed',
  'the bearer instrument needs Basic authentication',
  'config &{Password:"" Token:<nil>}',
  'cannot reach http://admin:***',
  'failed to connect to grpcs://peer0.org1.example.com:7051',
  'bypass=1, spin: 3, CACHE_BYPASS=1',
  'GET /fetch?url=https%3A%2F%2Frepo.example.com%3A8443%2Fusers%2Fann%40org1',
  'the key "password" is missing in "ca.yaml"',
  'invalid signature=304402207e3f',
])('leaves the message %j as it is', (text) => {
  expect(redact(text)).toBe(text);
});

const PEM = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  .privateKey.export({ type: 'pkcs8', format: 'pem' })
  .trim();
const SECRET = 'Zq7Xw9Kv3Jm5';
const FORMS = [
  [`https://build:${SECRET}@repo/cc`, SECRET],
  [`password=${SECRET}`, SECRET],
  [`password: ${SECRET}`, SECRET],
  [`{"password": "${SECRET}"}`, SECRET],
  [`Authorization: Bearer ${SECRET}`, SECRET],
  [PEM, PEM.split('\n')[2]!],
] as const;

/** Whether the text shows four consecutive characters of the secret. */
const reveals = (text: string, secret: string): boolean =>
  Array.from({ length: secret.length - 3 }, (_, at) => secret.slice(at, at + 4)).some((part) => text.includes(part));

it.each(FORMS)('keeps a secret out of an excerpt of any length (%#)', (form, secret) => {
  const text = `error building image: ${form} was refused: exit status 1`;
  const excerpts = Array.from({ length: text.length - 10 }, (_, n) => excerptOf(text, n + 10));
  expect(excerpts.filter((excerpt) => reveals(excerpt, secret))).toEqual([]);
});

it.each(FORMS)('removes the rest of a secret wherever an earlier release has cut the text (%#)', (form, secret) => {
  const cuts = Array.from({ length: form.length }, (_, at) => [
    `got ${form.slice(0, at)}…refused`,
    `got it…${form.slice(at)} refused`,
  ]).flat();
  expect(cuts.filter((text) => reveals(redactExcerpt(text), secret))).toEqual([]);
});

it('keeps the words after a shortened ID', () => {
  const text = 'chaincode basic_1.0:e27be27b…: timeout expired';
  expect(redactExcerpt(text)).toBe(text);
});

it('recognises a field that holds a secret by its name', () => {
  const names = ['db.password', 'auth.token', 'apiKey', 'token.id', 'bypass', 'error'];
  expect(names.filter((name) => isSecretField(name, 'abc'))).toEqual(['db.password', 'auth.token', 'apiKey']);
});

// With quadratic time, each of these texts would take far longer than the test's timeout.
it.each([
  'token:1 ',
  'token:',
  'password: no ',
  'pass ',
  '<pin>',
  'pwd=\\\\\\"',
  '://a:',
  '://a:80/',
  '://',
  ' -u a',
  'eyJ',
  'Basic A',
  'bearer=',
  '://a@',
  '%3A%2F%2Fa%3A',
  'password "',
  '&sig=',
  '…token',
  '-----BEGIN PRIVATE KEY-----',
])('finishes a long text that repeats %j', (part) => {
  const text = part.repeat(300_000 / part.length);
  expect(redactExcerpt(`${text}\n password=${SECRET} `)).not.toContain(SECRET);
});
