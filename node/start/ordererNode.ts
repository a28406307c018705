import { availableParallelism } from 'node:os';
import type { OrdererSettings } from '#node/settings/ordererSettings.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { openDeliver } from '#node/deliver/openDeliver.ts';
import type { Method } from '#fabric/grpc/service.ts';
import { checkKeyPair, checkServerTls } from '#fabric/grpc/tlsMaterial.ts';
import { ordererNodeMetrics } from '#node/operations/nodeMetrics.ts';
import { NODE_RELEASE } from './nodeRelease.ts';
import { GrpcCluster } from '#node/orderer/cluster/grpcCluster.ts';
import { limitBroadcast } from '#node/orderer/limits/broadcastLimits.ts';
import { limitedDeliver } from '#node/orderer/limits/deliverLimits.ts';
import { openOrderer } from '#node/orderer/openOrderer.ts';
import type { Orderer, OrdererModules } from '#node/orderer/orderer.ts';
import { refuseRunningGoOrderer } from '#node/orderer/replacement/goFolder.ts';
import { watchCertificates } from './certificateExpiry.ts';
import { ClientRoots } from './clientRoots.ts';
import { ConsenterKey, onNewKey } from './consenterKeys.ts';
import { serve } from './grpcServices.ts';
import { type NodeModules, openNodeContext } from './nodeContext.ts';
import { type RunningNode, runNode } from './runningNode.ts';
import type { Shutdown } from './shutdown.ts';
import { TlsRenewal } from './tlsRenewal.ts';

/** For a program that embeds an orderer and replaces parts of it. `ftl orderer` passes none. */
export interface OrdererWrappers {
  readonly wrapOrderer?: (modules: OrdererModules) => OrdererModules;
  readonly wrapDeliver?: (deliver: Method) => Method;
}

/** An orderer. It starts identity and operations first, then channels and services, and stops in reverse order, but channels before services. */
export interface OrdererNode extends RunningNode {
  readonly orderer: Orderer;
}

export const OrdererNode = {
  /** @throws GrpcServerError, MspError, OrdererError, errors of the stores */
  start: (settings: OrdererSettings, modules: NodeModules & OrdererWrappers): Promise<OrdererNode> =>
    runNode(modules.log, (shutdown) => startParts(settings, modules, shutdown)),
};

