import type { BinaryReader } from 'google-protobuf';
import { ProtoError } from './protoError.ts';
import { singularMask } from './singularFields.ts';
import { textIn } from './text.ts';

/** Maximum number of fields in a message, including nested ones. A field may have only two bytes but needs far more memory. */
const MAX_FIELDS = 4_000_000;
/**
 * Maximum depth of nested messages, which is half of what the stack allows. Go stops at 10,000. Fabric's deepest real message (a channel
 * configuration) has 12 levels, and only policies, which can contain policies, can be deeper.
 */
const MAX_DEPTH = 2_000;
/** The same limit as in Go. Fabric's messages never had groups, but unknown fields may contain them. */
const MAX_GROUPS = 10_000;
const MAX_GROUP_FIELD = 0x7fff_ffff;

export const VARINT = 0;
const FIXED64 = 1;
export const LENGTH = 2;
const START_GROUP = 3;
const END_GROUP = 4;
const FIXED32 = 5;

/** Thrown for messages that Go accepts but that no marshaller writes in this form. */
export const OTHER_FORM = new Error('not encoded as a protobuf marshaller would encode it');

/**
 * Replaces google-protobuf's own reader for generated messages. That one (3.21.4) follows a length beyond the end of its buffer, up to 4
 * GiB byte by byte, reads nested messages past the end of their parent, and accepts any bytes as text. StrictReader refuses what Go
 * refuses. It leaves encodings that Go accepts but no marshaller writes to MergingReader.
 *
 * Bytes are views into the input, not copies. Map fields are skipped (`wireFields` reads those that FTL needs).
 */
export class StrictReader {
  readonly #bytes: Uint8Array;
  readonly #what: string;
  #pos = 0;
  #end: number;
  #depth = 0;
  #fields = 0;
  #field = 0;
  #wire = 0;
  #lo = 0;
  #hi = 0;
  /** For the current message: its singular message fields, and those that already occurred. */
  #singular: number;
  #seen = 0;

  constructor(bytes: Uint8Array, what: string, type?: unknown) {
    this.#bytes = bytes;
    this.#end = bytes.length;
    this.#what = what;
    this.#singular = type === undefined ? 0 : singularMask(type);
  }

  /** Moves to the value of a field, or to the first of several fields. */
  seek(start: number, end: number, wire: number): this {
    this.#pos = start;
    this.#end = end;
    this.#wire = wire;
    return this;
  }

  get position(): number {
    return this.#pos;
  }

  /** Skips a length-delimited value. @returns its start */
  passValue(): number {
    const length = this.#length();
    const start = this.#pos;
    this.#pos += length;
    return start;
  }

