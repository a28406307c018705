import { hash } from 'node:crypto';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { common } from '@hyperledger/fabric-protos';
import { pino } from 'pino';
import { Registry } from 'prom-client';
import { afterAll, describe, expect, it } from 'vitest';
import { hex } from '#base/bytes.ts';
import { BlockSource, decodeBlock } from '#collector/blocks/blockSource.ts';
import { importAll } from '#collector/importAll.ts';
import type { ExportOptions } from '#evidence/export/exportEvidence.ts';
import { blockPath } from '#evidence/format.ts';
import { readTrust } from '#evidence/verify/trust.ts';
import { decodeToJson, encodeFromJson } from '#fabric/channel/json/protolator.ts';
import { verifyChain } from '#fabric/validation/verifyBlock.ts';
import { encodeRecord } from '#fabric/blockFiles/blockRecord.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { changedBlock, changedHeader, ordererCopy, realBlock } from '#test/kit/blocks/changedBlock.ts';
import { rehashed, rehashedChain, withParts } from '#test/kit/blocks/rehashedBlocks.ts';
import { openStore } from '#store/openStore.ts';
import { readVerification } from '#trace/checkpoints/verificationMarks.ts';
import { codesOf, EvidenceFiles } from '#test/kit/evidence/changedEvidence.ts';
import { evidenceOfBlocks } from '#test/kit/evidence/recordedEvidence.ts';
import { importBlocks } from '#app/cli/ledger/importBlocks.ts';
import { showBlock, showInfo } from '#app/cli/ledger/showLedger.ts';
import { verifyFolder } from '#app/cli/ledger/verifyFolder.ts';

const channel = 'mychannel';
const pathOf = (kind: string, number: number) =>
  join(import.meta.dirname, `../vectors/dialects/${kind}/${channel}_${number}.block`);
const chainOf = (kind: string, length: number): Uint8Array[] =>
  Array.from({ length }, (_, number) => readFileSync(pathOf(kind, number)));
const SM3 = chainOf('sm3', 5);
const FABRIC_X = chainOf('fabric-x', 3);
const FABRIC = [0, 1, 2, 3].map((number) => realBlock(number));
const view = (bytes: Uint8Array | undefined) => BlockView.fromBytes(bytes!);
const sm3HashOf = (number: number) => hex(view(SM3[number + 1]).previousHash);
const asJson = (bytes: Uint8Array) => Buffer.from(JSON.stringify(decodeToJson('common.Block', bytes)));
const TRANSACTION = { kind: 'transaction', channel, txId: view(SM3[3]).envelopes[0]!.channelHeader.txId } as const;

const root = mkdtempSync(join(tmpdir(), 'ftl-dialects-'));
afterAll(() => rmSync(root, { recursive: true, force: true }));
const newFolder = () => mkdtempSync(join(root, 'case-'));

function ledgerOf(blocks: readonly Uint8Array[]): string {
  const ledger = newFolder();
  mkdirSync(join(ledger, 'chains', channel), { recursive: true });
  writeFileSync(
    join(ledger, 'chains', channel, 'blockfile_000000'),
    Buffer.concat(blocks.map((one) => encodeRecord(view(one)).record)),
  );
  return ledger;
}

async function imported(blocks: readonly Uint8Array[]) {
  const store = await openStore('sqlite::memory:');
  const { errors, blockReports } = await importAll(
    { paths: [ledgerOf(blocks)] },
    { store, registry: new Registry(), logger: pino({ level: 'silent' }) },
  );
  const records = (await store.exportRecords(null)).records.map(({ record }) => record.ftl);
  const runs = (await readVerification(store)).flatMap((found) => found.runs);
  await store.close();
  const headers = records
    .filter(({ point }) => point === 'block.header')
    .toSorted((a, b) => a.block!.number - b.block!.number);
  const states = headers.map(({ block }) => {
    const { number, hash: own } = block!;
    if (records.some((one) => one.faults?.[0]?.kind === 'signatures' && one.block?.hash === own)) {
      return 'invalid';
    }
    return number > 0 && runs.some(({ first, last }) => first <= number && number <= last) ? 'verified' : 'not_checked';
  });
  return { errors: errors.map(({ code }) => code), blockReports, records, states };
}

const verified = (blocks: readonly Uint8Array[]) =>
  verifyFolder({ ledger: ledgerOf(blocks), state: 'memory' }, { onStart() {}, onBlock() {} });

const committed = (blocks: readonly Uint8Array[]) =>
  importBlocks({
    ledger: newFolder(),
    paths: [ledgerOf(blocks)],
    state: 'memory',
    overlap: false,
    signal: new AbortController().signal,
    onBlock() {},
  });

async function exported(chain: readonly Uint8Array[], options: Partial<ExportOptions> = {}): Promise<EvidenceFiles> {
  const blocks = chain.map((bytes) => ({ number: view(bytes).number, bytes }));
  await using recorded = await evidenceOfBlocks({ channel, blocks }, newFolder());
  const { path } = await recorded.write('evidence.zip', { subject: { kind: 'period' }, ...options });
  return new EvidenceFiles(await EvidenceFiles.read(path));
}

