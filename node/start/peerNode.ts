import { availableParallelism } from 'node:os';
import { Registry } from 'prom-client';
import type { PeerSettings } from '#node/settings/peerSettings.ts';
import { openChaincode } from '#node/chaincode/openChaincode.ts';
import { openDeliver } from '#node/deliver/openDeliver.ts';
import { peerDeliver } from '#node/deliver/peerDeliver.ts';
import { EndorsementAnalyzer } from '#node/discovery/endorsementAnalyzer.ts';
import { openDiscovery } from '#node/discovery/openDiscovery.ts';
import { openEndorser } from '#node/endorser/openEndorser.ts';
import { loadValidationPlugins } from '#node/endorser/pluginLibraries.ts';
import { openGateway } from '#node/gateway/openGateway.ts';
import { openGossip } from '#node/gossip/openGossip.ts';
import { openPrivateData } from '#node/gossip/privateData/openPrivateData.ts';
import { checkKeyPair, checkServerTls } from '#fabric/grpc/tlsMaterial.ts';
import { LoggerLevels } from '#node/operations/loggerLevels.ts';
import { NodeLogs, logMetrics } from '#node/operations/nodeLogs.ts';
import { peerMetrics } from '#node/operations/nodeMetrics.ts';
import { AccessControl } from '#node/peer/accessControl.ts';
import type { JoinedChannels } from '#node/peer/joinedChannels.ts';
import { LedgerFolders } from '#node/peer/ledgerFolders.ts';
import { claimLedgers } from '#node/peer/maintenance/claimLedgers.ts';
import { RebuildGate } from '#node/peer/maintenance/rebuildGate.ts';
import { openChannels } from '#node/peer/openChannels.ts';
import { snapshotService } from '#node/peer/snapshotService.ts';
import type { Takeover } from '#node/peer/takeover/takeover.ts';
import { hasGoLedgers } from '#node/settings/peerFolder.ts';
import { openRole } from '#node/roles/openRole.ts';
import { reachable } from '#base/address.ts';
import { watchCertificates } from './certificateExpiry.ts';
import { ClientRoots } from './clientRoots.ts';
import { serve } from './grpcServices.ts';
import { type NodeModules, openNodeContext } from './nodeContext.ts';
import { NODE_RELEASE } from './nodeRelease.ts';
import { type RunningNode, runNode } from './runningNode.ts';
import type { Shutdown } from './shutdown.ts';
import { TlsRenewal } from './tlsRenewal.ts';

/**
 * A peer. It starts identity and operations first, then channels with their ledgers, chaincode and services, and last the delivery of
 * blocks. It stops in reverse order.
 */
export interface Peer extends RunningNode {
  readonly channels: JoinedChannels;
}

export const Peer = {
  /** @throws GrpcServerError, MspError, EndorserError, errors of the stores */
  start: (settings: PeerSettings, modules: NodeModules): Promise<Peer> =>
    runNode(modules.log, (shutdown) => startParts(settings, modules, shutdown)),
};

