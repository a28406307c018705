// Ways to write the settings of a peer or an orderer, right and wrong. None changes the address that a node listens on to another valid
// one, and none gives a node that starts but cannot work, because only the start is compared.

import { SeededRandom } from '../gossip/seededRandom.ts';

export type Kind = 'peer' | 'orderer';

/** In values, `@` stands for the node's folder. A key with the value null is removed, with all keys below it. */
export type Change =
  | readonly ['variable', name: string, value: string]
  | readonly ['key', name: string, yaml: string | null]
  | readonly ['file', form: keyof typeof FILE_FORMS];

export interface Spelling {
  readonly kind: Kind;
  readonly changes: readonly Change[];
}

const afterFirstKey = (line: string) => (text: string) => text.replace(/^ {2}\w+: .*\n/m, `$&${line}\n`);

export const FILE_FORMS = {
  'named .yml': (text) => text,
  'byte-order mark': (text) => `\ufeff${text}`,
  CRLF: (text) => text.replaceAll('\n', '\r\n'),
  'UTF-16': (text) => Buffer.from(`\ufeff${text}`, 'utf16le'),
  'UTF-16 without a mark': (text) => Buffer.from(text, 'utf16le'),
  'comment in Latin-1': (text) => Buffer.from(`# für alle\n${text}`, 'latin1'),
  'comment in UTF-8': (text) => `# 节点 für alle\n${text}`,
  'control character': (text) => `# \u001b[0m\n${text}`,
  'second document': (text) => `---\n${text}---\nother: 1\n`,
  'keys in lower case': (text) => text.replaceAll(/^ *\w+:/gm, (key) => key.toLowerCase()),
  'keys in upper case': (text) => text.replaceAll(/^ *\w+:/gm, (key) => key.toUpperCase()),
  'repeated key': (text) => text.replace(/^ {2}\w+: .*\n/m, '$&$&'),
  'tab as indentation': (text) => text.replace(/^ {2}(?=\w+: )/m, '\t'),
  'tabs after colons': (text) => text.replaceAll(': ', ':\t'),
  'tabs at line ends': (text) => text.replaceAll('\n', '\t\n'),
  'tab before a comment': afterFirstKey('\t# note'),
  'tab before a second comment': afterFirstKey('  # note\n\t# note'),
  'tab on a blank line': afterFirstKey('\t'),
  'spaces and a tab before a comment': afterFirstKey('      \t# note'),
  'one space too many': (text) => text.replace(/^ {2}\w+: .*\n/m, '$& '),
  'unknown alias': afterFirstKey('  other: *missing'),
} satisfies Record<string, (text: string) => string | Buffer>;

const SWITCHES = [
  'true',
  'True',
  'FALSE',
  'tRuE',
  'yes',
  'No',
  'on',
  'off',
  'y',
  '1',
  '0',
  '2',
  't',
  '"true"',
  '"yes"',
  '""',
];
const DURATIONS = ['20s', '1m30s', '1.5h', '20', '"20"', '0', '20 s', '20S', '1d', '20sec', '.5m', '""', '[20s]'];
const COUNTS = ['100', '"100"', '0x64', '0144', '1_000', '1e3', '1.5', '+100', '100 MB', '089', 'many', 'true'];
const LIMITS = ['100', '0', '-1', '-2', '"-2"', '"100"', '0x64', '1.5', '1k', '""', '5000000000', 'many', 'true'];
const SIZES = ['1 MB', '1mb', '2k', '1048576', '1 MiB', '1.5 MB', '100B', '3 GB', '5 GB'];
const [CA, COPY, SPACED] = ['@/crypto/tls/ca.crt', '@/crypto/tls/copy.crt', '@/crypto/my tls/ca.crt'];
const LISTS = [
  ...[CA, SPACED, `${CA},${COPY}`, `${CA}, ${COPY}`, `${CA} ${COPY}`, `"${CA}"`, `${CA},`].flatMap((one) => [
    one,
    `[${one}]`,
  ]),
  `[ ${CA} ]`,
  `[${CA}`,
  '[crypto/tls/ca.crt]',
  '[@/missing.crt]',
];
const CERTIFICATES = [
  'crypto/tls/server.crt',
  '[@/crypto/tls/server.crt]',
  '"@/crypto/tls/server.crt"',
  '@/crypto/tls',
];
const BAD_ADDRESSES = ['127.0.0.1', 'grpc://127.0.0.1:0', '127.0.0.1:70000', '7051'];

