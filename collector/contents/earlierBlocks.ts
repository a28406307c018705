import { stat } from 'node:fs/promises';
import { resolve } from 'node:path';
import { hex } from '#base/bytes.ts';
import type { ContentsMark } from '#trace/checkpoints/contentsMarks.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { recordsOrNone } from '../blocks/blockError.ts';
import { blockFileKind } from '../blocks/blockFile.ts';
import type { BlockSource } from '../blocks/blockSource.ts';
import { BlockConnection } from '../deliver/blockConnection.ts';
import { deliverKey, parseCheckpoint } from '../deliver/deliverSource.ts';
import { alternativesOf, type DeliverTarget } from '../deliver/targets.ts';
import { BLOCK_KEY_PREFIX } from '../sources/blockFiles.ts';
import { byBlockNumber } from '../sources/blockOrder.ts';
import { blocksOfFile } from '../sources/blocksOfFile.ts';
import { listFiles } from '../sources/listFiles.ts';

export type Progress = Omit<ContentsMark, 'settings' | 'began'>;

/** The blocks that one source delivered before this run. */
export interface EarlierBlocks {
  readonly key: string;
  /** The amount that the source has delivered, in its own unit; 0 if it has delivered nothing. */
  total(): Promise<number>;
  /** Reads from `from` to the end, or throws. The progress of the last step is complete. */
  read(from: Progress, blocks: BlockSource, signal: AbortSignal): AsyncGenerator<Step, void>;
}

interface Step {
  readonly records: readonly StoredRecord[];
  readonly progress: Progress;
}

const BLOCK_TIMEOUT_MS = 60_000;

export function earlierOfChannel(
  target: DeliverTarget,
  channel: string,
  checkpoints: ReadonlyMap<string, string>,
): EarlierBlocks {
  const key = deliverKey(target, channel);
  const last = parseCheckpoint(checkpoints.get(key));
  const nodes = alternativesOf(target);
  let attempts = 0;
  return {
    key,
    total: async () => (last === null ? 0 : Math.max(0, last.block + 1 - target.from)),
    async *read({ read, total }, blocks, signal) {
      const node = nodes[attempts++ % nodes.length] ?? target;
      using connection = new BlockConnection(node);
      const range = (from: number, to: number, headersOnly: boolean) =>
        connection.range({ channel, from, to, headersOnly, signal }, BLOCK_TIMEOUT_MS);
      const [known] = last === null ? [] : await Array.fromAsync(range(last.block, last.block, true));
      if (known === undefined || hex(known.hash) !== last?.hash) {
        throw new Error(`${node.address} does not have the blocks of channel ${channel} that were read earlier`);
      }
      let next = target.from + read;
      for await (const block of range(next, target.from + total - 1, false)) {
        next = block.number + 1;
        yield {
          records: await recordsOrNone(blocks.read(block, channel)),
          progress: { read: next - target.from, total },
        };
      }
      if (next < target.from + total) {
        throw new Error(`${node.address} does not have block ${next} of channel ${channel}`);
      }
    },
  };
}

/** Files that have been deleted since cannot be read again. */
export function earlierOfFiles(pattern: string, checkpoints: ReadonlyMap<string, string>): EarlierBlocks {
  const list = async () => {
    const files: { readonly path: string; readonly size: number }[] = [];
    for (const path of (await listFiles([pattern], { recursive: true })).toSorted(byBlockNumber)) {
      if (checkpoints.has(BLOCK_KEY_PREFIX + path)) {
        files.push({ path, size: (await stat(path).catch(() => null))?.size ?? 0 });
      }
    }
    return files;
  };
  return {
    key: BLOCK_KEY_PREFIX + resolve(pattern),
    total: async () => (await list()).reduce((sum, { size }) => sum + size, 0),
    async *read({ total, file = '', offset = 0 }, blocks) {
      let before = 0;
      for (const { path, size } of await list()) {
        const kind = size === 0 || byBlockNumber(path, file) < 0 ? null : await blockFileKind(path);
        for await (const result of kind === null ? [] : blocksOfFile(path, kind, blocks, path === file ? offset : 0)) {
          if ('records' in result) {
            // Cap the progress at the listed file size, because a ledger file may be compressed or may have grown since.
            const { offset: at = size, consumed = size } = result.place ?? {};
            const read = Math.min(total - 1, before + Math.min(size, at, consumed));
            yield { records: result.records, progress: { read, total, file: path, offset: result.place?.offset ?? 0 } };
          } else if (result.failure.code === 'unreadable') {
            throw new Error(`${path}: ${result.failure.reason}`);
          }
        }
        before += size;
      }
      yield { records: [], progress: { read: total, total } };
    },
  };
}
