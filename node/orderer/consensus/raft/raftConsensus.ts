import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { Registry } from 'prom-client';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { printGoDuration } from '#base/goDuration.ts';
import { isConfigBlock } from '#fabric/validation/envelopeForm.ts';
import { type Clock, FOREGROUND_CLOCK } from '#base/clock.ts';
import type { Tracer } from '#node/tracing/tracer.ts';
import type { Cluster, ClusterMember } from '../../cluster/cluster.ts';
import type { ConsensusType, Consenter, ConsenterSupport } from '../consenter.ts';
import { type PayloadMetrics, payloadMetrics } from '../payloads/payloadMetrics.ts';
import { type PayloadLimits, payloadFolder, PayloadStore } from '../payloads/payloadStore.ts';
import type { PendingDurability } from './accepted/pendingLog.ts';
import { type ChainLog, logOfChannel } from '../chainLog.ts';
import { channelOptionsOf } from './channelOptions.ts';
import { checkedConsenters, checkSettings } from '#fabric/ordering/consenterChecks.ts';
import { RaftNode } from './core/raftNode.ts';
import { readBlockMetadata } from '#fabric/ordering/membership.ts';
import { OwnCertificates, type ServerCertificate } from './ownCertificates.ts';
import { RaftConsenter } from './raftConsenter.ts';
import { type ChannelMetrics, raftMetrics } from './raftMetrics.ts';
import { openChannelStorage } from './storage/channelStorage.ts';
import { rejecting } from '#fabric/ordering/ordererError.ts';

export interface RaftConsensusOptions {
  /** `Consensus.WALDir`, with a subfolder for each channel: the Raft log, and messages that are not in a block yet. */
  readonly walFolder: string;
  /** `Consensus.SnapDir`. Null: a subfolder of each channel's folder in `walFolder`. */
  readonly snapshotFolder: string | null;
  readonly pending: PendingDurability;
  readonly payloads: PayloadLimits;
  /** PEM of the certificate of this orderer's TLS server, by which it finds itself among the consenters. Null without TLS. */
  readonly serverCertificate: ServerCertificate;
  /** Delay before a failed write is retried, in milliseconds. */
  readonly retryMs: number;
  readonly evictionSuspicionMs: number;
  /** Overrides the tick interval of all channels. With null, each channel uses its configured interval. */
  readonly tickIntervalOverrideMs: number | null;
}

export interface RaftConsensusModules {
  readonly cluster: Cluster;
  /** The serialised identity with which this orderer signs blocks. */
  readonly identity: Uint8Array;
  readonly tracer: Tracer;
  readonly registry?: Registry | undefined;
  readonly log?: ChainLog | undefined;
  readonly clock?: Clock | undefined;
}

/** The consensus type `etcdraft`. A channel with one consenter is a cluster of one, which needs no TLS. */
export class RaftConsensus implements ConsensusType {
  readonly name = 'etcdraft';
  readonly #options: RaftConsensusOptions;
  readonly #modules: RaftConsensusModules;
  readonly #certificates: OwnCertificates;
  readonly #metricsOf: (channelId: string) => ChannelMetrics & PayloadMetrics;

  constructor(options: RaftConsensusOptions, modules: RaftConsensusModules) {
    this.#options = options;
    this.#modules = modules;
    this.#certificates = new OwnCertificates(options.serverCertificate, modules.cluster);
    const { registry = new Registry() } = modules;
    const [ofRaft, ofPayloads] = [raftMetrics(registry), payloadMetrics(registry)];
    this.#metricsOf = (channelId) => ({ ...ofRaft(channelId), ...ofPayloads(channelId) });
  }

  isMember(bundle: ChannelBundle): boolean {
    const context = 'failed to validate config metadata of ordering config';
    const consenters = rejecting(context, () => checkedConsenters(bundle));
    if (!consenters.some((one) => this.#certificates.isServerOf(one))) {
      return false;
    }
    checkSettings(consenters, this.#modules.cluster);
    return true;
  }

  async open(support: ConsenterSupport): Promise<Consenter> {
    const { pending, retryMs, evictionSuspicionMs, tickIntervalOverrideMs } = this.#options;
    const { cluster, identity, tracer, clock = FOREGROUND_CLOCK } = this.#modules;
    const { channelId, bundle, lastBlock, hasGrown } = support;
    const certificates = this.#certificates;
    const { membership, raftIndex } = readBlockMetadata(support.consenterMetadata, checkedConsenters(bundle));
    const { id } = membership.members.find((one) => certificates.isServerOf(one)) as ClusterMember;
    const log = logOfChannel(this.#modules.log, channelId, id);
    const folders = raftFolders(this.#options, channelId);
    // Like a genesis block, the block that migrates a channel to Raft has no consenter metadata.
    const isFirst = lastBlock.number === 0 || (isConfigBlock(lastBlock) && support.consenterMetadata.length === 0);
    const ledger = {
      lastBlock,
      raftIndex,
      consenterIds: membership.members.map((one) => one.id),
      identity,
      hasGrown,
      isFirst,
    };
    const { storage, restored } = await openChannelStorage(folders, ledger, (message) => log.warn(message));
    let payloadStore: PayloadStore | undefined;
    try {
      payloadStore = await PayloadStore.open(payloadFolder(this.#options.walFolder, channelId), this.#options.payloads);
      const { tickMs, electionTick, heartbeatTick, maxInflightBlocks, batchSize } = channelOptionsOf(bundle);
      const timing = { tickMs: tickIntervalOverrideMs ?? tickMs, electionTick, heartbeatTick };
      if (tickIntervalOverrideMs !== null) {
        const interval = printGoDuration(BigInt(Math.round(tickIntervalOverrideMs * 1e6)));
        log.info(`TickIntervalOverride is set, overriding channel configuration tick interval to ${interval}`);
      }
      const limits = { maxBytesPerMessage: batchSize.preferredMaxBytes, maxInflightMessages: maxInflightBlocks };
      const node = new RaftNode({ id, electionTick, heartbeatTick, ...limits, random: Math.random }, restored);
      const origin = restored === null && isFirst ? 'bootstrap' : (restored?.snapshot ?? null);
      return await RaftConsenter.open(
        { id, support, timing, retryMs, clock, log, tracer, metrics: this.#metricsOf(channelId) },
        { node, storage, payloadStore, cluster, certificates, membership, origin, evictionSuspicionMs },
        { folder: folders.walFolder, durability: pending, raftIndex, term: node.term },
      );
    } catch (error) {
      await Promise.all([storage.close(), payloadStore?.close()]);
      throw error;
    }
  }

  async remove(channelId: string): Promise<void> {
    for (const folder of Object.values(raftFolders(this.#options, channelId))) {
      await rm(folder, { recursive: true, force: true });
    }
  }
}

/** The folders of one channel. */
export function raftFolders(
  { walFolder, snapshotFolder }: Pick<RaftConsensusOptions, 'walFolder' | 'snapshotFolder'>,
  channelId: string,
): { readonly walFolder: string; readonly snapshotFolder: string } {
  const own = join(walFolder, channelId);
  return {
    walFolder: own,
    snapshotFolder: snapshotFolder === null ? join(own, 'snapshots') : join(snapshotFolder, channelId),
  };
}
