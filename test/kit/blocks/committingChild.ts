import { writeSync } from 'node:fs';
import { ledger } from '@hyperledger/fabric-protos';
import { BlockStore } from '#node/ledger/blocks/blockStore.ts';
import { generatedBlock } from '#test/kit/blocks/generatedChain.ts';
import { PrivateDataStore } from '#node/ledger/privateData/privateDataStore.ts';

/**
 * A child process that commits blocks until it is killed, and prints their count. Two of every three blocks have private data. Its argument
 * is the folder.
 */
const [folder] = process.argv.slice(2) as [string];
const blocks = await BlockStore.open(folder, 'generated');
const store = await PrivateDataStore.open(folder, 'generated', () => 0);
store.alignWith(blocks.height);
for (;;) {
  const block = generatedBlock(blocks.height, blocks.lastHash, { transactions: 2, envelopeBytes: 500 });
  const write = new ledger.rwset.kvrwset.KVWrite();
  write.setKey(`key ${block.number}`);
  const set = new ledger.rwset.kvrwset.KVRWSet();
  set.addWrites(write);
  const collection = { namespace: 'assets', collection: 'secret', rwset: set.serializeBinary() };
  const data = block.number % 3 === 0 ? [] : [{ tx: 1, collections: [collection] }];
  await store.commitWithBlock(blocks, block, data, []);
  writeSync(1, `${blocks.height}\n`);
}
