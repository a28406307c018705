// The settings of Go's nodes. The tables of FTL's nodes have those of the newest release, so this file only adds what differs.

import { getOrMake } from '#base/getOrMake.ts';
import { NODE_KEYS } from './nodeKeys.ts';
import {
  isAtLeast,
  isWithin,
  newestPatchOf,
  plausibleReleases,
  type ReleaseLike,
  type ReleaseRange,
} from './release.ts';

export type GoRole = keyof typeof NODE_KEYS;

/** The kinds of `node/settings/keySpec.ts`, and `port`, which is a `count` of 16 bits. */
export type GoKind =
  | 'text'
  | 'switch'
  | 'count'
  | 'integer'
  | 'port'
  | 'number'
  | 'duration'
  | 'size'
  | 'path'
  | 'texts'
  | 'paths'
  | 'structure';

export interface GoKey extends ReleaseRange {
  /** As in Fabric's sample files. A name that ends in `.*` covers a whole section. */
  readonly name: string;
  readonly kind: GoKind;
}

const keysOf = (kind: GoKind, section: string, names: string): Record<string, GoKind> =>
  Object.fromEntries(names.split(' ').map((name) => [`${section}.${name}`, kind]));

/** Keys that FTL's tables lack, or read as another kind. */
const OTHER_KINDS: Record<GoRole, Record<string, GoKind>> = {
  peer: {
    ...keysOf('count', 'peer', 'gomaxprocs limits.concurrency.qscc maxRecvMsgSize maxSendMsgSize'),
    ...keysOf('count', 'ledger.pvtdataStore', 'collElgProcMaxDbBatchSize collElgProcDbBatchesInterval'),
    ...keysOf('structure', 'peer', 'adminService.* events.*'),
    ...keysOf('text', 'peer', 'tls.serverhostoverride BCCSP.SW.FileKeyStore.KeyStore'),
    'peer.BCCSP.SW.Hash': 'text',
    'peer.BCCSP.SW.Security': 'count',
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
    ...keysOf('text', 'General.BCCSP.SW', 'Hash FileKeyStore.KeyStore'),
    'General.BCCSP.SW.Security': 'count',
    ...keysOf('port', 'General', 'ListenPort Cluster.ListenPort'),
    ...keysOf('count', 'General', 'MaxRecvMsgSize MaxSendMsgSize Cluster.ReplicationBufferSize'),
    ...keysOf('duration', 'General.Backoff', 'BaseDelay MaxDelay'),
    // The orderer accepts a unit such as MB for each unsigned number of 32 bits.
    'General.MaxConcurrentStreams': 'size',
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

/** Keys and sections that not all releases have. The first match counts. */
const SPANS: readonly (readonly [RegExp, ReleaseRange])[] = [
  [
    /^(?:logging|peer\.events)\.|^metrics\.(?:enabled|interval|\w*[rR]eporter)|Dockerfile$|\.queryLimit$/,
    { last: '1.3' },
  ],
  [/^General\.Log(?:Level|Format)$/, { last: '1.3' }],
  [/^peer\.(?:gomaxprocs|adminService|tls\.serverRootCAs)|staticRootsEnabled$|autoWarmIndexes$/, { last: '1.4' }],
  [/^chaincode\.(?:car\.|systemPlugins)/, { last: '1.4' }],
  [/^General\.(?:LedgerType|GenesisProfile|SystemChannel)$|^RAMLedger\./, { last: '1.4' }],
  [/^peer\.limits\.concurrency\.qscc$/, { first: '2.0', last: '2.0' }],
  [/^ChannelParticipation\.RemoveStorage$/, { first: '2.2', last: '2.2' }],
  [/warmIndexesAfterNBlocks$/, { last: '2.3' }],
  [/^Kafka\.TLS\.TLSHandshakeTimeShift$/, { first: '2.2.1', last: '2.5' }],
  [/^Kafka\.|ReplicationBackgroundRefreshInterval$/, { last: '2.5' }],
  [/^(?!Admin).*\.TLS\.TLSHandshakeTimeShift$/, { first: '2.2.1' }],
  [/^(?:[oO]perations|[mM]etrics|Consensus|General\.Cluster)\.(?!ReplicationPolicy)/, { first: '1.4' }],
  [/^General\.Bootstrap|^chaincode\.(?:externalBuilders|installTimeout)$|\.cacheSize$/, { first: '2.0' }],
  [/^peer\.limits\.concurrency\.(?:endorser|deliver)|implicitCollectionDissemination/, { first: '2.1' }],
  [/^ChannelParticipation\.Enabled$/, { first: '2.2' }],
  [/\.max(?:Recv|Send)MsgSize$|blockGossipEnabled$/i, { first: '2.2.4', except: { first: '2.3.0', last: '2.3.2' } }],
  [/deprioritizedDataReconcilerInterval$/, { first: '2.2.1' }],
  [/^(?:Admin|ChannelParticipation|ledger\.snapshots)\./, { first: '2.3' }],
  [/\.gatewayService$/, { first: '2.4.1' }],
  [/\.gateway\.broadcastTimeout$/, { first: '2.4.8' }],
  [/^peer\.gateway\./, { first: '2.4' }],
  [/\.purgedKeyAuditLogging$/, { first: '2.5' }],
  [/^General\.(?:Backoff|Throttling)\.|\.ReplicationPolicy$/, { first: '3.0' }],
  [/^peer\.deliveryclient\.(?:blockCensorship|minimalReconnect|policy)/, { first: '3.0' }],
  [/^chaincode\.runtimeParams\./, { first: '3.1' }],
  [/^General\.Limits\.|\.maxConcurrentStreams$|\.maxRecvBytes|\.maxRWSetSize$/i, { first: '3.1.6' }],
];

function goKeys(kind: GoRole): GoKey[] {
  const shared = Object.entries<readonly [GoKind, unknown]>(NODE_KEYS[kind]);
  const kinds = { ...Object.fromEntries(shared.map(([name, [one]]) => [name, one])), ...OTHER_KINDS[kind] };
  return Object.entries(kinds).map(([name, one]) =>
    Object.assign({ name, kind: one }, SPANS.find(([pattern]) => pattern.test(name))?.[1]),
  );
}

/** The keys of all releases. */
export const GO_KEYS: Record<GoRole, readonly GoKey[]> = { peer: goKeys('peer'), orderer: goKeys('orderer') };

export const variableOf = (kind: GoRole, key: string): string =>
  `${kind === 'peer' ? 'CORE' : 'ORDERER'}_${key.replaceAll('.', '_').toUpperCase()}`;

/** Whether a release has each entry of `SPANS`. Releases that agree in this have the same keys. */
const spansOf = (release: string): string => SPANS.map(([, span]) => Number(isWithin(release, span))).join('');

const keysBySpans = new Map<string, readonly GoKey[]>();

export const keysOfRelease = (kind: GoRole, release: string): readonly GoKey[] =>
  getOrMake(keysBySpans, `${kind} ${spansOf(release)}`, () => GO_KEYS[kind].filter((key) => isWithin(release, key)));

/** The first release whose parser refuses a repeated key, and reads `yes` as a text. */
export const NEWER_YAML: Record<GoRole, string> = { peer: '2.5.17', orderer: '3.1' };

const distinctByEnds = new Map<string, readonly string[]>();

/**
 * Of the releases that a name can mean, one for each way to read settings, oldest first. It is the last of those with the same line, keys
 * and parser.
 */
export function distinctReleases(release: ReleaseLike): readonly string[] {
  const plausible = plausibleReleases(release);
  return getOrMake(distinctByEnds, `${plausible[0]} ${plausible.at(-1)}`, () => [
    ...new Map(
      plausible.map((one) => [[newestPatchOf(one), spansOf(one), isAtLeast(one, NEWER_YAML.peer)].join(), one]),
    ).values(),
  ]);
}

/** Whether a name is the key, or lies in the section that the key covers. Both must be in the same case. */
export const covers = (key: string, name: string): boolean =>
  key.endsWith('*') ? name.startsWith(key.slice(0, -1)) || name === key.slice(0, -2) : name === key;
