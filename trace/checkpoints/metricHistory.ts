import { crc32, deflateSync, inflateSync } from 'node:zlib';
import { addToStep, CHUNK_MS, isFabricNode, MAX_CHUNKS, type MetricChunk, surplusOf } from '../metrics/metricChunk.ts';
import type { WholeReader } from '../reader.ts';

export const METRIC_PREFIX = 'metrics:';
/** Lists the stored chunks, so that a reader loads only the chunks that have changed. */
const METRIC_INDEX = `${METRIC_PREFIX}index`;

type Store = Pick<WholeReader, 'checkpoints'>;

interface IndexEntry {
  readonly from: number;
  readonly nodes: number;
  readonly checksum: number;
  /** Set only if another chunk had the usual slot. */
  readonly slot?: number;
}

/** Checkpoints cannot be deleted, so the chunks share a fixed number of slots, which bounds the storage. Consecutive chunks form a ring. */
const usualSlot = (from: number): number => (from / CHUNK_MS) % MAX_CHUNKS;
const slotOf = ({ from, slot }: IndexEntry): number => slot ?? usualSlot(from);
const keyOf = (slot: number): string => `${METRIC_PREFIX}${slot}:`;

/** The result of adding chunks to the stored ones. The numbers are start times of chunks. */
export interface MetricChange {
  /** The checkpoints to write. */
  readonly checkpoints: Map<string, string>;
  /** The added chunks that are left out, because the store is full of later ones. */
  readonly refused: readonly number[];
  /** The stored chunks that make room for later ones. */
  readonly evicted: readonly number[];
}

/** A chunk stays compressed in memory, because only the chunks around incidents are needed. */
export interface StoredChunk extends IndexEntry {
  readonly packed: string;
}

const read = async (store: Store, key: string) => (await store.checkpoints(key)).get(key) ?? '';
const readIndex = async (store: Store) => JSON.parse((await read(store, METRIC_INDEX)) || '[]') as IndexEntry[];

export const unpack = (packed: string): MetricChunk =>
  packed === '' ? {} : (JSON.parse(inflateSync(Buffer.from(packed, 'base64')).toString()) as MetricChunk);

/**
 * Adds chunks to the stored ones. The result does not depend on the order in which chunks are added, or on how they overlap. Samples of
 * programs other than Fabric are left out.
 */
export async function withMetrics(store: Store, chunks: ReadonlyMap<number, MetricChunk>): Promise<MetricChange> {
  const index = new Map((await readIndex(store)).map((entry) => [entry.from, entry]));
  const added = [...chunks].filter(([, chunk]) => Object.values(chunk).some(isFabricNode));
  const surplus = surplusOf([...index.keys(), ...added.map(([from]) => from)]);
  const evicted = surplus.filter((from) => index.has(from));
  const checkpoints = new Map<string, string>();
  for (const from of evicted) {
    checkpoints.set(keyOf(slotOf(index.get(from)!)), '');
    index.delete(from);
  }
  for (const [from, samples] of added.filter(([start]) => !surplus.includes(start))) {
    const known = index.get(from);
    const slot = known === undefined ? freeSlot(from, index.values()) : slotOf(known);
    const chunk = merged(known === undefined ? {} : unpack(await read(store, keyOf(slot))), samples);
    const packed = deflateSync(JSON.stringify(chunk), { level: 1 }).toString('base64');
    checkpoints.set(keyOf(slot), packed);
    const entry = { from, nodes: Object.keys(chunk).length, checksum: crc32(packed) };
    index.set(from, slot === usualSlot(from) ? entry : { ...entry, slot });
  }
  checkpoints.set(METRIC_INDEX, JSON.stringify([...index.values()].toSorted((a, b) => a.from - b.from)));
  return { checkpoints, refused: surplus.filter((from) => added.some(([start]) => start === from)), evicted };
}

function freeSlot(from: number, entries: Iterable<IndexEntry>): number {
  const taken = new Set(Array.from(entries, slotOf));
  let slot = usualSlot(from);
  while (taken.has(slot)) {
    slot = (slot + 1) % MAX_CHUNKS;
  }
  return slot;
}

/** Changes `stored`. Nodes and series are sorted, because their order decides between clues that match equally well. */
function merged(stored: MetricChunk, added: MetricChunk): MetricChunk {
  for (const [target, columns] of Object.entries(added).filter(([, one]) => isFabricNode(one))) {
    const known = stored[target] ?? {};
    for (const [series, values] of Object.entries(columns)) {
      const column = (known[series] ??= []);
      values.forEach((value, step) => value !== null && addToStep(column, step, value));
    }
    stored[target] = sortedByKey(known);
  }
  return sortedByKey(stored);
}

const sortedByKey = <T>(object: Record<string, T>): Record<string, T> =>
  Object.fromEntries(Object.entries(object).toSorted(([a], [b]) => (a < b ? -1 : 1)));

/** Reads the chunks, oldest first. Unchanged chunks stay the same objects, and so does an unchanged list. */
export async function readMetrics(store: Store, known: readonly StoredChunk[] = []): Promise<readonly StoredChunk[]> {
  const chunks: StoredChunk[] = [];
  for (const entry of await readIndex(store)) {
    const same = known.find(({ from, checksum }) => from === entry.from && checksum === entry.checksum);
    const packed = same?.packed ?? (await read(store, keyOf(slotOf(entry))));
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
  return old ? [[METRIC_INDEX, JSON.stringify(kept)], ...old.map((entry) => [keyOf(slotOf(entry)), ''] as const)] : [];
}
