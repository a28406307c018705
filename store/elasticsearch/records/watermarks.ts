import { LRUCache } from 'lru-cache';
import { getOrMake } from '#base/getOrMake.ts';
import type { TraceRecord } from '#trace/record/record.ts';
import { normalId } from '../../core/normalId.ts';
import { LATEST_TIME } from '#base/timestamps.ts';
import type { Cluster, Put } from '../database/cluster.ts';
import type { StateDocument } from '../database/documents.ts';
import { blockId, stateId } from '../database/indices.ts';
import { kindOf } from '../../core/recordKind.ts';
import { BatchWatermarks } from '../../core/watermarks.ts';

/**
 * Returns a cache of the versions that this process has written, by document ID, so that it does not send them again. The entries expire,
 * because somebody may delete the index.
 */
export const writtenWatermarks = (): LRUCache<string, number> => new LRUCache({ max: 2000, ttl: 60_000 });

/**
 * Collects the watermarks of some records, and stores them. Watermarks are values that only grow: the peer heights (the highest block that
 * each peer has committed) and the stream ranges (the first and last time of each node's log). This class also creates the documents of
 * new channels and blocks.
 *
 * Any number of processes can write the same data any number of times, because Elasticsearch keeps only the highest version of a document.
 */
export class Watermarks {
  readonly #channels = new Set<string>();
  readonly #blocks = new Map<string, Set<number>>();
  readonly #batch = new BatchWatermarks<string>();

  add(record: TraceRecord): void {
    const { ftl } = record;
    this.#batch.stream(record);
    const kind = kindOf(record);
    if (kind === 'loose' || ftl.channel === undefined || ftl.channel === '') {
      return;
    }
    const channel = normalId(ftl.channel);
    this.#channels.add(channel);
    if (ftl.block === undefined || (kind !== 'block' && kind !== 'full')) {
      return;
    }
    const block = ftl.block.number;
    const blocks = getOrMake(this.#blocks, channel, () => new Set());
    blocks.add(block);
    if (ftl.point === 'gossip.commit') {
      this.#batch.commit(record, channel, block);
    }
  }

  /** Leaves out the document of a block, because the caller writes it. */
  omitBlock(channel: string, number: number): void {
    this.#blocks.get(channel)?.delete(number);
  }

  /** Returns whether there was anything to write. */
  async write(cluster: Cluster, written?: LRUCache<string, number>): Promise<boolean> {
    const { blocks, state } = cluster.names;
    const puts: Put[] = [];
    const versions = new Map<string, number>();
    const put = (document: StateDocument, key: readonly string[], version?: number) => {
      const id = stateId(document.kind, ...key);
      if ((written?.get(id) ?? -1) >= (version ?? 0)) {
        return;
      }
      versions.set(id, version ?? 0);
      puts.push({ index: state, id, document, version: version ?? 'first' });
    };
    for (const channel of this.#channels) {
      put({ kind: 'channel', channel }, [channel]);
    }
    for (const [channel, numbers] of this.#blocks) {
      for (const number of numbers) {
        const document = { channel, number, revision: 0 };
        puts.push({ index: blocks, id: blockId(channel, number), document, version: 'first' });
      }
    }
    for (const { channel, node, block } of this.#batch.heights) {
      put({ kind: 'height', channel, node, block }, [channel, node], block + 1);
    }
    for (const { name: node, type, first, last } of this.#batch.streams) {
      put({ kind: 'first', node, time: first }, [node], LATEST_TIME + 1 - first);
      put({ kind: 'last', node, time: last }, [node], last + 1);
      if (type !== null) {
        put({ kind: 'type', node, type }, [node, type]);
      }
    }
    await cluster.put(puts);
    versions.forEach((version, id) => written?.set(id, version));
    return puts.length > 0;
  }
}
