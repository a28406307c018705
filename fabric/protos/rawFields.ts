import { exactVarint, readVarint } from '#base/varint.ts';
import { ProtoError } from './protoError.ts';

/** One field in its original encoding. */
export interface RawField {
  readonly field: number;
  readonly wire: number;
  /** The value of a length-delimited or fixed field, or else empty. */
  readonly bytes: Uint8Array;
  /** The value of a varint field, or else 0. */
  readonly value: bigint;
  /** The complete field, including its tag. */
  readonly raw: Uint8Array;
}

const EMPTY = new Uint8Array(0);
const MAX_FIELDS = 1_000_000;

const START_GROUP = 3;
const END_GROUP = 4;
const MAX_GROUPS = 10_000;

export const WIRE = { varint: 0, fixed64: 1, bytes: 2, fixed32: 5 } as const;

/**
 * The fields of a message in order, with their original bytes. Unknown fields have to be preserved, because Go keeps and compares them.
 * @throws ProtoError
 */
export function rawFields(bytes: Uint8Array, what: string): readonly RawField[] {
  const fields: RawField[] = [];
  for (const field of eachRawField(bytes, what)) {
    if (fields.length === MAX_FIELDS) {
      throw new ProtoError('too_large', what, `more than ${MAX_FIELDS} fields`);
    }
    fields.push(field);
  }
  return fields;
}

/** Like `rawFields`, one at a time and therefore without a limit. @throws ProtoError */
export function* eachRawField(bytes: Uint8Array, what: string): Generator<RawField, void> {
  const cursor = { at: 0 };
  const varint = (): number => {
    const tenth = cursor.at + 9;
    const value = readVarint(bytes, cursor);
    if (value === null) {
      throw new ProtoError('truncated', what, 'unexpected end of data in a number');
    }
    if (cursor.at > tenth && (bytes[tenth] as number) > 1) {
      throw new ProtoError('malformed', what, 'number with more than 64 bits');
    }
    return value;
  };
  const take = (length: number): Uint8Array => {
    if (length > bytes.length - cursor.at) {
      throw new ProtoError('truncated', what, `length exceeds the message (at byte ${cursor.at})`);
    }
    const start = cursor.at;
    cursor.at += length;
    return bytes.subarray(start, cursor.at);
  };
  /** Fabric's messages never had groups, but Go accepts and keeps them like all unknown fields. */
  const skipGroup = (outermost: number): void => {
    const open = [outermost];
    while (open.length > 0) {
      const tag = varint();
      const [field, wire] = [tag >>> 3, tag & 7];
      if (tag >= 2 ** 32 || field === 0 || open.length > MAX_GROUPS) {
        throw new ProtoError('malformed', what, `invalid field tag ${tag}`);
      }
      if (wire === START_GROUP) {
        open.push(field);
      } else if (wire === END_GROUP && open.pop() === field) {
        continue;
      } else if (wire === WIRE.varint) {
        varint();
      } else if (wire === WIRE.bytes) {
        take(varint());
      } else if (wire === WIRE.fixed64 || wire === WIRE.fixed32) {
        take(wire === WIRE.fixed64 ? 8 : 4);
      } else {
        throw new ProtoError('malformed', what, `field ${field} has wire type ${wire}`);
      }
    }
  };
  while (cursor.at < bytes.length) {
    const start = cursor.at;
    const tag = varint();
    const field = tag >>> 3;
    const wire = tag & 7;
    if (tag >= 2 ** 32 || field === 0) {
      throw new ProtoError('malformed', what, `invalid field tag ${tag}`);
    }
    let content: Uint8Array = EMPTY;
    let value = 0n;
    if (wire === WIRE.varint) {
      const from = cursor.at;
      const rounded = varint();
      value = Number.isSafeInteger(rounded) ? BigInt(rounded) : exactVarint(bytes.subarray(from, cursor.at));
    } else if (wire === WIRE.bytes) {
      content = take(varint());
    } else if (wire === WIRE.fixed64) {
      content = take(8);
    } else if (wire === WIRE.fixed32) {
      content = take(4);
    } else if (wire === START_GROUP) {
      skipGroup(field);
    } else {
      throw new ProtoError('malformed', what, `field ${field} has wire type ${wire}`);
    }
    yield { field, wire, bytes: content, value, raw: bytes.subarray(start, cursor.at) };
  }
}