async function failuresWith(chain: readonly Uint8Array[], changed: Uint8Array): Promise<string[]> {
  const evidence = await exported(chain);
  evidence.files.set(blockPath(channel, view(changed).number), Buffer.from(changed));
  return codesOf(await evidence.verified(root), 'failed');
}

describe('an SM3 chain with SM2 certificates', () => {
  it('imports an SM3 chain with its own hashes and IDs, and claims nothing about signatures', async () => {
    const { errors, blockReports, records, states } = await imported(SM3);
    expect(errors).toEqual([]);
    expect(blockReports).toEqual([expect.stringMatching(/^blocks 0 to 4 .*SM3.*does not check their signatures/)]);
    expect(states).toEqual(SM3.map(() => 'not_checked'));
    expect(records.filter(({ error }) => error !== undefined)).toEqual([]);
    expect(new Set(records.flatMap(({ certificate }) => certificate?.key ?? []))).toEqual(new Set(['SM2']));
    const { mspId, idBytes } = view(SM3[3]).envelopes[0]!.transaction.action.endorsers[0]!;
    const transaction = records.find(({ tx_id: id }) => id === TRANSACTION.txId);
    expect(transaction).toMatchObject({ chaincode: 'basic', block: { hash: sm3HashOf(3) } });
    expect(transaction?.endorsers?.[0]?.pki_id).toBe(hash('sm3', Buffer.concat([Buffer.from(mspId), idBytes])));
  });

  it.each([0, 3])('gives block %i the same hash from a block file, from JSON and from base64', (number) => {
    const bytes = SM3[number]!;
    for (const form of [bytes, asJson(bytes), Buffer.from(Buffer.from(bytes).toString('base64'))]) {
      expect(decodeBlock(form)[0]?.record.ftl.block?.hash).toBe(sm3HashOf(number));
    }
  });

  it('the ledger commands verify and show an SM3 chain, but do not commit it', async () => {
    const blocks = SM3.slice(0, 4);
    const lastHash = sm3HashOf(3);
    const ledger = ledgerOf(blocks);
    expect(await verified(blocks)).toEqual({
      channelId: channel,
      blocks: 4,
      lastHash,
      hashAlgorithm: 'SM3',
      signatures: 'not_checked',
    });
    expect(await showInfo({ ledger })).toMatchObject({ lastHash });
    expect(await showBlock({ ledger }, lastHash)).toMatchObject({ number: 3, hash: lastHash, dataHashMatches: true });
    await expect(committed(blocks)).rejects.toThrow('is hashed with SM3');
  });

  it.each([
    ['a period', SM3, {}],
    ['a transaction', SM3, { subject: TRANSACTION }],
    ['a reduced block', SM3, { subject: TRANSACTION, withoutOthers: true }],
    ['a reduced block without a configuration', SM3.slice(3), { subject: TRANSACTION, withoutOthers: true }],
  ])('verifies SM3 evidence for %s as incomplete, not as wrong', async (_what, chain, options) => {
    const evidence = await exported(chain, options);
    expect(evidence.files.has(blockPath(channel, 3))).toBe(true);
    for (const trusted of [[], [pathOf('sm3', 0)]]) {
      const verification = await evidence.verified(root, readTrust(trusted));
      expect(codesOf(verification, 'failed')).toEqual([]);
      expect(codesOf(verification, 'missing')).toContain('sm3');
      expect(codesOf(verification, 'proved')).not.toContain('block_signed');
    }
  });

  const changed = withParts(SM3[3]!, { data: view(SM3[3]).data.toReversed() });
  it.each([
    ['with its old hash', changed, 'data_hash_mismatch', 'data_hash', 'data_hash'],
    ['hashed again', rehashed(changed, 'sm3'), 'broken_chain', 'previous_hash', 'broken_chain'],
    ['hashed with SHA-256', rehashed(changed, 'fabric'), 'broken_chain', 'data_hash', 'data_hash'],
    ['hashed as in Fabric-X', rehashed(changed, 'fabric_x'), 'data_hash_mismatch', 'data_hash', 'data_hash'],
  ])('detects a changed block in an SM3 chain (%s)', async (_how, block, ofImport, ofLedger, ofEvidence) => {
    expect((await imported(SM3.with(3, block))).errors).toEqual([ofImport]);
    await expect(verified(SM3.with(3, block))).rejects.toMatchObject({ code: ofLedger });
    expect(await failuresWith(SM3, block)).toContain(ofEvidence);
  });
});

it('reads a SHA-256 chain with SM2 certificates without calling its signatures invalid', async () => {
  const chain = rehashedChain(SM3, 'fabric');
  await expect(verified(chain)).rejects.toThrow('CAs with SM2 keys');
  await expect(committed(chain)).rejects.toThrow('CAs with SM2 keys');
  expect(await imported(chain)).toMatchObject({ errors: [], states: chain.map(() => 'not_checked') });
  expect((await (await exported(chain)).verified(root)).result).toBe('incomplete');
});

