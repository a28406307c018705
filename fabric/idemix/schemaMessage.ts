import { eachRawField, type RawField, WIRE } from '#fabric/protos/rawFields.ts';
import { textOf } from '#fabric/protos/text.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { CURRENT_RULES, hasChecksOf, type RuleSet } from '#fabric/validation/ruleSets.ts';

/**
 * Decodes and encodes Idemix's messages exactly as Go does: it has no limits, and it keeps unknown fields, because Go hashes them. The
 * codec of the BFT orderer (`wireSchema.ts`) must do the opposite, so that a hostile consenter cannot fill its memory.
 */

interface Scalars {
  readonly bytes: Uint8Array;
  readonly text: string;
  readonly int32: number;
  readonly int64: bigint;
}

type Kind = keyof Scalars | Schema;

/** For each name the field's number, its kind and, for a list, how many entries to keep. In the order of the numbers. */
export interface Schema {
  readonly [name: string]: readonly [number, Kind] | readonly [number, Kind, number];
}

type Value<K> = K extends Schema ? Message<K> : Scalars[K & keyof Scalars];

export type Message<S extends Schema> = {
  readonly [Name in keyof S]: S[Name] extends readonly [number, Kind, number]
    ? readonly Value<S[Name][1]>[]
    : Value<S[Name][1]> | (S[Name][1] extends Schema ? null : never);
};

const UNKNOWN = Symbol('unknown fields');
type Draft = Record<string, unknown> & { [UNKNOWN]?: WireWriter };

const DEFAULTS: Scalars = { bytes: new Uint8Array(0), text: '', int32: 0, int64: 0n };

const isNumber = (kind: Kind): boolean => kind === 'int32' || kind === 'int64';

/** Has no limit on the number of fields, so every message gets Go's verdict. @throws ProtoError */
export function decode<S extends Schema>(
  schema: S,
  bytes: Uint8Array,
  what: string,
  rules = CURRENT_RULES,
): Message<S> {
  return merge(schema, empty(schema), bytes, what, rules) as Message<S>;
}

/** The bytes that Go writes for a message that it has decoded: known fields in order, then the unknown ones. */
export function encode<S extends Schema>(schema: S, message: Message<S>): Uint8Array {
  const draft = message as Draft;
  const writer = new WireWriter();
  for (const [name, [field, kind, kept]] of Object.entries(schema)) {
    for (const value of kept === undefined ? [draft[name]] : (draft[name] as unknown[])) {
      if (isNumber(kind)) {
        writer.number(field, value as number | bigint);
      } else if (typeof kind === 'string') {
        const bytes = kind === 'text' ? Buffer.from(value as string) : (value as Uint8Array);
        writer.element(field, bytes.length === 0 && kept === undefined ? null : bytes);
      } else if (value !== null) {
        writer.element(field, encode(kind, value as Message<Schema>));
      }
    }
  }
  return writer.raw(draft[UNKNOWN]?.finish() ?? DEFAULTS.bytes).finish();
}

function empty(schema: Schema): Draft {
  return Object.fromEntries(
    Object.entries(schema).map(([name, [, kind, kept]]) => [
      name,
      kept !== undefined ? [] : typeof kind === 'string' ? DEFAULTS[kind] : null,
    ]),
  );
}

/** The last value of a field wins, and the parts of a nested message are merged. A field with another wire type is unknown. */
function merge(schema: Schema, draft: Draft, bytes: Uint8Array, what: string, rules: RuleSet): Draft {
  const entries = Object.entries(schema);
  for (const raw of eachRawField(bytes, what)) {
    const entry = entries.find(([, [field]]) => field === raw.field);
    if (entry === undefined) {
      keepUnknown(draft, raw);
      continue;
    }
    const [name, [, kind, kept]] = entry;
    if (raw.wire !== (isNumber(kind) ? WIRE.varint : WIRE.bytes)) {
      keepUnknown(draft, raw);
      if (!hasChecksOf(rules, '3.1.6')) {
        // Go's decoder for Idemix's older generated code creates a nested message before it checks the wire type.
        draft[name] ??= empty(kind as Schema);
      }
      continue;
    }
    const value = valueOf(kind, raw, kept === undefined ? draft[name] : null, what, rules);
    if (kept === undefined) {
      draft[name] = value;
    } else if ((draft[name] as unknown[]).length < kept) {
      (draft[name] as unknown[]).push(value);
    }
  }
  return draft;
}

function valueOf(kind: Kind, { bytes, value }: RawField, before: unknown, what: string, rules: RuleSet): unknown {
  switch (kind) {
    case 'bytes':
      return bytes;
    case 'text':
      return textOf(bytes, what);
    case 'int32':
      return Number(BigInt.asIntN(32, value));
    case 'int64':
      return BigInt.asIntN(64, value);
    default:
      return merge(kind, (before as Draft | null) ?? empty(kind), bytes, what, rules);
  }
}

/** Go shortens the tag, and keeps the rest as it is. */
function keepUnknown(draft: Draft, { field, wire, raw }: RawField): void {
  draft[UNKNOWN] ??= new WireWriter();
  draft[UNKNOWN].varint(field * 8 + wire).raw(raw.subarray(raw.findIndex((byte) => byte < 0x80) + 1));
}
