import { OrdererError } from '#fabric/ordering/ordererError.ts';
import type { AcceptedModules } from './acceptedTypes.ts';
import type { HeldMessage } from './heldMessage.ts';

export interface RevalidationModules extends Pick<AcceptedModules, 'support'> {
  /** The messages that are not settled. The iterator skips those that are settled meanwhile. */
  readonly messages: () => Iterable<HeldMessage>;
  readonly drop: (message: HeldMessage, error: OrdererError) => void;
}

/**
 * Checks accepted messages again under a later configuration. A leader silently drops messages that a new configuration forbids, so this
 * node must come to the same result itself. Messages that pass are handed over under the new sequence, so no leader checks them again.
 */
export class Revalidation {
  readonly #modules: RevalidationModules;
  #running: Promise<void> | null = null;
  #isDue = false;
  #isClosed = false;

  constructor(modules: RevalidationModules) {
    this.#modules = modules;
  }

  /** Starts a revalidation pass in the background, after the running pass has ended. */
  request(): void {
    this.#isDue = true;
    this.#running ??= this.#run();
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#running;
  }

  async #run(): Promise<void> {
    const { support, messages } = this.#modules;
    await Promise.resolve();
    while (this.#isDue) {
      this.#isDue = false;
      for (const message of messages()) {
        if (!this.#isClosed && message.configSequence < support.bundle.sequence) {
          await this.#check(message);
        }
      }
    }
    this.#running = null;
  }

  async #check(message: HeldMessage): Promise<void> {
    const { support, drop } = this.#modules;
    try {
      if (message.kind === 'config') {
        const { envelope, sequence } = await support.processConfig(message.envelope);
        message.envelope = envelope;
        message.configSequence = sequence;
      } else {
        message.configSequence = await support.processNormal(message.envelope);
      }
    } catch (error) {
      // Other errors do not mean that the message is invalid. It stays, and the leader decides.
      if (error instanceof OrdererError && error.code !== 'unavailable') {
        drop(message, error);
      }
    }
  }
}
