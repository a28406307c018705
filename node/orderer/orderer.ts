import type { Registry } from 'prom-client';
import type { Signer } from '#fabric/crypto/sign.ts';
import type { Clock } from '#base/clock.ts';
import type { Method } from '#fabric/grpc/service.ts';
import { BLOCK_STORE_DEFAULTS, type BlockStoreOptions } from '#node/ledger/blocks/blockStore.ts';
import { hasGoIndex } from '#node/ledger/blocks/goIndex.ts';
import { SNAP_DIR } from '#node/settings/ordererKeys.ts';
import { NO_TRACER, type Tracer } from '#node/tracing/tracer.ts';
import { Broadcast, type BroadcastModules, type BroadcastOptions } from './broadcast.ts';
import type { Cluster } from './cluster/cluster.ts';
import { GrpcCluster } from './cluster/grpcCluster.ts';
import { BftConsensus } from './consensus/bft/bftConsensus.ts';
import type { BftIntake, ReplicationPolicy } from './consensus/bft/bftContext.ts';
import type { ConsensusType } from './consensus/consenter.ts';
import { KafkaConsensus } from './consensus/kafka/kafkaConsensus.ts';
import type { OpenPartition } from './consensus/kafka/partition.ts';
import type { PayloadLimits } from './consensus/payloads/payloadStore.ts';
import type { PendingDurability } from './consensus/raft/accepted/pendingLog.ts';
import type { ChainLog } from './consensus/chainLog.ts';
import type { ServerCertificate } from './consensus/raft/ownCertificates.ts';
import { RaftConsensus } from './consensus/raft/raftConsensus.ts';
import { OrdererMetrics } from './ordererMetrics.ts';
import { type ParticipationOptions, ParticipationServer } from './participation/participationServer.ts';
import type { OrderingChainModules } from './orderingChain.ts';
import { Registrar } from './registrar.ts';

export interface OrdererOptions {
  /** Fabric's `FileLedger.Location`. */
  readonly folder: string;
  /** Fabric's `Consensus.WALDir`: the logs of Raft and BFT, and messages that are not in a block yet. */
  readonly pendingFolder: string;
  /** Fabric's `Consensus.SnapDir`. Null: with each channel's files in `pendingFolder`. */
  readonly snapshotFolder: string | null;
  /** Time without a leader after which a consenter checks whether it was removed. */
  readonly evictionSuspicionMs: number;
  /** Overrides the Raft tick interval of all channels. With null, each channel uses its configured interval. */
  readonly tickIntervalOverrideMs: number | null;
  readonly replicationPolicy: ReplicationPolicy;
  /** PEM of the TLS server's certificate, by which this orderer finds itself among a channel's consenters; null without TLS. */
  readonly serverCertificate: ServerCertificate;
  readonly pending: PendingDurability;
  /** Limits for the stored payloads of each channel that orders by ID. */
  readonly payloads: PayloadLimits;
  readonly blocks: Partial<BlockStoreOptions>;
  readonly broadcast: BroadcastOptions;
  /** Reject clients whose certificate has expired. */
  readonly checkExpiration: boolean;
  /** Delay before a failed block write is retried, in milliseconds. */
  readonly retryMs: number;
  /** IDs of Kafka topics on which a channel may continue, although its ledger names another one. */
  readonly adoptedTopicIds: readonly string[];
  /** Null: no participation API. */
  readonly participation: ParticipationOptions | null;
}

/** Defaults for all options except paths and certificates. */
export const ORDERER_DEFAULTS = {
  snapshotFolder: null,
  evictionSuspicionMs: 10 * 60_000,
  tickIntervalOverrideMs: null,
  replicationPolicy: 'consensus',
  pending: 'written',
  payloads: { maxBytes: 1024 * 1024 * 1024 },
  // Enough for the blocks that peers request right after their creation.
  blocks: { ...BLOCK_STORE_DEFAULTS, cacheBytes: 4 * 1024 * 1024, indexesTxIds: false },
  broadcast: { pipeline: 32, throttling: null },
  checkExpiration: true,
  retryMs: 1000,
  adoptedTopicIds: [],
  participation: null,
} as const satisfies Omit<OrdererOptions, 'folder' | 'pendingFolder' | 'serverCertificate'>;

