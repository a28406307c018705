import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { importBlocks } from '#app/cli/ledger/importBlocks.ts';
import type { BlockReader } from '#fabric/blockFiles/blockReader.ts';
import { rolePrincipal } from '#fabric/policy/policyDsl.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { BlockPipeline } from '#node/commit/blockPipeline.ts';
import { verifyLedger } from '#node/commit/verifyLedger.ts';
import { LEDGER_FOLDERS } from '#node/ledger/ledgerStores.ts';
import { PeerLedger } from '#node/ledger/peerLedger.ts';
import { MemoryStateDatabase } from '#node/ledger/state/memoryStateDatabase.ts';
import { configTransaction } from '../kit/blocks/configTransaction.ts';
import {
  CraftedChain,
  disputedChain,
  extremeChain,
  LAST_BLOCK_CASES,
  olderChain,
} from '../kit/blocks/disputedChain.ts';
import { titledCodes } from '../kit/blocks/legacyChain.ts';
import { unpackBlocks } from '../kit/blocks/packedBlocks.ts';
import { ORG1_PEER, outOf, withLevels, withPolicies } from '../kit/policies/craftedPolicies.ts';
import { vectorPath } from '../kit/setup/vectorPath.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';
import { commitAll, hex, stateOf, testLedger } from './commitBlocks.ts';
import { orderers, org1, org2 } from './commitNetwork.ts';

/** `test/interop/disputedBlocks.test.ts` gives the same blocks to Go's peers. */

const channelId = 'disputed';
const parts = { channelId, org1, org2, orderers, ordererAddress: 'orderer.invalid:7050' };

async function codesOf(blocks: readonly Uint8Array[]): Promise<readonly string[]> {
  await using test = await testLedger({ channelId });
  return titledCodes((await commitAll(test.pipeline, blocks)).slice(1).map(({ view }) => view));
}

async function verified(blocks: readonly BlockView[]) {
  const reader = {
    channelId,
    iterate: () => blocks,
    byNumber: async (at: number) => blocks[at],
    byTxId: async () => null,
  };
  await using scratch = new MemoryStateDatabase();
  return await verifyLedger({ blocks: reader as unknown as BlockReader, scratch, state: null });
}

describe('a peer', () => {
  it.each([disputedChain, extremeChain])('gives the codes of Fabric 3.1.6 to %o', async (make) => {
    const { blocks, expected } = make(parts);
    expect(await codesOf(blocks)).toEqual(expected.current);
  });

  const cases = Object.entries(LAST_BLOCK_CASES);

  it.each(cases.filter(([, one]) => one.isCommitted))('goes on after %s', async (_, { build }) => {
    const chain = new CraftedChain(parts);
    await build(chain);
    expect(await codesOf(chain.blocks)).toEqual(chain.expected.current);
  });

  it.each(cases.filter(([, one]) => !one.isCommitted))('refuses %s, and names the releases', async (_, one) => {
    const chain = new CraftedChain(parts);
    await one.build(chain);
    const refused = codesOf(chain.blocks);
    await expect(refused).rejects.toThrow(one.refusal);
    await expect(refused).rejects.toThrow(/3\.1\.6.*FTL up to 0\.5\.0|FTL up to 0\.5\.0.*3\.1\.6/);
  });

  it('joins with a genesis block in any encoding', async () => {
    const [genesis] = BlockView.fromBytes(new CraftedChain(parts).blocks[0]!).data;
    const data = Buffer.concat([genesis!, Uint8Array.of(0x12, 0)]);
    const dataHash = createHash('sha256').update(data).digest();
    const none = new Uint8Array(0);
    const block = BlockView.fromParts({ number: 0, previousHash: none, dataHash, data: [data], metadata: [none] });
    expect(await codesOf([block.bytes])).toEqual([]);
  });
});

it('verifies neither of two ledgers whose last blocks have one header and one signature', async () => {
  const chain = new CraftedChain(parts);
  await LAST_BLOCK_CASES['a transaction and a configuration']!.build(chain);
  const blocks = chain.blocks.map((bytes) => BlockView.fromBytes(bytes));
  const { number, previousHash, dataHash, metadata, data } = blocks.at(-1)!;
  const joined = BlockView.fromParts({ number, previousHash, dataHash, metadata, data: [Buffer.concat(data)] });
  expect([hex(joined.hash), joined.dataHashMatches]).toEqual([hex(blocks.at(-1)!.hash), true]);
  for (const ledger of [blocks, blocks.with(number, joined)]) {
    await expect(verified(ledger)).rejects.toMatchObject({ code: 'malformed_block', block: number });
  }
});

