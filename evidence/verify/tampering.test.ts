import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { common } from '@hyperledger/fabric-protos';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { BlockView } from '#fabric/protos/blockView.ts';
import { nextChain } from '#trace/record/recordChain.ts';
import { realBlock } from '#test/kit/blocks/changedBlock.ts';
import { makeOrganization } from '#test/kit/channel/signedChannel.ts';
import { EvidenceFiles } from '#test/kit/evidence/changedEvidence.ts';
import { type RecordedEvidence, recordedEvidence, testNode } from '#test/kit/evidence/recordedEvidence.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { ownExporter } from '../exporter.ts';
import { MANIFEST, PUBLIC_KEY, SIGNATURE } from '../format.ts';
import type { Trust } from './trust.ts';
import { type Verification, verifyEvidence } from './verifyEvidence.ts';

/** Block 37 has a read conflict, block 67 a new configuration. */
const CONFLICT = 37;
const folder = temporaryFolder();
let recorded: RecordedEvidence;
let original: string;
let files: ReadonlyMap<string, Buffer>;
let txId: string;

beforeAll(async () => {
  const block = BlockView.fromBytes(realBlock(CONFLICT));
  const index = block.data.findIndex((_, at) => block.validationCodeName(at) === 'MVCC_READ_CONFLICT');
  txId = block.envelopes[index]?.channelHeader.txId as string;
  recorded = await recordedEvidence('v3.1.5', folder.path, { signer: testNode(), txId });
  const subject = { kind: 'transaction', channel: 'mychannel', txId } as const;
  ({ path: original } = await recorded.write('original.zip', { subject }));
  files = await EvidenceFiles.read(original);
});
afterAll(async () => {
  await recorded[Symbol.asyncDispose]();
  folder.remove();
});

const codes = ({ statements }: Verification): string[] =>
  statements.filter(({ verdict }) => verdict === 'failed').map(({ code }) => code);

const data = (block: common.Block): common.BlockData => block.getData() as common.BlockData;
const header = (block: common.Block): common.BlockHeader => block.getHeader() as common.BlockHeader;
const changeByte = (bytes: Uint8Array, at: number): Uint8Array => {
  const changed = Uint8Array.from(bytes);
  changed[at] = (changed[at] as number) ^ 1;
  return changed;
};
/** Changes the last byte of the chaincode's arguments in every transaction. */
const changeArguments = (block: common.Block): void => {
  data(block).setDataList(
    data(block)
      .getDataList_asU8()
      .map((bytes) => changeByte(bytes, Buffer.from(bytes).indexOf('asset') + 5)),
  );
};
const signaturesOf = (block: common.Block): common.Metadata =>
  common.Metadata.deserializeBinary(block.getMetadata()?.getMetadataList_asU8()[0] as Uint8Array);
const setSignatures = (block: common.Block, signatures: common.Metadata): void => {
  const [, ...others] = block.getMetadata()?.getMetadataList_asU8() ?? [];
  block.getMetadata()?.setMetadataList([signatures.serializeBinary(), ...others]);
};

const changed = (all: Map<string, Buffer>, name: string): [string, Buffer] => [
  name,
  Buffer.from(changeByte(all.get(name) as Buffer, 2000)),
];
const otherKey = (): string =>
  ownExporter(join(folder.path, 'other.pem')).publicKey.export({ type: 'spki', format: 'pem' });
const rehashed = (lines: string[], before: string): string[] => {
  let chain = before;
  return lines.map((line) => {
    const content = `${line.slice(0, -77)}}}`;
    chain = nextChain(chain, content);
    return `${content.slice(0, -2)},"chain":"${chain}"}}`;
  });
};
const exchanged =
  (at: number) =>
  (lines: string[]): string[] =>
    lines.with(at, (lines.at(at) as string).replace(/[\da-f]{64}$/, createHash('sha256').digest('hex')));
const replaced = (bytes: Buffer, from: string, to: string): Buffer =>
  Buffer.from(bytes.toString('latin1').replaceAll(from, to), 'latin1');

