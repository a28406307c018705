import { join } from 'node:path';
import { isLoopback } from '#base/address.ts';
import { ConfigError } from '#app/config/loadOptions.ts';
import { flagName, type CollectorSettings, type StorePlace, type StoreSettings } from '#app/config/options.ts';
import { durationMs } from '#base/settings/durations.ts';
import { SOURCES } from '#app/config/options/collectorOptions.ts';
import { Duration } from '#app/config/options/optionSpec.ts';
import { readBeatsFiles } from '#app/config/readBeats.ts';
import { readDeliver } from '#app/config/readDeliver.ts';
import { readNodes } from '#app/config/readNodes.ts';
import { readOtlpFiles, readOtlpToken } from '#app/config/readOtlp.ts';
import { readProtos } from '#app/config/readProtos.ts';
import { parseBeatsAddress } from '#collector/beats/beatsOptions.ts';
import type { Pause } from '#collector/deliver/pause.ts';
import { parseMask } from '#trace/contents/masks/parseMask.ts';
import { type DeliverTarget, parseTargets } from '#collector/deliver/targets.ts';
import type { HistoryOptions } from '#collector/history/historyOptions.ts';
import type { CollectorOptions } from '#collector/openSources.ts';
import { type CommonOptions, pick } from '#collector/options.ts';
import { parseOtlpAddress } from '#collector/otlp/otlpOptions.ts';
import type { ProfileOptions } from '#collector/profile/readProfile.ts';
import type { TraceStore } from '#store/traceStore.ts';
import type { InputListen } from '#collector/inputServer.ts';
import { storeFolder } from '../store/configuredStore.ts';
import { keepsLines, linesPath } from '../store/rawLogs.ts';
import { verifierPath } from '../store/verifierPath.ts';
import type { CollectorPlan } from './collectorRun.ts';

/** The options that `collect` and `import` have in common. */
export function commonCollectorOptions(options: CollectorSettings & StorePlace): CommonOptions {
  return {
    nodes: options.nodes === '' ? [] : readNodes(options.nodes),
    format: options.format,
    checkRecords: options.checkRecords,
    deadLetters: { path: deadLetterPath(options) },
    ...(keepsLines(options) && { lines: { path: linesPath(options), maxBytes: options.rawLogsLimit * 2 ** 20 } }),
    ...contentsOptions(options),
  };
}

/** @throws ConfigError for a time in the future, because new blocks are read in any case */
export function historyOptions(since: string, retention = '', now = Date.now()): Partial<HistoryOptions> {
  const time = Duration.safeParse(since).success ? Math.max(0, now - durationMs(since)) : Date.parse(since);
  if (time > now) {
    throw new ConfigError(`--since ${since} is in the future. Dates are in UTC. For new blocks only, use --since 0s.`);
  }
  return { ...(since !== '' && { since: time }), ...(retention !== '' && { keepMs: durationMs(retention) }) };
}

/** @throws ConfigError for the mask of a chaincode that is not collected, because a typing error would leave its field unmasked, and for an unusable `.proto` file */
function contentsOptions(
  options: CollectorSettings,
  retentions: readonly string[] = [],
): Pick<CommonOptions, 'contents' | 'masksWithoutContents'> {
  const { contents, contentsMask, contentsUnmask, contentsLimit } = options;
  if (contents.length === 0) {
    if (options.contentsProto.length > 0) {
      throw new ConfigError('`contentsProto` has no effect without `contents`. Name the chaincode in both.');
    }
    return contentsMask.length === 0 ? {} : { masksWithoutContents: contentsMask };
  }
  for (const mask of contents.includes('*') ? [] : contentsMask) {
    const { chaincode } = parseMask(mask);
    if (chaincode !== null && !contents.includes(chaincode)) {
      const advice = mask.includes(':') ? '' : ` If the colon is part of the field's name, write "*:${mask}".`;
      throw new ConfigError(
        `The mask ${mask} is for the chaincode ${chaincode}, but \`contents\` names ${contents.join(', ')}.${advice}`,
      );
    }
  }
  for (const entry of contents.includes('*') ? [] : contentsUnmask) {
    const { chaincode } = parseMask(entry);
    if (chaincode !== null && !contents.includes(chaincode)) {
      throw new ConfigError(
        `\`contentsUnmask\` names the chaincode ${chaincode}, but \`contents\` names ${contents.join(', ')}.`,
      );
    }
  }
  const keepMs = Math.min(...retentions.filter((one) => one !== '').map(durationMs));
  const schemas = readProtos(options);
  const settings = {
    chaincodes: contents,
    masks: contentsMask,
    unmasked: contentsUnmask,
    maxValueBytes: contentsLimit,
    keepMs,
  };
  return { contents: Object.keys(schemas).length === 0 ? settings : { ...settings, schemas } };
}

/** @throws ConfigError, CollectorError for a list that cannot be read or used */
export function deliverTargets({ deliver }: Pick<CollectorSettings, 'deliver'>): DeliverTarget[] {
  const { targets, folder } = readDeliver(deliver);
  return parseTargets(targets, folder);
}