interface Catalogue {
  readonly prefix: string;
  readonly values: Readonly<Record<string, readonly string[]>>;
  /** Keys that are moved from the file into a variable, with their values. */
  readonly moved: Readonly<Record<string, string>>;
  readonly removable: readonly string[];
  readonly added: readonly (readonly [key: string, yaml: string])[];
}

const CATALOGUES: Record<Kind, Catalogue> = {
  peer: {
    prefix: 'CORE',
    values: {
      'peer.tls.enabled': SWITCHES,
      'peer.discovery.enabled': SWITCHES,
      'peer.keepalive.minInterval': DURATIONS,
      'peer.limits.concurrency.endorserService': COUNTS,
      'peer.maxConcurrentStreams': LIMITS,
      'ledger.state.maxRWSetSize': ['-1', '1 MB'],
      'peer.gossip.maxRecvBytesTotal': ['-1', 'many'],
      'peer.tls.clientRootCAs.files': [...LISTS, '[]'],
      'peer.tls.cert.file': CERTIFICATES,
      'peer.tls.clientCert.file': ['@/crypto/tls/server.crt'],
      'peer.listenAddress': BAD_ADDRESSES,
      'peer.address': ['peer0', 'grpcs://peer0:7051'],
      'peer.chaincodeAddress': ['0.0.0.0:7052', 'peer0', 'peer0:7052'],
      'peer.BCCSP.Default': ['SW', 'sw'],
      'ledger.snapshots.rootDir': ['snapshots', '@/snapshots'],
    },
    moved: {
      'peer.mspConfigPath': '@/crypto/msp',
      'peer.localMspId': 'Org1MSP',
      'peer.tls.key.file': '@/crypto/tls/server.key',
      'peer.tls.rootcert.file': CA,
    },
    removable: ['peer.address', 'peer.id', 'peer.BCCSP', 'peer.tls', 'peer.tls.cert', 'peer.fileSystemPath', 'vm'],
    added: [
      ['peer.unknown', '1'],
      ['peer.gomaxprocs', '-1'],
      ['peer.tls.cert', '@/crypto/tls/server.crt'],
      ['peer.gossip.bootstrap', '[]'],
      ['ledger.state.couchDBConfig.warmIndexesAfterNBlocks', '1'],
    ],
  },
  orderer: {
    prefix: 'ORDERER',
    values: {
      'General.TLS.Enabled': SWITCHES,
      'General.Authentication.NoExpirationChecks': SWITCHES,
      'General.Keepalive.ServerTimeout': DURATIONS,
      'General.Cluster.SendBufferSize': COUNTS,
      'General.MaxRecvMsgSize': COUNTS,
      'ChannelParticipation.MaxRequestBodySize': SIZES,
      'General.MaxConcurrentStreams': LIMITS,
      'General.Limits.Concurrency.DeliverService': LIMITS,
      'General.Limits.DeliverSeekTimeout': ['10s', '-1s', '-1', '10'],
      'General.TLS.RootCAs': [...LISTS, '[]'],
      'General.TLS.ClientRootCAs': LISTS,
      'General.TLS.Certificate': CERTIFICATES,
      'General.ListenAddress': ['127.0.0.1:7050', '[127.0.0.1]'],
      'General.ListenPort': ['port', '"70000"', '127.0.0.1:7050'],
      'Operations.ListenAddress': BAD_ADDRESSES,
      'General.BootstrapMethod': ['none', 'None', 'file', 'provisional'],
      'General.GenesisMethod': ['none', 'file'],
      'General.Cluster.ServerCertificate': ['@/crypto/tls/server.crt'],
      'Admin.TLS.Enabled': ['true', 'false'],
      'Metrics.Provider': ['prometheus', 'Prometheus'],
    },
    moved: {
      'General.LocalMSPDir': '@/crypto/msp',
      'General.BootstrapMethod': 'none',
      'General.TLS.Enabled': 'true',
      'General.TLS.PrivateKey': '@/crypto/tls/server.key',
    },
    removable: ['General.TLS', 'General.TLS.RootCAs', 'General.Keepalive', 'General.BCCSP', 'General.BootstrapMethod'],
    added: [
      ['General.Unknown', '1'],
      ['General.Unknown', ''],
      ['Unknown.Key', ''],
      ['General.LedgerType', 'file'],
      ['General.GenesisProfile', ''],
      ['General.Backoff.BaseDelay', '1s'],
      ['General.Cluster.ReplicationBackgroundRefreshInterval', '5m'],
      ['General.BCCSP.Unknown', '1'],
      ['General.Profile', 'false'],
      ['General.Keepalive', '20s'],
      ['FileLedger.Prefix', 'ledger'],
      ['FileLedger.StateDatabase', 'goleveldb'],
      ['General.Limits.Concurrency.Unknown', '1'],
      ['Kafka.Verbose', 'true'],
      ['Kafka.Retry.ShortInterval', '5'],
      ['Kafka.Unknown', '1'],
      ['Consensus.Unknown', '1'],
    ],
  },
};