it('accepts the file as it was exported', async () => {
  const result = await verifyEvidence(original);
  expect(codes(result)).toEqual([]);
  expect(result.result).toBe('correct');
  expect(result.statements.filter(({ verdict }) => verdict === 'proved').map(({ code }) => code)).toEqual(
    expect.arrayContaining(['exporter_signature', 'block_signed', 'in_block', 'creator', 'endorsed', 'trace_matches']),
  );
});

describe('a change after the export', () => {
  const changes: [string, string, (evidence: EvidenceFiles) => void][] = [
    ['a byte of a block', 'file_changed', ({ files: all }) => all.set(...changed(all, 'blocks/mychannel/37.block'))],
    ['the text for people', 'file_changed', (one) => one.edit('README.txt', (text) => text.replace('FTL', 'LTF'))],
    ['the list of files', 'exporter_signature', (one) => one.edit(MANIFEST, (text) => `${text} `)],
    ['no signature', 'exporter_signature', ({ files: all }) => all.delete(SIGNATURE)],
    ['another key', 'exporter_signature', ({ files: all }) => all.set(PUBLIC_KEY, Buffer.from(otherKey()))],
    ['a file removed', 'file_removed', ({ files: all }) => all.delete('blocks/mychannel/0.block')],
    ['a file added', 'unknown_file', ({ files: all }) => all.set('blocks/mychannel/38.block', Buffer.from('x'))],
  ];
  it.each(changes)('%s: %s', async (name, code, change) => {
    const evidence = new EvidenceFiles(files);
    change(evidence);
    const path = join(folder.path, `${name}.zip`);
    await evidence.write(path);
    const result = await verifyEvidence(path);
    expect(codes(result)).toContain(code);
    expect(result.result).toBe('wrong');
  });
});

