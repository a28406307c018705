import {
  type ContentOf,
  type PrivateDataDigest,
  type PrivateDataElement,
  type PkiId,
  TAG,
} from '../message/gossipMessage.ts';
import type { GossipMessenger, ReceivedGossip, Recipient } from '../messenger.ts';
import { nonce } from './distributePrivateData.ts';

/** How long to wait for a response, as in Fabric. */
const RESPONSE_MS = 5000;

interface Waiting {
  readonly pkiId: PkiId;
  readonly done: (elements: readonly PrivateDataElement[] | null) => void;
}

/** Requests for private data to single peers, each with its response. */
export class PrivateDataRequests {
  readonly #channelId: string;
  readonly #messenger: Pick<GossipMessenger, 'send'>;
  readonly #waiting = new Map<bigint, Waiting>();

  constructor(channelId: string, messenger: Pick<GossipMessenger, 'send'>) {
    this.#channelId = channelId;
    this.#messenger = messenger;
  }

  /** Resolves with null if the peer does not respond in time, or if the signal aborts. */
  request(
    recipient: Recipient,
    digests: readonly PrivateDataDigest[],
    signal: AbortSignal,
  ): Promise<readonly PrivateDataElement[] | null> {
    return new Promise((resolve) => {
      const id = nonce();
      const giveUp = (): void => done(null);
      const done = (elements: readonly PrivateDataElement[] | null): void => {
        clearTimeout(timer);
        signal.removeEventListener('abort', giveUp);
        this.#waiting.delete(id);
        resolve(elements);
      };
      const timer = setTimeout(giveUp, RESPONSE_MS);
      signal.addEventListener('abort', giveUp, { once: true });
      this.#waiting.set(id, { pkiId: recipient.pkiId, done });
      const content = { kind: 'privateDataRequest', digests } as const;
      this.#messenger.send({ nonce: id, channel: this.#channelId, tag: TAG.CHAN_ONLY, content }, [recipient]);
      if (signal.aborted) {
        giveUp();
      }
    });
  }

  /** Responses that this peer did not ask for are ignored. */
  respond({ message, sender }: ReceivedGossip<ContentOf<'privateDataResponse'>>): void {
    const waiting = this.#waiting.get(message.nonce);
    if (waiting?.pkiId === sender.pkiId) {
      waiting.done(message.content.elements);
    }
  }
}
