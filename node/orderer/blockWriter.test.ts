import { common } from '@hyperledger/fabric-protos';
import { expect, test } from 'vitest';
import type { Signer } from '#fabric/crypto/sign.ts';
import { blockHeaderBytes } from '#fabric/protos/blockHeader.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { BlockWriter, consenterMetadataOf, lastConfigOf } from './blockWriter.ts';

const { SIGNATURES, LAST_CONFIG } = common.BlockMetadataIndex;
const NOTHING = new Uint8Array(0);
const block = (number: number) => BlockView.create({ number, previousHash: new Uint8Array(32) }, []);

test('a block is signed with its last configuration and the metadata of the consenter, as Fabric does', async () => {
  const signed: Buffer[] = [];
  const sign = async (bytes: Uint8Array) => {
    signed.push(Buffer.from(bytes));
    return Buffer.from('signature');
  };
  const writer = new BlockWriter(block(0), { identity: Buffer.from('orderer'), sign } as unknown as Signer);
  const configs: (number | null)[] = [];
  for (const isConfig of [false, true, false]) {
    const created = writer.create([]);
    const written = await writer.finish(created, Buffer.from('raft'), isConfig);
    configs.push(written.lastConfig);
    expect(written.metadata).toHaveLength(5);
    expect(Buffer.from(consenterMetadataOf(written)).toString()).toBe('raft');

    const signatures = common.Metadata.deserializeBinary(written.metadata[SIGNATURES] ?? NOTHING);
    const [signature] = signatures.getSignaturesList();
    const header = signature?.getSignatureHeader_asU8() ?? NOTHING;
    expect(common.SignatureHeader.deserializeBinary(header).getNonce_asU8()).toHaveLength(24);
    const { number, previousHash, dataHash } = created;
    const parts = [signatures.getValue_asU8(), header, blockHeaderBytes(number, previousHash, dataHash)];
    expect(signed.pop()).toEqual(Buffer.concat(parts));
  }
  expect(configs).toEqual([0, 2, 2]);
});

test.each<[what: string, metadata: Uint8Array, error: string]>([
  ['nothing', NOTHING, 'block 3 does not reference the last configuration block'],
  ['what cannot be read', Buffer.from('ffff', 'hex'), 'cannot decode the metadata of block 3: '],
])('a block whose metadata holds %s does not yield a last configuration', (_what, bytes, message) => {
  const odd = block(3).withMetadata(Array.from({ length: 5 }, (_, index) => (index === LAST_CONFIG ? bytes : NOTHING)));
  expect(() => lastConfigOf(odd)).toThrow(message);
  expect([odd, block(3)].map((one) => consenterMetadataOf(one).length)).toEqual([0, 0]);
});
