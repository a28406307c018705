import { ByteQueue } from './byteQueue.ts';
import { BeatsProtocolError } from './protocolError.ts';

/** Beats use version 2, Logstash's lumberjack output uses version 1. */
export type LumberjackVersion = 1 | 2;

/**
 * A frame of the lumberjack protocol from a sender. Integers are big-endian:
 *
 *     version 'W' count:u32                                    a window: the number of events before the next acknowledgement
 *     version 'J' sequence:u32 length:u32 JSON                 an event
 *     '1' 'D' sequence:u32 pairs:u32 (length:u32 bytes)*       an event as keys and values (only version 1)
 *     version 'C' length:u32 zlib(frames)                      frames of events, compressed
 *
 * The response is `version 'A' sequence:u32`.
 */
export type Frame =
  | { readonly kind: 'window'; readonly version: LumberjackVersion; readonly count: number }
  | { readonly kind: 'json'; readonly version: LumberjackVersion; readonly sequence: number; readonly payload: Buffer }
  | {
      readonly kind: 'pairs';
      readonly version: LumberjackVersion;
      readonly sequence: number;
      readonly pairs: ReadonlyMap<string, string>;
    }
  /** A piece of a compressed frame. `last` marks the last piece. */
  | { readonly kind: 'compressed'; readonly piece: Buffer; readonly last: boolean };

export interface FrameLimits {
  /** Maximum number of events per window. */
  readonly maxWindow: number;
  /** Maximum size of an event in bytes. */
  readonly maxEventBytes: number;
  /** Maximum compressed size of a frame in bytes. */
  readonly maxCompressedBytes: number;
}

const WINDOW = 0x57;
const JSON_EVENT = 0x4a;
const PAIRS_EVENT = 0x44;
const COMPRESSED = 0x43;
const ACK = 0x41;
const VERSION_1 = 0x31;
const VERSION_2 = 0x32;
const TLS_HANDSHAKE = 0x16;
const MAX_PAIRS = 4096;

/** Parses frames from a stream of bytes. It buffers at most one event beyond the latest chunk. */
export class FrameParser {
  readonly #limits: FrameLimits;
  readonly #inside: boolean;
  readonly #bytes = new ByteQueue();
  #compressedLeft = 0;
  /** The known field lengths of an incomplete event, and the offset of the next one. */
  #fields: { lengths: number[]; end: number } | null = null;
  #began = false;

  /** @param inside whether the input is the content of a compressed frame, which may only contain events */
  constructor(limits: FrameLimits, inside = false) {
    this.#limits = limits;
    this.#inside = inside;
  }

  push(chunk: Buffer): void {
    this.#bytes.push(chunk);
  }

  /** Bytes of an incomplete frame. */
  get held(): number {
    return this.#bytes.length;
  }

  /** Whether the input ends at the end of a frame. */
  get atBoundary(): boolean {
    return this.#bytes.length === 0 && this.#compressedLeft === 0;
  }

  /**
   * Returns the next frame; null if more bytes are needed. The payload is valid until the next call.
   * @throws BeatsProtocolError `bad_frame`, `too_large`
   */
  next(): Frame | null {
    const bytes = this.#bytes;
    if (this.#compressedLeft > 0) {
      return this.#piece();
    }
    if (bytes.length === 0) {
      return null;
    }
    const version = this.#version(bytes.byte(0));
    if (bytes.length < 6) {
      // A frame has at least six bytes, but invalid input can be detected earlier.
      if (bytes.length > 1) {
        this.#checkKind(version, bytes.byte(1));
      }
      return null;
    }
    const kind = bytes.byte(1);
    this.#checkKind(version, kind);
    this.#began = true;
    switch (kind) {
      case WINDOW:
        return this.#window(version);
      case COMPRESSED:
        return this.#compressed();
      case JSON_EVENT:
        return this.#json(version);
      default:
        return this.#pairs(version);
    }
  }

  #version(byte: number): LumberjackVersion {
    if (byte === VERSION_2) {
      return 2;
    }
    if (byte === VERSION_1) {
      return 1;
    }
    throw new BeatsProtocolError('bad_frame', this.#stranger(byte));
  }