/** @throws ConfigError if no source has a client identity, or for a canary without probing */
export function probeOptions(options: CollectorSettings): CollectorOptions['probe'] {
  const { probe: scope, canary, canarySubmit, profile, deliver, wallet, docker, kubernetes } = options;
  const canaries = [...canary, ...canarySubmit].map((call, at) => {
    const [channel = '', chaincode = '', ...args] = call.split('/').map((part) => part.replaceAll('%2F', '/'));
    return { question: at < canary.length ? 'query' : 'transaction', channel, chaincode, args } as const;
  });
  if (scope === 'off' && canaries.length > 0) {
    throw new ConfigError('A canary needs --probe own or --probe all.');
  }
  if (scope !== 'off' && profile.length + deliver.length === 0 && !(wallet !== '' && (docker || kubernetes))) {
    throw new ConfigError(
      '--probe needs a client identity. Add --profile or --deliver, or --wallet with --docker or --kubernetes.',
    );
  }
  return scope === 'off' ? undefined : { scope, canaries, allowedAddress: options.probeAllowAddress || undefined };
}

/** All nodes that whole blocks can be pulled from. @throws ConfigError, CollectorError */
export async function blockTargets(
  options: Pick<CollectorSettings, 'deliver'> & ProfileOptions,
): Promise<DeliverTarget[]> {
  const { profileTargets } = await import('#collector/profile/readProfile.ts');
  return [...deliverTargets(options), ...profileTargets(options)];
}

export const pollMsOf = ({ pollInterval }: CollectorSettings): number | undefined =>
  pollInterval === '' ? undefined : durationMs(pollInterval);

/** @throws ConfigError, CollectorError for an address or files that cannot be used */
export function beatsListen(options: CollectorSettings): Pick<CollectorOptions, 'beats'> {
  if (options.beats === '') {
    return {};
  }
  const { host, port, plaintext } = parseBeatsAddress(options.beats);
  const versions = options.beatsVersions.map((version) => (version === '1' ? 1 : 2));
  const tls = plaintext ? null : readBeatsFiles(options);
  if (isOpenToAnybody({ host, port, tls }) && !options.allowAnonymousSenders) {
    const remedy = `Use TLS, and require client certificates with --${flagName('beatsClientCa')}`;
    throw openListener(`--beats ${options.beats}`, 'logs', remedy);
  }
  return { beats: { host, port, versions, tls } };
}

const isOpenToAnybody = ({ host, tls }: InputListen): boolean => !isLoopback(host) && tls?.clientCa === undefined;

const openListener = (listener: string, what: string, remedy: string): ConfigError =>
  new ConfigError(
    `Other machines can reach ${listener}, and anybody could send forged ${what}. ${remedy}. If you trust everybody who can reach this address, set --${flagName('allowAnonymousSenders')}.`,
  );

/** @throws ConfigError, CollectorError */
export function collectorPlan(
  options: CollectorSettings & StoreSettings,
  store: Pick<TraceStore, 'inbox'>,
  deliverPause?: Pause,
): CollectorPlan {
  // Source options that are not parsed here are passed to the collector unchanged.
  const { beats: _beats, otlp: _otlp, inbox: _inbox, logs = [], ...unparsed } = pick(options, SOURCES);
  const collectorOptions = {
    ...commonCollectorOptions(options),
    ...contentsOptions(options, [options.retention, options.contentsRetention]),
    history: historyOptions(options.since, options.retention),
    verification: { path: verifierPath(options), blockPaths: options.blocks },
    ...unparsed,
    logs,
    ...pick(options, ['namespace', 'useNodeKeys', 'useSecrets']),
    deliver: deliverTargets(options),
    deliverPause,
    ...pick(options, ['wallet', 'identity']),
    probe: probeOptions(options),
    ...beatsListen(options),
    ...otlpListen(options),
    start: options.from,
    pollMs: pollMsOf(options),
  };
  if (options.inbox && store.inbox === undefined) {
    throw new ConfigError('--inbox needs a store in Elasticsearch. With SQLite, let Filebeat ship to --beats.');
  }
  return { options: collectorOptions, readsInbox: options.inbox };
}

/** @throws ConfigError, CollectorError for an address, files or a token that cannot be used */
export function otlpListen(options: CollectorSettings): Pick<CollectorOptions, 'otlp'> {
  if (options.otlp.length === 0) {
    return {};
  }
  const tls = readOtlpFiles(options);
  const listen = options.otlp.map((text): InputListen => {
    const { host, port, scheme } = parseOtlpAddress(text);
    if (scheme === 'http' || (scheme === null && tls === null && isLoopback(host))) {
      return { host, port, tls: null };
    }
    if (tls === null) {
      throw new ConfigError(
        `--otlp ${text} uses TLS, so --${flagName('otlpCertificate')} and --${flagName('otlpKey')} are required. On a trusted network, --otlp http://HOST:PORT disables TLS.`,
      );
    }
    return { host, port, tls };
  });
  const [token, logsToken] = [readOtlpToken(options, 'otlpToken'), readOtlpToken(options, 'otlpLogsToken')];
  const open = options.otlp[listen.findIndex(isOpenToAnybody)];
  if (open !== undefined && (token ?? logsToken) === null && !options.allowAnonymousSenders) {
    const remedy = `Require a token with --${flagName('otlpTokenFile')}, or client certificates with TLS and --${flagName('otlpClientCa')}`;
    throw openListener(`--otlp ${open}`, 'spans', remedy);
  }
  return {
    otlp: {
      listen,
      token,
      logsToken,
      allowAnonymousSenders: options.allowAnonymousSenders,
      allowedOrigins: options.otlpAllowedOrigins,
      omittedAttributes: options.otlpOmittedAttributes,
    },
  };
}

/** By default, the file is next to the store. */
export function deadLetterPath(options: Pick<CollectorSettings, 'deadLetters'> & StorePlace): string {
  if (options.deadLetters !== '') {
    return options.deadLetters;
  }
  return join(storeFolder(options), 'dead-letters.ndjson');
}