describe('a forgery that the exporter has signed', () => {
  const changes: [string, string, (evidence: EvidenceFiles) => void][] = [
    ['arguments of a transaction', 'data_hash', (one) => one.editBlock(CONFLICT, changeArguments)],
    [
      'arguments, with a new hash of the data',
      'block_signature',
      (one) => one.editBlock(CONFLICT, changeArguments, true),
    ],
    [
      'a transaction removed',
      'data_hash',
      (one) => one.editBlock(CONFLICT, (block) => data(block).setDataList(data(block).getDataList_asU8().slice(1))),
    ],
    [
      'transactions in another order',
      'data_hash',
      (one) => one.editBlock(CONFLICT, (block) => data(block).setDataList(data(block).getDataList_asU8().toReversed())),
    ],
    [
      'another block before',
      'block_signature',
      (one) => one.editBlock(CONFLICT, (block) => header(block).setPreviousHash(new Uint8Array(32))),
    ],
    [
      'another number',
      'wrong_block',
      (one) => one.editBlock(CONFLICT, (block) => header(block).setNumber(CONFLICT + 1)),
    ],
    [
      'no signatures of orderers',
      'block_signature',
      (one) =>
        one.editBlock(CONFLICT, (block) => {
          const signatures = signaturesOf(block);
          signatures.clearSignaturesList();
          setSignatures(block, signatures);
        }),
    ],
    [
      'the signature of another block',
      'block_signature',
      (one) =>
        one.editBlock(CONFLICT, (block) =>
          setSignatures(block, signaturesOf(common.Block.deserializeBinary(realBlock(41)))),
        ),
    ],
    [
      'another configuration in the signed metadata',
      'block_signature',
      (one) =>
        one.editBlock(CONFLICT, (block) => {
          const signatures = signaturesOf(block);
          signatures.setValue(Uint8Array.of(...signatures.getValue_asU8(), 8, 1));
          setSignatures(block, signatures);
        }),
    ],
    [
      'a signer without a right to sign',
      'block_signature',
      (one) =>
        one.editBlock(CONFLICT, (block) => {
          const signatures = signaturesOf(block);
          const [signature] = signatures.getSignaturesList();
          const signatureHeader = common.SignatureHeader.deserializeBinary(
            signature?.getSignatureHeader_asU8() as Uint8Array,
          );
          signatureHeader.setCreator(
            BlockView.fromBytes(realBlock(CONFLICT)).envelopes[0]?.signatureHeader.creator as Uint8Array,
          );
          signature?.setSignatureHeader(signatureHeader.serializeBinary());
          setSignatures(block, signatures);
        }),
    ],
    [
      "another network's configuration",
      'block_signature',
      ({ files: all }) => all.set('blocks/mychannel/0.block', Buffer.from(realBlock(0, 'v2.5.9'))),
    ],
    [
      'a changed configuration',
      'two_headers',
      (one) =>
        one.editBlock(
          0,
          (block) =>
            data(block).setDataList(
              data(block)
                .getDataList_asU8()
                .map((bytes) => changeByte(bytes, 5000)),
            ),
          true,
        ),
    ],
    [
      'an empty transaction, which changes no hash',
      'malformed_block',
      (one) => one.editBlock(CONFLICT, (block) => data(block).addData(new Uint8Array(0))),
    ],
    ['another header', 'two_headers', (one) => one.editLines(one.path('headers'), exchanged(-1))],
    ['another header between blocks', 'broken_chain', (one) => one.editLines(one.path('headers'), exchanged(5))],
    [
      'a header that is none',
      'bad_header',
      (one) => one.editLines(one.path('headers'), (lines) => [...lines, 'x,y,z']),
    ],
    [
      'the outcome that FTL states',
      'code_differs',
      (one) => {
        one.manifest.transactions = one.manifest.transactions.map((tx) => ({ ...tx, state: 'valid', code: 'VALID' }));
        one.editLines('ftl/traces.ndjson', ([line = '']) => [
          JSON.stringify({ ...JSON.parse(line), state: 'valid', code: 'VALID' }),
        ]);
      },
    ],
    [
      'the result in one of two places',
      'trace_differs',
      (one) => one.edit('ftl/traces.ndjson', (text) => text.replaceAll('MVCC_READ_CONFLICT', 'VALID')),
    ],
    ...(['creator', 'function', 'chaincode', 'type'] as const).map((field): (typeof changes)[number] => [
      `the ${field} in FTL's trace`,
      'trace_differs',
      (one) => one.editTraces((trace) => ({ ...trace, [field]: 'Org2MSP/other' })),
    ]),
    ['the state without the code', 'state_differs', (one) => one.editTraces((trace) => ({ ...trace, state: 'valid' }))],
    [
      'a transaction in a block called rejected',
      'state_differs',
      (one) => one.editTraces((trace) => ({ ...trace, state: 'rejected', code: null, block: null })),
    ],
    [
      "FTL's traces removed with their entry",
      'file_removed',
      (one) => one.removeParts(({ kind }) => kind === 'traces'),
    ],
    [
      'a block listed as a text, which nothing checks',
      'wrong_path',
      (one) => Object.assign(one.manifest.parts.find(({ number }) => number === CONFLICT) ?? {}, { kind: 'readme' }),
    ],
    [
      'a changed block marked as reduced',
      'malformed_block',
      (one) => {
        one.editBlock(CONFLICT, changeArguments);
        Object.assign(one.manifest.parts.find(({ number }) => number === CONFLICT) ?? {}, { omitted: [99] });
      },
    ],
    [
      'another channel as the subject',
      'other_subject',
      (one) => Object.assign(one.manifest.subject, { channel: 'other' }),
    ],
    ["FTL's trace removed", 'trace_differs', (one) => one.files.set('ftl/traces.ndjson', Buffer.alloc(0))],
    [
      "another block in FTL's trace",
      'other_block',
      (one) =>
        one.editLines('ftl/traces.ndjson', ([line = '']) => {
          const trace = JSON.parse(line) as { block: { hash: string } };
          trace.block.hash = '0'.repeat(64);
          return [JSON.stringify(trace)];
        }),
    ],
    [
      'another position in the block',
      'not_in_block',
      (one) => {
        one.manifest.transactions = one.manifest.transactions.map((tx) => ({
          ...tx,
          index: (tx.index ?? 0) === 0 ? 1 : 0,
        }));
      },
    ],
    [
      'another transaction',
      'other_subject',
      (one) => {
        one.manifest.subject = { kind: 'transaction', channel: 'mychannel', txId: '0'.repeat(64) };
      },
    ],
    [
      'a transaction with a changed response, the others left out',
      'transaction_signature',
      (one) => {
        const { index } = one.manifest.transactions[0] as { index: number };
        one.editBlock(CONFLICT, (block) => {
          changeArguments(block);
          data(block).setDataList(
            data(block)
              .getDataList_asU8()
              .map((bytes, at) => (at === index ? bytes : new Uint8Array(0))),
          );
        });
        const part = one.manifest.parts.find(({ number }) => number === CONFLICT);
        Object.assign(part ?? {}, {
          omitted: [...BlockView.fromBytes(realBlock(CONFLICT)).data.keys()].filter((at) => at !== index),
        });
      },
    ],
    [
      'the certificate of somebody else',
      'unrelated_certificate',
      (one) => one.files.set(one.path('certificate'), Buffer.from(testNode().certificate.pem)),
    ],
    [
      'a certificate that is none',
      'bad_certificate',
      (one) => one.files.set(one.path('certificate'), Buffer.from('x')),
    ],
    [
      'the name of another exporter',
      'exporter_certificate',
      (one) => {
        one.manifest.exporter.certificate = testNode().certificate.pem;
      },
    ],
    [
      'a record changed',
      'record_altered',
      (one) => one.edit(one.path('records'), (text) => text.replace('"status":202', '"status":500')),
    ],
    [
      'a record removed',
      'record_altered',
      (one) => one.editLines(one.path('records'), (lines) => lines.filter((_, index) => index !== 2)),
    ],
    [
      'a record repeated',
      'record_altered',
      (one) => one.editLines(one.path('records'), ([first = '', ...rest]) => [first, first, ...rest]),
    ],
    [
      'records in another order',
      'record_altered',
      (one) => one.editLines(one.path('records'), ([first = '', second = '', ...rest]) => [second, first, ...rest]),
    ],
    [
      'a record changed, and all hashes computed again',
      'record_signature',
      (one) => {
        const { before = '' } = one.manifest.parts.find(({ kind }) => kind === 'records') ?? {};
        one.editLines(one.path('records'), (lines) =>
          rehashed(
            lines.map((line) => line.replace('"status":202', '"status":500')),
            before,
          ),
        );
      },
    ],
    [
      "a node's records under the name of another",
      'foreign_record',
      (one) => {
        Object.assign(one.manifest.parts.find(({ kind }) => kind === 'records') ?? {}, {
          node: 'peer7.org1.example.com',
        });
      },
    ],
    [
      'a block that is none',
      'bad_block',
      (one) => one.files.set('blocks/mychannel/37.block', Buffer.from('not a block')),
    ],
  ];
  it.each(changes)('%s: %s', async (name, code, change) => {
    const evidence = new EvidenceFiles(files);
    change(evidence);
    evidence.sign(recorded.exporter);
    const path = join(folder.path, `${name.replaceAll(/\W/g, '-')}.zip`);
    await evidence.write(path);
    const result = await verifyEvidence(path);
    expect(codes(result)).toContain(code);
    expect(result.result).toBe('wrong');
  });

  it('cannot detect a forged validation code, so the result says that codes prove nothing', async () => {
    const evidence = new EvidenceFiles(files);
    evidence.editBlock(CONFLICT, (block) => {
      const [signatures, lastConfig, filter, ...rest] = block.getMetadata()?.getMetadataList_asU8() ?? [];
      block
        .getMetadata()
        ?.setMetadataList([
          signatures as Uint8Array,
          lastConfig as Uint8Array,
          (filter as Uint8Array).map(() => 0),
          ...rest,
        ]);
    });
    evidence.manifest.transactions = evidence.manifest.transactions.map((tx) => ({
      ...tx,
      state: 'valid',
      code: 'VALID',
    }));
    evidence.editLines('ftl/traces.ndjson', ([line = '']) => [
      JSON.stringify({ ...JSON.parse(line), state: 'valid', code: 'VALID' }),
    ]);
    evidence.sign(recorded.exporter);
    const path = join(folder.path, 'codes.zip');
    await evidence.write(path);
    const { statements } = await verifyEvidence(path);
    expect(statements).toContainEqual({
      verdict: 'stated',
      code: 'code',
      text: expect.stringContaining('Nobody signs validation codes'),
    });
  });
});

