import { z } from 'zod';
import { DeliverTarget } from '#base/settings/deliverTarget.ts';
import { splitList, splitWords } from '#base/settings/typedList.ts';
import { isAllowable } from '#collector/probe/addressGuard.ts';
import type { Source } from '#collector/source.ts';
import { DEFAULT_VALUE_BYTES, MAX_TOTAL_BYTES } from '#trace/record/contentLimits.ts';
import { CALL_START, splitCalls, splitMasks, splitPaths } from './listSyntax.ts';
import {
  Duration,
  fileOption,
  option,
  OptionalDuration,
  type OptionSpec,
  Strings,
  type ValuesOf,
} from './optionSpec.ts';

/** JSONPath's `$`, `*` and positions are refused, because such a mask would match nothing. */
const UNMASKED = /^((\*|[\w-]+):)?(numbers|large)$/;
const MASK = /^((\*|[\w-]+):)?(?!\$\.|\s)[^.*[\]:]+(\.[^.*[\]:]+)*(?<!\s)$/;

export const PROTO_FILE = /^([\w-]+):\s*(.+)$/s;
export const MESSAGE_CHOICE = /^([\w-]+):\s*(write|event|response|arg[1-9]\d*)(?:\.(.+?))?\s*=\s*([\w.]+)$/s;

interface SourceSpec extends Pick<Source, 'carries'> {
  /** The value is one or more addresses, which two networks cannot share. */
  readonly listens?: true;
}

/** Defines an option that enables a source, unless its value is empty or false. */
const source = <T>(spec: OptionSpec<T> & SourceSpec): OptionSpec<T> & SourceSpec => spec;

const canaryOption = (meaning: string) =>
  option({
    type: z.array(z.string().regex(CALL_START, 'must be CHANNEL/CHAINCODE/FUNCTION[/ARGUMENT…]')),
    fallback: [] as string[],
    placeholder: '<call>',
    list: splitCalls,
    meaning,
  });