describe('the ledger of a Go 3.1.5 peer, with verdicts and a configuration that 3.1.6 refuses', () => {
  const bytes = unpackBlocks(brotliDecompressSync(readFileSync(vectorPath('older-rules/blocks.br'))));
  const blocks = bytes.map((one) => BlockView.fromBytes(one));
  const folder = temporaryFolder();
  afterAll(folder.remove);
  let expected: CraftedChain['expected'];
  beforeAll(async () => {
    ({ expected } = await olderChain(parts));
  });

  it('is valid, and each verdict that differs names the releases and the reason', async () => {
    const { discrepancies, olderVerdicts, commitHash } = await verified(blocks);
    expect([discrepancies, commitHash]).toEqual([[], hex(blocks.at(-1)!.commitHash)]);
    const titles = olderVerdicts.map(({ block, index }) => titledCodes([blocks[block]!])[index ?? 0]);
    // The read of a disputed write is only a consequence.
    const differing = expected.older.filter((one, at) => one !== expected.current[at] && !one.startsWith('read of'));
    expect(titles).toEqual([...differing, 'configuration: VALID']);
    expect([olderVerdicts[0]?.text, olderVerdicts.at(-1)?.text]).toEqual([
      'VALID under Fabric up to 3.1.5 and 2.5, and FTL up to 0.5.0; Fabric 3.1.6 gives ENDORSEMENT_POLICY_FAILURE: endorsement policy of key "threshold -1" in basic: the signature policy has the negative threshold -1',
      'its configuration is accepted under Fabric up to 3.1.5 and 2.5, and FTL up to 0.5.0; Fabric 3.1.6 refuses it: policy Endorsement at path Channel/Application/Org1MSP did not compile: the signature policy has the negative threshold -1',
    ]);
    expect(olderVerdicts[2]?.text).toContain('more than 8 levels');
  });

  it('is not valid if a code was changed that no release gives', async () => {
    const block = blocks[3]!;
    const codes = block.transactionsFilter.map(() => 0);
    const { discrepancies } = await verified(blocks.with(3, block.withMetadata(block.metadata.with(2, codes))));
    expect(discrepancies).toMatchObject([{ kind: 'code', block: 3, index: codes.length - 1, stored: 'VALID' }]);
  });

  it('is not valid if a block mixes the verdicts of two releases', async () => {
    const block = blocks[3]!;
    const codes = block.transactionsFilter.with(0, block.transactionsFilter.at(-1)!);
    const { discrepancies } = await verified(blocks.with(3, block.withMetadata(block.metadata.with(2, codes))));
    expect(discrepancies[0]).toMatchObject({ kind: 'code', block: 3, index: 1, stored: 'VALID' });
  });

  it('is imported with the recorded results, opens again, and rebuilds the same state', async () => {
    const [files, ledgers] = [join(folder.path, 'blocks'), join(folder.path, 'ledger')];
    mkdirSync(files);
    bytes.forEach((one, number) => writeFileSync(join(files, `${number}.block`), one));
    const { signal } = new AbortController();
    await importBlocks({ ledger: ledgers, paths: [files], state: 'leveldb', overlap: true, signal, onBlock: () => {} });
    const opened = async () => {
      await using ledger = await PeerLedger.open({ folder: ledgers, channelId, state: 'leveldb' });
      const { bundle } = await BlockPipeline.open({}, { ledger });
      return { hash: hex(ledger.commitHash), refusal: bundle?.refusal?.code, state: await stateOf(ledger) };
    };
    const imported = await opened();
    expect(imported).toMatchObject({ hash: hex(blocks.at(-1)!.commitHash), refusal: 'bad_policy' });
    rmSync(join(ledgers, LEDGER_FOLDERS.state), { recursive: true });
    expect(await opened()).toEqual(imported);
  });

  it('gives a peer that replays it the codes of 3.1.6, and stops that peer at the configuration', async () => {
    expect(await codesOf(bytes.slice(0, -2))).toEqual(expected.current.slice(0, -2));
    await expect(codesOf(bytes)).rejects.toMatchObject({ code: 'config_rejected', block: bytes.length - 2 });
  });
});

describe('a configuration that only older releases accept', () => {
  it('stays in force for a peer that has it, which accepts no update but its correction', async () => {
    const chain = await olderChain(parts);
    await using test = await testLedger({ channelId, isRecorded: true });
    await commitAll(test.pipeline, chain.blocks);
    const peer = await BlockPipeline.open({}, { ledger: test.ledger });
    const other = await configTransaction(chain.config, withPolicies(chain.config, [], [['Spare', outOf(0)]]), parts);
    await expect(peer.bundle!.apply(EnvelopeView.fromBytes(other.envelope).payload.data)).rejects.toThrow(
      'negative threshold',
    );

    const byOrg2 = (title: string) =>
      chain.add(
        chain.transaction(title, ['', ''], { writes: [{ key: title, value: 'v' }] }, { endorsers: [org2.node] }),
      );
    byOrg2('before');
    await chain.update(withPolicies(chain.config, ['Application', 'Org1MSP'], [['Endorsement', outOf(1, ORG1_PEER)]]));
    byOrg2('after');
    const committed = await commitAll(peer, chain.blocks.slice(-3));
    expect(committed.map(({ transactions }) => transactions[0]?.codeName)).toEqual([
      'VALID',
      'VALID',
      'ENDORSEMENT_POLICY_FAILURE',
    ]);
    expect(peer.bundle?.refusal).toBeNull();
  });

  it("is named by the verifier if the orderers' signatures satisfy only the older rules", async () => {
    const chain = new CraftedChain(parts);
    const deep = outOf(1, withLevels(9, rolePrincipal('OrdererMSP', 'member')));
    await chain.update(withPolicies(chain.config, ['Orderer'], [['BlockValidation', deep]]));
    chain.add(chain.definition('next', outOf(0)));
    await expect(codesOf(chain.blocks)).rejects.toMatchObject({ code: 'block_signature' });
    const { olderVerdicts } = await verified(chain.blocks.map((one) => BlockView.fromBytes(one)));
    expect(olderVerdicts).toMatchObject([{ block: 3, index: null, text: expect.stringContaining('3.1.6 refuses it') }]);
  });
});
