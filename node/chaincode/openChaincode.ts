import { join } from 'node:path';
import { textOfError } from '#base/errorText.ts';
import { ownFolder } from '#node/settings/peerFolder.ts';
import type { PeerSettings } from '#node/settings/peerSettings.ts';
import { ProposalChaincodeCaller } from '#node/endorser/chaincodeCaller.ts';
import { Cscc } from '#node/endorser/system/cscc.ts';
import { Qscc } from '#node/endorser/system/qscc.ts';
import { SystemChaincodes } from '#node/endorser/systemChaincodes.ts';
import { connectForStreams } from '#fabric/grpc/streamConnection.ts';
import { ChaincodeDefinitionCache } from '#node/lifecycle/chaincodeDefinitionCache.ts';
import { ChaincodeIndexes } from '#node/lifecycle/chaincodeIndexes.ts';
import { InstalledPackages } from '#node/lifecycle/installedPackages.ts';
import { LifecycleChaincode } from '#node/lifecycle/lifecycleChaincode.ts';
import type { AccessControl } from '#node/peer/accessControl.ts';
import type { JoinedChannels } from '#node/peer/joinedChannels.ts';
import type { NodeContext } from '#node/start/nodeContext.ts';
import { hostOf, withHost } from '#base/address.ts';
import type { ChaincodeMetrics } from './chaincodeMetrics.ts';
import { ChaincodeRuntime } from './chaincodeRuntime.ts';
import { checkChaincodes } from './checkChaincodes.ts';
import { buildFolderName } from './launch/buildFolder.ts';
import { openContainers, refuseLostEndpoint } from './launch/container/openContainers.ts';
import { DiskPackageStore } from './packages/diskPackageStore.ts';
import { readIndexFiles } from './packages/indexFiles.ts';

/** Fabric's default port for chaincode connections. */
const CHAINCODE_PORT = 7052;

export interface OpenChaincodeModules {
  readonly channels: JoinedChannels;
  readonly access: AccessControl;
  readonly metrics: ChaincodeMetrics;
}

/** The parts of a peer's chaincode support that the endorser needs. */
export interface PeerChaincode {
  readonly chaincodes: ChaincodeRuntime;
  readonly systemChaincodes: SystemChaincodes;
  readonly definitions: ChaincodeDefinitionCache;
  readonly packages: InstalledPackages;
  readonly indexes: ChaincodeIndexes;
  /** The address that chaincode connects to. */
  readonly address: string;
}

/** Opens packages, definitions and system chaincodes, and starts the runtime, which listens for the chaincode that it starts. */
export async function openChaincode(
  settings: PeerSettings,
  { tracer, problems, operations, shutdown }: NodeContext,
  { channels, access, metrics }: OpenChaincodeModules,
): Promise<PeerChaincode> {
  const { localMspId: mspId, fileSystemPath } = settings;
  const store = await DiskPackageStore.open({ folder: join(fileSystemPath, 'lifecycle', 'chaincodes') });
  const { environment } = settings;
  // Keep builds apart from a Go peer's, because a Go peer refuses to run chaincode whose build names a builder of FTL.
  const buildsFolder = join(ownFolder(fileSystemPath), 'externalbuilder', 'builds');
  const log = operations.logs.named('chaincode');
  const containers =
    settings.containers === null
      ? null
      : await openContainers(settings.containers, { buildsFolder, mspId, environment }, { log, metrics });
  if (containers !== null) {
    operations.health.register('docker', () => containers.ping().then(() => []));
  } else if (!settings.wantsProcesses) {
    await refuseLostEndpoint(buildsFolder);
  }
  // The runtime, the caller for chaincode-to-chaincode calls and the package builder depend on each other.
  const caller = new ProposalChaincodeCaller({
    channels,
    access,
    tracer,
    chaincodes: () => chaincodes,
    get systemChaincodes() {
      return systemChaincodes;
    },
    get definitions() {
      return definitions;
    },
  });
  const chaincodes = new ChaincodeRuntime(
    {
      ...settings.chaincode,
      totalQueryLimit: settings.totalQueryLimit,
      buildsFolder,
      mspId,
      environment,
      tls: settings.tls !== null,
    },
    {
      packages: store,
      caller,
      channels,
      connect: connectForStreams,
      containers,
      log,
      metrics,
      onOverdue: (overdue) => tracer.chaincodeOverdue(overdue),
    },
  );
  shutdown.add(() => chaincodes.stop());
  const packages = await InstalledPackages.open({ store, builder: chaincodes.builder });
  const userRunsChaincode = settings.chaincode.devMode;
  if (userRunsChaincode) {
    log.warn({}, 'Running in chaincode development mode: any program may register as chaincode, without TLS');
  }
  const definitions = new ChaincodeDefinitionCache({ mspId, userRunsChaincode }, { channels, packages });
  const indexes = new ChaincodeIndexes({
    channel: (channelId) => channels.channel(channelId),
    definitions: (channelId) => definitions.definitions(channelId),
    indexFiles: (packageId) =>
      readIndexFiles(join(buildsFolder, buildFolderName(packageId)), () => store.load(packageId)),
    log: operations.logs.named('statecouchdb'),
  });
  shutdown.add(() => indexes.stop());
  definitions.onChange((channelId) => indexes.update(channelId));
  definitions.onChange(() => {
    chaincodes
      .stopUnreferenced(async (packageId) => (await definitions.references(packageId)).size > 0)
      .catch((error: unknown) => log.warn({ error: textOfError(error) }, 'failed to find unused chaincode'));
  });
  packages.onInstall(() => channels.list().forEach((channelId) => indexes.update(channelId)));
  channels.forEachOpen((channel) => {
    definitions.watch(channel);
    indexes.update(channel.channelId);
  });
  const systemChaincodes = new SystemChaincodes([
    new Cscc({ channels, access }),
    new Qscc({ channels, access }),
    new LifecycleChaincode({ mspId }, { channels, access, packages, definitions }),
  ]);
  const listenAddress = settings.chaincodeListenAddress ?? `${hostOf(settings.listenAddress)}:${CHAINCODE_PORT}`;
  // Containers connect to the peer's own host name, because a loopback address may lead to the container itself.
  const from = containers === null ? listenAddress : withHost(listenAddress, hostOf(settings.address));
  const address = await chaincodes.listen(listenAddress, settings.chaincodeAddress ?? from);
  problems.watch(async () => {
    await Promise.all(channels.list().map((id) => checkChaincodes(id, { definitions, chaincodes, problems })));
  });
  return { chaincodes, systemChaincodes, definitions, packages, indexes, address };
}
