import type { BinaryReader } from 'google-protobuf';
import { singularMask } from './singularFields.ts';
import { LENGTH, VARINT, WireScanner } from './wireScanner.ts';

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
  protected readonly scanner: WireScanner;
  /** The tag of the current field. */
  protected tag = 0;
  /** For the current message: its singular message fields, and those that already occurred. */
  #singular: number;
  #seen = 0;

  constructor(bytes: Uint8Array, what: string, type?: unknown) {
    this.scanner = new WireScanner('explained').start(bytes, what);
    this.#singular = type === undefined ? 0 : singularMask(type);
  }

  nextField(): boolean {
    this.tag = this.scanner.next();
    return this.tag !== 0;
  }

  /** Always false, because groups are skipped as a whole. */
  isEndGroup(): boolean {
    return false;
  }

  getFieldNumber(): number {
    return this.tag >>> 3;
  }

  getWireType(): number {
    return this.tag & 7;
  }

  isDelimited(): boolean {
    return this.getWireType() === LENGTH;
  }

  skipField(): void {
    this.scanner.skip();
  }

  readMessage<T extends object>(message: T, read: (message: T, reader: BinaryReader) => unknown): void {
    const scanner = this.#expect(LENGTH);
    if ('getEntryList' in message) {
      return;
    }
    const outer = scanner.enter();
    const [singular, seen, bit] = [this.#singular, this.#seen, 1 << this.getFieldNumber()];
    if (singular & seen & bit) {
      throw OTHER_FORM;
    }
    this.#singular = singularMask(message.constructor);
    this.#seen = 0;
    read(message, this as unknown as BinaryReader);
    this.#singular = singular;
    this.#seen = seen | bit;
    scanner.leave(outer);
  }

  readBytes(): Uint8Array {
    return this.#expect(LENGTH).bytes();
  }

  readString(): string {
    return this.#expect(LENGTH).text();
  }

  /** Numbers above 2^53 are rounded, as in generated getters. */
  readUint64(): number {
    return this.#expect(VARINT).uint64();
  }

  readInt64(): number {
    return this.#expect(VARINT).int64();
  }

  readUint32(): number {
    return this.readInt32() >>> 0;
  }

  readInt32(): number {
    return this.#expect(VARINT).int32();
  }

  readEnum(): number {
    return this.readInt32();
  }

  readBool(): boolean {
    return this.#expect(VARINT).bool();
  }

  readPackedUint64(): number[] {
    const outer = this.#expect(LENGTH).enter();
    const values: number[] = [];
    while (!this.scanner.isAtEnd) {
      values.push(this.scanner.uint64());
    }
    this.scanner.leave(outer);
    return values;
  }

  #expect(wire: number): WireScanner {
    if (this.getWireType() !== wire) {
      throw OTHER_FORM;
    }
    return this.scanner;
  }
}
