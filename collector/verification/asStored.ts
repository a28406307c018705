import { common } from '@hyperledger/fabric-protos';
import { hasHeaderHash } from '#fabric/protos/blockDialect.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { NOT_VALIDATED, validationCodeName } from '#fabric/protos/enumNames.ts';
import type { WholeReader } from '#trace/reader.ts';
import type { FtlFields } from '#trace/record/record.ts';
import type { Delivered } from './verifierApi.ts';

/** Stands for a source that delivered a block earlier, and that the store does not name. */
export const STORED_COPY = 'an earlier source of this store';

const CODES = new Map(Array.from({ length: 256 }, (_, code) => [validationCodeName(code), code]));

function withCodes(block: BlockView, txs: NonNullable<FtlFields['txs']>): BlockView {
  const codes = Uint8Array.from(txs, ({ code }) => CODES.get(code ?? '') ?? NOT_VALIDATED);
  const signed = Array.from(
    { length: common.BlockMetadataIndex.TRANSACTIONS_FILTER },
    (_, at) => block.metadata[at] ?? new Uint8Array(),
  );
  return block.withMetadata([...signed, codes]);
}

/**
 * A block that is read again vouches for the store's records only if it is the block that they came from. Other codes in the records are
 * verified as a further copy.
 * @returns null if the store has other blocks with these numbers, as when a folder now holds another network
 */
export async function asStored(
  store: Pick<WholeReader, 'blockRecords'>,
  blocks: readonly Delivered<BlockView>[],
): Promise<Delivered<BlockView>[] | null> {
  const [first] = blocks;
  const stored =
    first &&
    (await store.blockRecords(
      first.channel,
      blocks.map(({ block }) => block.number),
    ));
  const all: Delivered<BlockView>[] = [];
  let [known, same] = [0, 0];
  for (const delivered of blocks) {
    const { block, channel } = delivered;
    const headers = (stored?.get(block.number) ?? [])
      .map(({ record }) => record.ftl)
      .filter(({ point }) => point === 'block.header');
    const own = headers.filter((ftl) => hasHeaderHash(block, ftl.block?.hash ?? ''));
    known += Math.sign(headers.length);
    same += Math.sign(own.length);
    if (headers.length > 0 && own.length === 0) {
      continue;
    }
    all.push(delivered);
    for (const { txs = [] } of own) {
      if (
        txs.some(({ code }, index) => code !== undefined && code !== block.validationCodeName(index)) &&
        block.dataHashMatches
      ) {
        all.push({ copy: STORED_COPY, channel, block: withCodes(block, txs), taking: 'context' });
      }
    }
  }
  return known > 0 && same === 0 ? null : all;
}
