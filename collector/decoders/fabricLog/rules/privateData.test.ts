import { describe, expect, it } from 'vitest';
import { entries, ftlOf, ftlOfAllFormats, ID } from '#test/kit/logs/entries.ts';
import { fieldCase } from '#test/kit/logs/fieldCases.ts';

const self = { name: 'node', kind: 'peer' };

const missing = (tx_id: string, block: number, tx_index: number, ...names: string[]) => ({
  point: 'private_data.missing',
  channel: 'c',
  tx_id,
  block: { number: block },
  tx_index,
  collections: names.map((collection) => ({ namespace: 'cc', collection })),
  receiver: self,
});

describe('missing private data', () => {
  it('records missing private data for each transaction of the block, in the wording of each release', () => {
    const other = 'b'.repeat(64);
    const keys = [
      `txID: ${ID}, seq: 0, namespace: cc, collection: two`,
      `txID: ${other}, seq: 3, namespace: cc, collection: one`,
      `txID: ${ID}, seq: 0, namespace: cc, collection: one`,
    ];
    const stats = '(0 from local cache, 0 from transient store, 0 from other peers)';
    const lines = entries('gossip.privdata', [
      ['Received block [7] from buffer', { channel: 'c' }],
      [
        `Could not fetch (or mark to reconcile later) 3 eligible collection private write sets for block [7] ${stats}. Will commit block with missing private write sets:[${keys.join('\n')}\n]`,
        { channel: 'c' },
      ],
      [
        `Could not fetch all 1 eligible collection private write sets for block [8] ${stats}. Will commit block with missing private write sets:[${keys[1] ?? ''}, hash: \u0001x\n]`,
        { channel: 'c' },
      ],
    ]);
    expect(ftlOfAllFormats(lines)).toEqual([
      missing(ID, 7, 0, 'one', 'two'),
      missing(other, 7, 3, 'one'),
      missing(other, 8, 3, 'one'),
    ]);
  });

  it('records missing private data as the reason of a later endorsement that fails without it', () => {
    const told = ftlOf(fieldCase('private-data-missing/peer1-kaiser.log'));
    expect(told.find(({ point }) => point === 'private_data.missing')).toMatchObject({
      tx_id: '71b38b40d60b94b8f712b08de89d5f7c461f2d967bde2998acc385b18f347a40',
      collections: [{ namespace: 'prices', collection: 'sealedBids' }],
    });
    expect(told.find(({ point }) => point === 'chaincode.invoke')).toMatchObject({
      tx_id_prefix: '80f8c710',
      error: expect.stringMatching(
        /^GET_STATE failed: private data matching public hash version is not available/,
      ) as string,
    });
  });
});
