import { describe, expect, it } from 'vitest';
import { BlockView } from '#fabric/protos/blockView.ts';
import { recordedChain, commitAll, stateOf, testLedger } from '#test/unit/commitBlocks.ts';
import { stampBlock } from './commitBlock.ts';
import { Code } from '#fabric/validation/validationResult.ts';

const { blocks, channel: channelId } = recordedChain('v3.1.5');
const views = blocks.map((bytes) => BlockView.fromBytes(bytes));
const conflicting = views.find(({ transactionsFilter }) => transactionsFilter.includes(Code.MVCC_READ_CONFLICT))!;

/** Creates an endorser that has a Go peer's blocks below this number. */
async function endorserBefore(number: number) {
  const test = await testLedger({ channelId });
  for (const view of views.slice(0, number)) {
    await test.pipeline.commit({ view, isValidated: view.number > 0 });
  }
  return test;
}

describe('a block with the codes of a committer', () => {
  it('produces the same state, configuration and commit hash as a peer that validates the block', async () => {
    await using endorser = await endorserBefore(views.length);
    await using full = await testLedger({ channelId });
    await commitAll(full.pipeline, blocks);
    expect(await stateOf(endorser.ledger)).toEqual(await stateOf(full.ledger));
    expect(endorser.ledger.commitHash).toEqual(full.ledger.commitHash);
    expect(endorser.pipeline.bundle?.sequence).toBe(full.pipeline.bundle?.sequence);
  });

  it('reports no validation steps and no reasons for invalid transactions', async () => {
    await using endorser = await endorserBefore(conflicting.number);
    const { durations, transactions } = await endorser.pipeline.commit({ view: conflicting, isValidated: true });
    expect(Object.keys(durations).filter((step) => /signatures|policies|mvcc|writes/.test(step))).toEqual(['writes']);
    expect(transactions).toContainEqual(expect.objectContaining({ codeName: 'MVCC_READ_CONFLICT', reason: null }));
  });

  it('does not write the block if the commit hash differs, a code is missing, or hashes or the orderers’ signatures are wrong', async () => {
    await using endorser = await endorserBefore(conflicting.number);
    const { number, previousHash, dataHash, data, metadata, transactionsFilter: codes, commitHash } = conflicting;
    const parts = { number, previousHash, dataHash, data, metadata };
    const cases = [
      ['diverged', stampBlock(conflicting, new Uint8Array(codes.length), commitHash)],
      ['malformed_block', stampBlock(conflicting, codes.subarray(1), commitHash)],
      ['previous_hash', BlockView.fromParts({ ...parts, previousHash: dataHash })],
      ['data_hash', BlockView.fromParts({ ...parts, data: [...data, ...data] })],
      ['block_signature', conflicting.withMetadata(metadata.with(0, new Uint8Array(0)))],
    ] as const;
    for (const [code, view] of cases) {
      await expect(endorser.pipeline.commit({ view, isValidated: true })).rejects.toMatchObject({ code });
    }
    expect(endorser.ledger.height).toBe(number);
  });
});
