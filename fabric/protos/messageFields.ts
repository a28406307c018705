import type { BinaryReader } from 'google-protobuf';
import type { MessageType } from './messageType.ts';
import { LENGTH, VARINT } from './wireScanner.ts';

/** How a generated class reads one of its fields. */
export interface MessageField {
  /** Wire type of the field: 0 for numbers, 2 for bytes, text and messages. */
  readonly wire: number;
  /** Class of a message field, or null for other fields and for maps. */
  readonly message: MessageType<object> | null;
  readonly isMap: boolean;
  readonly isRepeated: boolean;
  /** Numbers of the other fields of its `oneof`. */
  readonly others: readonly number[];
}

/** No Fabric message has a field with a higher number. */
const HIGHEST_FIELD = 64;

const known = new WeakMap<object, ReadonlyMap<number, MessageField>>();

/**
 * The fields of a generated class, by number. To find them, a probing reader presents each field to the class once and records which
 * method it calls. So there is no second list of Fabric's messages to maintain.
 */
export function messageFields(type: MessageType<object>): ReadonlyMap<number, MessageField> {
  let fields = known.get(type);
  if (fields === undefined) {
    // The name that google-protobuf's generator uses.
    const groups = (Reflect.get(type, 'oneofGroups_') ?? []) as readonly (readonly number[])[];
    const found = new Map<number, MessageField>();
    for (let number = 1; number <= HIGHEST_FIELD; number++) {
      const field = askFor(type, number);
      if (field !== null) {
        const others = groups.find((group) => group.includes(number))?.filter((one) => one !== number) ?? [];
        found.set(number, { ...field, others });
      }
    }
    fields = found;
    known.set(type, fields);
  }
  return fields;
}

const zero = (): number => 0;

/** Null if the class has no such field. */
function askFor(type: MessageType<object>, number: number): Omit<MessageField, 'others'> | null {
  let wire = VARINT;
  let isSkipped = false;
  let isRepeated = false;
  let isMap = false;
  let message: MessageType<object> | null = null;
  let left = 1;
  const lengthDelimited = (value: unknown) => () => {
    wire = LENGTH;
    return value;
  };
  const reader: Readonly<Record<string, unknown>> = {
    nextField: () => left-- > 0,
    isEndGroup: () => false,
    getFieldNumber: () => number,
    skipField: () => {
      isSkipped = true;
    },
    // For lists of numbers, which may be packed or not.
    isDelimited: () => false,
    readMessage: (value: object) => {
      wire = LENGTH;
      isMap = 'getEntryList' in value;
      message = isMap ? null : (value.constructor as MessageType<object>);
    },
    readBytes: lengthDelimited(new Uint8Array(0)),
    readString: lengthDelimited(''),
  };
  type.deserializeBinaryFromReader(
    new Proxy(
      {},
      {
        get: (_, name) => (value: unknown) => {
          isRepeated ||= String(name).startsWith('add');
          return String(name).startsWith('get') ? { getEntryList: zero } : value;
        },
      },
    ),
    new Proxy({}, { get: (_, name) => reader[String(name)] ?? zero }) as BinaryReader,
  );
  return isSkipped ? null : { wire, message, isMap, isRepeated };
}
