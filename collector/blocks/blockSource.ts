import { inTurns } from '#base/inTurns.ts';
import { atOnce, type Steps } from '#base/steps.ts';
import { catching } from '#base/tryOr.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { type ContentsOptions, ContentsSettings, type MaskObserver } from '../contents/contentsSettings.ts';
import { blockFormOf, uncheckedBlockOf } from './blockContent.ts';
import { BlockError } from './blockError.ts';
import { blockRecords } from './blockRecords.ts';
import { ChainMemories } from './chainMemories.ts';
import { ChannelDialects } from './channelDialects.ts';

export interface BlockOptions {
  /** Channel of blocks without a channel name. */
  readonly channel?: string;
  /** Maximum size of a block (128 MiB). */
  readonly maxBytes?: number;
  /** If this is not set, no contents are read. */
  readonly contents?: ContentsOptions;
  readonly maskObserver?: MaskObserver;
  /** Creates only the contents records, for blocks whose other records are already stored. */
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
  readonly #what: Parameters<typeof blockRecords>[4];
  readonly #memories = new ChainMemories();
  readonly #dialects = new ChannelDialects();

  constructor(options: BlockOptions = {}) {
    const { contents, onlyContents = false } = options;
    this.#options = options;
    this.#what = { onlyContents, ...(contents && { contents: new ContentsSettings(contents, options.maskObserver) }) };
  }

  /**
   * Returns the records of a block in any encoding: `block.header`, a `block.tx` for each transaction, and new facts about the network
   * (`node.identity`, `certificate.seen`, `channel.config`, `chaincode.definition`, `chaincode.approval`). If a transaction cannot be decoded, its record has an
   * `error`. Blocks from an orderer have no validation codes. Record IDs only depend on the content, so copies from two peers have the same
   * IDs.
   * @throws BlockError for an invalid block
   */
  decode(bytes: Uint8Array): StoredRecord[] {
    return atOnce(this.#steps(uncheckedBlockOf(bytes, this.#options), undefined, blockFormOf(bytes) === 'json'));
  }

  /**
   * Like `recordsOf`, but lets other work run while it reads large contents.
   * @param isRestored the block comes from JSON
   * @throws BlockError
   */
  read(block: BlockView, asked?: string, isRestored = false): Promise<StoredRecord[]> {
    return inTurns(this.#steps(block, asked, isRestored));
  }

  /**
   * Returns the records of a parsed block.
   * @param asked the requested channel, for blocks without a channel name
   * @throws BlockError for an invalid block
   */
  recordsOf(block: BlockView, asked?: string): StoredRecord[] {
    return atOnce(this.#steps(block, asked));
  }

  *#steps(block: BlockView, asked?: string, isRestored = false, what = this.#what): Steps<StoredRecord[]> {
    const channel = block.channel ?? asked ?? this.#options.channel ?? '';
    const dialect = this.#dialects.check(block, channel.slice(0, MAX_CHANNEL), isRestored);
    if (channel === '' || channel.length > MAX_CHANNEL) {
      const why =
        channel === '' ? 'no transaction contains a channel name' : `a channel name of ${channel.length} characters`;
      throw new BlockError('no_channel', `block ${block.number}: ${why}`);
    }
    return yield* blockRecords(block, channel, dialect, this.#memories.of(block, channel), what);
  }

  /** Decodes the given blocks of one chain, oldest first, as context for later blocks. It reads no contents, and skips invalid blocks silently. */
  resumeAfter(blocks: readonly BlockView[], asked: string): StoredRecord[] {
    return blocks.flatMap((block) => {
      this.#memories.link(blocks[0]!, block);
      return catching(BlockError, () => atOnce(this.#steps(block, asked, false, {})), []);
    });
  }
}
