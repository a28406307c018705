import { hash } from 'node:crypto';
import { catching } from '#base/tryOr.ts';

/** What a BFT consenter states with its commit signature. Hashes are lower-case hex. */
export interface CommitMessage {
  readonly consenter: number;
  readonly view: number;
  readonly number: number;
  readonly previousHash: string;
  readonly dataHash: string;
  readonly blockHash: string;
  /** Length of the `OrdererBlockMetadata` at the start of the message, and of the block header at its end. */
  readonly metadataBytes: number;
  readonly headerBytes: number;
}

const [VARINT_1, BYTES_1, BYTES_2] = [0x08, 0x0a, 0x12];
const [DER_SEQUENCE, DER_INTEGER, DER_OCTETS] = [0x30, 0x02, 0x04];
const HASH_BYTES = 32;

/**
 * Null unless the bytes have exactly the layout that Fabric's orderers sign. The signature covers three messages without delimiters. A
 * lenient parser would let an attacker move the boundaries between them, and present honest signatures from two views as signatures from
 * the same view.
 */
export function parseCommitMessage(message: Buffer): CommitMessage | null {
  return catching(RangeError, () => readMessage(message), null);
}

function readMessage(message: Buffer): CommitMessage | null {
  const reader = new Reader(message);
  reader.field(BYTES_1);
  const view = viewOf(new Reader(reader.field(BYTES_2)));
  const metadataBytes = reader.offset;
  reader.expect(VARINT_1);
  const consenter = reader.varint();
  reader.field(BYTES_2);
  const header = message.subarray(reader.offset);
  // The protobuf reader can read this DER sequence, because both formats encode lengths below 128 bytes in the same way.
  const fields = new Reader(reader.field(DER_SEQUENCE));
  const number = fields.field(DER_INTEGER);
  const [previous, data] = [fields.field(DER_OCTETS), fields.field(DER_OCTETS)];
  if (!reader.isAtEnd || !fields.isAtEnd || previous.length !== HASH_BYTES || data.length !== HASH_BYTES) {
    return null;
  }
  return {
    consenter,
    view,
    number: number.readUIntBE(0, number.length),
    previousHash: previous.toString('hex'),
    dataHash: data.toString('hex'),
    blockHash: hash('sha256', header),
    metadataBytes,
    headerBytes: header.length,
  };
}

/** Reads the first field of SmartBFT's `ViewMetadata`, which is absent in view 0. An orderer would let a later occurrence override it. */
function viewOf(metadata: Reader): number {
  let view = 0;
  while (!metadata.isAtEnd) {
    const isFirst = metadata.offset === 0;
    const tag = metadata.varint();
    const [field, type] = [Math.floor(tag / 8), tag % 8];
    if (tag === VARINT_1 && isFirst) {
      view = metadata.varint();
    } else if (field > 1 && type === 0) {
      metadata.varint();
    } else if (field > 1 && type === 2) {
      metadata.bytes();
    } else {
      throw new RangeError('unexpected field');
    }
  }
  return view;
}

/** Throws a RangeError at anything unexpected. */
class Reader {
  readonly #bytes: Buffer;
  offset = 0;

  constructor(bytes: Buffer) {
    this.#bytes = bytes;
  }

  get isAtEnd(): boolean {
    return this.offset === this.#bytes.length;
  }

  expect(tag: number): void {
    if (this.#bytes.readUInt8(this.offset++) !== tag) {
      throw new RangeError('unexpected tag');
    }
  }

  varint(): number {
    for (let value = 0, factor = 1; Number.isSafeInteger(factor); factor *= 128) {
      const byte = this.#bytes.readUInt8(this.offset++);
      value += (byte & 0x7f) * factor;
      if (byte < 0x80 && Number.isSafeInteger(value)) {
        return value;
      }
    }
    throw new RangeError('number too large');
  }

  bytes(): Buffer {
    const length = this.varint();
    if (length > this.#bytes.length - this.offset) {
      throw new RangeError('truncated');
    }
    this.offset += length;
    return this.#bytes.subarray(this.offset - length, this.offset);
  }

  field(tag: number): Buffer {
    this.expect(tag);
    return this.bytes();
  }
}
