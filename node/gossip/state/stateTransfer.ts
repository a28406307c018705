import type { ReceivedBlock } from '#node/commit/blockStages.ts';
import { Answers } from '#node/gossip/answers.ts';
import { Background } from '#node/gossip/background.ts';
import type { Clock } from '#base/clock.ts';
import {
  type BlockPayload,
  type ContentOf,
  type GossipMessage,
  type PkiId,
  TAG,
} from '#node/gossip/message/gossipMessage.ts';
import type { ConnectedPeer, ReceivedGossip, Recipient } from '#node/gossip/messenger.ts';
import { choose, type Random } from '#node/gossip/random.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { textOfError } from '#base/errorText.ts';
import { SenderLimit } from '#node/gossip/senderLimit.ts';
import type { PayloadBuffer } from './payloadBuffer.ts';

export interface StateTransferOptions {
  readonly channelId: string;
  readonly enabled: boolean;
  readonly checkIntervalMs: number;
  readonly responseTimeoutMs: number;
  /** Number of blocks per request. */
  readonly batchSize: number;
  readonly maxRetries: number;
  readonly bufferSize: number;
}

export interface StateTransferModules {
  readonly chain: { readonly height: number; block(number: number): Promise<BlockView | null> };
  readonly buffer: PayloadBuffer;
  readonly clock: Clock;
  readonly random: Random;
  /** Peers of the channel with the height of their ledgers. */
  readonly peers: () => readonly { readonly recipient: Recipient; readonly height: number }[];
  readonly send: (message: GossipMessage, recipients: readonly Recipient[]) => void;
  /** Private data of a block that a peer may have, each a serialised `gossip.PvtDataPayload`. */
  readonly privateDataFor: (peer: ConnectedPeer, block: BlockView) => Promise<readonly Uint8Array[]>;
  readonly readPrivateData: (payloads: readonly Uint8Array[]) => ReceivedBlock['privateData'];
  readonly onReceived: (block: BlockView, sender: ConnectedPeer) => ReceivedBlock['sender'];
  readonly onProblem: (what: string, detail: Readonly<Record<string, unknown>>) => void;
}

/** Size limit of a response, so that it fits into a message. The other side asks for the rest. */
const MAX_ANSWER_BYTES = 32 * 1024 * 1024;
/** Maximum number of pending requests per peer. A peer sends one request at a time, and another if it gets no answer in time. */
const MAX_REQUESTS = 3;
/** How long a peer is not asked after the ledger has refused one of its blocks. */
const DISTRUST_MS = 600_000;
/** How many blocks have their sender remembered, in case they turn out to be invalid. */
const REMEMBERED = 1000;

/** Catches up by asking peers with a higher ledger for ranges of blocks, and answers such requests (Fabric, gossip/state). */
export class StateTransfer {
  readonly #options: StateTransferOptions;
  readonly #modules: StateTransferModules;
  readonly #background: Background;
  readonly #senders = new Map<number, PkiId>();
  /** Until when peers are not asked. */
  readonly #distrusted = new Map<PkiId, number>();
  readonly #requests = new SenderLimit(MAX_REQUESTS);
  readonly #answers: Answers<bigint, ReceivedGossip>;
  /** Requests are answered one at a time, because a response may be large. */
  #answering: Promise<void> = Promise.resolve();

