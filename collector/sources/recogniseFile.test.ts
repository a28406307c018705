import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { CollectorRig } from '#test/kit/collector/collectorRig.ts';
import { recogniseFile, skipReason } from './recogniseFile.ts';

const CASES = fileURLToPath(new URL('../../test/vectors/field-cases/', import.meta.url));

const ENTRY =
  '2025-05-16 07:22:38.724 UTC 06e1 INFO [endorser] callChaincode -> finished chaincode: a duration: 1ms channel=c txID=7e0fee16\n';

/** The beginning of a zip archive with these files. */
function zipOf(...names: readonly string[]): Buffer {
  return Buffer.concat(names.map((name) => Buffer.from(`PK\u0003\u0004${'\0'.repeat(26)}${name}`, 'latin1')));
}

/** A mail with a log as its text, and another part. */
function mailOf(encoding: string, type: string): string {
  const part = `--b\r\nContent-Type: ${type}; name="a"\r\nContent-Transfer-Encoding: ${encoding}\r\n\r\nMjAy\r\n`;
  return `From: a@test\r\nSubject: log\r\nContent-Type: multipart/mixed;\r\n boundary=b\r\n\r\n--b\r\n\r\n${ENTRY}${part}`;
}

describe('another kind of file among the logs', () => {
  it.each([
    ['client-output-only/terminal.txt', /`peer` command.*transaction b0ea21a0.* with code ENDORSEMENT_POLICY_FAILURE/],
    ['client-output-only/sdk-node.txt', /a Fabric SDK.*b0ea21a0.* was rejected with status 500.*API error \(404\)/],
    ['files-given-in-the-wrong-place/connection-nordfracht.json', /^a connection profile\. /],
    ['files-given-in-the-wrong-place/crypto-config.yaml', /^a crypto-config\.yaml/],
    ['peer-environment/peer.env', /^settings of a peer's or an orderer's container/],
    ['orderer-environment/orderer-2.2.env', /^settings of a peer's or an orderer's container/],
    ['vscode-fabric-1.4/plain-1.4.log', /^a log of Fabric 1\.4\. FTL supports/],
    ['vscode-fabric-1.4/vscode-output.txt', /^a log of Fabric 1\.4\. FTL supports/],
  ])('skips another kind of file with a message that says what the file is: %s', async (file, told) => {
    expect(skipReason(await recogniseFile(CASES + file))).toMatch(told);
  });

  let rig: CollectorRig;
  beforeEach(() => {
    rig = new CollectorRig();
  });
  afterEach(() => rig.remove());

  it.each([
    ["a peer's core.yaml", '# copyright\n\npeer:\n\n  id: jdoe\n  networkId: dev\n'],
    ["an orderer's orderer.yaml", '---\nGeneral:\n  ListenAddress: 127.0.0.1\n'],
    ['a configtx.yaml', '---\nOrganizations:\n\n  - &OrdererOrg\n    Name: OrdererOrg\n'],
    [
      'a Docker Compose file',
      "version: '3.7'\n\nvolumes:\n  peer0:\n\nservices:\n\n  peer0:\n    image: fabric-peer\n",
    ],
    ['a certificate', '-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n'],
    ['a private key', '-----BEGIN PRIVATE KEY-----\nMIGH\n-----END PRIVATE KEY-----\n'],
    ['a package.json', '{\n  "name": "a",\n  "dependencies": {\n    "fabric-shim": "^2.5.8"\n  }\n}\n'],
    ['a list of transaction IDs', `${'0a'.repeat(32)}\n${'1b'.repeat(32)}\n`],
    ['a log of CouchDB', '[info] 2026-11-21T01:24:48.082000Z nonode@nohost <0.9.0> -------- Started\n'],
    ['lines end with a carriage return only. Convert them to line feeds', 'one\rtwo\rthree\r'],
    ['compressed with xz', Buffer.from('fd377a585a000004', 'hex')],
    ['a spreadsheet. Save it as CSV', zipOf('[Content_Types].xml', 'xl/workbook.xml')],
    ['a spreadsheet. Save it as CSV', zipOf('mimetypeapplication/vnd.oasis.opendocument.spreadsheet', '')],
    ['a text document. Save the text', zipOf('docProps/app.xml', 'word/document.xml')],
    ['a text document. Save the text', '{\\rtf1\\ansi one\\par}'],
    ['a document in an old Office format', Buffer.from('d0cf11e0a1b11ae1000000', 'hex')],
    ['an email whose content is encoded. Save the text or the attachment', mailOf('quoted-printable', 'text/plain')],
    ['an email whose content is encoded. Save the text or the attachment', mailOf('base64', 'application/gzip')],
    ['binary data', Buffer.from(Array.from({ length: 999 }, (_, index) => (index * 7919) % 251))],
    ['empty', ''],
    ['neither a log nor a block', 'Dear colleagues,\n'],
  ])('skips a file with the reason: %s', async (what, content) => {
    writeFileSync(rig.path('file'), content);
    expect(skipReason(await recogniseFile(rig.path('file')))).toContain(what);
  });

  it('does not report an email as encoded if only its HTML part or an image is encoded', async () => {
    for (const type of ['text/html', 'image/png']) {
      writeFileSync(rig.path('mail.eml'), mailOf('base64', type));
      expect(await recogniseFile(rig.path('mail.eml'))).toEqual({ kind: 'log' });
    }
  });

  it('reports a ledger file that does not start with a block', async () => {
    const folder = rig.path('ledgersData', 'chains', 'chains', 'cargo');
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, 'blockfile_000000'), Buffer.alloc(99, 7));
    const told = skipReason(await recogniseFile(join(folder, 'blockfile_000000')));
    expect(told).toContain('a ledger file that does not start with a block');
  });

  it('recognises a file as a log if its node was upgraded from 1.4 and kept writing to it', async () => {
    const old =
      '2020-10-07 21:23:34.000 UTC [endorser] callChaincode -> INFO 6e1 [][72cbfa55] Exit chaincode: name:"cscc"  (1ms)\n';
    const later =
      '2025-05-16 07:22:38.724 UTC 06e1 INFO [endorser] callChaincode -> finished chaincode: a duration: 1ms channel=c txID=7e0fee16\n';
    writeFileSync(rig.path('peer.log'), old + later);
    expect(await recogniseFile(rig.path('peer.log'))).toEqual({ kind: 'log' });
  });
});
