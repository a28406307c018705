// The settings of Go's nodes. The tables of FTL's nodes have those of the newest release, so this file only adds what differs.

import { CORE_KEYS } from '#node/settings/coreKeys.ts';
import type { KeyKind, KeyTable } from '#node/settings/keySpec.ts';
import { ORDERER_KEYS } from '#node/settings/ordererKeys.ts';
import type { NodeKind } from '../nodes/nodeSource.ts';
import { type GoRelease, isWithin, type ReleaseRange } from './goReleases.ts';

/** A `port` is a `count` of 16 bits. */
export type GoKind = KeyKind | 'port';

export interface GoKey extends ReleaseRange {
  /** As in Fabric's sample files. A name that ends in `.*` covers a whole section. */
  readonly name: string;
  readonly kind: GoKind;
}

const keysOf = (kind: GoKind, section: string, names: string): Record<string, GoKind> =>
  Object.fromEntries(names.split(' ').map((name) => [`${section}.${name}`, kind]));

/** Keys that FTL's tables lack, or read as another kind. */
const OTHER_KINDS: Record<NodeKind, Record<string, GoKind>> = {
  peer: {
    ...keysOf('count', 'peer', 'gomaxprocs limits.concurrency.qscc maxRecvMsgSize maxSendMsgSize'),
    ...keysOf('structure', 'peer', 'adminService.* events.*'),
    ...keysOf('text', 'peer', 'tls.serverhostoverride BCCSP.SW.FileKeyStore.KeyStore'),
    'peer.tls.serverRootCAs.files': 'paths',
    'peer.deliveryclient.staticRootsEnabled': 'switch',
    ...keysOf('structure', 'chaincode', 'car.* systemPlugins java.Dockerfile'),
    ...keysOf('count', 'ledger.state.couchDBConfig', 'warmIndexesAfterNBlocks queryLimit'),
    'ledger.state.couchDBConfig.autoWarmIndexes': 'switch',
    'logging.*': 'structure',
    ...keysOf('structure', 'metrics', 'enabled interval reporter promReporter.* statsdReporter.*'),
  },
  orderer: {
    ...keysOf('text', 'General', 'LedgerType GenesisProfile SystemChannel LogLevel LogFormat'),
    'General.BCCSP.SW.FileKeyStore.KeyStore': 'text',
    ...keysOf('port', 'General', 'ListenPort Cluster.ListenPort'),
    ...keysOf('count', 'General', 'MaxRecvMsgSize MaxSendMsgSize Cluster.ReplicationBufferSize'),
    ...keysOf('duration', 'General.Backoff', 'BaseDelay MaxDelay'),
    'General.Backoff.Multiplier': 'number',
    'RAMLedger.HistorySize': 'count',
    'ChannelParticipation.RemoveStorage': 'switch',
    ...keysOf('duration', 'Kafka.Retry', 'ShortInterval ShortTotal LongInterval LongTotal'),
    ...keysOf('duration', 'Kafka.Retry', 'Metadata.RetryBackoff Producer.RetryBackoff Consumer.RetryBackoff'),
    ...keysOf('duration', 'Kafka.Retry.NetworkTimeouts', 'DialTimeout ReadTimeout WriteTimeout'),
    ...keysOf('count', 'Kafka', 'Retry.Metadata.RetryMax Retry.Producer.RetryMax Topic.ReplicationFactor'),
    ...keysOf('switch', 'Kafka', 'Verbose TLS.Enabled TLS.ClientAuthRequired SASLPlain.Enabled'),
    ...keysOf('structure', 'Kafka', 'Version SASLPlain.User SASLPlain.Password TLS.TLSHandshakeTimeShift'),
    ...keysOf('structure', 'Kafka.TLS', 'PrivateKey Certificate RootCAs ClientRootCAs'),
    // The consenter decodes this section itself, and later.
    ...keysOf('text', 'Consensus', 'EvictionSuspicion TickIntervalOverride'),
    'Consensus.*': 'structure',
  },
};

/** Keys of FTL's tables that Go lacks, or that `OTHER_KINDS` lists one by one. */
const NOT_SHARED = /^(?:ftl\.|Kafka\.|peer\.gossip\.\*|General\.Backoff\.\*)/;

