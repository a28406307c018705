import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { Command } from 'commander';
import type { Logger } from 'pino';
import { ConfigError, type LoadedOptions } from '#app/config/loadOptions.ts';
import { type ConfiguredNetworks, networksOf } from '#app/config/networks.ts';
import { environmentName, flagName, flagsOf, type OptionKey, type Options } from '#app/config/options.ts';
import {
  BLOCK_SOURCES,
  COLLECTOR_OPTIONS,
  hasSources,
  NETWORK_SOURCES,
  SOURCES,
} from '#app/config/options/collectorOptions.ts';
import { EVIDENCE_OPTIONS } from '#app/config/options/evidenceOptions.ts';
import { MONITORING_OPTIONS } from '#app/config/options/monitoringOptions.ts';
import { OTLP_EXPORT_OPTIONS } from '#app/config/options/otlpExportOptions.ts';
import { SERVER_OPTIONS } from '#app/config/options/serverOptions.ts';
import { STORE_OPTIONS } from '#app/config/options/storeOptions.ts';
import { beginPause, type Pause, setPaused } from '#collector/deliver/pause.ts';
import type { FaultKind } from '#localnet/chaos/demonstrationFaults.ts';
import type { NetworkFolder } from '#localnet/networkFolder.ts';
import type { RunningServer } from '#server/httpServer.ts';
import type { Demonstration } from '#server/demonstration/demonstration.ts';
import { makeFolder } from '#base/makeFolder.ts';
import { addOptions, optionsOf } from '../arguments/commandOptions.ts';
import type { Roles, RunningNetwork } from '#app/runningNetwork.ts';
import type { Service } from '#app/service.ts';
import { createLogger } from '#app/log/logger.ts';
import { sqliteFileOf, storeFolder } from '#app/store/configuredStore.ts';
import { terminalText } from '#base/terminalText.ts';
import { PageBuilder } from '../serving/pageBuilder.ts';
import { DISCOVERING_SOURCES } from '../sources/sourceOptions.ts';
import { waitForInterrupt } from '../terminal/waitForInterrupt.ts';

const COLLECT: readonly OptionKey[] = [
  ...flagsOf({ ...STORE_OPTIONS, ...COLLECTOR_OPTIONS, ...OTLP_EXPORT_OPTIONS }),
  'publicUrl',
  'networks',
  'logLevel',
];
const SERVE: readonly OptionKey[] = [
  ...flagsOf({ ...STORE_OPTIONS, ...SERVER_OPTIONS, ...EVIDENCE_OPTIONS }),
  'blocks',
  'deliver',
  'profile',
  'wallet',
  'identity',
  'assets',
  'rawLogs',
  ...flagsOf(MONITORING_OPTIONS),
  'networks',
  'open',
  'logLevel',
];
/** If none of these options is set, `ftl start` runs a local network. */
const OWN_NETWORK: readonly OptionKey[] = ['store', ...NETWORK_SOURCES];

const flagList = (keys: readonly OptionKey[], last: 'and' | 'or'): string =>
  keys
    .map((key) => `--${flagName(key)}`)
    .join(', ')
    .replace(/,(?= \S+$)/, ` ${last}`);

/** The first 27 seconds of the two-minute recording are available immediately. */
const HEAD_START_MS = 27_000;

