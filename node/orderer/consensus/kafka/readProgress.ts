import type { Fetched, Partition, PartitionRecord, PartitionState } from './partition.ts';

/** Limits the records that are kept between sessions. Further records are fetched again after a failure. */
const MAX_BYTES = 64 * 1024 * 1024;
/** The memory that a record takes in addition to its value. */
const RECORD_BYTES = 256;
const sizeOf = ({ value }: PartitionRecord): number => value.length + RECORD_BYTES;

/**
 * What sessions have done since the ledger's last block. If each session started over, none would reach the next block while Kafka keeps
 * failing. This does not affect the blocks, because a new cutter reads the same records from here as it would from the topic.
 */
export class ReadProgress {
  /** Stale messages up to this offset are posted again, or dropped. */
  lastRepostedOffset = -1;
  /** When the first message of this block was read. */
  #batch: { readonly blockNumber: number; readonly startedAt: number } | null = null;
  #topicId = '';
  /** Consecutive records, without gaps. */
  readonly #records: PartitionRecord[] = [];
  #bytes = 0;

  /** The first fetch of a session. It returns the kept records too, if the topic still has the last of them. @throws PartitionError */
  async resume(partition: Partition, topic: PartitionState, offset: number): Promise<Fetched> {
    this.releaseBefore(offset);
    const last =
      this.#topicId === topic.topicId && this.#records[0]?.offset === offset ? this.#records.at(-1) : undefined;
    if (last !== undefined && last.offset < topic.endOffset) {
      const { records, endOffset } = await partition.fetch(last.offset);
      const [again, ...further] = records;
      if (again?.offset === last.offset && again.writeTag === last.writeTag) {
        const all = [...this.#records, ...further];
        this.#keep(further);
        return { records: all, endOffset };
      }
    }
    this.clear();
    this.#topicId = topic.topicId;
    return this.fetch(partition, offset);
  }

  /** @throws PartitionError */
  async fetch(partition: Partition, offset: number): Promise<Fetched> {
    const fetched = await partition.fetch(offset);
    this.#keep(fetched.records);
    return fetched;
  }

  /** Milliseconds since the first call for this block. */
  batchAge(blockNumber: number, now: number): number {
    if (this.#batch?.blockNumber !== blockNumber) {
      this.#batch = { blockNumber, startedAt: now };
    }
    return Math.max(0, now - this.#batch.startedAt);
  }

  releaseBefore(offset: number): void {
    for (const record of this.#records.splice(0, offset - (this.#records[0]?.offset ?? offset))) {
      this.#bytes -= sizeOf(record);
    }
  }

  clear(): void {
    this.releaseBefore(Infinity);
    this.lastRepostedOffset = -1;
    this.#batch = null;
  }

  #keep(records: readonly PartitionRecord[]): void {
    for (const record of records) {
      const last = this.#records.at(-1);
      if (this.#bytes >= MAX_BYTES || (last !== undefined && record.offset !== last.offset + 1)) {
        return;
      }
      this.#records.push(record);
      this.#bytes += sizeOf(record);
    }
  }
}
