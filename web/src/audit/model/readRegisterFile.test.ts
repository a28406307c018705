import { X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { readRegisterFile } from './readRegisterFile.ts';

const utf8 = (text: string) => new TextEncoder().encode(text);
const utf16 = (text: string, mark = true) => {
  const units = Uint16Array.from(`${mark ? '\uFEFF' : ''}${text}`, (_, n) =>
    `${mark ? '\uFEFF' : ''}${text}`.charCodeAt(n),
  );
  return new Uint8Array(units.buffer);
};
const bytesOf = (...parts: readonly (string | readonly number[])[]) =>
  Uint8Array.from(parts.flatMap((part) => (typeof part === 'string' ? Array.from(utf8(part)) : part)));

const read = (bytes: Uint8Array) => {
  const { items, problems } = readRegisterFile(bytes);
  return [
    ...items.map(({ kind, name, note }) => [kind, name, ...(note === undefined ? [] : [note])].join(' | ')),
    ...problems.map(({ line, kind, found }) => `line ${line}: ${kind} ${found}`.trim()),
  ];
};

const ANN = 'identity | Org1MSP/ann';

describe('a table', () => {
  test.for<[string, Uint8Array, readonly string[]]>([
    [
      'reads a table that FTL wrote',
      utf8('\uFEFFKind,Name,Note,Registered (UTC)\r\nidentity,Org1MSP/ann,"a, ""b""",x\r\n'),
      [`${ANN} | a, "b"`],
    ],
    [
      'reads a table with a formula that is escaped as text',
      utf8("kind,name,note\nidentity,Org1MSP/ann,'=1+1\n"),
      [`${ANN} | =1+1`],
    ],
    [
      'reads a table from German Excel',
      utf8('\uFEFFArt;Name;Bemerkung\r\nIdentität;Org1MSP/Müller;Prüfer\r\n'),
      ['identity | Org1MSP/Müller | Prüfer'],
    ],
    ['reads a table from Chinese Excel', utf8('\uFEFF类型,名称,备注\r\n身份,Org1MSP/ann,审计\r\n'), [`${ANN} | 审计`]],
    ['reads a table that was saved as Unicode text', utf16('Kind\tName\r\nidentity\tOrg1MSP/ann\r\n'), [ANN]],
    ['reads a table in UTF-16 without a byte-order mark', utf16('identity;Org1MSP/ann\r\n', false), [ANN]],
    [
      'reads a table that declares its separator in the first line',
      utf8('sep=;\r\nkind;name\r\nidentity;ann\r\n'),
      ['line 3: identityWithoutMsp ann'],
    ],
    ['reads a table without headings', utf8('Org1MSP/ann\nOrg1MSP\n\nOrg1MSP/ann\n'), [ANN, 'organization | Org1MSP']],
    [
      'reads a table with the organisation in a separate column',
      utf8('MSP ID,Common Name\nOrg1MSP,ann\nOrg1MSP,Org1MSP/bob\n'),
      [ANN, 'identity | Org1MSP/bob'],
    ],
    [
      'reads a table below a title and a description of its filter',
      utf8('Participants, 2026\r\n# Source: CA\r\nFilter: all;;\r\n\r\nMSP-ID;User name;Note\r\nOrg1MSP;ann;x\r\n'),
      [`${ANN} | x`],
    ],
    [
      'reads a table without headings that has the organisation in a separate column',
      utf8('Org1MSP;ann\nOrg1MSP;bob\n'),
      [ANN, 'identity | Org1MSP/bob'],
    ],
    ['of organisations', utf8('Organisation,Note\nBankA,x\n'), ['organization | BankA | x']],
    ['reads a table from another department', utf8('Organisation;Benutzer;Abteilung\r\nOrg1MSP;ann;IT\r\n'), [ANN]],
    [
      'reads a table with certificate subjects',
      utf8('kind;name\nidentity;Org1MSP/CN=ann,OU=client\nidentity;Org1MSP/C = CH, OU = client, CN = bob\n'),
      [ANN, 'identity | Org1MSP/bob'],
    ],
  ])('%s', ([, bytes, expected]) => {
    expect(read(bytes)).toEqual(expected);
  });

  test('reports the lines that cannot be read, and keeps the other lines', () => {
    const text =
      'kind,name,note\nidentity,Org1MSP/ann,"two\nlines"\nuser x,b,\nidentity,,\nfunction,Create,\n,basic,\n';
    expect(read(utf8(text))).toEqual([
      `${ANN} | two\nlines`,
      'line 4: kindUnknown user x',
      'line 5: nameMissing',
      'line 6: functionWithoutChaincode Create',
      'line 7: kindMissing basic',
    ]);
  });
});

describe('YAML and JSON', () => {
  test.for<[string, string, readonly string[]]>([
    ['by kind', 'identities:\n  - Org1MSP/ann\nfunctions:\n  basic: [Create]\n', [ANN, 'function | basic.Create']],
    [
      'a list',
      '# ours\n- kind: identity\n  name: Org1MSP/ann\n  note: who\n- Org2MSP\n',
      [`${ANN} | who`, 'organization | Org2MSP'],
    ],
    [
      'the API’s response',
      '{"mayChange":true,"items":[{"kind":"identity","name":"Org1MSP/ann","note":null}],"unregistered":[{"kind":"identity","name":"x/y"}]}',
      [ANN],
    ],
    [
      'a wrong entry',
      'identities:\n  - Org1MSP/ann\n  - bob\nthings: [a]\n',
      [ANN, 'line 3: identityWithoutMsp bob', 'line 4: kindUnknown things'],
    ],
  ])('%s', ([, text, expected]) => {
    expect(read(utf8(text))).toEqual(expected);
  });

  test('names the line of a syntax error', () => {
    expect(read(utf8('[\n  {"kind": "identity"\n  "name": "a"}\n]'))[0]).toMatch(/^line [23]: syntax ./);
  });
});

test.for<[string, Uint8Array, string]>([
  ['an open quote', utf8('kind,name\nidentity,"a/b\nidentity,c/d\n'), 'line 2: unclosed'],
  ['an alias', utf8('items: &a []\nidentities: *a\n'), 'line 2: alias'],
  ['only comments', utf8('# ours\n'), 'line null: nothing'],
  ['an empty file', utf8('\r\n'), 'line null: nothing'],
  ['only headings', utf8('kind,name\n'), 'line null: nothing'],
  ['unknown headings', utf8('Organisation;Wer\nOrg1MSP;ann\n'), 'line 1: headingsUnknown Organisation, Wer'],
  [
    'a damaged certificate',
    utf8('-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----'),
    'line 1: certificate',
  ],
  ['a private key', utf8('-----BEGIN PRIVATE KEY-----\nMIIB\n-----END PRIVATE KEY-----'), 'line null: nothing'],
  ['Windows-1251', bytesOf('kind,name\r\nidentity,Org1MSP/', [0xc8, 0xe2, 0xe0, 0xed]), 'line null: encoding 2'],
  ['Windows-1252', bytesOf('Org1MSP/M', [0xfc], 'ller'), 'line null: encoding 1'],
  ['GBK', bytesOf([0xc0, 0xe0, 0xd0, 0xcd], ',', [0xc3, 0xfb, 0xb3, 0xc6]), 'line null: encoding 1'],
  ['a workbook', bytesOf('PK', [3, 4, 0]), 'line null: workbook'],
])('%s is reported', ([, bytes, expected]) => {
  expect(read(bytes)).toEqual([expected]);
});

const USER = 'User1@org1.example.com';
const PEM = readFileSync(new URL(`../../../../test/vectors/msp/identities/${USER}-cert.pem`, import.meta.url), 'utf8');

test.for<[string, Uint8Array]>([
  ['certificates', utf8(`Ours:\r\n${PEM}`)],
  ['a certificate as Windows saves it', new Uint8Array(new X509Certificate(PEM).raw)],
  [
    'the identities of a CA',
    utf8(`Name: ${USER}, Type: client, Affiliation: org1.a, Max Enrollments: -1, Attributes: []`),
  ],
  ['a table of persons', utf8(`User,Role\n${USER},auditor\n`)],
])('takes the MSP ID from the user if the file lacks it: %s', ([, bytes]) => {
  expect(readRegisterFile(bytes).problems).toMatchObject([{ kind: 'identityWithoutMsp', found: USER }]);
  expect(readRegisterFile(bytes, 'Org1MSP')).toEqual({
    items: [{ kind: 'identity', name: `Org1MSP/${USER}` }],
    problems: [],
  });
});

test('takes the MSP ID of a wallet identity from the wallet file', () => {
  const wallet = {
    credentials: { certificate: PEM, privateKey: 'secret' },
    mspId: 'Org1MSP',
    type: 'X.509',
    version: 1,
  };
  expect(read(utf8(JSON.stringify(wallet)))).toEqual([`identity | Org1MSP/${USER}`]);
});

test('a quotation mark that is not closed is reported instead of swallowing the next lines', () => {
  const text = 'kind,name,note\nchaincode,first,\nchaincode,basic,"unclosed\nchaincode,other,\n';
  expect(readRegisterFile(utf8(text))).toEqual({
    items: [{ kind: 'chaincode', name: 'first' }],
    problems: [{ line: 3, kind: 'unclosed', found: '' }],
  });
});
