/** Protobuf's wire format, as far as blocks need it: numbers and bytes. Patching recorded bytes is much faster than encoding messages. */

/** Field numbers, from the outer message to the inner one. */
export type FieldPath = readonly number[];

export const join = (...parts: readonly Buffer[]): Buffer => Buffer.concat(parts);

export function varint(number: number): Buffer {
  const bytes: number[] = [];
  let rest = number;
  for (; rest > 127; rest = Math.floor(rest / 128)) {
    bytes.push(128 + (rest % 128));
  }
  return Buffer.from([...bytes, rest]);
}

export const prefixed = (bytes: Buffer): Buffer => join(varint(bytes.length), bytes);

export const numberField = (number: number, value: number): Buffer => join(varint(number * 8), varint(value));

export function field(number: number, ...parts: readonly (Buffer | string)[]): Buffer {
  const buffers = parts.map((part) => (typeof part === 'string' ? Buffer.from(part) : part));
  return join(varint(number * 8 + 2), varint(buffers.reduce((sum, { length }) => sum + length, 0)), ...buffers);
}

export class Reader {
  readonly #buffer: Buffer;
  at = 0;

  constructor(buffer: Buffer) {
    this.#buffer = buffer;
  }

  get hasMore(): boolean {
    return this.at < this.#buffer.length;
  }

  number(): number {
    for (let value = 0, weight = 1; ; weight *= 128) {
      const byte = this.#buffer[this.at++] ?? 0;
      value += (byte & 127) * weight;
      if (byte < 128) {
        return value;
      }
    }
  }

  bytes(): Buffer {
    const length = this.number();
    this.at += length;
    return this.#buffer.subarray(this.at - length, this.at);
  }
}

interface Field {
  readonly number: number;
  readonly value: Buffer;
  readonly start: number;
  readonly end: number;
}

/** Returns the fields of a message, except for the numeric fields. */
export function fields(message: Buffer): Field[] {
  const found: Field[] = [];
  for (const reader = new Reader(message); reader.hasMore; ) {
    const start = reader.at;
    const tag = reader.number();
    if ((tag & 7) === 0) {
      reader.number();
    } else {
      found.push({ number: tag >> 3, value: reader.bytes(), start, end: reader.at });
    }
  }
  return found;
}

const first = (message: Buffer, number: number): Field => fields(message).find((one) => one.number === number)!;

export const get = (message: Buffer, path: FieldPath): Buffer =>
  path.reduce((outer, number) => first(outer, number).value, message);

/** Returns a copy in which the first field on that path has the value. */
export function set(message: Buffer, [outer, ...rest]: FieldPath, replacement: Buffer | string): Buffer {
  const { number, value, start, end } = first(message, outer!);
  const changed = field(number, rest.length > 0 ? set(value, rest, replacement) : replacement);
  return join(message.subarray(0, start), changed, message.subarray(end));
}