async function startParts(configured: OrdererSettings, modules: NodeModules & OrdererWrappers, shutdown: Shutdown) {
  const renewal = new TlsRenewal();
  let upcoming: ChannelBundle | null = null;
  const bundles = () => bundlesOf(orderer).map((one) => (one.channelId === upcoming?.channelId ? upcoming : one));
  const keys = { server: new ConsenterKey('server', bundles), client: new ConsenterKey('client', bundles) };
  const settings = withRenewal(configured, renewal, keys);
  const { tls, admin, expirationChecks, maxReceiveBytes, maxSendBytes } = settings;
  const { listener, clientCertificate } = settings.cluster;
  checkCertificates(settings);
  // Check this before listening, because a running Go orderer holds the ports too.
  await refuseRunningGoOrderer(settings.ledgerPath);
  const context = await openNodeContext(
    settings,
    { serviceType: 'fabric-orderer', folder: settings.ledgerPath, verificationThreads: availableParallelism() },
    modules,
    shutdown,
  );
  const { operations } = context;
  const metrics = ordererNodeMetrics(operations.registry);
  const clientRoots = new ClientRoots(tls, () => bundlesOf(orderer));
  const consenterRoots = new ClientRoots(listener?.tls ?? null, () => bundlesOf(orderer));

  const cluster = new GrpcCluster(
    { ...settings.cluster, maxReceiveBytes, maxSendBytes, timeWindowMs: settings.timeWindowMs },
    { metrics: metrics.cluster, log: operations.logs.named('orderer.common.cluster') },
  );
  shutdown.add(() => cluster.close());
  const orderer = await openOrderer(settings, context, cluster, {
    wrap: modules.wrapOrderer,
    beforeConfig: (next) => {
      upcoming = next;
      renewal.reconsider();
      upcoming = null;
    },
    onConfig: () => {
      clientRoots.refresh();
      consenterRoots.refresh();
    },
  });
  onNewKey(clientCertificate, () => cluster.retireConnections());
  operations.health.register('consenter keys', () => [
    ...keys.server.failures(listener?.tls ?? tls),
    ...keys.client.failures(clientCertificate),
  ]);
  const deliver = openDeliver(
    { tls, timeWindowMs: settings.timeWindowMs, expirationCheck: expirationChecks },
    context,
    { chains: orderer.registrar, metrics: metrics.deliver },
  );
  const { wrapDeliver = (method) => method } = modules;
  const log = operations.logs.named('orderer.common.server');
  const { limits } = settings;
  const methods = {
    Broadcast: limitBroadcast(orderer.broadcast, limits.broadcast, { metrics: metrics.pools.broadcast, log }),
    Deliver: wrapDeliver(
      limitedDeliver(deliver, limits.deliver, {
        bundles: () => bundlesOf(orderer),
        metrics: metrics.pools.deliver,
        log,
      }),
    ),
  };
  const services = [{ name: 'orderer.AtomicBroadcast', methods }, ...(listener === null ? cluster.services : [])];
  const servedBy = { metrics: metrics.grpc, shutdown };
  if (listener !== null) {
    // The streams of consenters never end, so a limit on them could stop channels for good.
    const own = { ...settings, listenAddress: listener.address, tls: listener.tls, maxConcurrentStreams: undefined };
    consenterRoots.guard(await serve(own, cluster.services, servedBy));
  }
  const server = await serve(settings, services, servedBy);
  clientRoots.guard(server);
  // Close the orderer before the servers stop, so that a leader can transfer its leadership.
  shutdown.add(() => orderer.close());

  const isShared =
    tls !== null && clientCertificate !== null && Buffer.compare(tls.certificate, clientCertificate.certificate) === 0;
  const shown = {
    'server TLS': tls,
    'client TLS': isShared ? null : clientCertificate,
    'cluster TLS': listener?.tls,
    'admin TLS': admin?.tls,
    'operations TLS': settings.operations.tls,
  };
  watchCertificates(context, shown, log);
  if ([tls, listener?.tls, admin?.tls].some((one) => (one?.timeShiftMs ?? 0) > 0)) {
    log.warn(
      {},
      'TLSHandshakeTimeShift is set, so expired TLS certificates are accepted. Remove it once they are renewed',
    );
  }
  shutdown.add(renewal.start(log));
  context.tracer.nodeStart(NODE_RELEASE, server.address, undefined, modules.recordedSettings);
  shutdown.add(() => context.problems.stopping());
  // Scripts wait for this line of Go's orderer.
  log.info({}, 'Beginning to serve requests');
  log.info(
    {
      address: server.address,
      cluster: listener?.address ?? server.address,
      admin: orderer.participation?.address ?? null,
      operations: operations.address,
      msp: settings.localMspId,
      channels: orderer.registrar.list(),
    },
    'orderer is ready',
  );
  return { orderer, operations, address: server.address };
}

function withRenewal(
  settings: OrdererSettings,
  renewal: TlsRenewal,
  keys: Readonly<Record<'server' | 'client', ConsenterKey>>,
): OrdererSettings {
  const { tls, admin, operations, cluster } = settings;
  const { listener } = cluster;
  return {
    ...settings,
    tls: renewal.follow(tls, listener === null ? keys.server.hold : undefined),
    admin: admin && { ...admin, tls: renewal.follow(admin.tls) },
    operations: { ...operations, tls: renewal.follow(operations.tls) },
    cluster: {
      ...cluster,
      listener: listener && { ...listener, tls: renewal.follow(listener.tls, keys.server.hold) },
      clientCertificate: renewal.follow(cluster.clientCertificate, keys.client.hold),
    },
  };
}

/** @throws GrpcServerError */
function checkCertificates({ tls, admin, cluster }: OrdererSettings): void {
  if (tls !== null) {
    checkServerTls(tls);
  }
  if (admin !== null && admin.tls !== null) {
    checkServerTls(admin.tls, 'admin TLS');
  }
  if (cluster.listener !== null) {
    checkServerTls(cluster.listener.tls, 'cluster TLS');
  }
  if (cluster.clientCertificate !== null) {
    checkKeyPair(cluster.clientCertificate.certificate, cluster.clientCertificate.key, 'cluster client TLS');
  }
}

function bundlesOf({ registrar }: Orderer) {
  return registrar.list().flatMap((channelId) => registrar.chain(channelId)?.bundle ?? []);
}
