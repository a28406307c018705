import { FOREGROUND_CLOCK } from '#base/clock.ts';
import { Answers } from '../answers.ts';
import { type ContentOf, type PrivateDataDigest, type PrivateDataElement, TAG } from '../message/gossipMessage.ts';
import type { GossipMessenger, ReceivedGossip, Recipient } from '../messenger.ts';
import { SYSTEM_RANDOM } from '../random.ts';

/** How long to wait for a response, as in Fabric. */
const RESPONSE_MS = 5000;

/** Requests for private data to single peers, each with its response. */
export class PrivateDataRequests {
  readonly #channelId: string;
  readonly #messenger: Pick<GossipMessenger, 'send'>;
  readonly #answers = new Answers<string, readonly PrivateDataElement[]>(FOREGROUND_CLOCK);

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
    const nonce = SYSTEM_RANDOM.nonce();
    const answer = this.#answers.wait(`${nonce} ${recipient.pkiId}`, RESPONSE_MS, signal);
    const content = { kind: 'privateDataRequest', digests } as const;
    this.#messenger.send({ nonce, channel: this.#channelId, tag: TAG.CHAN_ONLY, content }, [recipient]);
    return answer;
  }

  /** Responses that this peer did not ask for are ignored. */
  respond({ message, sender }: ReceivedGossip<ContentOf<'privateDataResponse'>>): void {
    this.#answers.give(`${message.nonce} ${sender.pkiId}`, message.content.elements);
  }
}
