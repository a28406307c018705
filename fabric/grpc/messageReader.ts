import { RpcError } from './rpcError.ts';

/** Size of a message's prefix: the compression flag and the length. */
const HEAD_BYTES = 5;

/**
 * Extracts gRPC messages from the chunks of a call. A message that arrived in one chunk is a view of it.
 */
export class MessageReader {
  readonly #maxBytes: number;
  readonly #onMessage: (message: Uint8Array, compressed: boolean) => void;
  /** Chunks of an incomplete message. */
  #rest: Buffer[] = [];
  #restBytes = 0;
  /** Number of bytes needed before there is anything to parse. */
  #wanted = HEAD_BYTES;

  constructor(
    options: { readonly maxBytes: number },
    modules: { readonly onMessage: (message: Uint8Array, compressed: boolean) => void },
  ) {
    this.#maxBytes = options.maxBytes;
    this.#onMessage = modules.onMessage;
  }

  /** Whether the data so far end within a message. */
  get isWithin(): boolean {
    return this.#restBytes > 0;
  }

  /** @throws RpcError RESOURCE_EXHAUSTED as soon as a message's length exceeds the limit */
  push(bytes: Buffer): void {
    if (this.#restBytes === 0) {
      this.#take(bytes);
      return;
    }
    this.#rest.push(bytes);
    this.#restBytes += bytes.length;
    if (this.#restBytes >= this.#wanted) {
      const all = Buffer.concat(this.#rest, this.#restBytes);
      this.#rest = [];
      this.#restBytes = 0;
      this.#take(all);
    }
  }

  #take(bytes: Buffer): void {
    let at = 0;
    this.#wanted = HEAD_BYTES;
    while (bytes.length - at >= HEAD_BYTES) {
      const length = bytes.readUInt32BE(at + 1);
      if (length > this.#maxBytes) {
        throw new RpcError('RESOURCE_EXHAUSTED', `Received message larger than max (${length} vs ${this.#maxBytes})`);
      }
      const end = at + HEAD_BYTES + length;
      if (end > bytes.length) {
        this.#wanted = HEAD_BYTES + length;
        break;
      }
      // Use a plain Uint8Array, because slicing a Buffer gives another Buffer, which costs more.
      const message = new Uint8Array(bytes.buffer, bytes.byteOffset + at + HEAD_BYTES, length);
      const compressed = bytes[at] === 1;
      at = end;
      this.#onMessage(message, compressed);
    }
    if (at < bytes.length) {
      this.#rest = [bytes.subarray(at)];
      this.#restBytes = bytes.length - at;
    }
  }
}

/** Up to this size, a message is copied behind its prefix. Larger messages are written separately. */
const COPIED_BYTES = 16 * 1024;

/** The chunks to write for a message. */
export function framed(message: Uint8Array): readonly [Buffer] | readonly [Buffer, Uint8Array] {
  if (message.length <= COPIED_BYTES) {
    const bytes = Buffer.allocUnsafe(HEAD_BYTES + message.length);
    bytes.set(message, HEAD_BYTES);
    return [head(bytes, message.length)];
  }
  return [head(Buffer.allocUnsafe(HEAD_BYTES), message.length), message];
}

/** The chunks to write for several messages, each given in parts. Small parts are copied together, large ones are not copied. */
export function framedTogether(messages: readonly (readonly Uint8Array[])[]): readonly Uint8Array[] {
  const chunks: Uint8Array[] = [];
  let small: Uint8Array[] = [];
  const join = (): void => {
    if (small.length > 0) {
      chunks.push(Buffer.concat(small));
      small = [];
    }
  };
  for (const parts of messages) {
    small.push(head(Buffer.allocUnsafe(HEAD_BYTES), sizeOf(parts)));
    for (const part of parts) {
      if (part.length <= COPIED_BYTES) {
        small.push(part);
      } else {
        join();
        chunks.push(part);
      }
    }
  }
  join();
  return chunks;
}

/** Size of a message that is given in parts. */
export function sizeOf(parts: readonly Uint8Array[]): number {
  return parts.reduce((sum, { length }) => sum + length, 0);
}

function head(bytes: Buffer, length: number): Buffer {
  bytes[0] = 0;
  bytes.writeUInt32BE(length, 1);
  return bytes;
}