describe('another network', () => {
  const otherCa: Trust = { certificates: [], blocks: [BlockView.fromBytes(realBlock(0, 'v2.5.9'))] };

  it('detects a forged network from the real genesis block', async () => {
    expect(codes(await verifyEvidence(original, { trust: otherCa }))).toEqual(
      expect.arrayContaining(['other_channel', 'untrusted_orderer']),
    );
    const own = { certificates: [], blocks: [BlockView.fromBytes(realBlock(0))] };
    const { result, authorities } = await verifyEvidence(original, { trust: own });
    expect(result).toBe('correct');
    expect(new Set(authorities.map(({ trust }) => trust))).toEqual(new Set(['confirmed']));
  });

  it("detects a forged network from an organisation's CA certificate", async () => {
    const { certificate } = makeOrganization('OrdererMSP', 'orderer').node;
    const trust = { certificates: [certificate], blocks: [] };
    expect(codes(await verifyEvidence(original, { trust }))).toEqual(['untrusted_orderer']);
  });
});

describe('a file that is not an evidence file', () => {
  const changes: [string, string, (bytes: Buffer) => Buffer][] = [
    ['cut off', 'bad_archive', (bytes) => bytes.subarray(0, -100)],
    ['with a path that leaves the folder', 'bad_archive', (bytes) => replaced(bytes, 'README.txt', '../DME.txt')],
    ['with an absolute path', 'bad_archive', (bytes) => replaced(bytes, 'README.txt', '/EADME.txt')],
    ['with the same name twice', 'bad_archive', (bytes) => replaced(bytes, 'manifest.sig', 'exporter.pem')],
    [
      'with two names that differ only in case',
      'bad_archive',
      (bytes) => replaced(bytes, 'manifest.sig', 'EXPORTER.pem'),
    ],
    [
      "with another name in a file's own header",
      'bad_archive',
      (bytes) => Buffer.from(bytes.toString('latin1').replace('README.txt', 'README.exe'), 'latin1'),
    ],
    ['without a list of files', 'not_evidence', (bytes) => replaced(bytes, MANIFEST, 'manifest.jsou')],
    ['that is not an archive', 'bad_archive', () => Buffer.from('{}')],
  ];

  it.each(changes)('%s: %s', async (name, code, change) => {
    const path = join(folder.path, `${name}.zip`);
    writeFileSync(path, change(readFileSync(original)));
    await expect(verifyEvidence(path)).rejects.toMatchObject({ code });
  });

  it.each([
    ['a text', 'text.txt', 'bad_archive', /text\.txt is not a ZIP file\. Specify the ZIP file that/],
    ['an empty file', 'empty.zip', 'bad_archive', /empty\.zip is not a ZIP file/],
    ['half of a file', 'half.zip', 'bad_archive', /half\.zip is incomplete or damaged\. Copy or download it again\./],
    ['a folder', 'folder', 'unreadable', /folder is a folder\. Specify the ZIP file that/],
    ['nothing', 'none.zip', 'unreadable', /none\.zip does not exist\./],
  ])('%s: says what is wrong and what to do', async (_name, path, code, message) => {
    writeFileSync(join(folder.path, 'text.txt'), 'Dear court, this is the proof.');
    writeFileSync(join(folder.path, 'empty.zip'), '');
    writeFileSync(join(folder.path, 'half.zip'), readFileSync(original).subarray(0, 5000));
    mkdirSync(join(folder.path, 'folder'), { recursive: true });
    const refused = { code, message: expect.stringMatching(message) };
    await expect(verifyEvidence(join(folder.path, path))).rejects.toMatchObject(refused);
  });

  it('refuses a file of a later format version', async () => {
    const evidence = new EvidenceFiles(files);
    Object.assign(evidence.manifest, { version: 2 });
    evidence.sign(recorded.exporter);
    const path = join(folder.path, 'newer.zip');
    await evidence.write(path);
    await expect(verifyEvidence(path)).rejects.toMatchObject({ code: 'newer_version' });
  });

  it('refuses an archive whose files would exhaust the memory before reading them', async () => {
    const bytes = readFileSync(original);
    const entry = bytes.lastIndexOf(MANIFEST) - 46;
    bytes.writeUInt32LE(0xf000_0000, entry + 24);
    const path = join(folder.path, 'huge.zip');
    writeFileSync(path, bytes);
    await expect(verifyEvidence(path)).rejects.toMatchObject({ code: 'too_large' });
  });
});
