import { common } from '@hyperledger/fabric-protos';
import { makeOrganization } from '../channel/signedChannel.ts';
import {
  BlockMaker,
  type NamespaceWrites,
  readWriteSet,
  signedTransaction,
  type TransactionParts,
} from './signedBlocks.ts';

export const BATCH_CHANNEL = 'trade';
export const BATCH_CHAINCODE = 'batch';

/** The keys sort like their numbers, as peers sort them. */
export const batchKey = (number: number): string => `item${String(number).padStart(6, '0')}`;

/** Writes so many keys, each with a value that no other key has. */
export const batchWrites = (length: number, status: string) =>
  Array.from({ length }, (_, n) => ({
    key: batchKey(n),
    value: JSON.stringify({ serial: `serial-${n}`, weight: n, owner: `owner-${n}`, status }),
  }));

/** What a transaction does. */
export type BatchCall = Omit<NamespaceWrites, 'namespace'> & Pick<TransactionParts, 'args' | 'event' | 'time'>;

/** Yields a peer's blocks from block 0 on, each with one valid transaction or a list of them. That of block 0 has no keys. */
export function* batchBlocks(sets: Iterable<BatchCall | readonly BatchCall[]>): Generator<Uint8Array> {
  const { node: signer } = makeOrganization('Org1MSP', 'peer');
  const maker = new BlockMaker(signer);
  const transactionOf = (set: BatchCall) =>
    signedTransaction({
      ...set,
      channelId: BATCH_CHANNEL,
      creator: signer,
      endorsers: [signer],
      chaincode: BATCH_CHAINCODE,
      results: readWriteSet([{ namespace: BATCH_CHAINCODE, ...set }]),
    });
  const blockOf = (calls: readonly BatchCall[]) => {
    const block = common.Block.deserializeBinary(maker.next(calls.map(transactionOf)));
    const metadata = block.getMetadata()!;
    metadata.setMetadataList(
      metadata.getMetadataList_asU8().with(common.BlockMetadataIndex.TRANSACTIONS_FILTER, new Uint8Array(calls.length)),
    );
    return block.serializeBinary();
  };
  yield blockOf([{}]);
  for (const set of sets) {
    yield blockOf([set].flat());
  }
}
