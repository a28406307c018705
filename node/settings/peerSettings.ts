import { networkInterfaces } from 'node:os';
import { archiveSettings } from './archiveSettings.ts';
import { pkcs11Settings } from './bccspSettings.ts';
import { containerSettings } from './containerSettings.ts';
import { type CouchSettings, couchSettings } from './couchSettings.ts';
import { clientPairConflict } from './conflicts.ts';
import type { FabricConfig } from './fabricConfig.ts';
import { badValue } from './fabricConfigError.ts';
import { isBesideGo } from './peerFolder.ts';
import { gossipSettings, withoutBlocks } from './gossipSettings.ts';
import { maxConcurrentStreams, orUnlimited } from './limitSettings.ts';
import { operationsSettings } from './operationsSettings.ts';
import { roleSettings } from './roleSettings.ts';
import { keyPairSettings, type TlsSettings } from './tlsSettings.ts';
import { tracingSettings } from './tracingSettings.ts';
import { fieldsOf } from './values.ts';

export interface AddressOverride {
  readonly from: string;
  readonly to: string;
  /** PEM; empty for the certificates from the channel configuration. */
  readonly tlsRoots: string;
}

/** The validated settings of `core.yaml`. Durations are in milliseconds, sizes in bytes, paths are absolute. */
export type PeerSettings = ReturnType<typeof peerSettings>;

/** Defaults for keys with the value 0. */
const HANDSHAKE_MS = 5000;
const TIME_WINDOW_MS = 15 * 60_000;
const RECONNECT_MS = 3_600_000;
const ORDERER_CONNECTION_MS = 3000;
const EXECUTE_MS = 30_000;
const RECONCILE_BATCH = 10;
const RECONCILE_MS = 60_000;

/** As in Fabric, shorter values are replaced. */
const SHORTEST_EXECUTE_MS = 1000;
const SHORTEST_STARTUP_MS = 5000;

const PEER_OPERATIONS_KEYS = {
  listenAddress: 'operations.listenAddress',
  tls: {
    enabled: 'operations.tls.enabled',
    certificate: 'operations.tls.cert.file',
    key: 'operations.tls.key.file',
    clientAuthRequired: 'operations.tls.clientAuthRequired',
    clientRoots: 'operations.tls.clientRootCAs.files',
  },
  provider: 'metrics.provider',
  statsd: {
    network: 'metrics.statsd.network',
    address: 'metrics.statsd.address',
    writeInterval: 'metrics.statsd.writeInterval',
    prefix: 'metrics.statsd.prefix',
  },
};

/**
 * @param environment of the process
 * @param localIp the IP address of this machine; null if it has none
 * @throws FabricConfigError
 */
