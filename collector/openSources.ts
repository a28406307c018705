import type { Round } from '#base/round.ts';
import { TICK_MS } from '#base/ticks.ts';
import { PROBE_PREFIX } from '#trace/record/probe.ts';
import { BEATS_DEFAULTS, type BeatsOptions } from './beats/beatsOptions.ts';
import { CONTAINER_KEY_PREFIX, LEDGER_KEY_PREFIX } from './containers/containerContext.ts';
import type { Platform } from './containers/platform.ts';
import type { CollectorContext } from './context.ts';
import { DELIVER_DEFAULTS, DELIVER_KEY_PREFIX, DeliverSource } from './deliver/deliverSource.ts';
import type { Pause } from './deliver/pause.ts';
import type { DeliverTarget } from './deliver/targets.ts';
import { selfOf } from './nodesFile.ts';
import { type CollectorModules, type CommonOptions, pick } from './options.ts';
import { OTLP_DEFAULTS, type OtlpOptions } from './otlp/otlpOptions.ts';
import { contentId } from './pipeline/recordId.ts';
import type { ProbeOptions } from './probe/probeSource.ts';
import type { ProfileOptions } from './profile/readProfile.ts';
import type { Source } from './source.ts';
import { BLOCK_KEY_PREFIX, BlockFiles } from './sources/blockFiles.ts';
import { FILE_TAIL_DEFAULTS, FileTail, TAIL_KEY_PREFIX, type FileTailOptions } from './sources/fileTail.ts';
import { StdinSource } from './sources/stdin.ts';
import type { InputListen } from './inputServer.ts';

/** The inbox, block files and containers use the same intervals as followed files. */
type FollowOptions = Partial<Omit<FileTailOptions, 'follow' | 'ignore'>>;

export interface CollectorOptions extends ProfileOptions, CommonOptions, FollowOptions {
  /** Log files to follow: paths, folders, globs; `-` is standard input. */
  readonly logs: readonly string[];
  /** Takes the place of `start` for log files. Containers keep `start`, because one that has been silent has no checkpoint. */
  readonly fileStart?: FileTailOptions['start'];
  /** Folders and globs to watch for block files. */
  readonly blocks?: readonly string[];
  /** Nodes to pull blocks from (see `parseTargets`). */
  readonly deliver?: readonly DeliverTarget[];
  /** Set if this process starts and stops the nodes of `deliver`. */
  readonly deliverPause?: Pause | undefined;
  /** Whether to find the network among the containers of Docker. */
  readonly docker?: boolean;
  /** Whether to find the network among the pods of `namespace` (default: the context's namespace). */
  readonly kubernetes?: boolean;
  /** Several namespaces are separated by commas. */
  readonly namespace?: string;
  /** Whether a peer's own key may be used to pull its blocks. */
  readonly useNodeKeys?: boolean;
  /** Whether Secrets of Kubernetes may be read. */
  readonly useSecrets?: boolean;
  readonly probe?: ProbeOptions | undefined;
  /** The input for Filebeat and Logstash. */
  readonly beats?: InputListen & Partial<BeatsOptions>;
  /** The input for spans of OpenTelemetry. */
  readonly otlp?: Pick<OtlpOptions, 'listen'> & Partial<OtlpOptions>;
}

/** Standard input cannot be read a second time. */
export const readsStdin = ({ logs }: CollectorOptions): boolean => logs.includes('-');

/** Whether a restart loses nothing. Senders of spans need not retry while their port is closed. Log shippers do retry. */
export const canRestart = (options: CollectorOptions): boolean => !readsStdin(options) && options.otlp === undefined;

export type SourcesOfKind = Source | undefined | (Source | undefined)[];
export type Sources = Awaited<ReturnType<typeof openSources>>;