  enter(): void {
    if (++this.#depth > MAX_DEPTH) {
      throw new ProtoError('too_deep', this.#what, `more than ${MAX_DEPTH} levels`);
    }
  }

  leave(): void {
    this.#depth--;
  }

  nextField(): boolean {
    if (this.#pos === this.#end) {
      return false;
    }
    if (++this.#fields > MAX_FIELDS) {
      throw new ProtoError('too_large', this.#what, `more than ${MAX_FIELDS} fields`);
    }
    this.#varint();
    if (this.#hi !== 0) {
      throw this.#malformed('field number too large');
    }
    this.#field = this.#lo >>> 3;
    this.#wire = this.#lo & 7;
    if (this.#field === 0 || this.#wire > FIXED32 || this.#wire === END_GROUP) {
      throw this.#malformed(`invalid field tag ${this.#lo}`);
    }
    return true;
  }

  /** Always false, because groups are skipped as a whole. */
  isEndGroup(): boolean {
    return false;
  }

  getFieldNumber(): number {
    return this.#field;
  }

  getWireType(): number {
    return this.#wire;
  }

  isDelimited(): boolean {
    return this.#wire === LENGTH;
  }

  skipField(): void {
    if (this.#wire === START_GROUP) {
      this.#skipGroup();
    } else {
      this.#skipValue(this.#wire);
    }
  }

  #skipValue(wire: number): void {
    switch (wire) {
      case VARINT:
        this.#varint();
        break;
      case FIXED64:
        this.#advance(8);
        break;
      case LENGTH:
        this.#advance(this.#length());
        break;
      case FIXED32:
        this.#advance(4);
        break;
      default:
        throw this.#malformed(`unknown wire type ${wire}`);
    }
  }

  /** Skips a group up to the end tag with the same field number, including nested groups. */
  #skipGroup(): void {
    const open = [this.#field];
    while (open.length > 0) {
      this.#varint();
      // Go accepts field numbers of up to 31 bits, but only inside a group.
      const field = this.#hi * 0x2000_0000 + (this.#lo >>> 3);
      const wire = this.#lo & 7;
      if (field === 0 || field > MAX_GROUP_FIELD) {
        throw this.#malformed('invalid field number');
      }
      if (wire === START_GROUP) {
        open.push(field);
        if (open.length > MAX_GROUPS) {
          throw this.#malformed(`more than ${MAX_GROUPS} levels of groups`);
        }
      } else if (wire !== END_GROUP) {
        this.#skipValue(wire);
      } else if (open.pop() !== field) {
        throw this.#malformed('end of group does not match its start');
      }
    }
  }

  readMessage<T extends object>(message: T, read: (message: T, reader: BinaryReader) => unknown): void {
    this.#expect(LENGTH);
    const length = this.#length();
    if (this.#singular !== 0) {
      const bit = 1 << this.#field;
      if (this.#singular & this.#seen & bit) {
        throw OTHER_FORM;
      }
      this.#seen |= bit;
    }
    const after = this.#pos + length;
    if ('getEntryList' in message) {
      this.#pos = after;
      return;
    }
    this.enter();
    const [end, singular, seen] = [this.#end, this.#singular, this.#seen];
    this.#end = after;
    this.#singular = singularMask(message.constructor);
    this.#seen = 0;
    read(message, this as unknown as BinaryReader);
    this.#end = end;
    this.#singular = singular;
    this.#seen = seen;
    this.#depth--;
  }

  readBytes(): Uint8Array {
    this.#expect(LENGTH);
    const length = this.#length();
    const start = this.#pos;
    this.#pos += length;
    return this.#bytes.subarray(start, this.#pos);
  }

  readString(): string {
    this.#expect(LENGTH);
    const length = this.#length();
    const start = this.#pos;
    this.#pos += length;
    return textIn(this.#bytes, start, this.#pos, this.#what);
  }

  /** Numbers above 2^53 are rounded, as in generated getters. */
  readUint64(): number {
    this.#expect(VARINT);
    this.#varint();
    return this.#hi * 0x1_0000_0000 + this.#lo;
  }

  readInt64(): number {
    this.#expect(VARINT);
    this.#varint();
    return (this.#hi | 0) * 0x1_0000_0000 + this.#lo;
  }

  readUint32(): number {
    this.#expect(VARINT);
    this.#varint();
    return this.#lo;
  }

  readInt32(): number {
    return this.readUint32() | 0;
  }

  readEnum(): number {
    return this.readUint32() | 0;
  }

  readBool(): boolean {
    this.#expect(VARINT);
    this.#varint();
    return this.#lo !== 0 || this.#hi !== 0;
  }

  readPackedUint64(): number[] {
    this.#expect(LENGTH);
    const after = this.#length() + this.#pos;
    const end = this.#end;
    this.#end = after;
    const values: number[] = [];
    while (this.#pos < after) {
      this.#varint();
      values.push(this.#hi * 0x1_0000_0000 + this.#lo);
    }
    this.#end = end;
    return values;
  }

  /** Reads a varint of up to 10 bytes into two halves. */
  #varint(): void {
    const bytes = this.#bytes;
    const end = this.#end;
    let pos = this.#pos;
    let lo = 0;
    let hi = 0;
    for (let shift = 0; shift < 70; shift += 7) {
      if (pos === end) {
        throw this.#truncated();
      }
      const byte = bytes[pos++] as number;
      if (shift < 28) {
        lo |= (byte & 0x7f) << shift;
      } else if (shift === 28) {
        lo |= (byte & 0x0f) << 28;
        hi = (byte & 0x7f) >> 4;
      } else {
        hi |= (byte & 0x7f) << (shift - 32);
      }
      if (byte < 0x80) {
        if (shift === 63 && byte > 1) {
          break;
        }
        this.#pos = pos;
        this.#lo = lo >>> 0;
        this.#hi = hi >>> 0;
        return;
      }
    }
    throw this.#malformed('number with more than 64 bits');
  }

  #length(): number {
    this.#varint();
    if (this.#hi !== 0 || this.#lo > this.#end - this.#pos) {
      throw this.#truncated();
    }
    return this.#lo;
  }

  #advance(count: number): void {
    if (count > this.#end - this.#pos) {
      throw this.#truncated();
    }
    this.#pos += count;
  }

  #expect(wire: number): void {
    if (this.#wire !== wire) {
      throw OTHER_FORM;
    }
  }

  #truncated(): ProtoError {
    return new ProtoError('truncated', this.#what, `unexpected end of data (at byte ${this.#pos} of ${this.#end})`);
  }

  #malformed(detail: string): ProtoError {
    return new ProtoError('malformed', this.#what, `${detail} (at byte ${this.#pos})`);
  }
}
