import type { BinaryReader } from 'google-protobuf';
import { textOfError } from '#base/errorText.ts';
import { MergingReader } from './mergingReader.ts';
import type { MessageType } from './messageType.ts';
import { ProtoError } from './protoError.ts';
import { OTHER_FORM, StrictReader } from './strictReader.ts';

/**
 * Decodes a message with its generated class, by Go's rules.
 * @throws ProtoError, and no other error, if the bytes are not such a message
 */
export function decodeMessage<T extends object>(type: MessageType<T>, bytes: Uint8Array, what: string): T {
  try {
    return readWith(new StrictReader(bytes, what, type), type);
  } catch (error) {
    if (error !== OTHER_FORM) {
      throw protoError(error, what);
    }
  }
  try {
    return readWith(new MergingReader(bytes, what, type), type);
  } catch (error) {
    throw protoError(error, what);
  }
}

function readWith<T extends object>(reader: StrictReader, type: MessageType<T>): T {
  return type.deserializeBinaryFromReader(new type(), reader as unknown as BinaryReader);
}

function protoError(cause: unknown, what: string): ProtoError {
  if (cause instanceof ProtoError) {
    return cause;
  }
  if (cause instanceof RangeError) {
    return new ProtoError('too_deep', what, 'too many nested messages', { cause });
  }
  return new ProtoError('malformed', what, textOfError(cause), { cause });
}