/** Opens all kinds of sources in the order in which they start; undefined if not configured. Large modules are loaded on demand. */
export async function openSources(
  options: CollectorOptions,
  modules: CollectorContext & CollectorModules & { readonly round: Round },
) {
  const { logs, blocks = [], deliver = [], profile = [] } = options;
  const { store, nodes, ignore, inbox } = modules;
  const resuming = async (...prefixes: string[]) => {
    const found = await Promise.all(prefixes.map((prefix) => store.checkpoints(prefix)));
    return { ...modules, checkpoints: new Map(found.flatMap((checkpoints) => Array.from(checkpoints))) };
  };
  const reading = {
    ...FILE_TAIL_DEFAULTS,
    pollMs: options.pollMs ?? TICK_MS,
    ...pick(options, ['discoverMs', 'maxLineBytes', 'readBytes', 'openFiles', 'maxLogs', 'goneMs', 'start']),
  };
  const { maxLineBytes, discoverMs } = reading;
  // Nodes come first, so that their files are assigned to them even if a general pattern also matches.
  const follow = [
    ...nodes.map((node) => ({ patterns: node.logs, self: selfOf(node) })),
    { patterns: logs.filter((pattern) => pattern !== '-') },
  ].filter(({ patterns }) => patterns.length > 0);
  const beats =
    options.beats &&
    new (await import('./beats/beatsSource.ts')).BeatsSource(
      { ...BEATS_DEFAULTS, ...options.beats },
      { ...modules, maxLineBytes },
    );
  const namespaces = [...new Set((options.namespace ?? '').split(','))];
  const openNamespace = async (namespace: string) =>
    (await import('./kubernetes/kubernetesPlatform.ts')).openKubernetes({
      namespace,
      qualifiesNames: namespaces.length > 1,
      useSecrets: options.useSecrets,
    });
  const containers = async (kind: Platform['kind'], open: () => Promise<Platform>) =>
    options[kind] === true
      ? new (await import('./containers/containerSource.ts')).ContainerSource(
          kind,
          async () => modules.platform ?? open(),
          { ...reading, ...pick(options, ['useNodeKeys', 'wallet', 'identity', 'contents', 'history']) },
          await resuming(CONTAINER_KEY_PREFIX, LEDGER_KEY_PREFIX, DELIVER_KEY_PREFIX),
        )
      : undefined;
  const passive = {
    beats,
    inbox:
      inbox && new (await import('./inbox/inboxSource.ts')).InboxSource(reading, { ...modules, inbox }, beats?.streams),
    otlp:
      options.otlp &&
      new (await import('./otlp/otlpSource.ts')).OtlpSource({ ...OTLP_DEFAULTS, ...options.otlp }, modules),
    files:
      follow.length > 0
        ? new FileTail(
            { ...reading, start: options.fileStart ?? reading.start, pollMs: options.pollMs, follow, ignore },
            await resuming(TAIL_KEY_PREFIX),
          )
        : undefined,
    deliver:
      deliver.length > 0
        ? new DeliverSource(
            { ...DELIVER_DEFAULTS, targets: deliver, pause: options.deliverPause },
            await resuming(DELIVER_KEY_PREFIX),
          )
        : undefined,
    profile:
      profile.length > 0
        ? new (await import('./profile/profileSource.ts')).ProfileSource(
            { ...DELIVER_DEFAULTS, ...pick(options, ['wallet', 'identity']), profile, rereadMs: 2 * discoverMs },
            await resuming(DELIVER_KEY_PREFIX),
          )
        : undefined,
    blocks:
      blocks.length > 0
        ? new BlockFiles({ patterns: blocks, pollMs: discoverMs }, await resuming(BLOCK_KEY_PREFIX))
        : undefined,
    docker: await containers('docker', async () => (await import('./docker/dockerPlatform.ts')).openDocker()),
    kubernetes: await Promise.all(
      namespaces.map((namespace) => containers('kubernetes', () => openNamespace(namespace))),
    ),
    stdin: readsStdin(options) ? new StdinSource(modules.stdin ?? process.stdin, maxLineBytes, modules) : undefined,
  } satisfies Record<string, SourcesOfKind>;
  const sources = Object.values<SourcesOfKind>(passive).flatMap((one) =>
    [one].flat().flatMap((source) => source ?? []),
  );
  // The key does not depend on the host's name, which changes with each pod.
  const key = PROBE_PREFIX + contentId('', JSON.stringify([profile, deliver.map((one) => one.address), namespaces]));
  const probe =
    options.probe &&
    new (await import('./probe/probeSource.ts')).ProbeSource(key, options.probe, {
      ...(await resuming(key)),
      sources,
      network: () => store.network!(),
    });
  return { ...passive, probe };
}
