import type { OrdererSettings } from '#node/settings/ordererSettings.ts';
import type { NodeContext } from '#node/start/nodeContext.ts';
import type { Cluster } from './cluster/cluster.ts';
import { kafkaPartitions } from './consensus/kafka/client/kafkaPartitions.ts';
import type { ChainLog } from './consensus/chainLog.ts';
import { Orderer, type OrdererModules } from './orderer.ts';

interface OrdererHooks extends Pick<OrdererModules, 'onConfig' | 'beforeConfig'> {
  readonly wrap?: ((modules: OrdererModules) => OrdererModules) | undefined;
}

/** Opens the node's channels, with the channel participation API. */
export async function openOrderer(
  settings: OrdererSettings,
  { signer, tracer, operations, shutdown }: NodeContext,
  cluster: Cluster,
  { wrap = (modules) => modules, ...listeners }: OrdererHooks,
): Promise<Orderer> {
  const { tls, admin } = settings;
  const log = operations.logs.named('orderer.common.multichannel');
  const broadcastLog = operations.logs.named('orderer.common.broadcast');
  const chainLog = (type: string): ChainLog => {
    const logger = `orderer.consensus.${type}`;
    const named = operations.logs.named(logger);
    return {
      get isDebug() {
        return operations.logs.isEnabled(logger, 'debug');
      },
      debug: (message) => named.debug({}, message),
      info: (message) => named.info({}, message),
      warn: (message) => named.warn({}, message),
    };
  };
  const orderer = await Orderer.open(
    {
      folder: settings.ledgerPath,
      pendingFolder: settings.pendingPath,
      snapshotFolder: settings.snapshotPath,
      evictionSuspicionMs: settings.evictionSuspicionMs,
      tickIntervalOverrideMs: settings.tickIntervalOverrideMs,
      replicationPolicy: settings.replicationPolicy,
      serverCertificate: () => (settings.cluster.listener?.tls ?? tls)?.certificate ?? null,
      adoptedTopicIds: settings.kafka.adoptedTopicIds,
      broadcast: { pipeline: settings.broadcastPipeline, throttling: settings.throttling },
      payloads: { maxBytes: settings.maxPayloadBytes },
      checkExpiration: settings.expirationChecks,
      participation:
        admin === null ? null : { enabled: true, maxRequestBodySize: settings.maxRequestBodySize, ...admin },
    },
    wrap({
      signer,
      tracer,
      cluster,
      registry: operations.registry,
      warn: (message, error) => log.warn({ err: error }, message),
      info: (message) => log.info({}, message),
      onRefused: (address, channel, reason) => broadcastLog.warn({ address, channel }, `broadcast refused: ${reason}`),
      raftLog: chainLog('etcdraft'),
      bftLog: chainLog('smartbft.chain'),
      kafkaLog: chainLog('kafka'),
      openPartition: kafkaPartitions(settings.kafka),
      ...listeners,
    }),
  );
  shutdown.add(() => orderer.close());
  operations.health.register('channels', () => orderer.registrar.failures());
  return orderer;
}
