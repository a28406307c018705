// A Go node has two kinds of defaults. An official image carries Fabric's sample file. A mounted file replaces the sample file, and a key
// that it lacks has the default of Go's code, which is often empty or false.

import { type GoRole, keysOfRelease } from './goKeys.ts';
import { NODE_KEYS } from './nodeKeys.ts';
import { isWithin, type ReleaseRange } from './release.ts';

type Values = Readonly<Record<string, unknown>>;
type Facts = readonly (readonly [ReleaseRange, Values])[];

const inSection = (section: string, values: Values): Values =>
  Object.fromEntries(Object.entries(values).map(([name, value]) => [`${section}.${name}`, value]));

/** The defaults of the keys that FTL's tables lack. */
const OTHER_DEFAULTS: Values = {
  ...inSection('ledger.pvtdataStore', { collElgProcMaxDbBatchSize: 5000, collElgProcDbBatchesInterval: 1000 }),
  'ledger.state.couchDBConfig.warmIndexesAfterNBlocks': 1,
  ...inSection('peer.BCCSP.SW', { Hash: 'SHA2', Security: 256 }),
  ...inSection('General.BCCSP.SW', { Hash: 'SHA2', Security: 256 }),
  ...inSection('General.Backoff', { BaseDelay: '1s', Multiplier: 1.6, MaxDelay: '2m' }),
  ...inSection('Kafka.Retry', {
    ShortInterval: '5s',
    ShortTotal: '10m',
    LongInterval: '5m',
    LongTotal: '12h',
    ...inSection('NetworkTimeouts', { DialTimeout: '10s', ReadTimeout: '10s', WriteTimeout: '10s' }),
    ...inSection('Metadata', { RetryBackoff: '250ms', RetryMax: 3 }),
    ...inSection('Producer', { RetryBackoff: '100ms', RetryMax: 3 }),
    'Consumer.RetryBackoff': '2s',
  }),
  ...inSection('Kafka', {
    'Topic.ReplicationFactor': 3,
    Verbose: false,
    'TLS.Enabled': false,
    'SASLPlain.Enabled': false,
  }),
};

/** Where older releases have other defaults. The last match counts. */
const OLDER_DEFAULTS: Facts = [
  [
    { last: '2.5' },
    {
      'ChannelParticipation.Enabled': false,
      'peer.deliveryclient.blockGossipEnabled': true,
      'peer.gossip.pvtData.transientstoreMaxBlockRetention': 1000,
      'chaincode.java.runtime': '$(DOCKER_NS)/fabric-javaenv:$(TWO_DIGIT_VERSION)',
      'chaincode.node.runtime': '$(DOCKER_NS)/fabric-nodeenv:$(TWO_DIGIT_VERSION)',
      'General.BootstrapMethod': 'file',
    },
  ],
  [{ last: '2.4' }, { 'General.Cluster.SendBufferSize': 10 }],
  [{ last: '2.1' }, { 'peer.gossip.useLeaderElection': true, 'peer.gossip.orgLeader': false }],
  [{ first: '1.4', last: '2.1' }, { 'peer.gossip.state.enabled': true }],
];

/** Keys that no sample file sets. */
const NOT_IN_SAMPLE = anyOf(
  /^peer\.(?:connectiontimeout|gossip\.(?:nonBlockingCommitMode|state\.channelSize|maxRecvBytes\w+))$/,
  /^General\.(?:ConnectionTimeout|GenesisMethod|Authentication\.NoExpirationChecks|Cluster\.(?!SendBufferSize))/,
  /TLSHandshakeTimeShift$|^(?:Operations|Admin)\.TLS\.RootCAs$|^Consensus\.(?:EvictionSuspicion|TickIntervalOverride)$/,
);

/** Where the sample files differ from the defaults above. `undefined` means that the file lacks the key. */
const SAMPLE: Facts = [
  [
    {},
    {
      'peer.BCCSP.SW.FileKeyStore.KeyStore': null,
      'General.BCCSP.SW.FileKeyStore.KeyStore': null,
      'vm.endpoint': 'unix:///var/run/docker.sock',
      'vm.docker.hostConfig.Memory': 2_147_483_648,
      'ledger.snapshots.rootDir': '/var/hyperledger/production/snapshots',
      'chaincode.logging.format':
        '%{color}%{time:2006-01-02 15:04:05.000 MST} [%{module}] %{shortfunc} -> %{level:.4s} %{id:03x}%{color:reset} %{message}',
    },
  ],
  [{ last: '1.4' }, { 'General.GenesisMethod': 'provisional', 'General.GenesisFile': 'genesisblock' }],
  [
    { last: '2.2' },
    { 'FileLedger.Prefix': 'hyperledger-fabric-ordererledger', 'ChannelParticipation.Enabled': undefined },
  ],
  [{ last: '2.4' }, { 'ledger.pvtdataStore.purgeInterval': undefined }],
  [{ first: '3.0' }, { 'General.BootstrapMethod': undefined }],
];