  constructor(options: StateTransferOptions, modules: StateTransferModules) {
    this.#options = options;
    this.#modules = modules;
    this.#answers = new Answers(modules.clock);
    this.#background = new Background(modules.clock, (error) =>
      modules.onProblem('cannot get the missing blocks', { reason: textOfError(error) }),
    );
  }

  start(): void {
    if (this.#options.enabled) {
      this.#background.repeat(this.#options.checkIntervalMs, () => this.#catchUp());
    }
  }

  stop(): void {
    this.#background.stop();
  }

  /** Call this when the ledger has refused a block. If the block came by state transfer, its sender is not asked for a while. */
  rejected(number: number): void {
    const sender = this.#senders.get(number);
    if (sender !== undefined) {
      this.#distrusted.set(sender, this.#modules.clock.now() + DISTRUST_MS);
    }
  }

  /** @param received a `stateRequest` or `stateResponse` from a peer that may read the channel */
  handle(received: ReceivedGossip): void {
    const { message, sender } = received;
    const { content, nonce } = message;
    if (content.kind === 'stateResponse') {
      this.#answers.give(nonce, received);
    } else if (content.kind === 'stateRequest') {
      this.#requests.run(sender.pkiId, 1, () => {
        this.#answering = this.#answering.then(() => this.#answer(received, content));
        return this.#answering;
      });
    }
  }

  async #catchUp(): Promise<void> {
    const { buffer } = this.#modules;
    const { signal } = this.#background;
    do {
      await buffer.room(2 * this.#options.bufferSize, signal);
    } while (!signal.aborted && (await this.#fetch(buffer.firstMissing)));
  }

  /** Requests blocks starting at `first`. Returns whether any arrived. */
  async #fetch(first: number): Promise<boolean> {
    const { random, onProblem } = this.#modules;
    for (let attempt = 0; attempt <= this.#options.maxRetries; attempt++) {
      const [peer] = choose(this.#peersWith(first), 1, random);
      if (peer === undefined) {
        return false;
      }
      const last = Math.min(peer.height - 1, first + this.#options.batchSize);
      const received = await this.#ask(peer.recipient, first, last);
      if (this.#background.signal.aborted) {
        return false;
      }
      try {
        if (received !== null && this.#take(received, first, last)) {
          return true;
        }
      } catch (error) {
        onProblem('a peer has sent blocks that cannot be read', {
          peer: received?.sender.address,
          reason: textOfError(error),
        });
      }
    }
    onProblem('no peer has sent the missing blocks', { first });
    return false;
  }

  /** The peers whose announced height includes this block. */
  #peersWith(number: number): ReturnType<StateTransferModules['peers']> {
    const now = this.#modules.clock.now();
    for (const [pkiId, until] of this.#distrusted) {
      if (until < now) {
        this.#distrusted.delete(pkiId);
      }
    }
    return this.#modules
      .peers()
      .filter(({ recipient, height }) => height > number && !this.#distrusted.has(recipient.pkiId));
  }

  /** Null if there is no answer in time. */
  #ask(recipient: Recipient, first: number, last: number): Promise<ReceivedGossip | null> {
    const { random, send } = this.#modules;
    const nonce = random.nonce();
    const answer = this.#answers.wait(nonce, this.#options.responseTimeoutMs, this.#background.signal);
    send(this.#message(nonce, { kind: 'stateRequest', first, last }), [recipient]);
    return answer;
  }

  /** The ledger checks the blocks. Returns whether the first one was there. @throws ProtoError */
  #take({ message, sender }: ReceivedGossip, first: number, last: number): boolean {
    const { buffer, onReceived, readPrivateData } = this.#modules;
    const { payloads } = message.content as ContentOf<'stateResponse'>;
    let next = first;
    for (const { number, block, privateData } of payloads.toSorted((one, other) => one.number - other.number)) {
      if (number !== next || number > last) {
        continue;
      }
      const view = BlockView.fromBytes(block);
      if (view.number !== number) {
        break;
      }
      next++;
      if (buffer.has(number)) {
        continue;
      }
      const data = privateData.length === 0 ? undefined : readPrivateData(privateData);
      const party = onReceived(view, sender);
      buffer.add({
        view,
        ...(party === undefined ? {} : { sender: party }),
        ...(data === undefined ? {} : { privateData: data }),
      });
      this.#senders.set(number, sender.pkiId);
      this.#senders.delete(number - REMEMBERED);
    }
    return next > first;
  }

  /** Never rejects. */
  async #answer(received: ReceivedGossip, { first, last }: ContentOf<'stateRequest'>): Promise<void> {
    const { chain, privateDataFor, onProblem } = this.#modules;
    if (this.#background.signal.aborted || first > last || last > first + this.#options.batchSize) {
      return;
    }
    const payloads: BlockPayload[] = [];
    try {
      let bytes = 0;
      for (let number = first; number <= last && number < chain.height && bytes < MAX_ANSWER_BYTES; number++) {
        const block = await chain.block(number);
        if (block === null) {
          break;
        }
        const privateData = await privateDataFor(received.sender, block);
        payloads.push({ number, block: block.bytes, privateData });
        bytes += privateData.reduce((sum, { length }) => sum + length, block.bytes.length);
      }
    } catch (error) {
      onProblem('cannot read the blocks that a peer asks for', { first, last, reason: textOfError(error) });
    }
    received.respond(this.#message(received.message.nonce, { kind: 'stateResponse', payloads }));
  }

  #message(nonce: bigint, content: GossipMessage['content']): GossipMessage {
    return { nonce, channel: this.#options.channelId, tag: TAG.CHAN_OR_ORG, content };
  }
}