export function startCommand(): Command {
  const command = new Command('start').description('Collect, store and serve in one process, and open the web page');
  return addOptions(command, [...new Set([...COLLECT, ...SERVE])])
    .option(
      '--network',
      `run a local network of FTL nodes, send transactions to it, and trace it (the default without ${flagList(OWN_NETWORK, 'and')})`,
    )
    .option('--recording', 'replay the recorded Fabric network included with FTL')
    .addHelpText(
      'after',
      `
Examples:
  ftl start                                             run a network and trace it; the next start resumes it
  ftl start --recording                                 replay a recorded Fabric network
  ftl start --docker                                    find your network in Docker or Podman
  ftl start --kubernetes --namespace fabric             find it in Kubernetes
  ftl start --profile org1.json --wallet wallet/        pull its blocks as an application does
  ftl start --logs '/var/log/fabric/*.log'              follow the logs of your own network
  ftl start --logs 'logs/*.log' --blocks blocks/        the same, with blocks for the validation codes
  ftl start --logs 'logs/*.log' --deliver peers.yaml    the same, with blocks from the peers' Deliver service
  ftl start --store sqlite:/var/lib/ftl/ftl.db --port 8080 --no-open`,
    )
    .action(async () => {
      const loaded = optionsOf(command);
      const demonstration = command.opts<{ recording?: boolean; network?: boolean }>();
      const parts = { collect: true, serve: true };
      const networks = networksOf(loaded);
      const isSingle =
        networks.named.length === 0 || demonstration.recording === true || demonstration.network === true;
      await run(isSingle ? await createPlan(loaded, demonstration) : { options: loaded.options, networks }, parts);
    });
}

export function collectCommand(): Command {
  const command = new Command('collect').description('Collect into the store, without the API and the web page');
  return addOptions(command, [...COLLECT, 'metrics'])
    .addHelpText(
      'after',
      "\nExample:\n  ftl collect --logs '/var/log/fabric/*.log' --blocks /var/fabric/blocks --store sqlite:/var/lib/ftl/ftl.db",
    )
    .action(async () => {
      const loaded = optionsOf(command);
      const { options } = loaded;
      const networks = networksOf(loaded);
      if (![options, ...networks.named.map((network) => network.options)].some((one) => hasSources(one))) {
        command.error(
          `error: nothing to collect. Use ${flagList(SOURCES, 'or')} (or ${SOURCES.map(environmentName).join(', ')}, or a configuration file)`,
        );
      }
      await run({ options, networks }, { collect: true, serve: false });
    });
}

export function serveCommand(): Command {
  const command = new Command('serve').description('Serve the API and the web page from an existing store');
  return addOptions(command, SERVE)
    .addHelpText(
      'after',
      `
Examples:
  ftl serve --store sqlite:/var/lib/ftl/ftl.db --port 8080 --no-open
  ftl serve --networks trade=sqlite:trade.db food=sqlite:food.db     several networks, which the page compares
  ftl serve --store sqlite:audit.db --blocks blocks/                 with the blocks for evidence files

The store does not keep full blocks. Evidence exports read them from --blocks (which may be a peer's ledger folder) and --deliver. Nothing is collected.`,
    )
    .action(async () => {
      const loaded = optionsOf(command);
      const { isPattern } = await import('#collector/sources/listFiles.ts');
      for (const path of loaded.options.blocks.filter((one) => !existsSync(one) && !isPattern(one))) {
        print(terminalText(`--blocks: ${path} does not exist, so FTL cannot read blocks for evidence files from it.`));
      }
      await run({ options: loaded.options, networks: networksOf(loaded) }, { collect: false, serve: true });
    });
}

type Collector = RunningNetwork['collector'];

interface Plan {
  readonly options: Options;
  /** By default, `options` are the only network. */
  readonly networks?: ConfiguredNetworks;
  /** Logs and blocks that this run creates. They may not exist yet, so their absence needs no warning. */
  readonly made?: readonly string[];
  readonly demonstration?: Demonstration;
  readonly deliverPause?: Pause | undefined;
  /** Removes temporary files of this run. */
  readonly cleanUp?: () => void;
  /** A task that runs in parallel until the signal aborts. It ends earlier only if it fails. It gets the page's address. */
  readonly beside?: (signal: AbortSignal, url: string | undefined) => Promise<void>;
}

