import { decodeRecord, MAX_LENGTH_BYTES, MAX_RECORD_BYTES, recordLength } from '#fabric/blockFiles/blockRecord.ts';
import { BlockStoreError } from '#fabric/blockFiles/blockStoreError.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { type ContentReader, openContent } from '../sources/contentReader.ts';
import { BlockError, readError } from './blockError.ts';

/** Reads `blockfile_NNNNNN`, in which peers and orderers store the blocks of a channel one after the other. */

const READ_BYTES = 256 * 1024;

/**
 * The start of a record in hex: its length, the block's number, the data hash, the previous hash (empty in block 0), the number of
 * envelopes, and the length and first tag of the first envelope. No block is shorter than 128 bytes, so the length has several bytes.
 */
const MORE = '[89a-f].';
const VARINT = `(?:${MORE}){0,7}[0-7].`;
const HASH = '20.{64}';
const RECORD_HEAD = new RegExp(`^${MORE}${VARINT}${VARINT}${HASH}(?:00|${HASH})${VARINT}${VARINT}0a`);
const HEAD_BYTES = 128;

/** Detects a ledger file by its content, because people rename and compress copies. */
export function looksLikeLedgerFile(head: Buffer): boolean {
  return RECORD_HEAD.test(head.toString('hex', 0, HEAD_BYTES));
}

export interface LedgerBlock {
  /** The block, whose data hash has not been verified. */
  readonly block: BlockView;
  /** Position of the block in the decompressed file. */
  readonly offset: number;
  /** Number of bytes that were read from the file on disk. */
  readonly consumed: number;
}

/**
 * Returns the blocks of a ledger file. It holds one block in memory and takes no lock, so the node may be running.
 * @param from the position of the first block to read
 * @param content the bytes from that position, if the file is not on this machine
 * @throws BlockError after the readable blocks: `torn_block` if the file ends within a block, `undecodable`, `torn_gzip`, `unreadable`
 */
export async function* ledgerBlocks(
  path: string,
  from = 0,
  content?: ContentReader,
): AsyncGenerator<LedgerBlock, void> {
  let reader: ContentReader | undefined;
  let offset = from;
  let last: number | undefined;
  const place = () => (last === undefined ? `at byte ${offset}` : `after block ${last}, at byte ${offset}`);
  try {
    reader = content ?? (await openContent(path, READ_BYTES, from));
    const bytes = new ByteSource(reader);
    for (let head = await bytes.peek(MAX_LENGTH_BYTES); head.length > 0; head = await bytes.peek(MAX_LENGTH_BYTES)) {
      const prefix = recordLength(head);
      if (prefix !== null && prefix.length > MAX_RECORD_BYTES) {
        throw new BlockStoreError('malformed', `a record of ${prefix.length} bytes`);
      }
      const record = prefix === null ? null : await bytes.take(prefix.size + prefix.length);
      if (prefix === null || record === null) {
        throw new BlockError(
          'torn_block',
          `the file ends within a block, ${place()}. The copy is incomplete, or the node was writing that block`,
        );
      }
      const block = BlockView.fromParts(decodeRecord(record.subarray(prefix.size)).parts);
      yield { block, offset, consumed: reader.consumed };
      last = block.number;
      offset += record.length;
    }
  } catch (cause) {
    if (cause instanceof BlockStoreError) {
      const reason = `the file is damaged ${place()} (${cause.message}). The rest was not read. Use the ledger of another node`;
      throw new BlockError('undecodable', reason, { cause });
    }
    throw cause instanceof BlockError ? cause : readError(path, cause);
  } finally {
    await reader?.close();
  }
}

/** Returns the block at a position that `ledgerBlocks` reported; null if the file has changed and has no block there. */
export async function ledgerBlockAt(path: string, offset: number): Promise<BlockView | null> {
  try {
    for await (const { block } of ledgerBlocks(path, offset)) {
      return block;
    }
  } catch (error) {
    if (!(error instanceof BlockError) || error.code === 'unreadable') {
      throw error;
    }
  }
  return null;
}

/** Cuts the chunks of a reader into pieces of any length. */
class ByteSource {
  readonly #reader: ContentReader;
  /** Usually a part of the reader's buffer, which its next read overwrites. */
  #held: Buffer = Buffer.alloc(0);

  constructor(reader: ContentReader) {
    this.#reader = reader;
  }

  /** Returns the next bytes without consuming them, fewer at the end of the file. They are valid until the next call. */
  async peek(length: number): Promise<Buffer> {
    while (this.#held.length < length) {
      this.#held = Buffer.from(this.#held);
      const chunk = await this.#reader.read();
      if (chunk === null) {
        break;
      }
      this.#held = Buffer.concat([this.#held, chunk]);
    }
    return this.#held.subarray(0, length);
  }

  /** Returns a copy, so that a block that is kept does not keep a whole chunk in memory; null if the file ends earlier. */
  async take(length: number): Promise<Uint8Array | null> {
    const bytes = Buffer.allocUnsafeSlow(length);
    for (let size = 0; ; ) {
      const copied = this.#held.copy(bytes, size);
      this.#held = this.#held.subarray(copied);
      size += copied;
      if (size === length) {
        return new Uint8Array(bytes.buffer, bytes.byteOffset, length);
      }
      const chunk = await this.#reader.read();
      if (chunk === null) {
        return null;
      }
      this.#held = chunk;
    }
  }
}