it('names SM2 as the reason why a CA certificate cannot be trusted', () => {
  const path = join(root, 'ca.pem');
  writeFileSync(path, view(SM3[0]).envelopes[0]!.config.organizations[0]!.rootCertificates[0]!.x509.toString());
  expect(() => readTrust([path])).toThrow('cannot check signatures with SM2 keys');
});

describe('Fabric-X', () => {
  const REFUSED = { code: 'fabric_x', message: expect.stringContaining('Fabric-X') };

  it("refuses each Fabric-X block, even an orderer's copy, with a message that names Fabric-X", () => {
    for (const bytes of [...FABRIC_X, ...FABRIC_X.map(ordererCopy), asJson(FABRIC_X[1]!)]) {
      expect(() => decodeBlock(bytes)).toThrow(expect.objectContaining(REFUSED));
    }
  });

  it.each(['fabric', 'fabric_x'] as const)(
    'refuses an empty genesis block with the hash of %s, and names Fabric-X',
    (dialect) => {
      const header = {
        channel_header: { type: 1, version: 1, channel_id: channel },
        signature_header: { nonce: Buffer.alloc(24).toString('base64') },
      };
      const envelope = encodeFromJson('common.Envelope', {
        payload: { header, data: { config: { channel_group: {} } } },
      });
      const genesis = rehashed(withParts(FABRIC_X[0]!, { data: [envelope], metadata: [] }), dialect);
      expect(() => decodeBlock(genesis)).toThrow(expect.objectContaining(REFUSED));
    },
  );

  it('names Fabric-X when it refuses a Fabric-X block in a ledger, in evidence or as a trusted block', async () => {
    expect(await imported(FABRIC_X)).toMatchObject({ errors: ['fabric_x'], records: [] });
    await expect(verified(FABRIC_X)).rejects.toMatchObject(REFUSED);
    await expect(committed(FABRIC_X)).rejects.toMatchObject(REFUSED);
    await expect(showInfo({ ledger: ledgerOf(FABRIC_X) })).rejects.toMatchObject(REFUSED);
    await expect(failuresWith(FABRIC, FABRIC_X[0]!)).rejects.toMatchObject(REFUSED);
    expect(() => readTrust([pathOf('fabric-x', 0)])).toThrow('Fabric-X');
  });
});

describe.each(['sm3', 'fabric_x'] as const)('a block with the hash of %s in a chain of Fabric', (dialect) => {
  const forged = rehashed(FABRIC[2]!, dialect);

  it("reports a block with another dialect's hash as a hash mismatch, and still checks the later blocks", async () => {
    const chain = FABRIC.with(2, forged);
    expect(await imported(chain)).toMatchObject({
      errors: ['data_hash_mismatch'],
      states: ['not_checked', 'verified', 'verified'],
    });
    await expect(verified(chain)).rejects.toMatchObject({ code: 'data_hash' });
    await expect(committed(chain)).rejects.toMatchObject({ code: 'data_hash' });
    expect(await showBlock({ ledger: ledgerOf(chain) }, '2')).toMatchObject({ dataHashMatches: false });
    expect(await failuresWith(FABRIC, forged)).toContain('data_hash');
  });

  it("a first block with another dialect's hash does not switch off the checks", async () => {
    const genesis = rehashed(FABRIC[0]!, dialect);
    const { errors, states } = await imported([genesis, ...FABRIC, forged]);
    expect(states.slice(-3)).toEqual(['verified', 'verified', 'verified']);
    expect(errors.at(-1)).toBe('data_hash_mismatch');
    await expect(verified(FABRIC.with(0, genesis))).rejects.toMatchObject({ name: 'CommitError' });
  });

  it("the nodes' own check rejects a block with another dialect's hash", () => {
    expect(() => verifyChain(view(forged), { height: 2, hash: null }, channel)).toThrow('the data hash is');
  });
});

it('checks the signatures of a block with the type and status of Fabric-X in a chain of Fabric', async () => {
  const source = new BlockSource();
  source.decode(FABRIC[0]!);
  const forged = changedBlock(FABRIC[1]!, {
    data: (data) => data.map((one) => changedHeader(one, (header) => header.setType(common.HeaderType.MESSAGE))),
    metadata: (metadata) => metadata.with(2, Uint8Array.of(1)),
  });
  expect((await imported([FABRIC[0]!, forged])).states).toEqual(['not_checked', 'invalid']);
  expect(() => source.decode(asJson(FABRIC_X[1]!))).toThrow('does not match');
});

it('reports evidence as wrong if its whole chain was rehashed with SM3 and the true first block is given', async () => {
  const evidence = await exported(rehashedChain(FABRIC, 'sm3'));
  expect((await evidence.verified(root)).result).toBe('incomplete');
  expect((await evidence.verified(root, { certificates: [], blocks: [view(FABRIC[0])] })).result).toBe('wrong');
});
