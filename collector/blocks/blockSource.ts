import type { BlockView } from '#node/protos/blockView.ts';
import type { StoredRecord } from '#trace/record.ts';
import { type ContentsOptions, ContentsSettings } from '../contents/contentsSettings.ts';
import { blockOf } from './blockContent.ts';
import { BlockError } from './blockError.ts';
import { BlockMemory, blockRecords } from './blockRecords.ts';
import { FabricXGuard } from './fabricX.ts';

export interface BlockOptions {
  /** Channel of blocks without a channel name. */
  readonly channel?: string;
  /** Maximum size of a block (128 MiB). */
  readonly maxBytes?: number;
  /** Without it, no contents are read. */
  readonly contents?: ContentsOptions;
  /** For blocks whose other records have been stored before. */
  readonly onlyContents?: boolean;
}

/** Fabric's limit for channel names. */
const MAX_CHANNEL = 249;

/** Decodes a single block. See `BlockSource.decode`. */
export function decodeBlock(bytes: Uint8Array, options: BlockOptions = {}): StoredRecord[] {
  return new BlockSource(options).decode(bytes);
}

/** Converts blocks to records. It remembers facts about the network, so that they are not repeated. */
export class BlockSource {
  readonly #options: BlockOptions;
  readonly #what: Parameters<typeof blockRecords>[3];
  readonly #memory = new BlockMemory();
  readonly #fabricX = new FabricXGuard();

  constructor(options: BlockOptions = {}) {
    const { contents, onlyContents = false } = options;
    this.#options = options;
    this.#what = { onlyContents, ...(contents && { contents: new ContentsSettings(contents) }) };
  }

  /**
   * Returns the records of a block in any encoding: `block.header`, a `block.tx` for each transaction, and new facts about the network
   * (`node.identity`, `certificate.seen`, `channel.config`, `chaincode.definition`, `chaincode.approval`). If a transaction cannot be decoded, its record has an
   * `error`. Blocks from an orderer have no validation codes. Record IDs only depend on the content, so copies from two peers have the same
   * IDs.
   * @throws BlockError for an invalid block
   */
  decode(bytes: Uint8Array): StoredRecord[] {
    return this.#recordsOf(blockOf(bytes, this.#options));
  }

  /**
   * Returns the records of a parsed block.
   * @param asked the requested channel, for blocks without a channel name
   * @throws BlockError for an invalid block
   */
  recordsOf(block: BlockView, asked?: string): StoredRecord[] {
    if (!block.dataHashMatches) {
      throw new BlockError('data_hash_mismatch', `block ${block.number}: the data hash in the header does not match`);
    }
    return this.#recordsOf(block, asked);
  }

  #recordsOf(block: BlockView, asked?: string): StoredRecord[] {
    const channel = block.channel ?? asked ?? this.#options.channel ?? '';
    if (channel === '' || channel.length > MAX_CHANNEL) {
      const why =
        channel === '' ? 'no transaction contains a channel name' : `a channel name of ${channel.length} characters`;
      throw new BlockError('no_channel', `block ${block.number}: ${why}`);
    }
    this.#fabricX.check(block, channel);
    return blockRecords(block, channel, this.#memory, this.#what);
  }
}