/** The keys for which Go's code has the default above. */
const ALSO_IN_CODE = anyOf(
  /^peer\.(?:connectiontimeout|keepalive\.|authentication\.|client\.|max|localMspType|BCCSP\.Default|gateway\.enabled)/,
  /^peer\.deliveryclient\.|^peer\.gossip\.(?!pvtData|bootstrap|orgLeader|useLeaderElection)/,
  /^peer\.gossip\.pvtData\.(?:transientstore|btlPullMargin|reconcileBatchSize|reconcileSleepInterval|implicit)/,
  /^chaincode\.(?:executetimeout|keepalive|runtimeParams\.maxSize)|^vm\.docker\.hostConfig\.NetworkMode$/,
  /^ledger\.(?:pvtdataStore\.|state\.(?:stateDatabase|maxRWSetSize|couchDBConfig\.(?:internalQueryLimit|warm)))/,
  /^General\.(?:Listen|LocalMSP|Max|Limits\.|Cluster\.|Authentication\.|Throttling\.|BCCSP\.Default|BootstrapMethod)/,
  /^Kafka\.Retry\.|^Consensus\.EvictionSuspicion$/,
);

/** The other defaults of Go's code. `undefined` means that the node computes the value from other settings. */
const CODE: Facts = [
  [
    {},
    {
      ...inSection('peer.gateway', { endorsementTimeout: '10s', broadcastTimeout: '10s', dialTimeout: '30s' }),
      ...inSection('peer.limits.concurrency', { endorserService: 0, deliverService: 0, gatewayService: 0 }),
      ...inSection('peer.gossip', {
        sendBuffSize: 20,
        'pvtData.pullRetryThreshold': '0s',
        'pvtData.pushAckTimeout': '0s',
        aliveExpirationTimeout: undefined,
        reconnectInterval: undefined,
        maxRecvBytesInFlight: undefined,
        maxRecvBytesTotal: undefined,
      }),
      'peer.deliveryclient.blockGossipEnabled': true,
      'chaincode.startuptimeout': '5s',
      'ledger.state.totalQueryLimit': 10_000,
      ...inSection('ledger.state.couchDBConfig', {
        maxBatchUpdateSize: 500,
        maxRetries: 0,
        maxRetriesOnStartup: 0,
        requestTimeout: '0s',
        cacheSize: 0,
      }),
      ...inSection('Kafka.Retry', {
        ShortInterval: '1m',
        LongInterval: '10m',
        ...inSection('NetworkTimeouts', { DialTimeout: '30s', ReadTimeout: '30s', WriteTimeout: '30s' }),
      }),
    },
  ],
  [{ last: '1.4' }, { 'General.GenesisMethod': 'provisional', 'General.GenesisFile': 'genesisblock' }],
  [{ first: '2.0', last: '2.5' }, { 'General.BootstrapFile': 'genesisblock' }],
  [{ first: '3.0' }, { 'ChannelParticipation.Enabled': true }],
];

/** Fabric 2 and 3 take the value of the old key if the new one has none. */
export const OLD_NAMES: Readonly<Record<string, string>> = {
  'General.BootstrapMethod': 'General.GenesisMethod',
  'General.BootstrapFile': 'General.GenesisFile',
};

function anyOf(...patterns: RegExp[]): RegExp {
  return new RegExp(patterns.map(({ source }) => source).join('|'));
}

const factsOf = (facts: Facts, release: string): Values =>
  Object.assign({}, ...facts.filter(([span]) => isWithin(release, span)).map(([, values]) => values));

/** A release's keys with their values: the usual default where `hasDefault` says so, unless `facts` differ. */
function valuesOf(role: GoRole, release: string, hasDefault: (key: string) => boolean, facts: Facts): Values {
  const shared = Object.entries<readonly [unknown, unknown]>(NODE_KEYS[role]).map(([name, [, value]]) => [name, value]);
  const defaults: Values = { ...Object.fromEntries(shared), ...OTHER_DEFAULTS, ...factsOf(OLDER_DEFAULTS, release) };
  const own = factsOf(facts, release);
  return Object.fromEntries(
    keysOfRelease(role, release).map(({ name }) => [
      name,
      name in own ? own[name] : hasDefault(name) ? defaults[name] : undefined,
    ]),
  );
}

/** The values of a release's sample file, by key. Null for a key without a value. */
export const sampleValues = (role: GoRole, release: string): Values =>
  valuesOf(role, release, (key) => !NOT_IN_SAMPLE.test(key), SAMPLE);

/** What a release's code uses for a key without a value. A switch that has no value here is off. */
export const codeDefaults = (role: GoRole, release: string): Values =>
  valuesOf(role, release, (key) => ALSO_IN_CODE.test(key), CODE);
