import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { withoutUrlPassword } from '#base/urlPassword.ts';
import { ConfigError, type LoadedOptions, parseOption } from './loadOptions.ts';
import { OPTIONS, type OptionKey, type Options } from './options.ts';
import { LISTENING_SOURCES, SOURCES } from './options/collectorOptions.ts';
import { EVIDENCE_OPTIONS } from './options/evidenceOptions.ts';
import { OTLP_EXPORT_OPTIONS } from './options/otlpExportOptions.ts';
import { PROCESS_OPTIONS } from './options/processOptions.ts';
import { SERVER_OPTIONS } from './options/serverOptions.ts';
import { derivedStore, folderOfStore, isSameStore, isStoreUrl, sqliteFile } from './storeUrl.ts';

/** A network with its own name, store and sources. */
export interface NamedNetwork {
  readonly name: string;
  /** The display name, in any language. */
  readonly title: string;
  readonly options: Options;
}

export interface ConfiguredNetworks {
  /** Whether the top-level options also define a network, which has no name. */
  readonly hasUnnamed: boolean;
  readonly named: readonly NamedNetwork[];
}

/** Options that apply to the whole process. All other options apply to one network. */
export const SHARED_KEYS: ReadonlySet<string> = new Set(
  Object.keys({ ...PROCESS_OPTIONS, ...SERVER_OPTIONS, ...EVIDENCE_OPTIONS }),
);
/** Options for collecting, storing and notifying. A network that does not set them inherits the top-level values. */
const INHERITED: ReadonlySet<OptionKey> = new Set([
  'elasticsearchRolloverAge',
  'elasticsearchRolloverSize',
  'beatsCertificate',
  'beatsKey',
  'beatsClientCa',
  'beatsVersions',
  'otlpCertificate',
  'otlpKey',
  'otlpClientCa',
  'otlpToken',
  'otlpTokenFile',
  'otlpLogsToken',
  'otlpLogsTokenFile',
  'otlpAllowedOrigins',
  'otlpOmittedAttributes',
  'allowAnonymousSenders',
  'contents',
  'contentsMask',
  'contentsUnmask',
  'contentsProto',
  'contentsMessage',
  'contentsLimit',
  'assets',
  'rawLogs',
  'rawLogsLimit',
  'format',
  'from',
  'since',
  'pollInterval',
  'checkRecords',
  ...(Object.keys(OTLP_EXPORT_OPTIONS) as OptionKey[]),
  'retention',
  'contentsRetention',
  'sumsRetention',
  'receivers',
]);
/** These apply only to the top-level Elasticsearch cluster, so that no other cluster receives its credentials. */
const CREDENTIALS: ReadonlySet<OptionKey> = new Set([
  'elasticsearchApiKey',
  'elasticsearchApiKeyFile',
  'elasticsearchUser',
  'elasticsearchPassword',
  'elasticsearchPasswordFile',
  'elasticsearchCa',
]);
/** A network inherits these options unless it names its own destination, because the credentials must not go elsewhere. */
const ALERT_PUSH: ReadonlySet<OptionKey> = new Set([
  'alertPush',
  'alertPushFormat',
  'alertPushAuthorization',
  'alertPushAuthorizationFile',
  'alertPushCa',
  'alertPushCertificate',
  'alertPushKey',
]);

export const NETWORK_NAME = /^[a-z0-9][a-z0-9-]{0,39}$/;
const NAME_RULE = 'Use 1 to 40 lower-case letters, digits and hyphens, and begin with a letter or digit';
const LONGEST_TITLE = 80;

/**
 * Returns the networks of the option `networks`.
 * @throws ConfigError for an invalid name, an unknown key, an invalid value, or a store or address that two networks share
 */
export function networksOf({ options, defaulted, fromFile, configFile }: LoadedOptions): ConfiguredNetworks {
  const { networks } = options;
  const isList = Array.isArray(networks);
  // The retention in a configuration file does not apply to networks from flags, because the file may be there by chance.
  const isApart = (key: 'retention' | 'contentsRetention') => !fromFile.has('networks') && fromFile.has(key);
  const top = {
    ...options,
    ...(isApart('retention') && { retention: '' }),
    ...(isApart('contentsRetention') && { contentsRetention: '' }),
  };
  // Flags and environment variables can define networks only as a list.
  const where = isList ? 'networks' : `networks in ${configFile}`;
  const entries = isList ? networks.map(splitEntry) : Object.entries(networks);
  const named = entries.map(([name, content]) => networkOf(name, content ?? {}, top, where));
  const repeated = named.find(({ name }, at) => named.findIndex((one) => one.name === name) !== at);
  if (repeated !== undefined) {
    throw new ConfigError(`${where}: the name \`${repeated.name}\` appears twice.`);
  }
  // The unnamed network stays if its store exists, so that records from before the networks got names remain visible.
  const hasRecords = exists(options.store) && !named.some((one) => isSameStore(one.options.store, options.store));
  const hasUnnamed = named.length === 0 || hasRecords || SOURCES.some((key) => !defaulted.has(key));
  if (!hasUnnamed && options.alertHeartbeat !== '') {
    throw new ConfigError(
      `${where}: named networks do not inherit \`alertHeartbeat\`. Set it for each network in the configuration file.`,
    );
  }
  rejectShared(hasUnnamed ? [{ name: '', options }, ...named] : named, where);
  return { hasUnnamed, named };
}

