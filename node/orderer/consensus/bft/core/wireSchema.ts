import { tryOr } from '#base/tryOr.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { textIn } from '#fabric/protos/text.ts';
import { lengthTag, varintTag, WireScanner } from '#fabric/protos/wireScanner.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';

/** Limits lists, which have one entry per consenter. An entry may take two bytes on the wire, and far more in memory. */
export const MAX_LIST_LENGTH = 1000;
/** Limits texts, which are only digests and reasons. */
export const MAX_TEXT_BYTES = 1024;

const EMPTY = new Uint8Array(0);
/** Enough for the tag and the length of a field. */
const FIELD_HEAD_BYTES = 11;

/** How one field is read and written. */
export interface Field<T> {
  readonly number: number;
  /** Its value if it is absent; undefined if it is required. */
  initial(): T | undefined;
  /** Reads an occurrence of the field. @returns undefined for the wrong wire type, which makes it an unknown field */
  read(reader: Reader, tag: number, before: T | undefined): T | undefined;
  write(writer: WireWriter, value: T): void;
  /** An upper bound of the encoded size. */
  size(value: T): number;
}

/** A protobuf message. Its fields are listed in the order of their numbers. */
export class Schema<T extends object> {
  readonly #name: string;
  readonly #fields: readonly (readonly [keyof T, Field<T[keyof T]>])[];

  constructor(name: string, fields: { readonly [K in keyof T]: Field<T[K]> }) {
    this.#name = name;
    this.#fields = Object.entries(fields) as [keyof T, Field<T[keyof T]>][];
  }

  encode(value: T): Uint8Array {
    const writer = new WireWriter(this.size(value) + FIELD_HEAD_BYTES);
    this.write(writer, value);
    return writer.finish();
  }