  #checkKind(version: LumberjackVersion, kind: number): void {
    if (kind === JSON_EVENT || (kind === PAIRS_EVENT && version === 1)) {
      return;
    }
    if (!this.#inside && (kind === WINDOW || kind === COMPRESSED)) {
      return;
    }
    const where = this.#inside ? ' in a compressed frame' : '';
    const what = kind === ACK ? 'an acknowledgement' : `a frame of kind 0x${kind.toString(16).padStart(2, '0')}`;
    throw new BeatsProtocolError('bad_frame', `unexpected frame from a sender: ${what}${where}`);
  }

  #stranger(byte: number): string {
    if (!this.#began && !this.#inside) {
      if (byte === TLS_HANDSHAKE) {
        return 'the sender uses TLS, but this address is configured for plain text (tcp://)';
      }
      if (byte >= 0x41 && byte <= 0x5a) {
        return 'the client uses a protocol other than Beats, perhaps HTTP';
      }
    }
    return `unknown protocol version 0x${byte.toString(16).padStart(2, '0')}`;
  }

  #window(version: LumberjackVersion): Frame {
    const count = this.#bytes.uint32(2);
    if (count > this.#limits.maxWindow) {
      throw new BeatsProtocolError(
        'too_large',
        `a window of ${count} events exceeds the limit of ${this.#limits.maxWindow} (reduce bulk_max_size of the sender)`,
      );
    }
    this.#bytes.skip(6);
    return { kind: 'window', version, count };
  }

  #compressed(): Frame | null {
    const length = this.#bytes.uint32(2);
    if (length > this.#limits.maxCompressedBytes) {
      throw new BeatsProtocolError(
        'too_large',
        `a compressed frame of ${length} bytes exceeds the limit of ${this.#limits.maxCompressedBytes}`,
      );
    }
    if (length === 0) {
      throw new BeatsProtocolError('bad_compression', 'empty compressed frame');
    }
    this.#bytes.skip(6);
    this.#compressedLeft = length;
    return this.#piece();
  }

  #piece(): Frame | null {
    if (this.#bytes.length === 0) {
      return null;
    }
    const piece = this.#bytes.readSome(this.#compressedLeft);
    this.#compressedLeft -= piece.length;
    return { kind: 'compressed', piece, last: this.#compressedLeft === 0 };
  }

  #json(version: LumberjackVersion): Frame | null {
    const bytes = this.#bytes;
    if (bytes.length < 10) {
      return null;
    }
    const length = bytes.uint32(6);
    this.#checkEvent(length);
    if (bytes.length < 10 + length) {
      return null;
    }
    const sequence = bytes.uint32(2);
    bytes.skip(10);
    return { kind: 'json', version, sequence, payload: bytes.read(length) };
  }

  #pairs(version: LumberjackVersion): Frame | null {
    const bytes = this.#bytes;
    if (bytes.length < 10) {
      return null;
    }
    const count = bytes.uint32(6);
    if (count > MAX_PAIRS) {
      throw new BeatsProtocolError('too_large', `an event of ${count} fields`);
    }
    // The length of the frame is only known after reading the lengths of all fields.
    const fields = (this.#fields ??= { lengths: [], end: 10 });
    const { lengths } = fields;
    while (lengths.length < count * 2) {
      if (bytes.length < fields.end + 4) {
        return null;
      }
      const length = bytes.uint32(fields.end);
      fields.end += 4 + length;
      this.#checkEvent(fields.end);
      lengths.push(length);
    }
    if (bytes.length < fields.end) {
      return null;
    }
    this.#fields = null;
    const sequence = bytes.uint32(2);
    bytes.skip(10);
    const texts = lengths.map((length) => {
      bytes.skip(4);
      return bytes.read(length).toString('utf8');
    });
    const pairs = new Map<string, string>();
    for (let index = 0; index < texts.length; index += 2) {
      pairs.set(texts[index]!, texts[index + 1]!);
    }
    return { kind: 'pairs', version, sequence, pairs };
  }

  #checkEvent(length: number): void {
    if (length <= this.#limits.maxEventBytes) {
      return;
    }
    throw new BeatsProtocolError(
      'too_large',
      `an event of ${length} bytes exceeds the limit of ${this.#limits.maxEventBytes} (see max_bytes of the sender's input)`,
    );
  }
}

export function ackFrame(version: LumberjackVersion, sequence: number): Buffer {
  const frame = Buffer.allocUnsafe(6);
  frame[0] = version === 1 ? VERSION_1 : VERSION_2;
  frame[1] = ACK;
  frame.writeUInt32BE(sequence, 2);
  return frame;
}