export function peerSettings(
  config: FabricConfig,
  environment: Readonly<Record<string, string | undefined>>,
  localIp: string | null = firstNetworkAddress(),
) {
  const duration = (key: string): number => config.value(key, 'duration');
  const count = (key: string): number => config.value(key, 'count');
  const hasTls = config.value('peer.tls.enabled', 'switch');
  const clientAuthRequired = hasTls && config.value('peer.tls.clientAuthRequired', 'switch');
  const tls: TlsSettings | null = hasTls
    ? {
        ...keyPairSettings(config, 'peer.tls.cert.file', 'peer.tls.key.file'),
        // As in Fabric, a peer always trusts its own root CA. Those of other organisations come from the channel configuration.
        clientRoots: [
          ...(clientAuthRequired ? config.readAll('peer.tls.clientRootCAs.files') : []),
          config.read('peer.tls.rootcert.file'),
        ],
        clientAuthRequired,
      }
    : null;
  const ownClientCertificate = config.get('peer.tls.clientCert.file', 'path') !== null;
  const conflict = clientPairConflict(ownClientCertificate, config.get('peer.tls.clientKey.file', 'path') !== null);
  if (conflict !== null) {
    throw badValue(conflict);
  }
  const execute = duration('chaincode.executetimeout');
  const executeTimeoutMs = execute < SHORTEST_EXECUTE_MS ? EXECUTE_MS : execute;
  const ownAddress = peerAddress(config, localIp);
  const role = roleSettings(config);
  const gossip = gossipSettings(config, ownAddress);
  return {
    id: config.value('peer.id', 'text'),
    networkId: config.value('peer.networkId', 'text'),
    listenAddress: address(config, 'peer.listenAddress') as string,
    /** The address at which other nodes reach the peer. */
    address: ownAddress,
    /** Null for the host of the listen address with port 7052, as in Fabric. */
    chaincodeListenAddress: address(config, 'peer.chaincodeListenAddress'),
    chaincodeAddress: address(config, 'peer.chaincodeAddress'),
    localMspId: config.value('peer.localMspId', 'text'),
    mspConfigPath: config.value('peer.mspConfigPath', 'path'),
    /** Null if the private key is in the MSP folder. */
    pkcs11: pkcs11Settings(config, 'peer.BCCSP'),
    fileSystemPath: config.value('peer.fileSystemPath', 'path'),
    snapshotsPath: config.get('ledger.snapshots.rootDir', 'path'),
    /** Null without object storage. */
    archive: archiveSettings(config),
    tls,
    /** The client certificate of the peer; null without TLS. */
    clientTls:
      tls === null
        ? null
        : ownClientCertificate
          ? keyPairSettings(config, 'peer.tls.clientCert.file', 'peer.tls.clientKey.file')
          : { certificate: tls.certificate, key: tls.key, files: tls.files },
    keepalive: {
      intervalMs: duration('peer.keepalive.interval'),
      timeoutMs: duration('peer.keepalive.timeout'),
      minIntervalMs: duration('peer.keepalive.minInterval'),
    },
    maxReceiveBytes: config.value('peer.maxRecvMsgSize', 'size'),
    maxSendBytes: config.value('peer.maxSendMsgSize', 'size'),
    maxConcurrentStreams: maxConcurrentStreams(config, 'peer.maxConcurrentStreams'),
    /** Timeout of TLS handshakes. */
    connectionTimeoutMs: duration('peer.connectiontimeout') || HANDSHAKE_MS,
    // As in Fabric, 0 selects the default.
    timeWindowMs: duration('peer.authentication.timewindow') || TIME_WINDOW_MS,
    concurrency: {
      endorser: count('peer.limits.concurrency.endorserService'),
      deliver: count('peer.limits.concurrency.deliverService'),
      gateway: count('peer.limits.concurrency.gatewayService'),
    },
    gateway: {
      enabled: config.value('peer.gateway.enabled', 'switch'),
      endorsementTimeoutMs: duration('peer.gateway.endorsementTimeout'),
      broadcastTimeoutMs: duration('peer.gateway.broadcastTimeout'),
    },
    /** Null for one per core. */
    validatorPoolSize: config.get('peer.validatorPoolSize', 'count') || null,
    implicitCollections: {
      requiredPeerCount: count('peer.gossip.pvtData.implicitCollectionDisseminationPolicy.requiredPeerCount'),
      maxPeerCount: count('peer.gossip.pvtData.implicitCollectionDisseminationPolicy.maxPeerCount'),
    },
    transientRetention: count('peer.gossip.pvtData.transientstoreMaxBlockRetention'),
    /** The removal of expired and purged private data. The interval is in blocks. */
    purging: {
      interval: Math.max(1, count('ledger.pvtdataStore.purgeInterval')),
      logsKeys: config.value('ledger.pvtdataStore.purgedKeyAuditLogging', 'switch'),
    },
    /** How private data is exchanged with other peers. */
    privateData: {
      // An endorser does not pull private data, because its committer has already waited for it and sends all that it received.
      pullRetryMs: role.name === 'endorser' ? 0 : duration('peer.gossip.pvtData.pullRetryThreshold'),
      skipInvalidTransactions: config.value('peer.gossip.pvtData.skipPullingInvalidTransactionsDuringCommit', 'switch'),
      pushAckTimeoutMs: duration('peer.gossip.pvtData.pushAckTimeout'),
      btlPullMargin: count('peer.gossip.pvtData.btlPullMargin'),
      /** Null if reconciliation is disabled. */
      reconciliation: config.value('peer.gossip.pvtData.reconciliationEnabled', 'switch')
        ? {
            batchSize: count('peer.gossip.pvtData.reconcileBatchSize') || RECONCILE_BATCH,
            intervalMs: duration('peer.gossip.pvtData.reconcileSleepInterval') || RECONCILE_MS,
            deprioritizedIntervalMs: duration('ledger.pvtdataStore.deprioritizedDataReconcilerInterval'),
          }
        : null,
    },
    delivery: {
      // Here, 0 selects the default as well.
      reconnectBackoffThresholdMs: duration('peer.deliveryclient.reConnectBackoffThreshold') || RECONNECT_MS,
      reconnectTotalTimeThresholdMs: duration('peer.deliveryclient.reconnectTotalTimeThreshold') || RECONNECT_MS,
      connectionTimeoutMs: duration('peer.deliveryclient.connTimeout') || ORDERER_CONNECTION_MS,
      minimalReconnectIntervalMs: duration('peer.deliveryclient.minimalReconnectInterval'),
      blockCensorshipTimeoutMs: duration('peer.deliveryclient.blockCensorshipTimeoutKey'),
      policy: config.oneOf('peer.deliveryclient.policy', ['cluster', 'simple']),
      overrides: addressOverrides(config),
      keepalive: {
        intervalMs: duration('peer.keepalive.deliveryClient.interval'),
        timeoutMs: duration('peer.keepalive.deliveryClient.timeout'),
      },
    },
    /** Keepalive of connections to other peers. */
    peerKeepalive: {
      intervalMs: duration('peer.keepalive.client.interval'),
      timeoutMs: duration('peer.keepalive.client.timeout'),
    },
    role,
    gossip: role.name === 'endorser' ? withoutBlocks(gossip) : gossip,
    chaincode: {
      devMode: config.oneOf('chaincode.mode', ['net', 'dev']) === 'dev',
      // Chaincode is installed through a system chaincode, so the timeout must not be shorter than the execution timeout.
      installTimeoutMs: Math.max(duration('chaincode.installTimeout'), executeTimeoutMs),
      startupTimeoutMs: Math.max(duration('chaincode.startuptimeout'), SHORTEST_STARTUP_MS),
      executeTimeoutMs,
      keepaliveMs: count('chaincode.keepalive') * 1000,
      externalBuilders: externalBuilders(config),
      useWriteBatch: config.value('chaincode.runtimeParams.useWriteBatch', 'switch'),
      maxSizeWriteBatch: count('chaincode.runtimeParams.maxSizeWriteBatch'),
      useGetMultipleKeys: config.value('chaincode.runtimeParams.useGetMultipleKeys', 'switch'),
      maxSizeGetMultipleKeys: count('chaincode.runtimeParams.maxSizeGetMultipleKeys'),
    },
    /** Null if chaincode runs as processes. */
    containers: containerSettings(config),
    /** Whether the operator has chosen processes explicitly. */
    wantsProcesses: config.value('ftl.chaincode.runAs', 'text') === 'process',
    discovery: {
      enabled: config.value('peer.discovery.enabled', 'switch'),
      authCache: {
        enabled: config.value('peer.discovery.authCacheEnabled', 'switch'),
        maxSize: count('peer.discovery.authCacheMaxSize'),
        purgeRetentionRatio: config.value('peer.discovery.authCachePurgeRetentionRatio', 'number'),
      },
      /** Whether members of this peer's organisation, and not only administrators, may list peers outside any channel. */
      orgMembersAllowedAccess: config.value('peer.discovery.orgMembersAllowedAccess', 'switch'),
    },
    state: stateDatabase(config),
    /** Interval between checkpoints of an in-memory state database. */
    checkpointIntervalMs: config.positive('ftl.state.checkpointInterval', 'duration') as number,
    history: config.value('ledger.history.enableHistoryDatabase', 'switch'),
    totalQueryLimit: count('ledger.state.totalQueryLimit'),
    /** Of one simulation. Infinity: no limit. */
    maxReadWriteSetBytes: orUnlimited(config.value('ledger.state.maxRWSetSize', 'integer')),
    /** Whether the peer answers rich queries itself, without CouchDB. */
    richQueries: config.value('ftl.state.richQueries', 'switch'),
    /** Module paths by plugin name, in addition to the built-in `escc` and `vscc`. */
    endorsementPlugins: libraries(config, 'peer.handlers.endorsers'),
    // Leave out a library for `vscc`. It can be configured here only if the operator has accepted that it is ignored.
    validationPlugins: Object.fromEntries(
      Object.entries(libraries(config, 'peer.handlers.validators')).filter(([name]) => name.toLowerCase() !== 'vscc'),
    ),
    tracing: tracingSettings(config),
    operations: operationsSettings(config, PEER_OPERATIONS_KEYS),
    /** The environment of the process. Chaincode and its builds get a part of it. */
    environment,
  } as const;
}

