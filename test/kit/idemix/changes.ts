import { GROUP_ORDER, numberOf } from '#fabric/idemix/parameters.ts';
import { type RawField, rawFields } from '#fabric/protos/rawFields.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';

/** Changes of serialised messages. Fields are named by their numbers: `5.12.1` is field 1 in field 12 in field 5. */

export function join(...parts: readonly (Uint8Array | readonly number[])[]): Uint8Array {
  return Buffer.concat(parts.map((part) => Uint8Array.from(part)));
}

export function field(number: number, value: Uint8Array | string): Uint8Array {
  return new WireWriter().element(number, Buffer.from(value)).finish();
}

export function varint(number: number, value: bigint): Uint8Array {
  return new WireWriter().member(number, value).finish();
}

/** Replaces the last field with this path, including its tag. */
export function replaced(message: Uint8Array, path: string, replace: (found: RawField) => Uint8Array): Uint8Array {
  const [number, ...rest] = path.split('.');
  const fields = rawFields(message, path);
  const found = fields.findLast((one) => one.field === Number(number));
  if (found === undefined) {
    throw new Error(`no field ${path}`);
  }
  const changed =
    rest.length === 0 ? replace(found) : field(found.field, replaced(found.bytes, rest.join('.'), replace));
  return join(...fields.map((one) => (one === found ? changed : one.raw)));
}

export function withValue(message: Uint8Array, path: string, change: (value: Uint8Array) => Uint8Array): Uint8Array {
  return replaced(message, path, (found) => field(found.field, change(found.bytes)));
}

export function flipped(value: Uint8Array): Uint8Array {
  return value.map((byte, at) => (at === value.length - 1 ? byte ^ 1 : byte));
}

export function plusOrder(value: Uint8Array): Uint8Array {
  return Buffer.from((numberOf(value) + GROUP_ORDER).toString(16).padStart(66, '0'), 'hex');
}

type Change = (found: RawField) => Uint8Array;
const ofValue =
  (change: (value: Uint8Array) => Uint8Array): Change =>
  (found) =>
    field(found.field, change(found.bytes));

const OF_ANY: Readonly<Record<string, Change>> = {
  missing: () => join(),
  empty: ofValue(() => join()),
  twice: ({ raw }) => join(raw, raw),
  'as a number': (found) => varint(found.field, 1n),
};

const OF_BYTES: Readonly<Record<string, Change>> = {
  flipped: ofValue(flipped),
  'all ones': ofValue((value) => value.map(() => 0xff)),
  'one byte short': ofValue((value) => value.subarray(1)),
  'with a leading zero': ofValue((value) => join([0], value)),
  'with a trailing zero': ofValue((value) => join(value, [0])),
  'plus the order': ofValue(plusOrder),
};

const OF_MESSAGE: Readonly<Record<string, Change>> = {
  truncated: ofValue((value) => value.subarray(0, -1)),
  'with an unknown field': ofValue((value) => join(varint(99, 7n), value)),
  'in reverse order': ofValue((value) =>
    join(
      ...rawFields(value, 'message')
        .map(({ raw }) => raw)
        .toReversed(),
    ),
  ),
  'in two parts': ({ field: number, bytes }) => {
    const { length } = rawFields(bytes, 'message')[0]?.raw ?? [];
    return join(field(number, bytes.subarray(0, length)), field(number, bytes.subarray(length)));
  },
};

/** Returns every mutation of every field, keyed by a name. @param nested paths of the fields that are messages */
export function eachFieldChanged(message: Uint8Array, nested: readonly string[]): ReadonlyMap<string, Uint8Array> {
  const changed = new Map<string, Uint8Array>();
  const visit = (bytes: Uint8Array, prefix: string): void => {
    for (const found of new Map(rawFields(bytes, prefix).map((one) => [one.field, one])).values()) {
      const path = `${prefix}${found.field}`;
      const isMessage = nested.includes(path);
      for (const [name, change] of Object.entries({ ...OF_ANY, ...(isMessage ? OF_MESSAGE : OF_BYTES) })) {
        changed.set(`${path} ${name}`, replaced(message, path, change));
      }
      if (isMessage) {
        visit(found.bytes, `${path}.`);
      }
    }
  };
  visit(message, '');
  return changed;
}
