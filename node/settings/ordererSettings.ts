import { pkcs11Settings } from './bccspSettings.ts';
import { clusterSettings } from './clusterSettings.ts';
import { adminAuthConflict } from './conflicts.ts';
import type { FabricConfig } from './fabricConfig.ts';
import { FabricConfigError, badValue } from './fabricConfigError.ts';
import { kafkaSettings } from './kafkaSettings.ts';
import { maxConcurrentStreams, ordererLimits } from './limitSettings.ts';
import { type OperationsSettings, operationsSettings } from './operationsSettings.ts';
import { SNAP_DIR, WAL_DIR } from './ordererKeys.ts';
import { keyPairSettings, type TlsSettings } from './tlsSettings.ts';
import { tracingSettings } from './tracingSettings.ts';

const MAX_MESSAGE_BYTES = 100 * 1024 * 1024;
/** The default of gRPC for Go. */
const HANDSHAKE_MS = 120_000;
const TIME_WINDOW_MS = 15 * 60_000;
const INACTIVITY_MS = 5000;
const MIN_PAYLOAD_BYTES = 64 * 1024 * 1024;

/** The validated settings of `orderer.yaml`. Durations are in milliseconds, sizes in bytes. */
export type OrdererSettings = ReturnType<typeof ordererSettings>;

const ORDERER_OPERATIONS_KEYS = {
  listenAddress: 'Operations.ListenAddress',
  tls: {
    enabled: 'Operations.TLS.Enabled',
    certificate: 'Operations.TLS.Certificate',
    key: 'Operations.TLS.PrivateKey',
    clientAuthRequired: 'Operations.TLS.ClientAuthRequired',
    clientRoots: 'Operations.TLS.ClientRootCAs',
  },
  provider: 'Metrics.Provider',
  statsd: {
    network: 'Metrics.Statsd.Network',
    address: 'Metrics.Statsd.Address',
    writeInterval: 'Metrics.Statsd.WriteInterval',
    prefix: 'Metrics.Statsd.Prefix',
  },
};

/** @throws FabricConfigError */
export function ordererSettings(config: FabricConfig) {
  const flag = (key: string): boolean => config.value(key, 'switch');
  const duration = (key: string): number => config.value(key, 'duration');
  const tls: TlsSettings | null = flag('General.TLS.Enabled')
    ? {
        ...keyPairSettings(config, 'General.TLS.Certificate', 'General.TLS.PrivateKey'),
        clientRoots: flag('General.TLS.ClientAuthRequired') ? config.readAll('General.TLS.ClientRootCAs') : [],
        clientAuthRequired: flag('General.TLS.ClientAuthRequired'),
        mayBeExpired: true,
        timeShiftMs: duration('General.TLS.TLSHandshakeTimeShift'),
      }
    : null;
  const operations = operationsSettings(config, ORDERER_OPERATIONS_KEYS);
  const rate = config.value('General.Throttling.Rate', 'count');
  return {
    listenAddress: `${config.value('General.ListenAddress', 'text')}:${config.value('General.ListenPort', 'count')}`,
    localMspId: config.value('General.LocalMSPID', 'text'),
    mspConfigPath: config.value('General.LocalMSPDir', 'path'),
    /** Null if the private key is in the MSP folder. */
    pkcs11: pkcs11Settings(config, 'General.BCCSP'),
    tls,
    keepalive: {
      intervalMs: duration('General.Keepalive.ServerInterval'),
      timeoutMs: duration('General.Keepalive.ServerTimeout'),
      minIntervalMs: duration('General.Keepalive.ServerMinInterval'),
    },
    // As in Fabric, the value 0 selects the default, for this key and the following keys.
    maxReceiveBytes: config.value('General.MaxRecvMsgSize', 'size') || MAX_MESSAGE_BYTES,
    maxSendBytes: config.value('General.MaxSendMsgSize', 'size') || MAX_MESSAGE_BYTES,
    maxConcurrentStreams: maxConcurrentStreams(config, 'General.MaxConcurrentStreams'),
    limits: ordererLimits(config),
    /** Timeout of TLS handshakes. */
    connectionTimeoutMs: duration('General.ConnectionTimeout') || HANDSHAKE_MS,
    timeWindowMs: duration('General.Authentication.TimeWindow') || TIME_WINDOW_MS,
    expirationChecks: !flag('General.Authentication.NoExpirationChecks'),
    /** Messages per second and client; null for no limit. */
    throttling:
      rate === 0
        ? null
        : { rate, inactivityTimeoutMs: duration('General.Throttling.InactivityTimeout') || INACTIVITY_MS },
    /** Messages of one Broadcast stream that are handled at once. */
    broadcastPipeline: config.positive('ftl.broadcast.pipeline', 'count') as number,
    /** For each channel that orders by ID. */
    maxPayloadBytes: maxPayloadBytes(config),
    ledgerPath: config.value('FileLedger.Location', 'path'),
    /** Folder for Raft's log, and for messages that are not in a block yet. */
    pendingPath: config.value('Consensus.WALDir', 'text'),
    /** Null: within `pendingPath`. */
    snapshotPath: snapshotPath(config),
    evictionSuspicionMs: config.positive('Consensus.EvictionSuspicion', 'duration') as number,
    /** Null: each channel's own interval. */
    tickIntervalOverrideMs: config.positive('Consensus.TickIntervalOverride', 'duration'),
    cluster: clusterSettings(config, tls),
    replicationPolicy: config.get('General.Cluster.ReplicationPolicy', 'text') === 'simple' ? 'simple' : 'consensus',
    kafka: kafkaSettings(config),
    /** Null if the channel participation API is disabled. */
    admin: flag('ChannelParticipation.Enabled') ? admin(config) : null,
    maxRequestBodySize: config.value('ChannelParticipation.MaxRequestBodySize', 'size'),
    tracing: tracingSettings(config),
    // As on the other listeners, an expired certificate does not prevent the start.
    operations: {
      ...operations,
      tls: operations.tls && { ...operations.tls, mayBeExpired: true },
    } as OperationsSettings,
  } as const;
}

