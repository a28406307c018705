const MIN_CHUNK = 64;
const MAX_CHUNK = 8192;
const BYTES_PER_VALUE = 12;
const BYTES_PER_GROUP = 60;

interface Chunk {
  readonly groups: Uint32Array;
  readonly values: Float64Array;
  length: number;
}

const EMPTY_CHUNK = newChunk(0);

/**
 * Collects numbers by key, in shared chunks. A large network has thousands of keys in each slice. With a growing array for each key, copying
 * the arrays and collecting their garbage would take longer than computing the percentiles.
 */
export class GroupedValues {
  readonly #groups = new Map<string, number>();
  /** The number of values in each group. */
  readonly #sizes: number[] = [];
  #last = EMPTY_CHUNK;
  readonly #chunks: Chunk[] = [];

  /** Returns the values of all collections by key. The result shares no memory with the collections. */
  static merge(all: readonly GroupedValues[]): Map<string, Float64Array> {
    const merged = new GroupedValues();
    const groups = all.map((one) => merged.#addSizes(one));
    const values = new Float64Array(merged.#sizes.reduce((sum, size) => sum + size, 0));
    const next = new Uint32Array(merged.#sizes.length);
    const byKey = new Map<string, Float64Array>();
    let end = 0;
    merged.#groups.forEach((group, key) => {
      next[group] = end;
      byKey.set(key, values.subarray(end, (end += merged.#sizes[group]!)));
    });
    all.forEach((one, n) => one.#chunks.forEach((chunk) => scatter(chunk, groups[n]!, next, values)));
    return byKey;
  }

  /** Returns the number of a key's group, which `add` expects. */
  groupOf(key: string): number {
    let group = this.#groups.get(key);
    if (group === undefined) {
      this.#groups.set(key, (group = this.#sizes.push(0) - 1));
    }
    return group;
  }

  add(group: number, value: number): void {
    let chunk = this.#last;
    if (chunk.length === chunk.values.length) {
      chunk = this.#last = newChunk(Math.min(Math.max(MIN_CHUNK, 2 * chunk.length), MAX_CHUNK));
      this.#chunks.push(chunk);
    }
    chunk.groups[chunk.length] = group;
    chunk.values[chunk.length++] = value;
    this.#sizes[group]!++;
  }

  /** The estimated size in memory. */
  get bytes(): number {
    const capacity = this.#chunks.reduce((sum, { values }) => sum + values.length, 0);
    return BYTES_PER_VALUE * capacity + BYTES_PER_GROUP * this.#groups.size;
  }

  /** Adds the group sizes of another collection. Returns this collection's group number for each of the other's groups. */
  #addSizes(other: GroupedValues): Uint32Array {
    const own = new Uint32Array(other.#sizes.length);
    other.#groups.forEach((group, key) => {
      own[group] = this.groupOf(key);
      this.#sizes[own[group]]! += other.#sizes[group]!;
    });
    return own;
  }
}

function newChunk(size: number): Chunk {
  return { groups: new Uint32Array(size), values: new Float64Array(size), length: 0 };
}

/** Writes each value to the next position of its merged group. */
function scatter({ groups, values, length }: Chunk, merged: Uint32Array, next: Uint32Array, into: Float64Array): void {
  for (let n = 0; n < length; n++) {
    into[next[merged[groups[n]!]!]!++] = values[n]!;
  }
}