async function createPlan(
  loaded: LoadedOptions,
  { recording, network }: { readonly recording?: boolean; readonly network?: boolean },
): Promise<Plan> {
  if (recording === true && network === true) {
    throw new ConfigError('--recording and --network cannot be used together.');
  }
  // A demonstration has no secrets, so it collects all contents by default, unless the user's own blocks are read as well.
  const isOwnData = BLOCK_SOURCES.some((key) => !loaded.defaulted.has(key));
  const shown =
    loaded.defaulted.has('contents') && !isOwnData ? { ...loaded.options, contents: ['*'] } : loaded.options;
  if (recording === true) {
    return withRecording(shown);
  }
  if (network === true || OWN_NETWORK.every((key) => loaded.defaulted.has(key))) {
    return withNetwork(shown);
  }
  if (!hasSources(loaded.options) && loaded.options.nodes === '') {
    print('FTL has no source to collect from. Name one, such as --logs, or add --network to run the demonstration.');
  }
  return { options: loaded.options };
}

async function withRecording(options: Options): Promise<Plan> {
  const { bundledRecording } = await import('#app/bundledRecording.ts');
  const { playRecording } = await import('#collector/recording/player.ts');
  const recording = bundledRecording();
  if (recording === null) {
    throw new Error('This installation does not include the recorded network. Use --logs to follow your own network.');
  }
  const folder = mkdtempSync(join(tmpdir(), 'ftl-recording-'));
  process.stdout.write('Replaying a recorded Fabric 3.1.5 network (3 organisations, 5 peers, 3 orderers).\n');
  const player = playRecording({ recording, into: folder, headStart: HEAD_START_MS });
  if (player.notice !== null) {
    print(player.notice);
  }
  return {
    options: {
      ...options,
      store: `sqlite:${join(folder, 'ftl.db')}`,
      logs: [player.logs],
      blocks: [player.blocks],
      from: 'beginning',
    },
    made: [player.logs, player.blocks],
    demonstration: { phase: () => 'running' },
    cleanUp() {
      player.stop();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

const print = (line: string): void => void process.stdout.write(`${line}\n`);

/** The network's folder is next to the store. The next start resumes the network. */
async function withNetwork(options: Options): Promise<Plan> {
  const { runLiveNetwork } = await import('../serving/liveNetwork.ts');
  const { greeting } = await import('../serving/greeting.ts');
  const { FaultSwitch } = await import('#localnet/chaos/faultSwitch.ts');
  const { ensureNetwork } = await import('../localnet/create.ts');
  const { completeDeliverList } = await import('#localnet/deliverList.ts');
  const { NetworkFolder: Folder } = await import('#localnet/networkFolder.ts');
  const { APPLICATIONS } = await import('#localnet/samples.ts');
  const folder = new Folder(resolve(storeFolder(options), 'network'));
  await ensureNetwork(folder, folder.exists ? {} : { sample: APPLICATIONS }, print);
  completeDeliverList(folder);
  let phase: ReturnType<Demonstration['phase']> = 'starting';
  const pullsOwnBlocks = options.deliver.length === 0 && existsSync(folder.deliver);
  const pause = beginPause();
  const say = (step: string): void => print(`Network: ${step}`);
  const faults = new FaultSwitch<FaultKind>(say);
  return {
    options: {
      ...options,
      logs: [...options.logs, folder.records],
      nodes: options.nodes === '' ? folder.nodes : options.nodes,
      operations: [...options.operations, await operationsOf(folder)],
      deliver: pullsOwnBlocks ? folder.deliver : options.deliver,
      from: 'beginning',
    },
    made: [folder.records],
    demonstration: { phase: () => phase, faults },
    deliverPause: pullsOwnBlocks ? pause : undefined,
    beside: (signal, url) =>
      runLiveNetwork(folder, signal, {
        faults,
        say,
        onPhase(reached) {
          phase = reached === 'joined' ? 'starting' : reached;
          setPaused(pause, reached === 'stopping');
          if (reached === 'running' && url !== undefined) {
            print(greeting(url));
          }
        },
      }),
  };
}

/** Returns the list of the nodes' operations services. Networks of earlier releases have none, so it is created here. */
async function operationsOf(folder: NetworkFolder): Promise<string> {
  const file = folder.prometheusTargets;
  if (!existsSync(file)) {
    const { prometheusTargets } = await import('#localnet/prometheusTargets.ts');
    makeFolder(dirname(file));
    writeFileSync(file, `${JSON.stringify(prometheusTargets(folder.read()), null, 2)}\n`);
  }
  return file;
}

/** A typing error in the path of a store would otherwise look like lost data. */
function announceNewStore({ store }: Pick<Options, 'store'>): void {
  const file = sqliteFileOf({ store });
  if (file !== null && file !== ':memory:' && !existsSync(file)) {
    print(terminalText(`There was no store at ${file}, so FTL creates an empty one.`));
  }
}

async function run(plan: Plan, roles: Roles): Promise<void> {
  const { options, demonstration, deliverPause, networks = { hasUnnamed: true, named: [] } } = plan;
  const isSingle = networks.named.length === 0;
  if (!roles.collect) {
    [...(isSingle || networks.hasUnnamed ? [plan] : []), ...networks.named].forEach((one) =>
      announceNewStore(one.options),
    );
  }
  // Loaded on demand to keep `--help` and `trace` fast.
  const { startService } = await import('#app/service.ts');
  const { printBackfill } = await import('../serving/backfillProgress.ts');
  const { watchCompleteness } = await import('../serving/watchCompleteness.ts');
  const { historyPrinter } = await import('../serving/historyProgress.ts');
  const { adaptHeapGrowth } = await import('../serving/heapGrowth.ts');
  const { printInventories } = await import('../sources/printInventories.ts');
  const endProgress: (() => Promise<void> | void)[] = [];
  const pageBuild = roles.serve ? PageBuilder.of(print) : undefined;
  let service: Service | undefined;
  // From here on, a signal triggers an orderly shutdown.
  const interrupted = waitForInterrupt();
  try {
    const logger = createLogger(options.logLevel);
    service = await startService(
      options,
      networks,
      { ...roles, demonstration, deliverPause, pageBuild, onRecreated: announceRecreation },
      logger,
    );
    const collector = isSingle ? (service.networks()[0]?.network?.collector ?? null) : null;
    if (isSingle) {
      announce(options, service, collector);
      announceUnmatched(plan, collector, logger);
    } else {
      announceNetworks(options, service);
    }
    // Without a terminal, the user may want only the API. The first visitor then triggers the build of the page.
    if (process.stdout.isTTY) {
      pageBuild?.start();
    }
    for (const entry of roles.collect ? service.networks() : []) {
      const { name, network } = entry;
      const say = (line: string) => print(name === null ? line : `${name}: ${line}`);
      const own = networks.named.find((one) => one.name === name)?.options ?? options;
      endProgress.push(
        watchCompleteness(
          () => entry.network?.store,
          historyPrinter(say),
          (completeness) => adaptHeapGrowth(entry, Boolean(completeness?.reading)),
        ),
      );
      if (network && own.contents.length > 0) {
        endProgress.push(printBackfill(network.store, say));
      }
      if (hasSources(own, DISCOVERING_SOURCES)) {
        endProgress.push(printInventories(() => entry.network?.store, say));
      }
    }
    const stopped = untilStopped(plan, interrupted, service.server?.url);
    // The web page remains useful after all input has been read.
    await (roles.serve || collector === null ? stopped : Promise.race([stopped, collector.ended]));
  } finally {
    pageBuild?.stop();
    await Promise.all(endProgress.map(async (end) => end()));
    await service?.stop();
    plan.cleanUp?.();
  }
}

function announceRecreation(name: string | null, archive: string): void {
  const network = name === null ? 'The network' : `The network ${name}`;
  print(`${network} was created again with a new genesis block. FTL follows the new one.`);
  print(terminalText(`To see the earlier traces: ftl serve --store "sqlite:${archive}" --port 0`));
}

function announceNetworks(options: Options, service: Service): void {
  for (const { name, network, error } of service.networks()) {
    const shown = name ?? 'unnamed network';
    for (const { pattern, reason } of network?.collector?.unmatched ?? []) {
      print(terminalText(`${shown}: no files at ${pattern} yet: ${reason}.`));
    }
    if (error !== null) {
      print(terminalText(`${shown}: ${(error as Error).message.replace(/\.?$/, '.')} FTL keeps trying.`));
    }
  }
  const names = service.networks().map(({ name }) => name ?? 'unnamed');
  if (service.metricsAddress !== null) {
    print(`Metrics are at http://${service.metricsAddress}/metrics`);
  }
  if (service.server === null) {
    print(`Collecting ${names.join(', ')}. Press Ctrl-C to stop.`);
    return;
  }
  const url = `${service.server.url}/networks`;
  print(`FTL is at ${url}  (networks ${names.join(', ')}). Press Ctrl-C to stop.`);
  openPage(options, service.server, url);
}

async function untilStopped({ beside }: Plan, interrupted: Promise<void>, url: string | undefined): Promise<void> {
  const stop = new AbortController();
  const stopped = async (): Promise<void> => {
    await interrupted;
    print('Stopping …');
    stop.abort(new Error('interrupted'));
  };
  // SIGHUP is treated as SIGTERM, so that closing the terminal also stops the network.
  process.once('SIGHUP', () => process.emit('SIGTERM'));
  const over = stopped();
  await (beside === undefined ? over : beside(stop.signal, url));
}

function announce(options: Options, ftl: Service, collector: Collector): void {
  if (collector !== null && options.logs.length > 0) {
    process.stdout.write(`Following ${options.logs.join(', ')}\n`);
  }
  for (const { host, port, tls } of collector?.otlp?.addresses ?? []) {
    const shown = host.includes(':') ? `[${host}]` : host;
    print(`Accepting spans at ${tls ? 'https' : 'http'}://${shown}:${port} (OTEL_EXPORTER_OTLP_ENDPOINT)`);
  }
  if (ftl.server === null) {
    process.stdout.write(`Collecting into ${options.store}. Press Ctrl-C to stop.\n`);
    if (ftl.metricsAddress !== null) {
      process.stdout.write(`Metrics are at http://${ftl.metricsAddress}/metrics\n`);
    }
    return;
  }
  process.stdout.write(`FTL is at ${ftl.server.url}  (store ${options.store}). Press Ctrl-C to stop.\n`);
  openPage(options, ftl.server, ftl.server.url);
}

function openPage({ open }: Pick<Options, 'open'>, { firstAccountUrl }: RunningServer, url: string): void {
  if (firstAccountUrl !== null) {
    print(`Create the first account, an administrator, at ${firstAccountUrl}`);
  }
  if (open && process.stdout.isTTY) {
    openBrowser(firstAccountUrl ?? url);
  }
}

function announceUnmatched({ made = [] }: Plan, collector: Collector, logger: Logger): void {
  for (const { pattern, reason } of collector?.unmatched ?? []) {
    if (made.includes(pattern)) {
      continue;
    }
    const text = `No files at ${pattern} yet: ${reason}. FTL reads files there as soon as they appear.`;
    // The warning is not logged if both streams go to a terminal, because the text would appear twice.
    if (!process.stdout.isTTY || !process.stderr.isTTY) {
      logger.warn({ pattern }, text);
    }
    print(terminalText(text));
  }
}

/** Best effort. Without a browser, users open the printed URL. */
function openBrowser(url: string): void {
  const [program, args] =
    process.platform === 'darwin'
      ? ['open', [url]]
      : process.platform === 'win32'
        ? ['cmd', ['/c', 'start', '', url]]
        : ['xdg-open', [url]];
  const child = spawn(program, args, { stdio: 'ignore', detached: true });
  child.on('error', () => {});
  child.unref();
}
