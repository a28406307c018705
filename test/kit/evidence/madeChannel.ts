import { common, peer } from '@hyperledger/fabric-protos';
import { BlockMaker, readWriteSet, signedTransaction } from '../blocks/signedBlocks.ts';
import { channelConfig, genesisEnvelope, makeOrganization } from '../channel/signedChannel.ts';

export const MADE_CHANNEL = 'made';
export const MADE_CHAINCODE = 'app';

export interface MadeTransaction {
  /** Null deletes a key. An object is written as JSON. */
  readonly writes: Readonly<Record<string, string | object | null>>;
  readonly args?: readonly string[];
  readonly event?: readonly [name: string, payload: object];
  /** The keys that it writes without reading them. */
  readonly blind?: readonly string[];
  readonly isInvalid?: boolean;
  /** The client's timestamp. */
  readonly time?: string;
}

const textOf = (value: string | object): string => (typeof value === 'string' ? value : JSON.stringify(value));

/** Returns the signed blocks of a channel with one chaincode, with the versions that a peer would have read. */
export function madeChannel(blocks: readonly (MadeTransaction | readonly MadeTransaction[])[]) {
  const [members, orderers] = [makeOrganization('Org1MSP', 'peer'), makeOrganization('OrdererMSP', 'orderer')];
  const maker = new BlockMaker(orderers.node);
  const versions = new Map<string, { block: number; tx: number } | null>();
  const envelopeOf = ({ writes, args = ['put'], event, blind = [], isInvalid, time }: MadeTransaction, tx: number) => {
    const entries = Object.entries(writes).map(([key, value]) => ({ key, value: value && textOf(value) }));
    const reads = entries.flatMap(({ key }) =>
      blind.includes(key) ? [] : { key, version: versions.get(key) ?? null },
    );
    for (const { key, value } of isInvalid ? [] : entries) {
      versions.set(key, value === null ? null : { block: maker.number, tx });
    }
    const emitted = new peer.ChaincodeEvent();
    emitted.setEventName(event?.[0] ?? '');
    emitted.setPayload(Buffer.from(textOf(event?.[1] ?? '')));
    return signedTransaction({
      channelId: MADE_CHANNEL,
      creator: members.client,
      endorsers: [members.node],
      chaincode: MADE_CHAINCODE,
      args,
      results: readWriteSet([{ namespace: MADE_CHAINCODE, reads, writes: entries }]),
      ...(event && { event: emitted.serializeBinary() }),
      ...(time !== undefined && { time: new Date(time) }),
    });
  };
  const genesis = maker.next([genesisEnvelope(MADE_CHANNEL, channelConfig([members], orderers))]);
  const made = blocks.map((one) => {
    const transactions = [one].flat();
    const block = common.Block.deserializeBinary(maker.next(transactions.map(envelopeOf)));
    const { MVCC_READ_CONFLICT, VALID } = peer.TxValidationCode;
    const codes = Uint8Array.from(transactions, ({ isInvalid }) => (isInvalid ? MVCC_READ_CONFLICT : VALID));
    block.getMetadata()!.setMetadataList(block.getMetadata()!.getMetadataList_asU8().with(2, codes));
    return block.serializeBinary();
  });
  return { channel: MADE_CHANNEL, blocks: [genesis, ...made].map((bytes, number) => ({ number, bytes })) };
}
