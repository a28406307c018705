import type { Clock } from '#base/clock.ts';
import { getOrMake } from '#base/getOrMake.ts';
import { orTimeout } from '#base/race.ts';
import { Answers } from '#node/gossip/answers.ts';
import { encodeGossip } from '#node/gossip/message/encodeGossip.ts';
import { encodeEnvelope, type GossipEnvelope } from '#node/gossip/message/gossipEnvelope.ts';
import { type GossipMessage, type PkiId, TAG } from '#node/gossip/message/gossipMessage.ts';
import { readGossip } from '#node/gossip/message/readGossip.ts';
import type { AcknowledgedSend, ConnectedPeer, ReceivedGossip, Recipient, SendResult } from '#node/gossip/messenger.ts';
import type { Random } from '#node/gossip/random.ts';
import { textOfError } from '#base/errorText.ts';
import { Connection, type ConnectionCounters, type ConnectionOrigin } from './connection.ts';
import type { GossipLink, GossipNetwork } from './gossipLink.ts';
import { ClosedEarlyError, type HandshakeModules, shakeHands } from './handshake.ts';
import { type BudgetCounters, ReceiveBudget, type ReceiveLimits } from './receiveBudget.ts';

/** A message with the envelope that others signed, to pass it on. */
export interface SignedGossip extends ReceivedGossip {
  readonly envelope: GossipEnvelope;
  /** The serialised envelope. */
  readonly bytes: Uint8Array;
}

export interface ConnectionsOptions {
  /** `peer.gossip.connTimeout`: for the other side's part of the handshake. */
  readonly handshakeTimeoutMs: number;
  /** `peer.gossip.sendBuffSize`: messages for one peer. */
  readonly sendBuffer: number;
  readonly receiveBytes: ReceiveLimits;
}

export interface ConnectionsModules extends HandshakeModules {
  readonly network: GossipNetwork;
  readonly clock: Clock;
  readonly random: Random;
  readonly counters: ConnectionCounters & BudgetCounters;
  /** Receives the messages of each connection one at a time. */
  readonly onMessage: (received: SignedGossip) => Promise<void>;
  readonly onUnreachable: (recipient: Recipient, error: unknown) => void;
  /** Called when another peer of the same organisation answers at this address, for example after a certificate renewal. */
  readonly onReplaced: (before: PkiId, after: PkiId) => void;
  readonly onRefused: (address: string, reason: string) => void;
  /** A message was dropped, since it could not be read or handled. */
  readonly onDropped: (sender: ConnectedPeer, reason: string) => void;
  /** A connection was closed, because too many of its bytes wait to be handled. */
  readonly onOverfull: (sender: ConnectedPeer, reason: string) => void;
}

/** How long two connections to the same peer both stay open, so that each side sees both before it closes one. */
const OVERLAP_MS = 2000;
/** Maximum number of simultaneous connections to one peer. */
const MAX_CONNECTIONS = 3;

interface Dialling {
  /** Messages that wait for the connection. */
  readonly envelopes: Uint8Array[];
  readonly done: Promise<Connection | null>;
}

/** The connections to other peers: one per peer, regardless of which side opened it. */
export class Connections {
  readonly #options: ConnectionsOptions;
  readonly #modules: ConnectionsModules;
  /** Errors by nonce and peer. An empty one means that the message was accepted. */
  readonly #acknowledgements: Answers<string, string>;
  /** The open connections to each peer. The last connection in a list is used for sending. */
  readonly #open = new Map<PkiId, Connection[]>();
  readonly #dialling = new Map<PkiId, Dialling>();
  readonly #budget: ReceiveBudget<Connection>;
  readonly #ending = new AbortController();

