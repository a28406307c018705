import type { BlockResult } from '../sources/blocksOfFile.ts';
import { isSame } from './blockRows.ts';
import { originOfFile } from './fileCopies.ts';
import type { Verification } from './verification.ts';

const DAMAGE: ReadonlySet<string> = new Set([
  'undecodable',
  'torn_block',
  'torn_gzip',
  'not_a_block',
  'too_large',
  'data_hash_mismatch',
  'no_channel',
]);

/** Hands the blocks of files to the verification, and tells it where a file is damaged. */
export class FileFeed {
  readonly #verification: Verification | undefined;
  /** The last block of each folder. */
  readonly #last = new Map<
    string,
    {
      readonly name: string;
      readonly channel: string;
      readonly number: number;
      readonly offset: number;
      readonly hash: Uint8Array;
    }
  >();

  constructor(verification: Verification | undefined) {
    this.#verification = verification;
  }

  /**
   * @param name of the file, as users know it
   * @param isFollowed the file belongs to a ledger that the verification can read again
   */
  async add(name: string, result: BlockResult, isFollowed = false): Promise<void> {
    const { block, place, isRestored } = result;
    const code = 'failure' in result ? result.failure.code : '';
    const origin = originOfFile(name);
    const last = this.#last.get(origin.copy);
    const before = place !== undefined && last?.name === name && last.offset < place.offset ? last : undefined;
    // A block whose transactions are destroyed shows its channel only by its link.
    const linked =
      block !== undefined && last !== undefined && isSame(last.hash, block.previousHash) ? last : undefined;
    const channel = (code === '' ? block?.channel : (before?.channel ?? block?.channel ?? linked?.channel)) ?? null;
    if (code === 'fabric_x' || this.#verification === undefined) {
      return;
    }
    if (block === undefined || channel === null) {
      if (last !== undefined && DAMAGE.has(code)) {
        await this.#verification.take({ ...origin, channel: last.channel, after: last.number, reason: 'unreadable' });
      }
      return;
    }
    if (before?.channel === channel && block.number > 0 && block.number <= before.number) {
      await this.#verification.take({ ...origin, channel, after: block.number - 1, reason: 'order' });
    }
    this.#last.set(origin.copy, { name, channel, number: block.number, offset: place?.offset ?? 0, hash: block.hash });
    const delivered = { ...origin, channel, block, taking: isRestored === true ? 'restored' : 'collected' } as const;
    return isFollowed ? this.#verification.offer(delivered) : this.#verification.take(delivered);
  }
}
