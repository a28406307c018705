import type { OrdererSettings } from '#config/fabric/ordererSettings.ts';
import type { NodeContext } from '#node/start/nodeContext.ts';
import type { Cluster } from './cluster/cluster.ts';
import { Orderer } from './orderer.ts';

/**
 * Opens the node's channels, with the channel participation API.
 * @param onConfig called when a channel is added or its configuration has changed
 */
export async function openOrderer(
  settings: OrdererSettings,
  { signer, tracer, operations, shutdown }: NodeContext,
  cluster: Cluster,
  onConfig: () => void,
): Promise<Orderer> {
  const { tls, admin } = settings;
  const log = operations.logs.named('orderer.common.multichannel');
  const raftLog = operations.logs.named('orderer.consensus.etcdraft');
  const orderer = await Orderer.open(
    {
      folder: settings.ledgerPath,
      pendingFolder: settings.pendingPath,
      snapshotFolder: settings.snapshotPath,
      evictionSuspicionMs: settings.evictionSuspicionMs,
      tickIntervalOverrideMs: settings.tickIntervalOverrideMs,
      serverCertificate: (settings.cluster.listener?.tls ?? tls)?.certificate ?? null,
      broadcast: { pipeline: 32, throttling: settings.throttling },
      checkExpiration: settings.expirationChecks,
      participation:
        admin === null ? null : { enabled: true, maxRequestBodySize: settings.maxRequestBodySize, ...admin },
    },
    {
      signer,
      tracer,
      cluster,
      registry: operations.registry,
      warn: (message, error) => log.warn({ err: error }, message),
      info: (message) => log.info({}, message),
      raftLog: { info: (message) => raftLog.info({}, message), warn: (message) => raftLog.warn({}, message) },
      onConfig,
    },
  );
  shutdown.add(() => orderer.close());
  operations.health.register('channels', () => orderer.registrar.failures());
  return orderer;
}
