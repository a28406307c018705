import { appendTo } from '#base/getOrMake.ts';
import { ProtoError } from './protoError.ts';
import { type RawField, rawFields, WIRE } from './rawFields.ts';
import { textOf } from './text.ts';

const EMPTY = new Uint8Array(0);

/**
 * The fields of one message by number, and unknown fields in their original encoding.
 * @throws ProtoError
 */
export class FieldSet {
  readonly #what: string;
  readonly #fields = new Map<number, RawField[]>();
  /** The concatenated fields that are not in `known`. */
  readonly unknown: Uint8Array;

  /** @param known number of each field and its wire type */
  constructor(bytes: Uint8Array, what: string, known: Readonly<Record<number, number>>) {
    this.#what = what;
    const unknown: Uint8Array[] = [];
    for (const one of rawFields(bytes, what)) {
      const wire = known[one.field];
      if (wire === undefined || wire !== one.wire) {
        // Go also treats a known field with another wire type as unknown.
        unknown.push(one.raw);
        continue;
      }
      appendTo(this.#fields, one.field, one);
    }
    this.unknown = unknown.length === 0 ? EMPTY : joined(unknown);
  }

  /** As protobuf requires, the last value wins. Exact up to 2^53. */
  number(field: number): number {
    const value = this.#fields.get(field)?.at(-1)?.value ?? 0n;
    if (value > BigInt(Number.MAX_SAFE_INTEGER)) {
      throw new ProtoError('out_of_range', this.#what, `field ${field} exceeds 2^53`);
    }
    return Number(value);
  }

  /** Exact up to 2^64. */
  uint64(field: number): bigint {
    return this.#fields.get(field)?.at(-1)?.value ?? 0n;
  }

  int32(field: number): number {
    return Number(BigInt.asIntN(32, this.#fields.get(field)?.at(-1)?.value ?? 0n));
  }

  bytes(field: number): Uint8Array {
    return this.#fields.get(field)?.at(-1)?.bytes ?? EMPTY;
  }

  /** The last value wins, but all values have to be valid text. */
  text(field: number): string {
    return (
      this.list(field)
        .map((bytes) => textOf(bytes, this.#what))
        .at(-1) ?? ''
    );
  }

  all(field: number): readonly RawField[] {
    return this.#fields.get(field) ?? [];
  }

  list(field: number): readonly Uint8Array[] {
    return this.all(field).map(({ bytes }) => bytes);
  }

  /**
   * A message field, or null if it is absent. As protobuf requires, repeated occurrences are merged, which is the same as decoding their
   * concatenation. Each occurrence has to be complete.
   */
  message(field: number): Uint8Array | null {
    const [first, ...more] = this.list(field);
    if (first === undefined) {
      return null;
    }
    if (more.length === 0) {
      return first;
    }
    for (const part of [first, ...more]) {
      rawFields(part, this.#what);
    }
    return joined([first, ...more]);
  }

  /** A map from text to messages. The last entry with the same key wins. */
  map<T>(field: number, read: (value: Uint8Array, key: string) => T): Map<string, T> {
    const entries = new Map<string, T>();
    for (const bytes of this.list(field)) {
      const entry = new FieldSet(bytes, `${this.#what} (entry)`, { 1: WIRE.bytes, 2: WIRE.bytes });
      const key = entry.text(1);
      entries.set(key, read(entry.message(2) ?? EMPTY, key));
    }
    return entries;
  }
}

function joined(parts: readonly Uint8Array[]): Uint8Array {
  const bytes = Buffer.concat(parts);
  return new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length);
}
