import type { ConnectedPeer } from '#node/gossip/messenger.ts';
import { Waiters } from '#base/waiters.ts';
import type { GossipLink } from './gossipLink.ts';

export interface ConnectionCounters {
  sent(): void;
  received(): void;
  /** A message was dropped, because the other side does not keep up. */
  overflowed(): void;
}

/** Where a connection comes from. */
export interface ConnectionOrigin {
  /** Whether this peer has opened it. */
  readonly isOutgoing: boolean;
  readonly openedAt: number;
}

/** Limits the send buffer, so that a peer that reads no blocks cannot fill the memory. A single message may be larger. */
const MAX_BUFFER_BYTES = 64 * 1024 * 1024;

/** A connection to an authenticated peer, with a bounded send buffer. */
export class Connection {
  readonly peer: ConnectedPeer;
  readonly origin: ConnectionOrigin;
  readonly #link: GossipLink;
  readonly #bufferSize: number;
  readonly #counters: ConnectionCounters;
  readonly #buffer: Uint8Array[] = [];
  readonly #room = new Waiters();
  #bufferedBytes = 0;
  #writing = false;
  #closed = false;

  /** @param bufferSize number of messages */
  constructor(
    link: GossipLink,
    peer: ConnectedPeer,
    origin: ConnectionOrigin,
    bufferSize: number,
    counters: ConnectionCounters,
  ) {
    this.#link = link;
    this.peer = peer;
    this.origin = origin;
    this.#bufferSize = bufferSize;
    this.#counters = counters;
  }

  get isClosed(): boolean {
    return this.#closed;
  }

  /** Drops the message if the buffer is full. */
  send(envelope: Uint8Array): void {
    if (this.#closed) {
      return;
    }
    if (this.#isFull(envelope)) {
      this.#counters.overflowed();
      return;
    }
    this.#push(envelope);
  }

  /** Waits while the buffer is full. Drops the message if the signal aborts first, or if the connection is closed. */
  async sendWhenRoom(envelope: Uint8Array, signal: AbortSignal): Promise<void> {
    while (!this.#closed && !signal.aborted && this.#isFull(envelope)) {
      await this.#room.wait(signal);
    }
    if (!this.#closed && !signal.aborted) {
      this.#push(envelope);
    }
  }

  /**
   * Passes on messages one after the other, so that a slow reader slows down the sender. Resolves with the end of the connection.
   * @param hold gets the size of the message that is being handled and of those that wait, whenever it changes. It may close the connection
   */
  async receive(
    messages: AsyncIterator<Uint8Array>,
    handle: (envelope: Uint8Array) => Promise<void>,
    hold: (bytes: number) => void,
  ): Promise<void> {
    const backlog = this.#link.backlog ?? { bytes: 0, onGrowth: null };
    let handling = 0;
    const account = (): void => hold(handling + backlog.bytes);
    backlog.onGrowth = account;
    try {
      for (;;) {
        const { value, done } = await messages.next();
        handling = done === true ? 0 : value.length;
        account();
        if (done === true || this.#closed) {
          return;
        }
        this.#counters.received();
        await handle(value);
        handling = 0;
        account();
      }
    } catch {
      // The other side is gone. The next message to that peer opens a new connection.
    } finally {
      this.close();
      backlog.onGrowth = null;
      hold(0);
    }
  }

  close(): void {
    if (!this.#closed) {
      this.#closed = true;
      this.#buffer.length = 0;
      this.#link.close();
      this.#room.wake();
    }
  }

  #isFull(next: Uint8Array): boolean {
    const isTooLarge = this.#bufferedBytes + next.length > MAX_BUFFER_BYTES && this.#buffer.length > 0;
    return this.#buffer.length >= this.#bufferSize || isTooLarge;
  }

  #push(envelope: Uint8Array): void {
    this.#buffer.push(envelope);
    this.#bufferedBytes += envelope.length;
    if (!this.#writing) {
      void this.#write();
    }
  }

  /** Never rejects. */
  async #write(): Promise<void> {
    this.#writing = true;
    try {
      for (let next = this.#buffer.shift(); next !== undefined; next = this.#buffer.shift()) {
        this.#bufferedBytes -= next.length;
        this.#room.wake();
        await this.#link.send(next);
        this.#counters.sent();
      }
    } catch {
      this.close();
    } finally {
      this.#writing = false;
    }
  }
}