/** Returns `host:port`; null if the key is not set. */
function address(config: FabricConfig, key: string): string | null {
  const given = config.get(key, 'text');
  if (given !== null && !/^[^\s]*:\d{1,5}$/.test(given)) {
    throw badValue(`${key} is ${JSON.stringify(given)}, which is not a valid host:port`);
  }
  return given;
}

/** As in Fabric, a wildcard address is replaced by the first IP address of the machine. */
function peerAddress(config: FabricConfig, localIp: string | null): string {
  const given = address(config, 'peer.address') as string;
  const host = given.slice(0, given.lastIndexOf(':'));
  const detect = config.value('peer.addressAutoDetect', 'switch') || ['', '0.0.0.0', '[::]'].includes(host);
  return detect ? `${localIp ?? '127.0.0.1'}${given.slice(host.length)}` : given;
}

function firstNetworkAddress(): string | null {
  const all = Object.values(networkInterfaces()).flatMap((addresses) => addresses ?? []);
  return all.find(({ family, internal }) => family === 'IPv4' && !internal)?.address ?? null;
}

function stateDatabase(config: FabricConfig): 'leveldb' | 'memory' | CouchSettings {
  const kind = config.oneOf('ledger.state.stateDatabase', ['goleveldb', 'memory', 'CouchDB']);
  if (kind !== 'CouchDB') {
    return kind === 'memory' ? 'memory' : 'leveldb';
  }
  const settings = couchSettings(config);
  // Beside a Go peer, add a prefix, because otherwise the database names would be the same as that peer's.
  const needsPrefix = settings.databasePrefix === '' && isBesideGo(config.value('peer.fileSystemPath', 'path'));
  return needsPrefix ? { ...settings, databasePrefix: 'ftl+' } : settings;
}

