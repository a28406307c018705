import { describe, expect, it } from 'vitest';
import { BlockView } from '#fabric/protos/blockView.ts';
import { commitAll, hex, recordedChain, recordedState, stateOf, testLedger, VERSIONS } from './commitBlocks.ts';

const chains = VERSIONS.map(recordedChain);
const ways = [
  { state: 'leveldb', overlap: true },
  { state: 'leveldb', overlap: false },
  { state: 'memory', overlap: true },
  { state: 'memory', overlap: false },
  { state: 'memory', overlap: true, parallel: false, decodeOnce: false },
] as const;

describe.each(chains)('every block of the recorded network $name', (chain) => {
  it.each(ways)('gives the same codes and hashes as Go ($state, overlap $overlap)', async (way) => {
    await using test = await testLedger(way);
    const committed = await commitAll(test.pipeline, chain.blocks);

    const stored = chain.blocks.map((bytes) => BlockView.fromBytes(bytes));
    expect(committed.map(({ transactions }) => transactions.map(({ codeName }) => codeName))).toEqual(chain.codes);
    expect(committed.map((block) => hex(block.commitHash))).toEqual(stored.map((block) => hex(block.commitHash)));
    // Each block's hash must equal the next block's previous hash.
    expect(committed.slice(0, -1).map((block) => hex(block.hash))).toEqual(
      stored.slice(1).map((block) => hex(block.previousHash)),
    );
    // The stored blocks must equal the Go peer's, byte for byte.
    expect(committed.map(({ view }) => hex(view.bytes))).toEqual(stored.map(({ bytes }) => hex(bytes)));
    expect(test.ledger.height).toBe(chain.blocks.length);
  });

  it('gives a reason for each invalid transaction', async () => {
    await using test = await testLedger();
    const committed = await commitAll(test.pipeline, chain.blocks);

    const transactions = committed.flatMap((block) => block.transactions);
    expect(transactions.filter(({ code, reason }) => (code === 0) !== (reason === null))).toEqual([]);
  });
});

describe('the state after all blocks', () => {
  const chain = recordedChain('v3.1.5');

  it("reaches the same final state as the Go network's chaincode listed", async () => {
    await using test = await testLedger();
    await commitAll(test.pipeline, chain.blocks);

    const found = new Map<string, unknown>();
    for await (const { key, value } of test.ledger.state.range('basic', '', '')) {
      found.set(key, JSON.parse(Buffer.from(value).toString('utf8')));
    }
    expect(found).toEqual(recordedState());
  });

  it('reaches the same final state in LevelDB as in memory', async () => {
    await using one = await testLedger({ state: 'leveldb' });
    await using other = await testLedger({ state: 'memory', overlap: false });
    await commitAll(one.pipeline, chain.blocks);
    await commitAll(other.pipeline, chain.blocks);

    const state = await stateOf(one.ledger);
    expect(state.length).toBeGreaterThan(100);
    expect(await stateOf(other.ledger)).toEqual(state);
  });
});
