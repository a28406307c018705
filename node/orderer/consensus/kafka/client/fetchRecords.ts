import { BATCH_HEAD, crc32c, createAPI, fetchV15, IS_CONTROL, Reader, type RecordsBatch } from '@platformatic/kafka';
import { type Fetched, PartitionError, type PartitionRecord } from '../partition.ts';
import type { Leader } from './topicLocator.ts';

/** The size limit of a fetch. A broker still returns a larger batch if it is the first. */
const MAX_BYTES = 4 * 1024 * 1024;
const READ_UNCOMMITTED = 0;
const NO_SESSION = [0, -1] as const;
/** Where the size of the records is in a response with one partition and no list of aborted transactions. */
const RECORDS_AT = 63;
/** Where the part of a batch starts that its checksum covers. */
const CHECKED_FROM = 21;
const NOTHING = new Uint8Array(0);

/** The library's request, but the response keeps its bytes, because the library does not verify checksums. */
const FETCH = createAPI<fetchV15.FetchRequest, fetchV15.FetchResponse & { readonly bytes: Buffer }>(
  fetchV15.api.key,
  fetchV15.api.version,
  fetchV15.createRequest,
  (correlationId, key, version, reader) => {
    const bytes = reader.buffer.buffer;
    return { ...fetchV15.parseResponse(correlationId, key, version, Reader.from(bytes)), bytes };
  },
);

/**
 * Reads committed records. The request names the topic by its ID and the leader by its epoch, so it fails after a change of either.
 * @throws PartitionError
 */
export async function fetchRecords(leader: Leader, topic: string, offset: number, waitMs: number): Promise<Fetched> {
  const partition = {
    partition: 0,
    currentLeaderEpoch: leader.leaderEpoch,
    fetchOffset: BigInt(offset),
    lastFetchedEpoch: -1,
    partitionMaxBytes: MAX_BYTES,
  };
  const topics = [{ topicId: leader.uuid, partitions: [partition] }];
  const { connection } = leader;
  const deadline = performance.now() + connection.maxThrottleMs;
  // A throttled response has no partitions. If a batch is too large for the quota, the broker only ever sends such responses.
  do {
    const { responses, bytes, throttleTimeMs } = await connection.call((one) =>
      FETCH.async(one, waitMs, 1, MAX_BYTES, READ_UNCOMMITTED, ...NO_SESSION, topics, [], ''),
    );
    const fetched = responses[0]?.partitions[0];
    if (fetched !== undefined) {
      const records = verifiedRecords(leader, topic, fetched.records ?? [], bytes);
      // Drop the records before the offset, because the first batch may start earlier.
      return { records: records.filter((record) => record.offset >= offset), endOffset: Number(fetched.highWatermark) };
    }
    if (throttleTimeMs <= 0) {
      throw new PartitionError(
        'unreachable',
        `Kafka broker ${leader.leader}, topic ${topic}: its response lacks the partition. Check the broker's log`,
      );
    }
  } while (performance.now() < deadline);
  throw connection.quotaExceeded();
}

function verifiedRecords(
  leader: Leader,
  topic: string,
  batches: readonly RecordsBatch[],
  bytes: Buffer,
): PartitionRecord[] {
  const damaged = batches.length === 0 ? undefined : firstDamaged(batches, bytes);
  if (damaged !== undefined) {
    throw new PartitionError(
      'unsafe_topic',
      `Kafka broker ${leader.leader}, topic ${topic}: the records from offset ${damaged.firstOffset} have a wrong checksum. Check the broker's disk, and make another replica the leader`,
    );
  }
  return batches.flatMap(recordsOf);
}

/** Brokers do not verify what they read from their disks. Orderers that read different bytes would cut different blocks. */
function firstDamaged(batches: readonly RecordsBatch[], response: Buffer): RecordsBatch | undefined {
  const reader = Reader.from(response).skip(RECORDS_AT);
  reader.readUnsignedVarInt();
  let end = reader.position;
  return batches.find(({ length, crc }) => {
    const start = end;
    end += BATCH_HEAD + length;
    return crc32c(response.subarray(start + CHECKED_FROM, end)) !== crc;
  });
}

/** Markers of another client's transactions become empty records, so that the reader gets past their offsets. */
function recordsOf({ firstOffset, attributes, records, crc }: RecordsBatch): PartitionRecord[] {
  const first = Number(firstOffset);
  const isMarker = (attributes & IS_CONTROL) !== 0;
  return records.map(({ offsetDelta, value }) => ({
    offset: first + offsetDelta,
    value: isMarker ? NOTHING : (value ?? NOTHING),
    // The checksum identifies the write, because it covers the producer's ID, its sequence number and the time.
    writeTag: crc,
  }));
}