/**
 * Returns null if only the log was moved, so that the snapshots, which are useless without it, stay with it. The orderer may be unable to
 * write to the default folder, or lose it with its container.
 */
function snapshotPath(config: FabricConfig): string | null {
  const [wal, snapshots] = [config.value('Consensus.WALDir', 'text'), config.value('Consensus.SnapDir', 'text')];
  return snapshots === SNAP_DIR && wal !== WAL_DIR ? null : snapshots;
}

/** Enforces a minimum size. The current file is never deleted, so a store with room for only one file would stay full. */
function maxPayloadBytes(config: FabricConfig): number {
  const bytes = config.value('ftl.payloads.maxSize', 'size');
  if (bytes < MIN_PAYLOAD_BYTES) {
    throw badValue(`ftl.payloads.maxSize is ${bytes} bytes. Set it to at least 64 MB`);
  }
  return bytes;
}

function admin(config: FabricConfig): {
  readonly host: string;
  readonly port: number;
  readonly tls: TlsSettings | null;
} {
  const address = config.value('Admin.ListenAddress', 'text');
  const [, host = '', port] = /^(.*):(\d{1,5})$/.exec(address) ?? [];
  if (port === undefined) {
    throw badValue(`Admin.ListenAddress is ${JSON.stringify(address)}, which is not a valid host:port`);
  }
  const tls = config.value('Admin.TLS.Enabled', 'switch');
  const conflict = adminAuthConflict(tls, config.value('Admin.TLS.ClientAuthRequired', 'switch'));
  if (conflict !== null) {
    throw new FabricConfigError('refused', conflict);
  }
  return {
    host,
    port: Number(port),
    tls: tls
      ? {
          ...keyPairSettings(config, 'Admin.TLS.Certificate', 'Admin.TLS.PrivateKey'),
          clientRoots: config.readAll('Admin.TLS.ClientRootCAs'),
          clientAuthRequired: true,
          mayBeExpired: true,
          timeShiftMs: config.value('Admin.TLS.TLSHandshakeTimeShift', 'duration'),
        }
      : null,
  };
}
