import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { ChannelBundle } from '#node/channel/bundle.ts';
import { Certificate } from '#node/crypto/certificate.ts';
import type { GrpcService } from '#node/grpc/service.ts';
import type { Tracer } from '#node/tracing/tracer.ts';
import { OrdererError } from '../../ordererError.ts';
import type { OrdererMetrics } from '../../ordererMetrics.ts';
import type { ConsensusType, Consenter, ConsenterSupport } from '../consenter.ts';
import { checkedRaftMetadata, consenterIndex } from '../raftMetadata.ts';
import type { PendingDurability } from '../raft/accepted/pendingLog.ts';
import { SingleConsenter } from './singleConsenter.ts';

export interface SingleConsensusOptions {
  /** Folder for messages that are not in a block yet, with a subfolder for each channel. */
  readonly folder: string;
  readonly pending: PendingDurability;
  /**
   * The certificate (PEM) of this orderer's TLS server, by which it finds itself among the consenters. Null without TLS: the orderer then
   * treats a channel's only consenter as itself, whatever its certificate.
   */
  readonly serverCertificate: string | Uint8Array | null;
  /** Delay before a failed block write is retried, in milliseconds. */
  readonly retryMs: number;
}

export interface SingleConsensusModules {
  readonly tracer: Tracer;
  readonly metrics: OrdererMetrics | null;
}

/** Single-node consensus: for channels configured for `etcdraft` whose only consenter is this orderer. */
export class SingleConsensus implements ConsensusType {
  readonly name = 'etcdraft';
  readonly services: readonly GrpcService[] = [];
  readonly #options: SingleConsensusOptions;
  readonly #modules: SingleConsensusModules;
  readonly #own: Certificate | null;

  /** @throws CryptoError for a certificate that cannot be read */
  constructor(options: SingleConsensusOptions, modules: SingleConsensusModules) {
    this.#options = options;
    this.#modules = modules;
    const { serverCertificate } = options;
    this.#own = serverCertificate === null ? null : Certificate.fromPem(Buffer.from(serverCertificate as string));
  }

  isMember(bundle: ChannelBundle): boolean {
    const consenters = checkedRaftMetadata(bundle).getConsentersList();
    if (this.#own !== null && consenterIndex(consenters, this.#own) < 0) {
      return false;
    }
    if (consenters.length > 1) {
      const names = consenters.map((one) => `${one.getHost()}:${one.getPort()}`).join(', ');
      throw new OrdererError(
        'unsupported_consensus',
        `the channel has ${consenters.length} consenters (${names}), but this orderer only supports channels with a single consenter`,
      );
    }
    return true;
  }

  #validateTransition(next: ChannelBundle): void {
    if (next.orderer === null || next.orderer.consensusMetadata.length === 0) {
      return;
    }
    let member: boolean;
    try {
      member = this.isMember(next);
    } catch (error) {
      throw error instanceof OrdererError ? error.within('invalid new config metadata') : error;
    }
    if (!member) {
      throw new OrdererError(
        'config_rejected',
        'invalid new config metadata: this orderer must remain the only consenter of the channel',
      );
    }
  }

  open(support: ConsenterSupport): Promise<Consenter> {
    const { pending, retryMs } = this.#options;
    const folder = this.#folderOf(support.channelId);
    return SingleConsenter.open(
      { folder, pending, retryMs },
      { ...this.#modules, support, validate: (next) => this.#validateTransition(next) },
    );
  }

  async remove(channelId: string): Promise<void> {
    await rm(this.#folderOf(channelId), { recursive: true, force: true });
  }

  #folderOf(channelId: string): string {
    return join(this.#options.folder, channelId);
  }
}
