import type { Message } from './core/messages.ts';
import { decodeVersioned, encodeMessage, known } from './core/wire.ts';

/** The version of SmartBFT's protocol that this orderer sends, as Fabric 3.1.6 does. It also understands version 0. */
export const PROTOCOL_VERSION = 1;

/**
 * Talks to each consenter in its version of the protocol. The versions differ in the heartbeat: version 1 names the next sequence, and
 * version 0 the last decided one. A follower that gets the other kind either asks for blocks that do not exist, or misses one.
 */
export class ProtocolVersions {
  readonly #warn: (message: string) => void;
  /** A consenter counts as version 1 until it is heard. If that is wrong, the first heartbeat makes it ask for this node's state. */
  readonly #ofVersion0 = new Set<number>();
  readonly #warnedOf = new Set<number>();

  constructor(warn: (message: string) => void) {
    this.#warn = warn;
  }

  /** @returns null for a message of a later version, whose meaning is unknown @throws ProtoError */
  read(from: number, payload: Uint8Array): Message | null {
    const { message: decoded, version } = decodeVersioned(payload);
    if (version > PROTOCOL_VERSION) {
      if (!this.#warnedOf.has(from)) {
        this.#warnedOf.add(from);
        this.#warn(
          `Consenter ${from} uses protocol version ${version}, but this orderer supports versions 0 to ${PROTOCOL_VERSION}, so it ignores its messages`,
        );
      }
      return null;
    }
    const message = known(decoded);
    if (version > 0) {
      this.#ofVersion0.delete(from);
      return message;
    }
    this.#ofVersion0.add(from);
    return message.type === 'heartBeat' ? { ...message, isVersion0: true } : message;
  }

  /** @param payload the message in the current version */
  payloadFor(to: number, message: Message, payload: Uint8Array): Uint8Array {
    return message.type === 'heartBeat' && this.#ofVersion0.has(to)
      ? encodeMessage({ ...message, seq: message.seq - 1 }, 0)
      : payload;
  }
}