  /** @throws ProtoError */
  decode(encoded: Uint8Array): T {
    return this.read(new Reader(encoded, this.#name));
  }

  size(value: T): number {
    return this.#fields.reduce((sum, [key, field]) => sum + field.size(value[key]), 0);
  }

  write(writer: WireWriter, value: T): void {
    for (const [key, field] of this.#fields) {
      field.write(writer, value[key]);
    }
  }

  /** @param before an earlier occurrence in the same field, which protobuf merges with this one */
  read(reader: Reader, before?: T): T {
    const value: Partial<T> = before ?? {};
    for (const [key, field] of before === undefined ? this.#fields : []) {
      value[key] = field.initial();
    }
    for (let tag = reader.next(); tag !== 0; tag = reader.next()) {
      const entry = this.#fields.find(([, { number }]) => number === tag >>> 3);
      const read = entry?.[1].read(reader, tag, value[entry[0]]);
      if (entry === undefined || read === undefined) {
        reader.skip();
      } else {
        value[entry[0]] = read;
      }
    }
    const missing = this.#fields.find(([key]) => value[key] === undefined);
    if (missing !== undefined) {
      throw new ProtoError('missing', this.#name, `it has no ${String(missing[0])}`);
    }
    return value as T;
  }
}

/** A scanner that refuses what no honest consenter sends. */
export class Reader extends WireScanner {
  readonly #what: string;

  constructor(encoded: Uint8Array, what: string) {
    super();
    this.#what = what;
    this.start(encoded, what);
  }

  safeInteger(value = this.uint64()): number {
    if (!Number.isSafeInteger(value)) {
      throw new ProtoError('out_of_range', this.#what, `a number exceeds ${Number.MAX_SAFE_INTEGER}`);
    }
    return value;
  }

  shortText(): string {
    const value = this.bytes();
    if (value.length > MAX_TEXT_BYTES) {
      throw new ProtoError('too_large', this.#what, `a text exceeds ${MAX_TEXT_BYTES} bytes`);
    }
    return textIn(value, 0, value.length, this.#what);
  }

  /** Copies the bytes. A view would keep its whole buffer in memory, so a sender could hide 100 MB of padding behind a small field. */
  ownBytes(): Uint8Array {
    const view = this.bytes();
    return 2 * view.length >= view.buffer.byteLength ? view : new Uint8Array(view);
  }

  nested<T extends object>(schema: Schema<T>, before?: T): T {
    const outer = this.enter();
    const value = schema.read(this, before);
    this.leave(outer);
    return value;
  }

  append<T>(list: readonly T[], entry: T): readonly T[] {
    if ((list as T[]).push(entry) > MAX_LIST_LENGTH) {
      throw new ProtoError('too_large', this.#what, `a list exceeds ${MAX_LIST_LENGTH} entries`);
    }
    return list;
  }
}

export function uint64(number: number): Field<number> {
  return {
    number,
    initial: () => 0,
    read: (reader, tag) => (tag === varintTag(number) ? reader.safeInteger() : undefined),
    write: (writer, value) => writer.number(number, value),
    size: () => FIELD_HEAD_BYTES,
  };
}

/** For a `uint64` that Go converts to `int64`. */
export function int64(number: number): Field<number> {
  return {
    ...uint64(number),
    read: (reader, tag) => (tag === varintTag(number) ? reader.safeInteger(reader.int64()) : undefined),
  };
}

export function bool(number: number): Field<boolean> {
  return {
    number,
    initial: () => false,
    read: (reader, tag) => (tag === varintTag(number) ? reader.bool() : undefined),
    write: (writer, value) => writer.bool(number, value),
    size: () => FIELD_HEAD_BYTES,
  };
}

export function text(number: number): Field<string> {
  return {
    number,
    initial: () => '',
    read: (reader, tag) => (tag === lengthTag(number) ? reader.shortText() : undefined),
    write: (writer, value) => writer.string(number, value),
    size: (value) => FIELD_HEAD_BYTES + Buffer.byteLength(value),
  };
}

export function bytes(number: number): Field<Uint8Array> {
  return {
    number,
    initial: () => EMPTY,
    read: (reader, tag) => (tag === lengthTag(number) ? reader.ownBytes() : undefined),
    write: (writer, value) => writer.bytes(number, value),
    size: (value) => FIELD_HEAD_BYTES + value.length,
  };
}

export function required<T extends object>(number: number, schema: Schema<T>): Field<T> {
  return {
    number,
    initial: () => undefined,
    read: (reader, tag, before) => (tag === lengthTag(number) ? reader.nested(schema, before) : undefined),
    write: (writer, value) => writer.message(number, () => schema.write(writer, value)),
    size: (value) => FIELD_HEAD_BYTES + schema.size(value),
  };
}

export function optional<T extends object>(number: number, schema: Schema<T>): Field<T | null> {
  const present = required(number, schema);
  return {
    number,
    initial: () => null,
    read: (reader, tag, before) => present.read(reader, tag, before ?? undefined),
    write: (writer, value) => value !== null && present.write(writer, value),
    size: (value) => (value === null ? 0 : present.size(value)),
  };
}

/** For a field that Go does not know. Malformed content reads as none, because Go accepts the message. */
export function ignorable<T extends object>(number: number, schema: Schema<T>): Field<T | null> {
  const read = (content: Uint8Array): T | null => tryOr(() => schema.decode(content), null);
  return {
    ...optional(number, schema),
    read: (reader, tag) => (tag === lengthTag(number) ? read(reader.bytes()) : undefined),
  };
}

export function repeated<T extends object>(number: number, schema: Schema<T>): Field<readonly T[]> {
  const entry = required(number, schema);
  return {
    number,
    initial: () => [],
    read: (reader, tag, list = []) =>
      tag === lengthTag(number) ? reader.append(list, reader.nested(schema)) : undefined,
    write: (writer, list) => list.forEach((value) => entry.write(writer, value)),
    size: (list) => list.reduce((sum, value) => sum + entry.size(value), 0),
  };
}

/** Written packed, and read in both forms. */
export function uint64s(number: number): Field<readonly number[]> {
  return {
    number,
    initial: () => [],
    read(reader, tag, list = []) {
      if (tag !== lengthTag(number)) {
        return tag === varintTag(number) ? reader.append(list, reader.safeInteger()) : undefined;
      }
      const outer = reader.enter();
      while (!reader.isAtEnd) {
        reader.append(list, reader.safeInteger());
      }
      reader.leave(outer);
      return list;
    },
    write: (writer, list) =>
      list.length > 0 && writer.message(number, () => list.forEach((value) => writer.varint(value))),
    size: (list) => FIELD_HEAD_BYTES * (1 + list.length),
  };
}
