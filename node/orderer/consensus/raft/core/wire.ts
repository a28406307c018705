import { varintSize } from '#base/varint.ts';
import { bytesSize } from '#fabric/protos/blockEncoder.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { lengthTag, varintTag, WireScanner } from '#fabric/protos/wireScanner.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import {
  type ConfChange,
  type Entry,
  type HardState,
  type Message,
  type MessageType,
  NO_DATA,
  NO_NODE,
  type Snapshot,
} from './messages.ts';

/*
 * etcd's `raftpb`. It is proto2, and Go writes its numbers even if they are 0. The encoders write the same bytes as etcd's Raft 3.6. The
 * decoders return views into their input, and throw only `ProtoError`.
 */

/** The types that Fabric's orderers exchange. The others are local to a node, forward proposals, or serve reads. */
const MESSAGE_NUMBERS: Readonly<Record<MessageType, number>> = {
  append: 3,
  appendResponse: 4,
  vote: 5,
  voteResponse: 6,
  snapshot: 7,
  heartbeat: 8,
  heartbeatResponse: 9,
  transferLeader: 13,
  timeoutNow: 14,
  preVote: 17,
  preVoteResponse: 18,
};
const MESSAGE_TYPES = new Map(Object.entries(MESSAGE_NUMBERS).map(([type, number]) => [number, type as MessageType]));
const ENTRY_TYPES = ['normal', 'confChange'] as const;
const CHANGE_TYPES = ['add', 'remove'] as const;

/** Room for all tags, lengths and numbers of one message or entry, so that the writer never has to grow and copy. */
const MESSAGE_ROOM = 128;
const ENTRY_ROOM = 48;

function writeNumber(writer: WireWriter, field: number, value: number): void {
  writer.varint(varintTag(field)).varint(value);
}

function entrySize({ term, index, data }: Entry): number {
  return 4 + varintSize(term) + varintSize(index) + (data.length === 0 ? 0 : 1 + bytesSize(data));
}

function writeEntry(writer: WireWriter, { type, term, index, data }: Entry): WireWriter {
  writeNumber(writer, 1, ENTRY_TYPES.indexOf(type));
  writeNumber(writer, 2, term);
  writeNumber(writer, 3, index);
  return writer.bytes(4, data);
}

export function encodeEntry(entry: Entry): Uint8Array {
  return writeEntry(new WireWriter(ENTRY_ROOM + entry.data.length), entry).finish();
}

export function encodeHardState({ term, vote, commit }: HardState): Uint8Array {
  const writer = new WireWriter(ENTRY_ROOM);
  writeNumber(writer, 1, term);
  writeNumber(writer, 2, vote);
  writeNumber(writer, 3, commit);
  return writer.finish();
}

export function encodeConfChange({ type, nodeId }: ConfChange): Uint8Array {
  const writer = new WireWriter(ENTRY_ROOM);
  writeNumber(writer, 1, 0);
  writeNumber(writer, 2, CHANGE_TYPES.indexOf(type));
  writeNumber(writer, 3, nodeId);
  return writer.finish();
}

export function encodeSnapshot({ index, term, voters, data }: Snapshot): Uint8Array {
  return new WireWriter(MESSAGE_ROOM + voters.length * 10 + data.length)
    .bytes(1, data)
    .message(2, (metadata) => {
      metadata.message(1, (confState) => {
        for (const id of voters) {
          writeNumber(confState, 1, id);
        }
        writeNumber(confState, 5, 0);
      });
      writeNumber(metadata, 2, index);
      writeNumber(metadata, 3, term);
    })
    .finish();
}

export function encodeMessage(message: Message): Uint8Array {
  const snapshot = message.snapshot === null ? null : encodeSnapshot(message.snapshot);
  const entryBytes = message.entries.reduce((sum, { data }) => sum + ENTRY_ROOM + data.length, 0);
  const writer = new WireWriter(MESSAGE_ROOM + entryBytes + (snapshot?.length ?? 0) + message.context.length);
  writeNumber(writer, 1, MESSAGE_NUMBERS[message.type]);
  writeNumber(writer, 2, message.to);
  writeNumber(writer, 3, message.from);
  writeNumber(writer, 4, message.term);
  writeNumber(writer, 5, message.logTerm);
  writeNumber(writer, 6, message.index);
  for (const entry of message.entries) {
    // Write the length first, because `WireWriter.message` would move the data to make room for it.
    writer.varint(lengthTag(7)).varint(entrySize(entry));
    writeEntry(writer, entry);
  }
  writeNumber(writer, 8, message.commit);
  writer.element(9, snapshot);
  writeNumber(writer, 10, message.reject ? 1 : 0);
  writeNumber(writer, 11, message.rejectHint);
  writer.bytes(12, message.context);
  writeNumber(writer, 13, 0);
  return writer.finish();
}

/** The last value of each field up to number 15, and all values of one repeated field. */
class Fields {
  readonly repeated: Uint8Array[] = [];
  readonly #what: string;
  readonly #numbers: (number | undefined)[] = [];
  readonly #bytes: (Uint8Array | undefined)[] = [];

