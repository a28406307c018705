import { StrictReader } from './strictReader.ts';
import { textOf } from './text.ts';
import { LENGTH, VARINT } from './wireScanner.ts';

const EMPTY = new Uint8Array(0);

export interface WireField {
  readonly field: number;
  readonly wire: number;
  /** The value of a length-delimited field, or else empty. */
  readonly bytes: Uint8Array;
  /** The value of a varint field, or else 0. */
  readonly value: number;
}

/**
 * The fields of a message in order, for messages with maps, whose generated decoder would read them unchecked.
 * @throws ProtoError
 */
export function wireFields(bytes: Uint8Array, what: string): readonly WireField[] {
  const reader = new StrictReader(bytes, what);
  const fields: WireField[] = [];
  while (reader.nextField()) {
    const [field, wire] = [reader.getFieldNumber(), reader.getWireType()];
    if (wire === LENGTH) {
      fields.push({ field, wire, bytes: reader.readBytes(), value: 0 });
    } else if (wire === VARINT) {
      fields.push({ field, wire, bytes: EMPTY, value: reader.readUint64() });
    }
  }
  return fields;
}

/** Reads a bytes field as Go does: the last value wins, and values with another wire type are ignored. */
export function bytesField(fields: readonly WireField[], field: number): Uint8Array {
  return listField(fields, field).at(-1) ?? EMPTY;
}

/** All values of a field that occurs more than once. */
export function listField(fields: readonly WireField[], field: number): readonly Uint8Array[] {
  return fields.filter((one) => one.field === field && one.wire === LENGTH).map(({ bytes }) => bytes);
}

/** Reads a text field as Go does: all values have to be valid UTF-8. @throws ProtoError `invalid_utf8` */
export function textField(fields: readonly WireField[], field: number, what: string): string {
  return (
    listField(fields, field)
      .map((bytes) => textOf(bytes, what))
      .at(-1) ?? ''
  );
}

export function numberField(fields: readonly WireField[], field: number): number {
  return fields.findLast((one) => one.field === field && one.wire === VARINT)?.value ?? 0;
}

/**
 * Reads a message field as Go does: the parts of a field that occurs more than once are concatenated. Null if it is absent.
 * @throws ProtoError if a part is not complete
 */
export function messageField(fields: readonly WireField[], field: number, what: string): Uint8Array | null {
  const [first, ...more] = listField(fields, field);
  if (first === undefined || more.length === 0) {
    return first ?? null;
  }
  for (const part of [first, ...more]) {
    wireFields(part, what);
  }
  return new Uint8Array(Buffer.concat([first, ...more]));
}
