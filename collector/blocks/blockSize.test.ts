import { common } from '@hyperledger/fabric-protos';
import { expect, test } from 'vitest';
import { realBlock } from '#test/kit/blocks/changedBlock.ts';
import { openStore } from '#store/openStore.ts';
import { BlockSource } from './blockSource.ts';

test("records the size of a collected block's transactions, unless an earlier release collected the block", async () => {
  const envelopes = common.Block.deserializeBinary(realBlock(37)).getData()?.getDataList_asU8() ?? [];
  const store = await openStore('sqlite::memory:');
  await store.append(new BlockSource().decode(realBlock(37)));
  const earlier = new BlockSource().decode(realBlock(0));
  for (const { record } of earlier) {
    delete record.ftl.data_bytes;
  }
  await store.append(earlier);
  await store.refresh();
  const { items } = await store.blocks({ channel: 'mychannel' });
  await store.close();
  expect(items.map(({ number, dataBytes }) => [number, dataBytes])).toEqual([
    [37, Buffer.concat(envelopes).length],
    [0, null],
  ]);
});
