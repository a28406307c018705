import { hash } from 'node:crypto';
import { rm } from 'node:fs/promises';
import { Registry } from 'prom-client';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { Tracer } from '#node/tracing/tracer.ts';
import { type Clock, FOREGROUND_CLOCK } from '#base/clock.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { rejected } from '#fabric/ordering/ordererError.ts';
import type { ConsensusType, Consenter, ConsenterSupport } from '../consenter.ts';
import { type PayloadMetrics, payloadMetrics } from '../payloads/payloadMetrics.ts';
import { type PayloadLimits, payloadFolder, PayloadStore } from '../payloads/payloadStore.ts';
import { type ChainLog, logOfChannel } from '../chainLog.ts';
import { checkedConsenters, checkSettings, validateConsenters } from '#fabric/ordering/consenterChecks.ts';
import { consentersOf, type ListedConsenter, readBlockMetadata } from '#fabric/ordering/membership.ts';
import { OwnCertificates, type ServerCertificate } from '../raft/ownCertificates.ts';
import { KafkaConsenter } from './kafkaConsenter.ts';
import { KAFKA, type KafkaContext } from './kafkaContext.ts';
import { type KafkaMetrics, kafkaMetrics } from './kafkaMetrics.ts';
import type { OpenPartition } from './partition.ts';
import { PayloadCarrier } from './payloadCarrier.ts';

export interface KafkaConsensusOptions extends Pick<KafkaContext, 'adoptedTopicIds' | 'retryMs'> {
  /** PEM of the certificate of this orderer's TLS server, by which it finds itself among the consenters. Null without TLS. */
  readonly serverCertificate: ServerCertificate;
  /** `Consensus.WALDir`, for the payloads of channels that order by ID. */
  readonly pendingFolder: string;
  readonly payloads: PayloadLimits;
}

export interface KafkaConsensusModules {
  readonly openPartition: OpenPartition;
  readonly cluster: Cluster;
  readonly tracer: Tracer;
  readonly registry?: Registry | undefined;
  readonly log?: ChainLog | undefined;
  readonly clock?: Clock | undefined;
}

/** The consensus type `kafka`. Its consenters are listed like those of Raft. It has no leader, and no files except the ledger and payloads. */
export class KafkaConsensus implements ConsensusType {
  readonly name = KAFKA;
  /** No channel may migrate to Kafka: Go's orderers panic on such an update, and Go's peers of release 3 pull no blocks of this type. */
  readonly isMigrationTarget = false;
  readonly #options: KafkaConsensusOptions;
  readonly #modules: KafkaConsensusModules;
  readonly #certificates: OwnCertificates;
  readonly #metricsOf: (channelId: string) => KafkaMetrics & PayloadMetrics;

  /** @throws CryptoError for a certificate that cannot be read */
  constructor(options: KafkaConsensusOptions, modules: KafkaConsensusModules) {
    this.#options = options;
    this.#modules = modules;
    this.#certificates = new OwnCertificates(options.serverCertificate, modules.cluster);
    const { registry = new Registry() } = modules;
    const [ofKafka, ofPayloads] = [kafkaMetrics(registry), payloadMetrics(registry)];
    this.#metricsOf = (channelId) => ({ ...ofKafka(channelId), ...ofPayloads(channelId) });
  }

  isMember(bundle: ChannelBundle): boolean {
    if (bundle.orderer?.consensusMetadata.length === 0) {
      throw rejected(
        'the channel lists no consenters. FTL does not order the Kafka channels of Fabric 2: migrate it to Raft with its own orderers first',
      );
    }
    const consenters = checkedConsenters(bundle);
    brokersOf(bundle);
    if (this.#seatIn(bundle) === -1) {
      return false;
    }
    checkSettings(consenters, this.#modules.cluster);
    return true;
  }

  async open(support: ConsenterSupport): Promise<Consenter> {
    const { adoptedTopicIds, retryMs, pendingFolder, payloads } = this.#options;
    const { openPartition, cluster, tracer, log, clock = FOREGROUND_CLOCK } = this.#modules;
    const { channelId, bundle } = support;
    const own = checkedConsenters(bundle)[this.#seatIn(bundle)] as ListedConsenter;
    const base: Omit<KafkaContext, 'carrier'> = {
      support,
      genesisHash: ((await support.block(0)) as BlockView).hash,
      origin: hash('sha256', own.endpoint, 'buffer').readUIntBE(0, 3),
      seatIn: (one) => this.#seatIn(one),
      openPartition,
      adoptedTopicIds,
      retryMs,
      clock,
      log: logOfChannel(log, channelId),
      tracer,
      metrics: this.#metricsOf(channelId),
    };
    const store = await PayloadStore.open(payloadFolder(pendingFolder, channelId), payloads);
    const context = { ...base, carrier: new PayloadCarrier({ ...base, store, cluster }) };
    return new KafkaConsenter(context, (next) => this.#validateTransition(support.bundle, next));
  }

  /** The topic stays, because the other consenters use it. */
  remove(channelId: string): Promise<void> {
    return rm(payloadFolder(this.#options.pendingFolder, channelId), { recursive: true, force: true });
  }

  #seatIn(bundle: ChannelBundle): number {
    const consenters = bundle.orderer?.consensusType === KAFKA ? consentersOf(bundle) : null;
    return consenters?.findIndex((one) => this.#certificates.isServerOf(one)) ?? -1;
  }

  #validateTransition(current: ChannelBundle, next: ChannelBundle): void {
    const { membership } = readBlockMetadata(new Uint8Array(0), consentersOf(current) ?? []);
    // Treat all consenters as active, because Kafka needs no quorum of consenters.
    const activeNodes = membership.members.map(({ id }) => id);
    validateConsenters(next, { membership, activeNodes, cluster: this.#modules.cluster });
    const brokers = brokersOf(current);
    // Require one current broker to stay, because an update that repairs a wrong list would have to pass through the wrong brokers.
    if (!brokersOf(next).some((broker) => brokers.includes(broker))) {
      throw rejected(`KafkaBrokers must keep one of ${brokers.join(', ')}. Replace the brokers in two updates`);
    }
  }
}

/** @throws OrdererError `config_rejected` */
export function brokersOf({ orderer }: ChannelBundle): readonly string[] {
  const brokers = orderer?.kafkaBrokers ?? [];
  if (brokers.length === 0) {
    throw rejected('a channel of consensus type kafka needs the addresses of its brokers in KafkaBrokers');
  }
  // Require HOST:PORT, because Go's peers of release 2 refuse a configuration with any other form.
  const invalid = brokers.find((broker) => {
    const port = Number(/^[a-z\d](?:[a-z\d.-]*[a-z\d])?:(\d{1,5})$/iu.exec(broker)?.[1]);
    return !(port > 0 && port < 65_536);
  });
  if (invalid !== undefined) {
    throw rejected(`Invalid broker entry: ${invalid}. Write HOST:PORT, with a name or an IPv4 address`);
  }
  return brokers;
}
