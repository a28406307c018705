import type { Message, MessageType } from './messages.ts';

/**
 * Messages that promise nothing about the sender's disk. A leader's term is on its disk before it asks for votes, and it counts its own
 * entries only once they are saved, so it may replicate while it writes.
 */
const EARLY: ReadonlySet<MessageType> = new Set(['append', 'heartbeat', 'heartbeatResponse', 'snapshot', 'timeoutNow']);

/** Outgoing messages, separated by whether they have to wait for the disk. */
export class Outbox {
  #early: Message[] = [];
  #afterSave: Message[] = [];

  get isEmpty(): boolean {
    return this.#early.length === 0 && this.#afterSave.length === 0;
  }

  add(message: Message): void {
    (EARLY.has(message.type) ? this.#early : this.#afterSave).push(message);
  }

  takeEarly(): Message[] {
    return this.#early.splice(0);
  }

  takeAll(): Message[] {
    return [...this.takeEarly(), ...this.#afterSave.splice(0)];
  }
}