/** Keys and sections that not all releases have. The first match counts. A key of a later patch counts for its whole minor release. */
const SPANS: readonly (readonly [RegExp, ReleaseRange])[] = [
  [
    /^(?:logging|peer\.events)\.|^metrics\.(?:enabled|interval|\w*[rR]eporter)|Dockerfile$|\.queryLimit$/,
    { last: 1.3 },
  ],
  [/^General\.Log(?:Level|Format)$/, { last: 1.3 }],
  [/^peer\.(?:gomaxprocs|adminService|tls\.serverRootCAs)|staticRootsEnabled$|autoWarmIndexes$/, { last: 1.4 }],
  [/^chaincode\.(?:car\.|systemPlugins)/, { last: 1.4 }],
  [/^General\.(?:LedgerType|GenesisProfile|SystemChannel)$|^RAMLedger\./, { last: 1.4 }],
  [/^peer\.limits\.concurrency\.qscc$/, { first: 2.0, last: 2.0 }],
  [/^ChannelParticipation\.RemoveStorage$/, { first: 2.2, last: 2.2 }],
  [/warmIndexesAfterNBlocks$/, { last: 2.3 }],
  [/^Kafka\.|ReplicationBackgroundRefreshInterval$/, { last: 2.5 }],
  [/^(?:[oO]perations|[mM]etrics|Consensus|General\.Cluster)\.(?!ReplicationPolicy)/, { first: 1.4 }],
  [/^General\.Bootstrap|^chaincode\.(?:externalBuilders|installTimeout)$|\.cacheSize$/, { first: 2.0 }],
  [/^peer\.limits\.concurrency\.(?:endorser|deliver)|implicitCollectionDissemination/, { first: 2.1 }],
  [/^ChannelParticipation\.Enabled$|\.max(?:Recv|Send)MsgSize$|blockGossipEnabled$/i, { first: 2.2 }],
  [/^(?:Admin|ChannelParticipation|ledger\.snapshots)\./, { first: 2.3 }],
  [/^peer\.(?:gateway\.|limits\.concurrency\.gateway)/, { first: 2.4 }],
  [/^General\.(?:Backoff|Throttling)\.|\.ReplicationPolicy$/, { first: 3.0 }],
  [/^peer\.deliveryclient\.(?:blockCensorship|minimalReconnect|policy)/, { first: 3.0 }],
  [/^chaincode\.runtimeParams\./, { first: 3.1 }],
  [/^General\.Limits\.|\.(?:maxConcurrentStreams|maxRecvBytes\w+|maxRWSetSize)$/i, { first: 3.1 }],
];

export const FTL_KEYS: Record<NodeKind, KeyTable> = { peer: CORE_KEYS, orderer: ORDERER_KEYS };

function goKeys(kind: NodeKind): GoKey[] {
  const shared = Object.entries(FTL_KEYS[kind]).filter(([name]) => !NOT_SHARED.test(name));
  const kinds = { ...Object.fromEntries(shared.map(([name, spec]) => [name, spec.kind])), ...OTHER_KINDS[kind] };
  return Object.entries(kinds).map(([name, one]) =>
    Object.assign({ name, kind: one }, SPANS.find(([pattern]) => pattern.test(name))?.[1]),
  );
}

/** The keys of all releases. */
export const GO_KEYS: Record<NodeKind, readonly GoKey[]> = { peer: goKeys('peer'), orderer: goKeys('orderer') };

export const variableOf = (kind: NodeKind, key: string): string =>
  `${kind === 'peer' ? 'CORE' : 'ORDERER'}_${key.replaceAll('.', '_').toUpperCase()}`;

export const keysOfRelease = (kind: NodeKind, release: GoRelease): GoKey[] =>
  GO_KEYS[kind].filter((key) => isWithin(release, key));

/** Whether a name is the key, or lies in the section that the key covers. Both must be in the same case. */
export const covers = (key: string, name: string): boolean =>
  key.endsWith('*') ? name.startsWith(key.slice(0, -1)) || name === key.slice(0, -2) : name === key;
