import { hex } from '#base/bytes.ts';
import { CommitError } from '#fabric/validation/commitError.ts';
import { transactionsNotWellFormed } from '#fabric/validation/envelopeForm.ts';
import type { BlockReader } from '#fabric/blockFiles/blockReader.ts';
import { dialectOf, headerHashIn } from '#fabric/protos/blockDialect.ts';

/** The result for an intact hash chain. Anybody can compute such a chain, so it does not prove that the ledger is valid. */
export interface Sm3Verification {
  readonly channelId: string;
  readonly blocks: number;
  readonly lastHash: string;
  readonly hashAlgorithm: 'SM3';
  readonly signatures: 'not_checked';
}

/** @throws CommitError `previous_hash`, `data_hash`, `malformed_block` */
export async function verifySm3Chain(blocks: BlockReader, onBlock: (number: number) => void): Promise<Sm3Verification> {
  let lastHash = '';
  for await (const block of blocks.iterate(0)) {
    const { number } = block;
    const previous = hex(block.previousHash);
    if (number > 0 && previous !== lastHash) {
      throw new CommitError(
        'previous_hash',
        number,
        `the previous block hash is ${previous}, expected ${lastHash} (SM3)`,
      );
    }
    if (dialectOf(block) !== 'sm3') {
      throw new CommitError('data_hash', number, 'the data hash in the header does not match (SM3)');
    }
    // The data hash does not cover the boundaries between transactions, so they are checked separately.
    const malformed = transactionsNotWellFormed(block);
    if (malformed !== null) {
      throw new CommitError('malformed_block', number, malformed);
    }
    lastHash = hex(headerHashIn('sm3', block));
    onBlock(number);
  }
  return {
    channelId: blocks.channelId,
    blocks: blocks.height,
    lastHash,
    hashAlgorithm: 'SM3',
    signatures: 'not_checked',
  };
}
