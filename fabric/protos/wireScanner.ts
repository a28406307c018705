import { ProtoError } from './protoError.ts';
import { textIn } from './text.ts';

/**
 * Maximum depth of nested messages, which is half of what the stack allows. Go stops at 10,000. Fabric's deepest real message (a channel
 * configuration) has 12 levels, and only policies, which can contain policies, can be deeper.
 */
const MAX_DEPTH = 2_000;
/** Maximum number of fields in a message, including nested ones. A field may have only two bytes but need far more memory. */
const MAX_FIELDS = 4_000_000;
/** The same limit as in Go. */
const MAX_GROUPS = 10_000;
const MAX_GROUP_FIELD = 0x7fff_ffff;

export const VARINT = 0;
const FIXED64 = 1;
export const LENGTH = 2;
const START_GROUP = 3;
const END_GROUP = 4;
const FIXED32 = 5;
const EMPTY = new Uint8Array(0);

/** The tag of a field with its number and wire type, which `next` returns for a field of bytes, text or a message. */
export function lengthTag(field: number): number {
  return (field << 3) | LENGTH;
}

export function varintTag(field: number): number {
  return (field << 3) | VARINT;
}

/**
 * Scans the fields of one protobuf message, for hand-written decoders and for StrictReader. It follows Go's decoder
 * (google.golang.org/protobuf, impl/decode.go), so that it reads the same as a Go peer:
 *
 * - a field with the wrong wire type is unknown and skipped, and so are groups;
 * - if a field occurs again, the last value wins. If a message field occurs again, it is merged into the one before (`enter` reads into
 *   it);
 * - errors are: field number 0 or above 2^29, a number of more than 64 bits, a length beyond the end of the message, and text that is not
 *   valid UTF-8.
 *
 * Bytes are views into the input, not copies.
 */
export class WireScanner {
  readonly #explainsTags: boolean;
  #bytes: Uint8Array = EMPTY;
  #what = '';
  #pos = 0;
  #end = 0;
  #wire = 0;
  /** Where the value of the current field starts. */
  #valueAt = -1;
  #depth = 0;
  #fields = 0;
  #lo = 0;
  #hi = 0;

  /** @param invalidTags whether errors quote an invalid tag, or say what is wrong with it. Trace records contain both wordings */
  constructor(invalidTags: 'quoted' | 'explained' = 'quoted') {
    this.#explainsTags = invalidTags === 'explained';
  }

  /** @param what name of the message, for errors */
  start(bytes: Uint8Array, what: string): this {
    this.#bytes = bytes;
    this.#what = what;
    this.#depth = 0;
    this.#fields = 0;
    return this.seek(0, bytes.length);
  }

  /** Moves to the value of a field, or to the first of several fields. */
  seek(start: number, end: number): this {
    this.#pos = start;
    this.#end = end;
    this.#valueAt = -1;
    return this;
  }

  get position(): number {
    return this.#pos;
  }

  /** Whether the scanner has reached the end of the message, or of the field entered with `enter`. */
  get isAtEnd(): boolean {
    return this.#pos === this.#end;
  }