  constructor(input: Uint8Array, what: string, repeatedField = 0) {
    this.#what = what;
    const scanner = new WireScanner().start(input, what);
    for (let tag = scanner.next(); tag !== 0; tag = scanner.next()) {
      const field = tag >>> 3;
      if (field <= 15 && tag === varintTag(field)) {
        this.#numbers[field] = scanner.uint64();
      } else if (tag === lengthTag(repeatedField)) {
        this.repeated.push(scanner.bytes());
      } else if (field <= 15 && tag === lengthTag(field)) {
        this.#bytes[field] = scanner.bytes();
      } else {
        scanner.skip();
      }
    }
  }

  number(field: number): number {
    return exact(this.#numbers[field] ?? 0, this.#what, field);
  }

  bytes(field: number): Uint8Array {
    return this.#bytes[field] ?? NO_DATA;
  }

  type<T>(field: number, typeOf: (number: number) => T | undefined): T {
    const type = typeOf(this.number(field));
    if (type === undefined) {
      throw new ProtoError('wrong_type', this.#what, `type ${this.number(field)} is not used by Fabric's orderers`);
    }
    return type;
  }
}

function exact(value: number, what: string, field: number): number {
  if (!Number.isSafeInteger(value)) {
    throw new ProtoError('out_of_range', what, `field ${field} is 2^53 or more`);
  }
  return value;
}

export function decodeEntry(bytes: Uint8Array): Entry {
  const fields = new Fields(bytes, 'raftpb.Entry');
  const type = fields.type(1, (number) => ENTRY_TYPES[number]);
  return { term: fields.number(2), index: fields.number(3), type, data: fields.bytes(4) };
}

export function decodeHardState(bytes: Uint8Array): HardState {
  const fields = new Fields(bytes, 'raftpb.HardState');
  return { term: fields.number(1), vote: fields.number(2), commit: fields.number(3) };
}

export function decodeConfChange(bytes: Uint8Array): ConfChange {
  const fields = new Fields(bytes, 'raftpb.ConfChange');
  return { type: fields.type(2, (number) => CHANGE_TYPES[number]), nodeId: fields.number(3) };
}

export function decodeSnapshot(bytes: Uint8Array): Snapshot {
  const fields = new Fields(bytes, 'raftpb.Snapshot');
  const metadata = new Fields(fields.bytes(2), 'raftpb.SnapshotMetadata');
  const voters = decodeVoters(metadata.bytes(1));
  return { index: metadata.number(2), term: metadata.number(3), voters, data: fields.bytes(1) };
}

function decodeVoters(bytes: Uint8Array): readonly number[] {
  const what = 'raftpb.ConfState';
  const scanner = new WireScanner().start(bytes, what);
  const voters: number[] = [];
  for (let tag = scanner.next(); tag !== 0; tag = scanner.next()) {
    if (tag === varintTag(1)) {
      voters.push(exact(scanner.uint64(), what, 1));
    } else if (tag >>> 3 <= 4) {
      throw new ProtoError(
        'wrong_type',
        what,
        "Fabric's orderers use no learners, joint configurations or packed voters",
      );
    } else {
      scanner.skip();
    }
  }
  return voters;
}

/** Also refuses a message that no correct node sends and that would damage the log. */
export function decodeMessage(bytes: Uint8Array): Message {
  const what = 'raftpb.Message';
  const fields = new Fields(bytes, what, 7);
  const type = fields.type(1, (number) => MESSAGE_TYPES.get(number));
  const message: Message = {
    type,
    to: fields.number(2),
    from: fields.number(3),
    term: fields.number(4),
    logTerm: fields.number(5),
    index: fields.number(6),
    entries: fields.repeated.map(decodeEntry),
    commit: fields.number(8),
    // Raft 3.5 writes an empty snapshot into all other messages.
    snapshot: type === 'snapshot' ? decodeSnapshot(fields.bytes(9)) : null,
    reject: fields.number(10) !== 0,
    rejectHint: fields.number(11),
    context: fields.bytes(12),
  };
  const defect = defectOf(message);
  if (defect !== null) {
    throw new ProtoError('malformed', what, defect);
  }
  return message;
}

function defectOf({ from, term, logTerm, index, entries, snapshot }: Message): string | null {
  if (from === NO_NODE) {
    return 'the sender is missing';
  }
  if (snapshot !== null && (snapshot.index === 0 || snapshot.term > term)) {
    return `a snapshot at entry ${snapshot.index} of term ${snapshot.term} is impossible in term ${term}`;
  }
  let previous = { index, term: logTerm };
  for (const entry of entries) {
    if (entry.index !== previous.index + 1 || entry.term < previous.term || entry.term > term) {
      return `entry ${entry.index} of term ${entry.term} cannot follow entry ${previous.index} of term ${previous.term} in term ${term}`;
    }
    previous = entry;
  }
  return null;
}
