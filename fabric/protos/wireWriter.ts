import { varintSize, writeVarint } from '#base/varint.ts';

const LENGTH = 2;
/** Up to this length, copying characters here is faster than two calls into Node. The length also fits into one byte. */
const SHORT_TEXT = 64;

/**
 * Writes protobuf messages as Go's marshaller does: without default values, and with fields in the order of their numbers, which the
 * caller has to ensure. The encoding must match exactly, because endorsers sign these bytes and peers hash them.
 */
export class WireWriter {
  #buffer: Buffer;
  #length = 0;

  constructor(capacity = 256) {
    this.#buffer = Buffer.allocUnsafe(capacity);
  }

  /**
   * Returns a view of the written bytes. Do not use the writer afterwards. To keep the bytes for long, copy them, because they share a
   * buffer with others.
   */
  finish(): Uint8Array {
    return new Uint8Array(this.#buffer.buffer, this.#buffer.byteOffset, this.#length);
  }

  varint(value: number): this {
    this.#reserve(10);
    this.#length = writeVarint(this.#buffer, this.#length, value);
    return this;
  }

  /** Writes raw bytes without tag and length. */
  raw(bytes: Uint8Array): this {
    this.#reserve(bytes.length);
    this.#buffer.set(bytes, this.#length);
    this.#length += bytes.length;
    return this;
  }

  number(field: number, value: number | bigint): this {
    if (typeof value === 'number' && value >= 0) {
      return value === 0 ? this : this.varint(field << 3).varint(value);
    }
    return value === 0n ? this : this.varint(field << 3).#wide(BigInt(value));
  }

  /** Writes a number even if it is the default, as for a member of a `oneof`. */
  member(field: number, value: bigint): this {
    return this.varint(field << 3).#wide(value);
  }

  bool(field: number, value: boolean): this {
    return this.number(field, value ? 1 : 0);
  }

  bytes(field: number, value: Uint8Array): this {
    return value.length === 0 ? this : this.element(field, value);
  }

  /** Writes an element of a repeated field or a serialised message, even if it is empty. Omits it if it is null. */
  element(field: number, value: Uint8Array | null): this {
    return value === null
      ? this
      : this.varint((field << 3) | LENGTH)
          .varint(value.length)
          .raw(value);
  }

  string(field: number, value: string): this {
    if (value === '') {
      return this;
    }
    this.varint((field << 3) | LENGTH);
    if (value.length <= SHORT_TEXT && this.#ascii(value)) {
      return this;
    }
    const length = Buffer.byteLength(value);
    this.varint(length);
    this.#reserve(length);
    this.#length += this.#buffer.write(value, this.#length, 'utf8');
    return this;
  }

  /** Writes a nested message, even if it is empty. */
  message(field: number, write: (writer: this) => unknown): this {
    // Leaves one byte for the length, which is enough for most messages.
    this.varint((field << 3) | LENGTH).varint(0);
    const start = this.#length;
    write(this);
    const length = this.#length - start;
    const more = varintSize(length) - 1;
    if (more > 0) {
      this.#reserve(more);
      this.#buffer.copyWithin(start + more, start, this.#length);
    }
    writeVarint(this.#buffer, start - 1, length);
    this.#length += more;
    return this;
  }

  /** Writes map entries sorted by the bytes of their keys, as Go's deterministic marshaller does. */
  map<T>(field: number, entries: ReadonlyMap<string, T>, write: (value: T) => Uint8Array): this {
    for (const key of [...entries.keys()].toSorted(compareBytes)) {
      // Go writes key and value of an entry even if they are empty.
      this.message(field, (entry) =>
        entry.element(1, Buffer.from(key, 'utf8')).element(2, write(entries.get(key) as T)),
      );
    }
    return this;
  }

  /** Writes a short text with its length. @returns false, having written nothing, if it is not ASCII */
  #ascii(text: string): boolean {
    this.#reserve(1 + text.length);
    const buffer = this.#buffer;
    const start = this.#length + 1;
    for (let at = 0; at < text.length; at++) {
      const code = text.charCodeAt(at);
      if (code >= 0x80) {
        return false;
      }
      buffer[start + at] = code;
    }
    buffer[start - 1] = text.length;
    this.#length = start + text.length;
    return true;
  }

  /** Writes up to 64 bits. As always in protobuf, a negative number takes ten bytes. */
  #wide(value: bigint): this {
    this.#reserve(10);
    let rest = BigInt.asUintN(64, value);
    for (; rest >= 0x80n; rest >>= 7n) {
      this.#buffer[this.#length++] = Number(rest & 0x7fn) | 0x80;
    }
    this.#buffer[this.#length++] = Number(rest);
    return this;
  }

  #reserve(count: number): void {
    if (this.#length + count > this.#buffer.length) {
      const larger = Buffer.allocUnsafe(Math.max(this.#buffer.length * 2, this.#length + count));
      this.#buffer.copy(larger, 0, 0, this.#length);
      this.#buffer = larger;
    }
  }
}

/** Go sorts strings by their bytes. */
export function compareBytes(a: string, b: string): number {
  return Buffer.compare(Buffer.from(a, 'utf8'), Buffer.from(b, 'utf8'));
}
