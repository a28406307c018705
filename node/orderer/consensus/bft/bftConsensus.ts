import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { Registry } from 'prom-client';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import type { Tracer } from '#node/tracing/tracer.ts';
import { type Clock, FOREGROUND_CLOCK } from '#base/clock.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { OrdererError } from '#fabric/ordering/ordererError.ts';
import { type ChainLog, logOfChannel } from '../chainLog.ts';
import type { ConsensusType, Consenter, ConsenterSupport } from '../consenter.ts';
import { BFT, checkedBftConfig, validateMigration } from '#fabric/ordering/bftConfig.ts';
import { BftConsenter } from './bftConsenter.ts';
import type { BftIntake, ReplicationPolicy } from './bftContext.ts';
import { consenterIdOf } from './bftLedger.ts';
import { BftLog, checkGoLog } from './bftLog.ts';
import { type BftMetrics, bftMetrics } from './bftMetrics.ts';
import { BftRecords } from './records/bftRecords.ts';

export interface BftConsensusOptions {
  /** `Consensus.WALDir`, with a subfolder for each channel. */
  readonly walFolder: string;
  /** Delay before a failed write is retried, in milliseconds. */
  readonly retryMs: number;
  readonly replicationPolicy: ReplicationPolicy;
}

export interface BftConsensusModules {
  readonly cluster: Cluster;
  /** This orderer finds itself among the consenters by this signer's key. */
  readonly signer: Signer;
  readonly tracer: Tracer;
  readonly registry?: Registry | undefined;
  readonly log?: ChainLog | undefined;
  readonly clock?: Clock | undefined;
  readonly admits?: BftIntake | undefined;
}

/** The consensus type `BFT`, which works with Go's SmartBFT orderers. */
export class BftConsensus implements ConsensusType {
  readonly name = BFT;
  readonly isFinal = true;
  readonly wrongCertificate =
    "this orderer was a consenter, but the channel's configuration does not have the public key of its signing certificate. Restart it with the certificate that it had (General.LocalMSPDir), or put the new one into the channel's consenter_mapping and BlockValidation policy through the other orderers";
  readonly validateMigration = validateMigration;
  readonly #options: BftConsensusOptions;
  readonly #modules: BftConsensusModules;
  readonly #metricsOf: (channelId: string) => BftMetrics;

  constructor(options: BftConsensusOptions, modules: BftConsensusModules) {
    this.#options = options;
    this.#modules = modules;
    this.#metricsOf = bftMetrics(modules.registry ?? new Registry());
  }

  isMember(bundle: ChannelBundle): boolean {
    const { signer, cluster } = this.#modules;
    const { nodes } = checkedBftConfig(bundle);
    if (consenterIdOf(bundle, signer) === null) {
      return false;
    }
    if (nodes.length > 1 && cluster.missingSetting !== null) {
      const reason = `the channel has ${nodes.length} consenters: ${cluster.missingSetting}`;
      throw new OrdererError('unsupported_consensus', reason);
    }
    return true;
  }

  async open(support: ConsenterSupport): Promise<Consenter> {
    const { cluster, signer, tracer, clock = FOREGROUND_CLOCK, admits = () => true } = this.#modules;
    const { channelId, bundle } = support;
    const id = consenterIdOf(bundle, signer) as number;
    const log = logOfChannel(this.#modules.log, channelId, id);
    const folder = join(this.#options.walFolder, channelId);
    await checkGoLog(folder, bundle.orderer?.consenters.length === 1, (message) => log.warn(message));
    const { log: wal, saved } = await BftLog.open(folder);
    return new BftConsenter(
      {
        id,
        support,
        signer,
        clock,
        admits,
        retryMs: this.#options.retryMs,
        replicationPolicy: this.#options.replicationPolicy,
        log,
        records: new BftRecords(tracer, channelId, id, support.height),
        metrics: this.#metricsOf(channelId),
      },
      { cluster, wal, saved },
    );
  }

  remove(channelId: string): Promise<void> {
    return rm(join(this.#options.walFolder, channelId), { recursive: true, force: true });
  }
}
