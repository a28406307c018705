import type { BinaryReader } from 'google-protobuf';
import { type MessageField, messageFields } from './messageFields.ts';
import type { MessageType } from './messageType.ts';
import { StrictReader } from './strictReader.ts';
import { LENGTH } from './wireScanner.ts';

/** The byte range of a value. */
type Span = readonly [start: number, end: number];

/** A field as presented to the generated class. */
interface FoundField {
  readonly tag: number;
  readonly value: Span;
  /** The content of a message field, once for each time that it occurs. */
  readonly parts: Span[];
}

/**
 * Reads encodings that no marshaller writes but that Go accepts (google.golang.org/protobuf, internal/impl/decode.go):
 *
 * - if a number, text or bytes field occurs twice, the last value wins. If a message field occurs twice, both are merged, unless another
 *   member of its `oneof` occurs in between;
 * - a field with the wrong wire type is unknown, and unknown fields, including groups, are ignored.
 *
 * Takes twice as long as StrictReader, so it is used only if that one fails. Scans a message once per nesting level.
 */
export class MergingReader extends StrictReader {
  #fields: readonly FoundField[];
  #next = 0;

  constructor(bytes: Uint8Array, what: string, type: MessageType<object>) {
    super(bytes, what);
    this.#fields = this.#find([[0, bytes.length]], type);
  }

  override nextField(): boolean {
    const field = this.#fields[this.#next++];
    if (field !== undefined) {
      this.tag = field.tag;
      this.scanner.seek(...field.value);
    }
    return field !== undefined;
  }

  override readMessage<T extends object>(message: T, read: (message: T, reader: BinaryReader) => unknown): void {
    if ('getEntryList' in message) {
      return;
    }
    const [fields, next] = [this.#fields, this.#next];
    const outer = this.scanner.enter();
    this.#fields = this.#find((fields[next - 1] as FoundField).parts, message.constructor as MessageType<object>);
    this.#next = 0;
    read(message, this as unknown as BinaryReader);
    this.scanner.leave(outer);
    this.#fields = fields;
    this.#next = next;
  }

  /** Every part has to be complete. A field must not start in one part and end in the next. */
  #find(parts: readonly Span[], type: MessageType<object>): readonly FoundField[] {
    const known = messageFields(type);
    const found: FoundField[] = [];
    /** Message fields in `found` that later parts can be merged into. */
    const messages = new Map<number, FoundField>();
    for (const [start, end] of parts) {
      const scanner = this.scanner.seek(start, end);
      for (let tag = scanner.next(); tag !== 0; tag = scanner.next()) {
        const [number, wire, from] = [tag >>> 3, tag & 7, scanner.position];
        const length = wire === LENGTH ? scanner.bytes().length : 0;
        if (wire !== LENGTH) {
          scanner.skip();
        }
        const field = known.get(number);
        if (field === undefined || !takes(field, wire)) {
          continue;
        }
        // A message after another member of its `oneof` is not merged with the one before. The earlier one is still read, because it has
        // to be well-formed.
        for (const other of field.others) {
          messages.delete(other);
        }
        const content: Span = [scanner.position - length, scanner.position];
        const before = messages.get(number);
        if (before !== undefined) {
          before.parts.push(content);
          continue;
        }
        const one: FoundField = { tag, value: [from, scanner.position], parts: [content] };
        found.push(one);
        if (field.message !== null && !field.isRepeated) {
          messages.set(number, one);
        }
      }
    }
    return found;
  }
}

/** A list of numbers may be packed or not. */
function takes(field: MessageField, wire: number): boolean {
  return wire === field.wire || (field.isRepeated && field.wire !== LENGTH && wire === LENGTH);
}