  /** Returns the tag of the next field, or 0 at the end of the message. Skips a value that was not read. @throws ProtoError */
  next(): number {
    if (this.#pos === this.#valueAt) {
      this.skip();
    }
    if (this.#pos === this.#end) {
      return 0;
    }
    if (++this.#fields > MAX_FIELDS) {
      throw new ProtoError('too_large', this.#what, `more than ${MAX_FIELDS} fields`);
    }
    const first = this.#bytes[this.#pos] as number;
    if (first < 0x80) {
      // Fast path for tags of one byte. Nearly all fields have numbers below 16.
      this.#pos++;
      this.#lo = first;
      this.#hi = 0;
    } else {
      this.#varint();
    }
    const field = this.#lo >>> 3;
    this.#wire = this.#lo & 7;
    if (field === 0 || this.#hi !== 0 || this.#wire > FIXED32 || this.#wire === END_GROUP) {
      throw this.#invalidTag(this.#hi === 0 ? null : 'field number too large');
    }
    this.#valueAt = this.#pos;
    return this.#lo;
  }

  /** Skips the field whose tag was read. */
  skip(): void {
    switch (this.#wire) {
      case VARINT:
        this.#varint();
        break;
      case FIXED64:
        this.#advance(8);
        break;
      case LENGTH:
        this.#pos = this.#endOfLength();
        break;
      case FIXED32:
        this.#advance(4);
        break;
      default:
        this.#skipGroup(this.#lo >>> 3);
    }
  }

  /** Skips a group up to the end tag with the same field number, including nested groups. */
  #skipGroup(outermost: number): void {
    const open = [outermost];
    while (open.length > 0) {
      this.#varint();
      // Go accepts field numbers of up to 31 bits, but only inside a group.
      const field = this.#hi * 0x2000_0000 + (this.#lo >>> 3);
      this.#wire = this.#lo & 7;
      const isNumbered = field > 0 && field <= MAX_GROUP_FIELD;
      if (!isNumbered || this.#wire > FIXED32) {
        throw this.#invalidTag(isNumbered ? `unknown wire type ${this.#wire}` : 'invalid field number');
      }
      if (this.#wire === START_GROUP) {
        open.push(field);
        if (open.length > MAX_GROUPS) {
          throw this.#malformed(`more than ${MAX_GROUPS} levels of groups`);
        }
      } else if (this.#wire !== END_GROUP) {
        this.skip();
      } else if (open.pop() !== field) {
        throw this.#malformed('end of group does not match its start');
      }
    }
  }

  bytes(): Uint8Array {
    const end = this.#endOfLength();
    const value = this.#bytes.subarray(this.#pos, end);
    this.#pos = end;
    return value;
  }

  text(): string {
    const end = this.#endOfLength();
    const start = this.#pos;
    this.#pos = end;
    return textIn(this.#bytes, start, end, this.#what);
  }

  /** Numbers above 2^53 are rounded. */
  uint64(): number {
    this.#varint();
    return this.#hi * 0x1_0000_0000 + this.#lo;
  }

  /** Numbers above 2^53 are rounded. */
  int64(): number {
    this.#varint();
    return (this.#hi | 0) * 0x1_0000_0000 + this.#lo;
  }

  /** Also reads an enum. */
  int32(): number {
    this.#varint();
    return this.#lo | 0;
  }

  bool(): boolean {
    this.#varint();
    return this.#lo !== 0 || this.#hi !== 0;
  }

  /** Enters the nested message in the field. @returns the value to pass to `leave` */
  enter(): number {
    const end = this.#endOfLength();
    if (++this.#depth > MAX_DEPTH) {
      throw new ProtoError('too_deep', this.#what, `more than ${MAX_DEPTH} levels`);
    }
    const outer = this.#end;
    this.#end = end;
    return outer;
  }

  /** Returns to the outer message. Call this after `next` returned 0. */
  leave(outer: number): void {
    this.#depth--;
    this.#end = outer;
  }

  #endOfLength(): number {
    const first = this.#bytes[this.#pos] as number;
    if (this.#pos < this.#end && first < 0x80) {
      this.#pos++;
      this.#lo = first;
      this.#hi = 0;
    } else {
      this.#varint();
    }
    if (this.#hi !== 0 || this.#lo > this.#end - this.#pos) {
      throw this.#truncated();
    }
    return this.#pos + this.#lo;
  }

  /** Reads a number of up to 64 bits into two halves. */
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

  #advance(count: number): void {
    if (count > this.#end - this.#pos) {
      throw this.#truncated();
    }
    this.#pos += count;
  }

  #truncated(): ProtoError {
    return new ProtoError('truncated', this.#what, `unexpected end of data (at byte ${this.#pos} of ${this.#end})`);
  }

  #invalidTag(reason: string | null): ProtoError {
    return this.#malformed(this.#explainsTags && reason !== null ? reason : `invalid field tag ${this.#lo}`);
  }

  #malformed(detail: string): ProtoError {
    return new ProtoError('malformed', this.#what, `${detail} (at byte ${this.#pos})`);
  }
}