  constructor(options: ConnectionsOptions, modules: ConnectionsModules) {
    this.#options = options;
    this.#modules = modules;
    this.#acknowledgements = new Answers(modules.clock);
    this.#budget = new ReceiveBudget(options.receiveBytes, modules.counters, ({ peer }, reason) =>
      modules.onOverfull(peer, reason),
    );
  }

  /** Never waits. */
  send(envelope: Uint8Array, recipients: readonly Recipient[]): void {
    for (const recipient of recipients) {
      const connection = this.#to(recipient.pkiId);
      if (connection !== null) {
        connection.send(envelope);
        continue;
      }
      const dialling = this.#dial(recipient);
      if (dialling.envelopes.length < this.#options.sendBuffer) {
        dialling.envelopes.push(envelope);
      } else {
        this.#modules.counters.overflowed();
      }
    }
  }

  /** Never rejects. */
  async sendAcknowledged(
    message: GossipMessage,
    recipients: readonly Recipient[],
    { timeoutMs, required }: AcknowledgedSend,
  ): Promise<readonly SendResult[]> {
    const nonce = this.#modules.random.nonce();
    const envelope = unsigned({ ...message, nonce });
    const results = new Map<PkiId, string | null>();
    const enough = Promise.withResolvers<void>();
    let accepted = 0;
    const sending = recipients.map(async (recipient) => {
      const answered = new AbortController();
      const key = `${nonce} ${recipient.pkiId}`;
      const answer = this.#acknowledgements.wait(key, timeoutMs).finally(() => answered.abort());
      const connection = this.#to(recipient.pkiId) ?? (await this.#dial(recipient).done);
      // Private data is only for the peer that was checked, not for another one that now answers at its address.
      if (connection?.peer.pkiId !== recipient.pkiId) {
        this.#acknowledgements.give(key, 'no connection');
      } else {
        await connection.sendWhenRoom(envelope, answered.signal);
      }
      const reason = (await answer) ?? 'timed out';
      const error = reason === '' ? null : reason;
      results.set(recipient.pkiId, error);
      if (error === null && ++accepted >= required && required > 0) {
        enough.resolve();
      }
    });
    await Promise.race([Promise.all(sending), enough.promise]);
    return recipients.map((recipient) => {
      const error = results.get(recipient.pkiId);
      return { recipient, error: error === undefined ? 'not answered yet' : error };
    });
  }

  /** Serves a connection that another peer has opened. Resolves with its end. Never rejects. */
  async accept(link: GossipLink): Promise<void> {
    if (this.#ending.signal.aborted) {
      link.close();
      return;
    }
    const messages = link.messages[Symbol.asyncIterator]();
    try {
      const { peer, probed } = await this.#shakeHands(link, messages);
      if (probed || this.#isSelf(peer.pkiId)) {
        link.close();
        return;
      }
      await this.#serve(link, messages, peer, false);
    } catch (error) {
      if (!(error instanceof ClosedEarlyError)) {
        this.#modules.onRefused(link.address, textOfError(error));
      }
      link.close();
    }
  }

  /** Identifies the peer at this address. @throws Error with the reason */
  async identify(endpoint: string): Promise<ConnectedPeer> {
    const link = await this.#modules.network.connect(endpoint);
    try {
      const { peer } = await this.#shakeHands(link, link.messages[Symbol.asyncIterator](), true);
      return peer;
    } finally {
      link.close();
    }
  }

  isOpen(pkiId: PkiId): boolean {
    return this.#to(pkiId) !== null;
  }

  close(pkiId: PkiId): void {
    for (const connection of this.#open.get(pkiId) ?? []) {
      connection.close();
    }
  }

  /** Closes all connections, and opens no more. */
  stop(): void {
    this.#ending.abort();
    for (const pkiId of this.#open.keys()) {
      this.close(pkiId);
    }
  }

  #isSelf(pkiId: PkiId): boolean {
    return pkiId === this.#modules.crypto.self.pkiId;
  }

  #to(pkiId: PkiId): Connection | null {
    return this.#open.get(pkiId)?.findLast(({ isClosed }) => !isClosed) ?? null;
  }

  #dial(recipient: Recipient): Dialling {
    const { pkiId } = recipient;
    return getOrMake(this.#dialling, pkiId, () => {
      const envelopes: Uint8Array[] = [];
      const done = this.#connect(recipient).then((connection) => {
        this.#dialling.delete(pkiId);
        for (const envelope of envelopes) {
          connection?.send(envelope);
        }
        return connection;
      });
      return { envelopes, done };
    });
  }

  /** Null if there is no connection. Never rejects. */
  async #connect(recipient: Recipient): Promise<Connection | null> {
    const { network, identities, onUnreachable, onReplaced } = this.#modules;
    if (this.#ending.signal.aborted || recipient.endpoint === '') {
      return null;
    }
    let link: GossipLink | null = null;
    try {
      link = await network.connect(recipient.endpoint);
      const messages = link.messages[Symbol.asyncIterator]();
      const { peer } = await this.#shakeHands(link, messages);
      if (peer.pkiId !== recipient.pkiId) {
        const expected = identities.organizationOf(recipient.pkiId) ?? peer.mspId;
        if (this.#isSelf(peer.pkiId)) {
          throw new Error('the address is that of this peer');
        }
        if (peer.mspId !== expected) {
          throw new Error(`another peer answers there: ${peer.pkiId} of ${peer.mspId}`);
        }
        onReplaced(recipient.pkiId, peer.pkiId);
      }
      void this.#serve(link, messages, peer, true);
      return this.#to(peer.pkiId);
    } catch (error) {
      link?.close();
      if (!this.#ending.signal.aborted) {
        onUnreachable(recipient, error);
      }
      return null;
    }
  }

  async #shakeHands(link: GossipLink, messages: AsyncIterator<Uint8Array>, probe = false) {
    const handshake = shakeHands(link, messages, this.#modules, probe);
    return orTimeout(handshake, this.#options.handshakeTimeoutMs, handshakeTimedOut, this.#modules.clock);
  }

  /** Never rejects. */
  async #serve(
    link: GossipLink,
    messages: AsyncIterator<Uint8Array>,
    peer: ConnectedPeer,
    isOutgoing: boolean,
  ): Promise<void> {
    if (this.#ending.signal.aborted) {
      link.close();
      return;
    }
    const { clock, counters } = this.#modules;
    const origin = { isOutgoing, openedAt: clock.now() };
    const connection = new Connection(link, peer, origin, this.#options.sendBuffer, counters);
    this.#add(connection);
    await connection.receive(
      messages,
      (envelope) => this.#handle(envelope, connection),
      (bytes) => this.#budget.hold(connection, bytes),
    );
    const left = (this.#open.get(peer.pkiId) ?? []).filter((one) => one !== connection);
    if (left.length === 0) {
      this.#open.delete(peer.pkiId);
    } else {
      this.#open.set(peer.pkiId, left);
    }
  }

  /** Adds a connection, which is used for sending from now on. */
  #add(connection: Connection): void {
    const { pkiId } = connection.peer;
    const before = this.#open.get(pkiId) ?? [];
    this.#open.set(pkiId, [...before, connection]);
    for (const one of before.slice(0, Math.max(0, before.length + 1 - MAX_CONNECTIONS))) {
      one.close();
    }
    if (before.length > 0) {
      this.#modules.clock.after(OVERLAP_MS, () => this.#keepOne(pkiId));
    }
  }

  /**
   * Closes all connections to a peer but one: the newest, or if both sides have connected at the same time, the one that the peer with the
   * lower ID has opened. So both sides keep the same one.
   */
  #keepOne(pkiId: PkiId): void {
    const open = (this.#open.get(pkiId) ?? []).filter(({ isClosed }) => !isClosed);
    const newest = open.at(-1);
    if (newest === undefined) {
      return;
    }
    const isLower = this.#modules.crypto.self.pkiId < pkiId;
    const isPreferred = ({ isOutgoing, openedAt }: ConnectionOrigin): boolean =>
      isOutgoing === isLower && openedAt > newest.origin.openedAt - OVERLAP_MS;
    const kept = open.findLast(({ origin }) => isPreferred(origin)) ?? newest;
    for (const one of open) {
      if (one !== kept) {
        one.close();
      }
    }
  }

  /** Never rejects. */
  async #handle(bytes: Uint8Array, connection: Connection): Promise<void> {
    const { peer } = connection;
    const read = readGossip(bytes);
    if (read === null) {
      this.#modules.onDropped(peer, 'it cannot be read');
      return;
    }
    const { message } = read;
    if (message.content.kind === 'acknowledgement') {
      this.#acknowledgements.give(`${message.nonce} ${peer.pkiId}`, message.content.error);
      return;
    }
    const received: SignedGossip = {
      ...read,
      sender: peer,
      respond: (answer) => connection.send(unsigned(answer)),
      acknowledge: (error) => {
        const content = { kind: 'acknowledgement', error: error ?? '' } as const;
        connection.send(unsigned({ nonce: message.nonce, channel: '', tag: TAG.UNDEFINED, content }));
      },
    };
    try {
      await this.#modules.onMessage(received);
    } catch (error) {
      this.#modules.onDropped(peer, textOfError(error));
    }
  }
}

/** Creates an unsigned envelope for a single peer. The handshake has already authenticated the sender. */
export function unsigned(message: GossipMessage): Uint8Array {
  return encodeEnvelope({ payload: encodeGossip(message), signature: new Uint8Array(0), secret: null });
}

function handshakeTimedOut(): never {
  throw new Error('the peer has not answered the handshake in time');
}