export interface OrdererModules {
  readonly signer: Signer;
  /** By default, the orderer writes no trace records. */
  readonly tracer?: Tracer;
  readonly registry?: Registry;
  /** Connects to the other orderers. The caller serves its gRPC services, and closes it after the orderer. The default has no TLS. */
  readonly cluster?: Cluster;
  /** Log messages for the operator. */
  readonly warn?: (message: string, error: unknown) => void;
  readonly info?: (message: string) => void;
  readonly onRefused?: BroadcastModules['onRefused'];
  /** Called when a channel is added, removed or reconfigured. */
  readonly onConfig?: () => void;
  readonly beforeConfig?: OrderingChainModules['beforeConfig'];
  /** Clock, which tests replace. */
  readonly now?: () => Date;
  /** Log messages about elections, snapshots and membership. */
  readonly raftLog?: ChainLog;
  /** Connects to a Kafka partition. Without it, the orderer does not support Kafka. */
  readonly openPartition?: OpenPartition;
  readonly kafkaLog?: ChainLog;
  readonly bftLog?: ChainLog;
  /** Decides which requests a BFT consenter accepts. By default, it accepts every valid request. */
  readonly bftIntake?: BftIntake;
  /** Timers of the consenters, which tests replace. */
  readonly timers?: Clock;
  /** Replaces Raft, BFT and Kafka. Channels refer to each type by its name. */
  readonly consensusTypes?: readonly ConsensusType[];
}

/**
 * An ordering node without its gRPC server: the channels, Broadcast, and the participation API. The caller adds Deliver over `registrar`,
 * and serves `broadcast` as `/orderer.AtomicBroadcast/Broadcast`.
 */
export class Orderer {
  readonly registrar: Registrar;
  /** The method `Broadcast` of `orderer.AtomicBroadcast`. */
  readonly broadcast: Method;
  readonly participation: ParticipationServer | null;
  readonly #broadcast: Broadcast;
  #closed: Promise<void> | null = null;

  private constructor(registrar: Registrar, broadcast: Broadcast, participation: ParticipationServer | null) {
    this.registrar = registrar;
    this.#broadcast = broadcast;
    this.broadcast = broadcast.method;
    this.participation = participation;
  }

  /**
   * Opens all channels below the folder and starts them. It takes over the folders of a Go orderer first.
   * @throws BlockStoreError if another process or program owns the folder; OrdererError; errors of the listener
   */
  static async open(
    options: Partial<OrdererOptions> & Pick<OrdererOptions, 'folder' | 'pendingFolder' | 'serverCertificate'>,
    modules: OrdererModules,
  ): Promise<Orderer> {
    const all = { ...ORDERER_DEFAULTS, ...options, walFolder: options.pendingFolder };
    const { signer, tracer = NO_TRACER, registry, cluster = new GrpcCluster({}), now = () => new Date() } = modules;
    const metrics = registry === undefined ? null : new OrdererMetrics(registry);
    const { openPartition, timers: clock, info = () => {}, warn = () => {}, onConfig = () => {} } = modules;
    const shared = { cluster, tracer, registry, clock };
    const consensusTypes = modules.consensusTypes ?? [
      new RaftConsensus(all, { ...shared, identity: signer.identity, log: modules.raftLog }),
      new BftConsensus(all, { ...shared, signer, log: modules.bftLog, admits: modules.bftIntake }),
      ...(openPartition ? [new KafkaConsensus(all, { ...shared, openPartition, log: modules.kafkaLog })] : []),
    ];
    const byName = new Map(consensusTypes.map((type) => [type.name, type]));
    if (hasGoIndex(all.folder)) {
      const { replaceGoOrderer } = await import('./replacement/replaceGoOrderer.ts');
      await replaceGoOrderer(
        // `snapshotFolder` is null if `Consensus.SnapDir` has its default value, and Go's snapshots are then in the default folder.
        { ...all, goSnapshotFolder: all.snapshotFolder ?? SNAP_DIR },
        { consensusTypes: byName, identity: signer.identity, info },
      );
    }
    const { beforeConfig, onRefused } = modules;
    const registrar = await Registrar.open(
      { ...all, now },
      { signer, tracer, metrics, consensusTypes: byName, dialer: cluster.dialer, info, warn, onConfig, beforeConfig },
    );
    const broadcast = new Broadcast(all.broadcast, { chains: registrar, tracer, metrics, onRefused });
    try {
      const participation =
        all.participation === null ? null : await ParticipationServer.listen(all.participation, registrar);
      return new Orderer(registrar, broadcast, participation);
    } catch (error) {
      broadcast.close();
      await registrar.close();
      throw error;
    }
  }

  /**
   * Transfers leadership, stops the channels and closes the files. Stop the gRPC server only afterwards, because a leadership transfer
   * needs the other consenters' responses. Calling it again is not an error.
   */
  close(): Promise<void> {
    return (this.#closed ??= this.#close());
  }

  async #close(): Promise<void> {
    await this.participation?.close();
    this.#broadcast.close();
    await this.registrar.close();
  }
}