function addressOverrides(config: FabricConfig): readonly AddressOverride[] {
  const key = 'peer.deliveryclient.addressOverrides';
  return entries(config.get(key, 'structure'), key).map((one) => {
    const roots = text(one['caCertsFile']);
    const tlsRoots = roots === '' ? '' : Buffer.from(config.readPath(key, roots)).toString();
    return { from: text(one['from']), to: text(one['to']), tlsRoots };
  });
}

function externalBuilders(config: FabricConfig) {
  const key = 'chaincode.externalBuilders';
  return entries(config.get(key, 'structure'), key).map((one) => {
    // `environmentWhitelist` is the name before Fabric 2.4.
    const propagated = one['propagateEnvironment'] ?? one['environmentWhitelist'] ?? [];
    if (text(one['path']) === '' || text(one['name']) === '' || !Array.isArray(propagated)) {
      throw badValue(`${key}: each builder must have a name, a path and a list propagateEnvironment`);
    }
    return { name: text(one['name']), path: text(one['path']), propagateEnvironment: propagated.map(String) };
  });
}

/** Returns module paths by plugin name. Plugins without `library` are built in. */
function libraries(config: FabricConfig, section: string): Readonly<Record<string, string>> {
  const found: Record<string, string> = {};
  for (const [rest, value] of config.below(section)) {
    const [, name] = /^(.+)\.library$/i.exec(rest) ?? [];
    const nested = name === undefined ? fieldsOf(value).get('library') : value;
    if (typeof nested === 'string' && nested !== '') {
      // Without lower-casing, `ESCC` would not replace the built-in plugin `escc`.
      found[(name ?? rest).replace(/^escc$/i, 'escc')] = config.path(nested);
    }
  }
  return found;
}

function entries(value: unknown, key: string): readonly Readonly<Record<string, unknown>>[] {
  if (value === null || value === undefined) {
    return [];
  }
  if (!Array.isArray(value) || !value.every((one) => typeof one === 'object' && one !== null)) {
    throw badValue(`${key} is not a list of maps`);
  }
  return value as readonly Readonly<Record<string, unknown>>[];
}

function text(value: unknown): string {
  return typeof value === 'string' ? value : '';
}