/** Each entry has the changes that make one spelling. */
export function changesOf(kind: Kind): Change[][] {
  const { prefix, values, moved, removable, added } = CATALOGUES[kind];
  const variable = (key: string) => `${prefix}_${key.replaceAll('.', '_')}`.toUpperCase();
  const placed = ([key, value]: readonly [string, string]): Change[][] => [
    [['key', key, value]],
    [['variable', variable(key), value]],
  ];
  const names = (key: string) => [
    variable(key),
    variable(key).toLowerCase(),
    variable(key).slice(0, -1),
    variable(key).replace(/[^_]+$/, key.split('.').at(-1)!),
  ];
  const groups: Change[][][] = [
    ...Object.entries(values).map(([key, all]) => all.flatMap((value) => placed([key, value]))),
    ...Object.entries(moved).map(([key, value]) =>
      names(key).flatMap((name): Change[][] => [
        [['variable', name, value]],
        [['variable', name, '']],
        [
          ['key', key, null],
          ['variable', name, value],
        ],
      ]),
    ),
    removable.map((key) => [['key', key, null]]),
    added.flatMap(placed),
    Object.keys(FILE_FORMS).map((form) => [['file', form as keyof typeof FILE_FORMS]]),
    ['INFO', 'info:grpc=error', 'Info', 'verbose', '"info"'].map((spec) => [['variable', 'FABRIC_LOGGING_SPEC', spec]]),
  ];
  return groups.flat();
}

/** Different spellings, of which every third combines two changes. */
export function generateSpellings(seed: number, count: number): Spelling[] {
  const random = new SeededRandom(seed);
  const pick = <T>(list: readonly T[]): T => list[Math.floor(random.number() * list.length)]!;
  const changes = { peer: changesOf('peer'), orderer: changesOf('orderer') };
  const found = new Map<string, Spelling>();
  while (found.size < count) {
    const kind = pick(['peer', 'orderer'] as const);
    const spelling = {
      kind,
      changes: [...pick(changes[kind]), ...(random.number() < 1 / 3 ? pick(changes[kind]) : [])],
    };
    found.set(JSON.stringify(spelling), spelling);
  }
  return [...found.values()];
}
