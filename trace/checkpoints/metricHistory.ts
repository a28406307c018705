import { crc32, deflateSync, inflateSync } from 'node:zlib';
import { CHUNK_MS, isFabricNode, KEPT_MS, type MetricChunk } from '../metrics/metricChunk.ts';
import type { WholeReader } from '../reader.ts';

export const METRIC_PREFIX = 'metrics:';
/** Lists the stored chunks, so that a reader loads only the chunks that have changed. */
const METRIC_INDEX = `${METRIC_PREFIX}index`;
/** Checkpoints cannot be deleted, so their names form a ring, which bounds the storage. */
const keyOf = (from: number) => `${METRIC_PREFIX}${(from % KEPT_MS) / CHUNK_MS}:`;

type Store = Pick<WholeReader, 'checkpoints'>;
type IndexEntry = Readonly<Record<'from' | 'nodes' | 'checksum', number>>;

/** A chunk stays compressed in memory, because only the chunks around incidents are needed. */
export interface StoredChunk extends IndexEntry {
  readonly packed: string;
}

const read = async (store: Store, key: string) => (await store.checkpoints(key)).get(key) ?? '';
const readIndex = async (store: Store) => JSON.parse((await read(store, METRIC_INDEX)) || '[]') as IndexEntry[];

export const unpack = (packed: string): MetricChunk =>
  packed === '' ? {} : (JSON.parse(inflateSync(Buffer.from(packed, 'base64')).toString()) as MetricChunk);

/** Returns the checkpoints that add these chunks to the stored ones. Samples of programs other than Fabric are left out. */
export async function withMetrics(
  store: Store,
  chunks: ReadonlyMap<number, MetricChunk>,
): Promise<Map<string, string>> {
  const index = new Map((await readIndex(store)).map((entry) => [keyOf(entry.from), entry]));
  const changed = new Map<string, string>();
  for (const [from, added] of chunks) {
    const key = keyOf(from);
    const chunk = index.get(key)?.from === from ? unpack(await read(store, key)) : {};
    for (const [target, columns] of Object.entries(added).filter(([, one]) => isFabricNode(one))) {
      const known = (chunk[target] ??= {});
      for (const [series, values] of Object.entries(columns)) {
        // The new column has holes, so it replaces only the steps that it has.
        known[series] = Object.assign(known[series] ?? [], values);
      }
    }
    const packed = deflateSync(JSON.stringify(chunk), { level: 1 }).toString('base64');
    changed.set(key, packed);
    index.set(key, { from, nodes: Object.keys(chunk).length, checksum: crc32(packed) });
  }
  return changed.set(METRIC_INDEX, JSON.stringify([...index.values()].toSorted((a, b) => a.from - b.from)));
}

/** Reads the chunks, oldest first. Unchanged chunks stay the same objects, and so does an unchanged list. */
export async function readMetrics(store: Store, known: readonly StoredChunk[] = []): Promise<readonly StoredChunk[]> {
  const chunks: StoredChunk[] = [];
  for (const entry of await readIndex(store)) {
    const same = known.find(({ from, checksum }) => from === entry.from && checksum === entry.checksum);
    const packed = same?.packed ?? (await read(store, keyOf(entry.from)));
    // With its own checksum, a chunk that was being written is read again next time.
    chunks.push(same ?? { ...entry, packed, checksum: crc32(packed) });
  }
  return chunks.length === known.length && chunks.every((one, n) => one === known[n]) ? known : chunks;
}

export const chunksIn = (chunks: readonly StoredChunk[], from: number, to: number): StoredChunk[] =>
  chunks.filter((chunk) => chunk.from <= to && chunk.from + CHUNK_MS > from);

/** The checkpoints that delete the chunks that begin before a time. */
export async function withoutMetricsBefore(store: Store, before: number): Promise<(readonly [string, string])[]> {
  const { old, kept = [] } = Object.groupBy(await readIndex(store), ({ from }) => (from < before ? 'old' : 'kept'));
  return old ? [[METRIC_INDEX, JSON.stringify(kept)], ...old.map(({ from }) => [keyOf(from), ''] as const)] : [];
}
