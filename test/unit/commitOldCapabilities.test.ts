import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliDecompressSync, gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { BlockReader } from '#fabric/blockFiles/blockReader.ts';
import { openGoLedger } from '#fabric/blockFiles/goLedger.ts';
import { blockHeaderBytes } from '#fabric/protos/blockHeader.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import type { CommittedBlock } from '#node/commit/blockStages.ts';
import { verifyLedger } from '#node/commit/verifyLedger.ts';
import { MemoryStateDatabase } from '#node/ledger/state/memoryStateDatabase.ts';
import { titledCodes } from '../kit/blocks/legacyChain.ts';
import { unpackBlocks } from '../kit/blocks/packedBlocks.ts';
import { vectorPath } from '../kit/setup/vectorPath.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';
import { commitAll, hex, testLedger } from './commitBlocks.ts';
import { codesOf, orderers, ownChannel, put, transaction } from './commitNetwork.ts';
import { openExpiryChain } from './expiryChain.ts';

const vector = (name: string): Buffer => readFileSync(vectorPath('old-capabilities', name));

describe('crafted transactions under each application capability from none to V2_0', () => {
  const blocks = unpackBlocks(brotliDecompressSync(vector('crafted.br')));
  const ofGo = blocks.map((bytes) => BlockView.fromBytes(bytes));
  let committed: readonly CommittedBlock[];
  beforeAll(async () => {
    await using test = await testLedger({ channelId: 'upgraded' });
    committed = await commitAll(test.pipeline, blocks);
  });

  it('gives the same validation codes as a Go peer', () => {
    const codes = titledCodes(committed.map(({ view }) => view));
    expect(codes).toEqual(titledCodes(ofGo));
    expect(codes).toEqual(
      expect.arrayContaining([
        'none: undefined chaincode, read only: VALID',
        'V1_1: other version: EXPIRED_CHAINCODE',
        'V1_2: write to lscc: ILLEGAL_WRITESET',
        'V1_3: write by the key policy: VALID',
        'V1_4_2: call before an upgrade: CHAINCODE_VERSION_CONFLICT',
        'V2_0: deploy: INVALID_CHAINCODE',
      ]),
    );
  });

  it('gives the same commit hashes as a Go peer', () => {
    expect(committed.map(({ commitHash }) => hex(commitHash))).toEqual(ofGo.map(({ commitHash }) => hex(commitHash)));
  });

  it('gives a reason for each invalid transaction', () => {
    const transactions = committed.flatMap((block) => block.transactions);
    expect(transactions.filter(({ code, reason }) => (code === 0) !== (reason === null))).toEqual([]);
  });
});

/** Verifies a ledger in which only the blocks below `hashedBelow` have commit hashes. Peers before Fabric 1.4.2 wrote none. */
async function discrepanciesOf(blocks: BlockReader, hashedBelow = Infinity): Promise<readonly string[]> {
  const stored = (block: BlockView) =>
    block.number < hashedBelow ? block : block.withMetadata(block.metadata.slice(0, 4));
  const all = (await Array.fromAsync(blocks.iterate(0))).map(stored);
  const reader = {
    channelId: blocks.channelId,
    lastHash: blocks.lastHash,
    byTxId: (txId: string) => blocks.byTxId(txId),
    byNumber: async (number: number) => all[number] ?? null,
    iterate: () => all,
  };
  await using scratch = new MemoryStateDatabase();
  const verified = await verifyLedger({ blocks: reader as unknown as BlockReader, scratch, state: null });
  expect(verified.blocks).toBe(blocks.height);
  return verified.discrepancies.map(({ kind }) => kind);
}

describe('the ledger of a network that was upgraded from Fabric 1.4.12', () => {
  const folder = temporaryFolder();
  let blocks: BlockReader;
  beforeAll(async () => {
    const chain = join(folder.path, 'chains/chains/old');
    mkdirSync(chain, { recursive: true });
    writeFileSync(join(chain, 'blockfile_000000'), gunzipSync(vector('blockfile_000000.gz')));
    blocks = await (await openGoLedger(folder.path)).open('old');
  });
  afterAll(async () => {
    await blocks.close();
    folder.remove();
  });

  it('verifies a ledger that was upgraded from Fabric 1.4.12 without discrepancies', async () => {
    expect(await discrepanciesOf(blocks)).toEqual([]);
  });

  it("returns an upgraded ledger's collection history from both lscc and _lifecycle", async () => {
    await using test = await testLedger({ channelId: 'old', state: 'leveldb' });
    await commitAll(test.pipeline, await Array.fromAsync(blocks.iterate(0), ({ bytes }) => bytes));
    const { collections } = test.ledger;
    const definedAt = async (block: number) => (await collections.before(block, 'old'))?.block;
    expect(await Promise.all([1, 2, 12, 20].map(definedAt))).toEqual([undefined, 1, 11, 17]);
    expect((await collections.collectionBefore(2, 'old', 'brief'))?.blockToLive).toBe(2);
  });

  it('accepts a ledger without any commit hashes, but not a ledger whose commit hashes stop', async () => {
    expect(await discrepanciesOf(blocks, 0)).toEqual([]);
    expect(await discrepanciesOf(blocks, 18)).toEqual(['commit_hash', 'commit_hash']);
  });
});

it('commits a block in the form of orderers before 1.4.1, with four entries of metadata and no signed value', async () => {
  await using channel = await ownChannel();
  const block = BlockView.fromBytes(channel.maker.next([transaction([put('a')])]));
  const header = new WireWriter().bytes(1, orderers.node.identity).string(2, 'nonce').finish();
  const signed = Buffer.concat([header, blockHeaderBytes(block.number, block.previousHash, block.dataHash)]);
  const signatures = new WireWriter().message(2, (one) =>
    one.bytes(1, header).bytes(2, orderers.node.signSync(signed)),
  );
  const kafkaOffset = new WireWriter().message(1, (value) => value.number(1, 77));
  const old = block.withMetadata([signatures.finish(), new Uint8Array(0), new Uint8Array(0), kafkaOffset.finish()]);
  expect(codesOf(await channel.pipeline.commit({ view: old }))).toEqual(['VALID']);
});

it('reports missing commit hashes in a channel that began with V2_0', async () => {
  using folder = temporaryFolder();
  const blocks = await openExpiryChain(folder.path);
  try {
    expect(await discrepanciesOf(blocks, 0)).toHaveLength(blocks.height - 1);
  } finally {
    await blocks.close();
  }
});
