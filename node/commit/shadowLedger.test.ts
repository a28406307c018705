import { expect, it } from 'vitest';
import type { BlockReader } from '#fabric/blockFiles/blockReader.ts';
import { StateUpdates } from '#fabric/state/stateUpdates.ts';
import { MemoryStateDatabase } from '#node/ledger/state/memoryStateDatabase.ts';
import type { PreparedBlock } from '#node/ledger/peerLedger.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { ShadowLedger } from './shadowLedger.ts';

it('finds only transactions of the blocks replayed so far, as the peer did at that height', async () => {
  const place = new Map([
    ['first', { block: 0, index: 0 }],
    ['second', { block: 1, index: 0 }],
  ]);
  const stored = { channelId: 'trade', byTxId: async (id: string) => place.get(id) ?? null } as unknown as BlockReader;
  await using state = new MemoryStateDatabase();
  const ledger = new ShadowLedger(stored, state);
  const known = () => ledger.blocks.hasTxIds(['first', 'second', 'unknown']);
  expect(await known()).toEqual([false, false, false]);
  const none = new Uint8Array(0);
  const block = BlockView.fromParts({ number: 0, previousHash: none, dataHash: none, data: [none], metadata: [] });
  const result = { codes: none, reasons: [], updates: new StateUpdates(), purges: [], updateBytes: none };
  await ledger.commit({ block, result, commitHash: none } as unknown as PreparedBlock);
  expect(await known()).toEqual([true, false, false]);
});
