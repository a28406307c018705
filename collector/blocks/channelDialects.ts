import { LRUCache } from 'lru-cache';
import { type Dialect, dialectOf, likelyDialectOf } from '#fabric/protos/blockDialect.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { holdsConfigurations, isConfiguration } from './blockContent.ts';
import { BlockError } from './blockError.ts';
import { fabricXError, isFabricX } from './fabricX.ts';

const MAX_CHANNELS = 10_000;

/** Checks data hashes. A Fabric channel keeps its dialect, so a forged block cannot evade its signature check by switching dialect. */
export class ChannelDialects {
  readonly #known = new LRUCache<string, Dialect>({ max: MAX_CHANNELS });

  /**
   * @param isRestored the block comes from JSON, from which the bytes of a configuration cannot be restored
   * @returns the dialect to read the block in
   * @throws BlockError `data_hash_mismatch`, `fabric_x`
   */
  check(block: BlockView, channel: string, isRestored = false): Dialect {
    const known = this.#known.get(channel);
    const mayBeFabricX = known === undefined || known === 'fabric_x';
    if (mayBeFabricX && isFabricX(block, known === 'fabric_x')) {
      this.#known.set(channel, 'fabric_x');
      throw fabricXError(block);
    }
    const established = mayBeFabricX ? undefined : known;
    const isExcused = isRestored && holdsConfigurations(block);
    const dialect = dialectOf(block) ?? (isExcused ? (established ?? likelyDialectOf(block)) : null);
    const mismatch = `block ${block.number}: the data hash in the header does not match`;
    if (dialect === null) {
      throw new BlockError('data_hash_mismatch', mismatch);
    }
    // A block in Fabric's own format is always accepted. Otherwise one forged block that arrives first would hide all real blocks.
    if (dialect !== 'fabric' && dialect !== (established ?? dialect)) {
      throw new BlockError(
        'data_hash_mismatch',
        `${mismatch}. It is computed ${dialect === 'sm3' ? 'with SM3' : 'as in Fabric-X'}, unlike in other blocks of the channel. Either a block was changed, or they belong to two networks, which need separate stores`,
      );
    }
    if (established === undefined || (dialect !== established && block.envelopes.some(isConfiguration))) {
      this.#known.set(channel, dialect);
    }
    return dialect;
  }
}
