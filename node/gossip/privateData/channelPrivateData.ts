import { hex } from '#base/bytes.ts';
import { getOrMake } from '#base/getOrMake.ts';
import type { LogSink } from '#base/logSink.ts';
import type { ExpectedPrivateData } from '#node/ledger/privateData/expectedPrivateData.ts';
import { isUsableRwset } from '#node/ledger/privateData/hashCheck.ts';
import type { PrivateDataSource, PulledData } from '#node/peer/gatherPrivateData.ts';
import type { PeerChannel } from '#node/peer/peerChannel.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { KnownPeers } from '../gossipPeer.ts';
import type { ContentKind, ContentOf } from '../message/gossipMessage.ts';
import type { GossipMessenger, ReceivedGossip } from '../messenger.ts';
import { PrivateDataResponder } from './answerRequests.ts';
import { CollectionAccess } from './collectionAccess.ts';
import type { PrivateDataMetrics, PrivateDataStep } from './privateDataMetrics.ts';
import { PrivateDataRequests } from './privateDataRequests.ts';
import { PrivateDataPuller, type WantedData } from './pullPrivateData.ts';
import { PrivateDataReceiver } from './receivePrivateData.ts';
import { PrivateDataReconciler, type ReconcilerOptions } from './reconcilePrivateData.ts';

export interface PrivateDataOptions {
  /** The peer's own organisation. */
  readonly mspId: string;
  readonly btlPullMargin: number;
  /** Null if reconciliation is disabled. */
  readonly reconciliation: ReconcilerOptions | null;
}

export interface PrivateDataModules {
  readonly known: KnownPeers;
  readonly messenger: GossipMessenger;
  readonly metrics: PrivateDataMetrics;
  /** Null for a channel that is not open. */
  readonly channel: (channelId: string) => PeerChannel | null;
  readonly log: Pick<LogSink, 'info' | 'warn'>;
}

/** The exchange of one channel's private data with other peers. */
export class ChannelPrivateData implements PrivateDataSource {
  readonly #channelId: string;
  readonly #modules: PrivateDataModules;
  readonly #requests: PrivateDataRequests;
  readonly #puller: PrivateDataPuller;
  readonly #receiver: PrivateDataReceiver;
  readonly #responder: PrivateDataResponder;
  readonly #reconciler: PrivateDataReconciler | null;
  readonly #ending = new AbortController();
  #removeListener: (() => void) | null = null;
  #reconciling: Promise<void> = Promise.resolve();
  #access: { readonly channel: PeerChannel; readonly height: number; readonly access: CollectionAccess } | null = null;

  constructor(channelId: string, options: PrivateDataOptions, modules: PrivateDataModules) {
    const { messenger, known, metrics, channel, log } = modules;
    this.#channelId = channelId;
    this.#modules = modules;
    this.#requests = new PrivateDataRequests(channelId, messenger);
    this.#puller = new PrivateDataPuller(options, { channelId, known, requests: this.#requests, metrics });
    this.#receiver = new PrivateDataReceiver(options.mspId);
    this.#responder = new PrivateDataResponder({
      metrics,
      onError: (error) => log.warn({ channel: channelId, err: error }, 'failed to read private data for another peer'),
    });
    this.#reconciler =
      options.reconciliation === null
        ? null
        : new PrivateDataReconciler(options.reconciliation, {
            channelId,
            channel: () => channel(channelId),
            puller: this.#puller,
            metrics,
            onReconciled: (count) =>
              log.info(
                { channel: channelId, collections: count },
                `Reconciliation cycle finished successfully. reconciled ${count} private write sets`,
              ),
            onError: (error) => log.warn({ channel: channelId, err: error }, 'failed to reconcile private data'),
          });
  }

  /** Serves other peers, and fetches what is missing. */
  start(): void {
    this.#removeListener = this.#modules.messenger.onPrivateData(this.#channelId, (received) => this.#handle(received));
    this.#reconciling = this.#reconciler?.run(this.#ending.signal) ?? Promise.resolve();
  }

  async close(): Promise<void> {
    this.#removeListener?.();
    this.#ending.abort();
    await this.#reconciling;
  }

  measure(step: PrivateDataStep): () => void {
    return this.#modules.metrics.start(step, this.#channelId);
  }

  async pull(
    block: BlockView,
    wanted: readonly ExpectedPrivateData[],
    signal: AbortSignal,
  ): Promise<readonly PulledData[]> {
    const { channel, log } = this.#modules;
    const open = channel(this.#channelId);
    if (open === null) {
      return wanted.map(() => 'no peers');
    }
    try {
      return await this.#puller.pull(wantedOf(block, wanted), this.#accessTo(open), signal);
    } catch (error) {
      log.warn({ channel: this.#channelId, block: block.number, err: error }, 'failed to fetch private data');
      return wanted.map(() => 'not yet');
    }
  }

  #handle(received: ReceivedGossip): void {
    if (is(received, 'privateDataResponse')) {
      this.#requests.respond(received);
      return;
    }
    const channel = this.#modules.channel(this.#channelId);
    if (channel === null) {
      return;
    }
    const access = this.#accessTo(channel);
    if (is(received, 'privateData')) {
      this.#receiver.receive(received, channel, access);
    } else if (is(received, 'privateDataRequest')) {
      this.#responder.answer(received, channel, access);
    }
  }

  /** Definitions are read once for each block. */
  #accessTo(channel: PeerChannel): CollectionAccess {
    const { height } = channel;
    if (this.#access?.channel !== channel || this.#access.height !== height) {
      this.#access = { channel, height, access: new CollectionAccess(channel) };
    }
    return this.#access.access;
  }
}

function is<Kind extends ContentKind>(
  received: ReceivedGossip,
  kind: Kind,
): received is ReceivedGossip<ContentOf<Kind>> {
  return received.message.content.kind === kind;
}

/** Lists the data to request from other peers. The endorsers of each transaction are asked first. */
function wantedOf(block: BlockView, expected: readonly ExpectedPrivateData[]): readonly WantedData[] {
  const endorsers = new Map<number, ReadonlySet<string>>();
  return expected.map(({ tx, txId, namespace, collection, hash }) => {
    const known = getOrMake(endorsers, tx, () => endorsersOf(block, tx));
    return {
      digest: { txId, namespace, collection, block: block.number, tx },
      isPreferred: ({ peer }) => known.has(hex(peer.identity)),
      accepts: (rwset) => isUsableRwset(rwset, hash),
    };
  });
}

function endorsersOf({ envelopes }: BlockView, tx: number): ReadonlySet<string> {
  const endorsements = envelopes[tx]?.transaction.action.endorsements ?? [];
  return new Set(endorsements.map(({ endorser }) => hex(endorser)));
}