/** The sources of records, and how to read them. */
export const COLLECTOR_OPTIONS = {
  logs: source({
    carries: 'logs',
    type: Strings,
    fallback: [] as string[],
    placeholder: '<glob...>',
    list: splitPaths,
    meaning: "Log files to follow: paths or globs of Fabric logs or of FTL's own records.",
  }),
  blocks: source({
    carries: 'blocks',
    type: Strings,
    fallback: [] as string[],
    placeholder: '<path...>',
    list: splitPaths,
    meaning:
      "Folders or files with blocks, as `peer channel fetch` writes them, or a peer's or orderer's ledger folder. New blocks are picked up.",
  }),
  deliver: source({
    carries: 'blocks',
    type: z.union([z.string(), z.array(z.unknown())]),
    entry: DeliverTarget,
    fallback: '',
    placeholder: '<file>',
    meaning:
      'Peers to pull blocks from: a YAML file with a list of `{address, tlsRoots, mspId, msp}`, optionally with `channels`. In the configuration file, the list can be inline.',
  }),
  docker: source({
    carries: 'blocks',
    type: z.stringbool().or(z.boolean()),
    fallback: false,
    meaning:
      'Find the network among the containers of Docker or Podman, and read their logs and blocks. `DOCKER_HOST` or the current context selects the engine.',
  }),
  kubernetes: source({
    carries: 'blocks',
    type: z.stringbool().or(z.boolean()),
    fallback: false,
    meaning:
      'Find the network among the pods of a namespace, and read their logs. Blocks need `wallet` or `useNodeKeys`.',
  }),
  namespace: option({
    type: z.string().regex(/^(?:[a-z\d-]{1,63}(?:,[a-z\d-]{1,63})*)?$/, 'must be a comma-separated list of namespaces'),
    fallback: '',
    placeholder: '<name>',
    meaning:
      "Namespaces for `kubernetes`, separated by commas. Empty: the namespace of the current context, or of FTL's own pod.",
  }),
  useNodeKeys: option({
    type: z.stringbool().or(z.boolean()),
    fallback: false,
    meaning:
      "Pull blocks with a peer's own private key if the ledger in its container cannot be read. The key is never stored.",
  }),
  useSecrets: option({
    type: z.stringbool().or(z.boolean()),
    fallback: false,
    meaning: 'Read the Secrets that the pods of `kubernetes` use: settings, certificates, and keys for `useNodeKeys`.',
  }),
  profile: source({
    carries: 'blocks',
    namesKeyFiles: true,
    type: Strings,
    fallback: [] as string[],
    placeholder: '<file...>',
    list: splitPaths,
    meaning:
      "Connection profiles (JSON or YAML), or Hyperledger Explorer's `config.json`. Blocks of all channels are pulled from their peers.",
  }),
  wallet: option({
    namesKeyFiles: true,
    type: z.string(),
    fallback: '',
    placeholder: '<path>',
    meaning:
      'Client identities that pull blocks from the peers of profiles and containers: a wallet, an exported identity, or MSP folders.',
  }),
  identity: option({
    type: z.string(),
    fallback: '',
    placeholder: '<label>',
    meaning:
      "Label of the identity to use from `wallet` or `profile`. Empty: a user of the peer's organisation, or else an administrator.",
  }),
  probe: option({
    type: z.enum(['off', 'own', 'all']),
    fallback: 'off' as const,
    placeholder: '<scope>',
    meaning: "Regularly ask peers and orderers, as a client: `own` for those of the identity's organisation, or `all`.",
  }),
  probeAllowAddress: option({
    type: z
      .string()
      .refine(
        (ip) => ip === '' || isAllowable(ip),
        'must be one link-local IPv4 address, such as 169.254.1.2, and not that of a cloud metadata service',
      ),
    fallback: '',
    placeholder: '<ip>',
    meaning:
      "One link-local IPv4 address at which `probe` may reach the nodes that your own sources name, such as Podman's host, 169.254.1.2.",
  }),
  canary: canaryOption('A query that `probe` sends to each endorser: `CHANNEL/CHAINCODE/FUNCTION[/ARGUMENT…]`.'),
  canarySubmit: canaryOption('Like `canary`, but submitted as a transaction each minute. It stays in the ledger.'),
  contents: option({
    type: z.array(z.string().regex(/^(\*|[\w-]+)$/, 'must be the name of a chaincode, or *')),
    fallback: [] as string[],
    placeholder: '<name>',
    list: splitWords,
    mayBeBlank: true,
    meaning:
      'Chaincodes whose contents are stored: arguments, written values, return values and events. Separate names with commas; `*` stands for all. Needs blocks. By default, none.',
  }),
  contentsMask: option({
    type: z.array(z.string().regex(MASK, 'must be PATH or CHAINCODE:PATH')),
    fallback: [] as string[],
    placeholder: '<path>',
    list: splitMasks,
    meaning:
      'Fields that are masked before contents are stored, such as `Owner` or `basic:buyer.name`. A path consists of names separated by dots, and matches at any depth, even inside lists.',
  }),
  contentsUnmask: option({
    type: z.array(z.string().regex(UNMASKED, 'must be numbers or large, alone or after CHAINCODE:')),
    fallback: [] as string[],
    placeholder: '<what>',
    list: splitWords,
    meaning:
      'What stays visible in chaincodes with masks: `numbers` for written values that are bare numbers, such as balances, and `large` for the unmasked fields of large transactions. `token:numbers` applies to one chaincode. Such a number may be one that a mask was meant to hide.',
  }),
  contentsProto: option({
    type: z.array(z.string('must be CHAINCODE:FILE, without a space').regex(PROTO_FILE, 'must be CHAINCODE:FILE')),
    fallback: [] as string[],
    placeholder: '<chaincode:file>',
    list: splitList,
    meaning:
      "`.proto` files that name the fields of a chaincode's protobuf values, such as `bonds:paper.proto`. Without one, fields are named by their numbers: `f1`, `f2`.",
  }),
  contentsMessage: option({
    type: z.array(z.string().regex(MESSAGE_CHOICE, 'must be CHAINCODE:PLACE=MESSAGE')),
    fallback: [] as string[],
    placeholder: '<choice>',
    list: splitList,
    meaning:
      'The protobuf message of values for which FTL cannot choose one, such as `bonds:arg1.buy=Purchase`. A place is `write`, `event`, `response` or an argument such as `arg1`. After a dot, it may name an object type or the beginning of keys, an event, or a function.',
  }),
  contentsLimit: option({
    type: z.coerce.number().int().min(64).max(MAX_TOTAL_BYTES),
    fallback: DEFAULT_VALUE_BYTES,
    placeholder: '<bytes>',
    meaning: `Maximum size of a stored value in bytes, from 64 to ${MAX_TOTAL_BYTES}. Longer values are truncated.`,
  }),
  rawLogs: option({
    type: z.enum(['auto', 'on', 'off']),
    fallback: 'auto' as const,
    placeholder: '<mode>',
    meaning:
      'Keep raw log lines next to the store, and show them: `on`, `off` or `auto`. `auto` means off if masks are set or the store is Elasticsearch.',
  }),
  rawLogsLimit: option({
    type: z.coerce.number().int().min(1).max(16_384),
    fallback: 256,
    placeholder: '<MiB>',
    meaning: 'Disk space for compressed log lines, from 1 to 16384 MiB. The oldest lines are deleted first.',
  }),
  beats: source({
    carries: 'logs',
    listens: true,
    type: z.string(),
    fallback: '',
    placeholder: '<address>',
    meaning:
      'Address to accept logs from Filebeat and Logstash: `HOST:PORT` with TLS, such as `0.0.0.0:5044`, or `tcp://HOST:PORT` without.',
  }),
  beatsCertificate: fileOption('Server certificate (PEM, with intermediates) for `beats`.'),
  beatsKey: fileOption('Private key (PEM) for `beats`.'),
  beatsClientCa: fileOption(
    'CA certificates (PEM) for client certificates of senders. An address that other machines can reach needs them or `allowAnonymousSenders`.',
  ),
  beatsVersions: option({
    type: z.array(z.coerce.string().pipe(z.enum(['1', '2']))).min(1),
    fallback: ['1', '2'] as ('1' | '2')[],
    placeholder: '<version...>',
    list: splitWords,
    meaning: "Accepted versions of the lumberjack protocol: `2` for Filebeat, `1` for Logstash's lumberjack output.",
  }),
  inbox: source({
    carries: 'logs',
    type: z.stringbool().or(z.boolean()),
    fallback: false,
    meaning: 'Read the log lines that Logstash writes to the index `ftl-inbox`. Needs a store in Elasticsearch.',
  }),
  otlp: source({
    carries: 'spans',
    listens: true,
    type: Strings,
    fallback: [] as string[],
    placeholder: '<address...>',
    list: splitWords,
    meaning:
      'Addresses that accept OpenTelemetry spans and logs, each over OTLP/HTTP and OTLP/gRPC: `HOST:PORT`, such as `127.0.0.1:4318`. With `otlpCertificate`, or with the prefix `https://`, the address uses TLS. Other machines can use an address without TLS only if it begins with `http://`.',
  }),
  otlpCertificate: fileOption('Server certificate (PEM, with intermediates) for `otlp`.'),
  otlpKey: fileOption('Private key (PEM) for `otlp`.'),
  otlpClientCa: fileOption(
    'CA certificates (PEM) for client certificates of applications. Empty: no client certificate is required.',
  ),
  otlpToken: option({
    type: z.string(),
    fallback: '',
    secret: true,
    meaning:
      'Token that applications send as `Authorization: Bearer TOKEN`. An address that other machines can reach needs a token, `otlpClientCa` or `allowAnonymousSenders`.',
  }),
  otlpTokenFile: fileOption('File with the token for `otlp`.'),
  otlpLogsToken: option({
    type: z.string(),
    fallback: '',
    secret: true,
    meaning:
      'Token for sending the logs of nodes to `otlp`. Empty: FTL reads logs only if it listens on loopback addresses and allows no origins.',
  }),
  otlpLogsTokenFile: fileOption('File with the token for sending the logs of nodes to `otlp`.'),
  allowAnonymousSenders: option({
    type: z.stringbool().or(z.boolean()),
    fallback: false,
    meaning:
      'Let everybody who can reach `beats` send logs, and everybody who can reach `otlp` send spans, if that address requires no token or client certificate. Otherwise only this machine may send without them.',
  }),
  otlpAllowedOrigins: option({
    type: Strings,
    fallback: [] as string[],
    placeholder: '<origin...>',
    list: splitWords,
    meaning:
      'Origins of web pages whose browsers may send spans, such as `https://shop.example.com`, or `*` for all. By default, none.',
  }),
  otlpOmittedAttributes: option({
    type: z.array(z.string().min(1)),
    fallback: [
      'http.request.header.*',
      'http.response.header.*',
      'rpc.*metadata.*',
      'url.query',
      'db.statement',
      'db.query.*',
      'db.operation.parameter.*',
      'graphql.document',
      'process.command*',
      'process.environment_variable.*',
      'client.address',
      'http.client_ip',
      'enduser.*',
      'user.*',
      '*authorization*',
      '*cookie*',
      '*password*',
      '*secret*',
      '*credential*',
      '*api_key*',
    ],
    placeholder: '<name...>',
    list: splitWords,
    meaning:
      'Attributes of received spans that are not stored, because they can contain secrets or personal data. `*` stands for any characters.',
  }),
  nodes: fileOption('`nodes.yaml`: names, MSP IDs and addresses of nodes whose logs do not contain them.'),
  format: option({
    type: z.enum(['auto', 'ftl', 'fabric']),
    fallback: 'auto',
    placeholder: '<name>',
    meaning: 'Format of the logs: `fabric`, `ftl`, or `auto`, which detects it for each line.',
  }),
  from: option({
    type: z.enum(['beginning', 'end']),
    fallback: 'beginning',
    placeholder: '<where>',
    meaning: 'Where to start reading a new file: `beginning` or `end`.',
  }),
  since: option({
    type: z
      .string()
      .refine(
        (text) =>
          text === '' ||
          [Duration, z.iso.date(), z.iso.datetime({ offset: true })].some((type) => type.safeParse(text).success),
        'a date such as 2026-01-31, a time such as 2026-01-31T08:00:00Z, or a duration such as 90d or 6mo',
      ),
    fallback: '',
    placeholder: '<when>',
    meaning: 'Skip ledger blocks from before this date (UTC), or older than this duration. Empty: read all blocks.',
  }),
  deadLetters: fileOption(
    'File for lines that cannot be decoded, with the reason. Empty: `dead-letters.ndjson` beside the store.',
  ),
  pollInterval: option({
    type: OptionalDuration,
    fallback: '',
    placeholder: '<duration>',
    meaning:
      'How often to check the followed files. Empty: before each answer, and otherwise every 2 s. With Elasticsearch, on Windows, and in `ftl collect`, every 250 ms.',
  }),
  checkRecords: option({
    type: z.stringbool().or(z.boolean()),
    fallback: true,
    meaning: "Check the records of FTL's own nodes for gaps and alterations.",
  }),
} as const;

type Table = typeof COLLECTOR_OPTIONS;
type SourceKey = { [Key in keyof Table]: Table[Key] extends SourceSpec ? Key : never }[keyof Table];

const sourceKeys = (fits: (spec: SourceSpec) => boolean): readonly SourceKey[] =>
  Object.entries(COLLECTOR_OPTIONS).flatMap(([key, spec]) =>
    'carries' in spec && fits(spec) ? (key as SourceKey) : [],
  );

export const SOURCES = sourceKeys(() => true);
export const BLOCK_SOURCES = sourceKeys(({ carries }) => carries === 'blocks');
/** The sources that read from a Fabric network, which is all sources except those of application spans. */
export const NETWORK_SOURCES = sourceKeys(({ carries }) => carries !== 'spans');
export const LISTENING_SOURCES = sourceKeys(({ listens }) => listens === true);

/** Whether one of these sources is switched on. */
export const hasSources = (options: Partial<ValuesOf<Table>>, keys = SOURCES): boolean =>
  keys.map((key) => options[key]).some((value) => (Array.isArray(value) ? value.length > 0 : Boolean(value)));
