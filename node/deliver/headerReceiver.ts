import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { isConfigBlock, transactionsNotWellFormed } from '#fabric/validation/envelopeForm.ts';
import { verifyBlockSignatures } from '#fabric/validation/verifyBlock.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';

/** The last header with valid signatures that an orderer sent. */
export interface SeenHeader {
  readonly number: number;
}

/**
 * Follows an orderer's block headers. Each one needs the signatures that the channel requires, so that no orderer can fake a block that the
 * others do not know (Fabric, `BFTHeaderReceiver`). Configuration blocks arrive complete, and their configuration takes effect.
 */
export class HeaderReceiver {
  #bundle: ChannelBundle;
  #last: SeenHeader | null = null;
  #hash: Uint8Array | null = null;

  constructor(bundle: ChannelBundle) {
    this.#bundle = bundle;
  }

  get last(): SeenHeader | null {
    return this.#last;
  }

  /**
   * Reads headers until they end.
   * @param from number of the first header, which `bundle` applies to, or a later configuration received here
   * @throws CommitError, ChannelError, Error for an invalid header; errors of the source
   */
  async follow(headers: AsyncIterable<BlockView>, from: number, bundle: ChannelBundle): Promise<void> {
    if (bundle.sequence > this.#bundle.sequence) {
      this.#bundle = bundle;
    }
    let expected = from;
    for await (const header of headers) {
      this.#checkPlace(header, expected);
      await verifyBlockSignatures(header, this.#bundle);
      if (isConfigBlock(header)) {
        if (!header.dataHashMatches) {
          throw new Error(`the data of block ${header.number} does not match its header`);
        }
        const malformed = transactionsNotWellFormed(header);
        if (malformed !== null) {
          throw new Error(`block ${header.number} is malformed: ${malformed}`);
        }
        this.#bundle = ChannelBundle.fromBlock(header);
      }
      this.#last = { number: header.number };
      this.#hash = header.hash;
      expected++;
    }
  }

  #checkPlace({ number, previousHash }: BlockView, expected: number): void {
    if (number !== expected) {
      throw new Error(`expected block number is [${expected}] but actual block number inside block is [${number}]`);
    }
    const follows = this.#last?.number === number - 1 && this.#hash !== null;
    if (follows && Buffer.compare(previousHash, this.#hash as Uint8Array) !== 0) {
      throw new Error(
        `Header.PreviousHash of block [${number}] is different from Hash(block.Header) of previous block`,
      );
    }
  }
}
