import { hash } from 'node:crypto';
import { common, peer } from '@hyperledger/fabric-protos';
import { expect, it } from 'vitest';
import { BlockView } from '#fabric/protos/blockView.ts';
import { BlockMaker, readWriteSet, signedTransaction } from '#test/kit/blocks/signedBlocks.ts';
import { makeOrganization } from '#test/kit/channel/signedChannel.ts';
import { hashesWritten } from './expiredUpdates.ts';

const { VALID, MVCC_READ_CONFLICT } = peer.TxValidationCode;
const org = makeOrganization('Org1MSP', 'peer');
const PLAIN = new Map(['a', 'b', 'c'].map((key) => [hash('sha256', key, 'hex'), key]));

/** A transaction that writes the values of some keys of a collection, and the metadata of other keys. */
const writes = (
  keys: readonly string[],
  metadataOf: readonly string[],
  type: number = common.HeaderType.ENDORSER_TRANSACTION,
) =>
  signedTransaction({
    channelId: 'c',
    creator: org.client,
    endorsers: [],
    chaincode: 'cc',
    results: readWriteSet([{ namespace: 'cc', collections: [{ name: 'col', keys, metadataOf }] }]),
    type,
  });

// Fabric, core/ledger/kvledger/txmgmt/pvtstatepurgemgmt: the hashes whose `blockToLive` starts with a block.
it('lists the hashes whose value or metadata the valid transactions of a block wrote', () => {
  const data = [writes(['a'], ['b']), writes(['c'], []), writes(['c'], [], common.HeaderType.CONFIG)];
  const block = BlockView.fromBytes(new BlockMaker(org.node).next(data));
  const written = [...hashesWritten(block, Uint8Array.of(VALID, MVCC_READ_CONFLICT, VALID))];
  expect(
    written.map(({ namespace, collection, keyHash }) => [
      namespace,
      collection,
      PLAIN.get(Buffer.from(keyHash).toString('hex')),
    ]),
  ).toEqual([
    ['cc', 'col', 'a'],
    ['cc', 'col', 'b'],
  ]);
});
