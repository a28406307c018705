import { lengthTag, varintTag, WireScanner } from './wireScanner.ts';

const scanner = new WireScanner();
const [INT64, BYTES, STRING] = [varintTag(1), lengthTag(2), lengthTag(3)];

/** `lifecycle.StateData`: a number, text, or bytes (a serialised message). */
export type StateDataMessage =
  | { readonly int64: number }
  | { readonly string: string }
  | { readonly bytes: Uint8Array };

/** A hand-written decoder, because each proposal reads such a message. Returns null if the message is empty. @throws ProtoError */
export function readStateData(bytes: Uint8Array): StateDataMessage | null {
  const reader = scanner.start(bytes, 'lifecycle.StateData');
  let data: StateDataMessage | null = null;
  for (let tag = reader.next(); tag !== 0; tag = reader.next()) {
    // The last member of the `oneof` wins.
    if (tag === INT64) {
      data = { int64: reader.int64() };
    } else if (tag === BYTES) {
      data = { bytes: reader.bytes() };
    } else if (tag === STRING) {
      data = { string: reader.text() };
    }
  }
  return data;
}

/** Empty if the message contains no bytes. @throws ProtoError */
export function stateDataBytes(bytes: Uint8Array): Uint8Array {
  const data = readStateData(bytes);
  return data !== null && 'bytes' in data ? data.bytes : new Uint8Array(0);
}