async function startParts(configured: PeerSettings, modules: NodeModules, shutdown: Shutdown) {
  checkTls(configured);
  const renewal = new TlsRenewal();
  const settings = withRenewal(configured, renewal);
  const takeover = await prepareTakeover(settings, modules, shutdown);
  const verificationThreads = settings.validatorPoolSize ?? availableParallelism();
  const context = await openNodeContext(
    settings,
    { serviceType: 'fabric-peer', folder: settings.fileSystemPath, verificationThreads },
    modules,
    shutdown,
  );
  const { operations, tracer } = context;
  const metrics = peerMetrics(operations.registry);
  const access = new AccessControl(context);
  const clientRoots = new ClientRoots(settings.tls, () => bundlesOf(channels));

  const privateData = openPrivateData(settings, context, {
    metrics,
    channel: (channelId) => channels.channel(channelId),
    gossip: () => gossip,
  });
  let reopen: JoinedChannels['reopen'] | null = null;
  const state =
    typeof settings.state === 'string'
      ? settings.state
      : await (await import('#node/peer/openCouchDb.ts')).openCouchDb(settings.state, context, {
          metrics: metrics.couchDb,
          interrupted: modules.interrupted,
          onLost: (channelId, error) => reopen?.(channelId, error),
        });
  await claimLedgers(settings, state, context);
  const channels = await openChannels(settings, context, {
    metrics,
    state,
    takeover,
    validationPlugins: await loadValidationPlugins(settings.validationPlugins, process.cwd()),
    sources: (chain) => role.sources(chain),
    privateDataSource: (channelId) => privateData.source(channelId),
    onConfig: () => clientRoots.refresh(),
  });
  reopen = (channelId, error) => channels.reopen(channelId, error);
  // Open the gate only now, because a takeover pauses and resumes channels.
  const rebuildGate = await RebuildGate.open(
    new LedgerFolders(settings.fileSystemPath),
    operations.logs.named('kvledger'),
  );
  channels.forEachOpen((channel) => rebuildGate.watch(channel));

  const chaincode = await openChaincode(settings, context, { channels, access, metrics: metrics.chaincode });
  const { gossip, service, sources } = openGossip(settings, context, {
    channels,
    metrics,
    definitions: chaincode.definitions,
    packages: chaincode.packages,
    tlsRoots: () => clientRoots.pem,
  });
  const deliver = openDeliver(settings, context, { chains: channels, metrics: metrics.deliver });
  const role = openRole(settings, context, { ...chaincode, channels, deliver, sources });
  const endorsers = new EndorsementAnalyzer({
    peers: gossip,
    channels,
    definitions: { definition: (channelId, name) => chaincode.definitions.anyDefinition(channelId, name) },
  });
  const known = { channels, peers: gossip, endorsers };
  const endorser = await openEndorser(settings, context, {
    ...chaincode,
    channels,
    access,
    metrics: metrics.endorser,
    distributor: privateData.distributor,
    readiness: role.readiness,
    rebuildGate,
  });
  const services = [
    endorser.service,
    {
      ...peerDeliver(deliver, { access, ledger: (channelId) => channels.channel(channelId)?.ledger ?? null }),
      maxConcurrency: settings.concurrency.deliver,
    },
    snapshotService({ access, channels }),
    service,
    ...role.services,
    ...(settings.discovery.enabled ? [openDiscovery(settings, context, known)] : []),
    ...(settings.gateway.enabled ? [openGateway(settings, context, { ...known, ...chaincode, access, endorser })] : []),
  ];
  const server = await serve(settings, services, { metrics: metrics.grpc, shutdown });
  clientRoots.guard(server);

  const log = operations.logs.named('nodeCmd');
  const { name: roleName } = settings.role;
  watchCertificates(context, shownCertificates(settings), log);
  shutdown.add(renewal.start(log));
  const address = reachable(settings.address, server.port);
  tracer.nodeStart(NODE_RELEASE, address, roleName === 'full' ? undefined : roleName, modules.recordedSettings);
  await gossip.start();
  privateData.start();
  shutdown.add(() => privateData.close());
  channels.start();
  shutdown.add(() => typeof state === 'object' && state.stopWaiting());
  shutdown.add(() => context.problems.stopping());
  // Scripts wait for this line of Go's peer.
  log.info({}, `Started peer with ID=[${settings.id}], network ID=[${settings.networkId}], address=[${address}]`);
  log.info(
    {
      address: server.address,
      chaincode: chaincode.address,
      operations: operations.address,
      msp: settings.localMspId,
      ...(roleName === 'full' ? {} : { role: roleName }),
      channels: channels.list(),
    },
    `peer ${settings.id} is ready`,
  );
  return { channels, operations, address: server.address };
}

/** Call this before anything writes to the folder, because the takeover may refuse the folder. */
async function prepareTakeover(
  { fileSystemPath }: PeerSettings,
  { log: sink, levels = new LoggerLevels(''), interrupted }: NodeModules,
  shutdown: Shutdown,
): Promise<Takeover | null> {
  if (!hasGoLedgers(fileSystemPath)) {
    return null;
  }
  const { Takeover } = await import('#node/peer/takeover/takeover.ts');
  // Use a throwaway registry, because the operations service, which counts log entries, has not started yet.
  const log = new NodeLogs({ sink, levels, metrics: logMetrics(new Registry()) }).named('kvledger');
  const takeover = await Takeover.prepare(fileSystemPath, log, interrupted);
  shutdown.add(() => takeover[Symbol.asyncDispose]());
  return takeover;
}

function checkTls({ tls, clientTls }: PeerSettings): void {
  if (tls !== null) {
    checkServerTls(tls);
  }
  if (clientTls !== null) {
    checkKeyPair(clientTls.certificate, clientTls.key, 'TLS client');
  }
}

function withRenewal(settings: PeerSettings, renewal: TlsRenewal): PeerSettings {
  const { tls, clientTls, operations } = settings;
  return {
    ...settings,
    tls: renewal.follow(tls),
    clientTls: renewal.follow(clientTls),
    operations: { ...operations, tls: renewal.follow(operations.tls) },
  };
}

function shownCertificates({ tls, clientTls, operations }: PeerSettings) {
  return {
    'server TLS': tls,
    'client TLS': clientTls?.certificate === tls?.certificate ? null : clientTls,
    'operations TLS': operations.tls,
  };
}

function bundlesOf(channels: JoinedChannels) {
  return channels.list().flatMap((channelId) => channels.channel(channelId)?.bundle ?? []);
}