/** Elasticsearch is not queried, so a store there is assumed to exist. */
function exists(store: string): boolean {
  const file = sqliteFile(store);
  return file === null || existsSync(file);
}

/** `trade=sqlite:a.db`, or only the name. */
function splitEntry(text: string): [string, Record<string, unknown>] {
  const [name = '', ...store] = text.split('=');
  return [name, store.length === 0 ? {} : { store: store.join('=') }];
}

function networkOf(name: string, content: unknown, top: Options, where: string): NamedNetwork {
  if (!NETWORK_NAME.test(name)) {
    throw new ConfigError(`${where}: \`${name}\` cannot be the name of a network. ${NAME_RULE}.`);
  }
  if (typeof content !== 'object' || content === null || Array.isArray(content)) {
    throw new ConfigError(`${where}: \`${name}\` must contain \`key: value\` lines, such as \`logs\`.`);
  }
  const { title = name, ...keys } = content as Record<string, unknown>;
  if (typeof title !== 'string' || title.trim() === '' || title.length > LONGEST_TITLE || /\p{Cc}/u.test(title)) {
    throw new ConfigError(`${where}: the title of \`${name}\` must be 1 to ${LONGEST_TITLE} characters in one line.`);
  }
  for (const key of Object.keys(keys)) {
    rejectKey(key, `${where}: ${name}`);
  }
  const isOwnStore = ['store', ...CREDENTIALS].some((key) => key in keys);
  const folder = join(folderOfStore(top.store), 'networks', name);
  const own = (key: OptionKey): unknown => {
    if (key in keys) {
      return parseOption(key, { value: keys[key], where: `${key} of ${name} in ${where}` });
    }
    if (key === 'store') {
      return derivedStore(top.store, name, folder);
    }
    const isInherited =
      SHARED_KEYS.has(key) ||
      INHERITED.has(key) ||
      (CREDENTIALS.has(key) && !isOwnStore) ||
      (ALERT_PUSH.has(key) && !('alertPush' in keys));
    return isInherited ? top[key] : OPTIONS[key].fallback;
  };
  const store = String(own('store'));
  if (!isStoreUrl(store)) {
    const shown = withoutUrlPassword(store);
    throw new ConfigError(`${where}: the store of \`${name}\` is \`${shown}\`. Write \`sqlite:${shown}\` for a file.`);
  }
  const options = Object.fromEntries((Object.keys(OPTIONS) as OptionKey[]).map((key) => [key, own(key)]));
  return { name, title, options: { ...(options as Options), networks: [], networkFolder: folder } };
}

function rejectKey(key: string, where: string): void {
  if (SHARED_KEYS.has(key)) {
    throw new ConfigError(`${where}: \`${key}\` applies to all networks. Set it at the top of the file.`);
  }
  if (!(key in OPTIONS)) {
    const known = Object.keys(OPTIONS).filter((one) => !SHARED_KEYS.has(one));
    throw new ConfigError(`${where}: unknown key \`${key}\`. Known: title, ${known.join(', ')}.`);
  }
}

const nameOf = (name: string): string => (name === '' ? 'the unnamed network' : `\`${name}\``);

/** Rejects networks that share a store, which would mix their records, or that share a listen address. */
function rejectShared(networks: readonly Pick<NamedNetwork, 'name' | 'options'>[], where: string): void {
  for (const [at, { name, options }] of networks.entries()) {
    for (const other of networks.slice(at + 1)) {
      const names = `${nameOf(name)} and ${nameOf(other.name)}`;
      if (isSameStore(options.store, other.options.store)) {
        throw new ConfigError(
          `${where}: ${names} have the same store, ${options.store}. Each network needs a store of its own.`,
        );
      }
      for (const key of LISTENING_SOURCES) {
        const taken = new Set([other.options[key]].flat());
        const address = [options[key]].flat().find((one) => one !== '' && taken.has(one));
        if (typeof address === 'string') {
          throw new ConfigError(`${where}: ${names} have the same address for \`${key}\`, ${address}.`);
        }
      }
    }
  }
}
