import type { Logger } from 'pino';
import { ConfigError } from '#app/config/loadOptions.ts';
import type { ConfiguredNetworks } from '#app/config/networks.ts';
import type { Options } from '#app/config/options.ts';
import { backoffDelay } from '#base/backoff.ts';
import { BACKGROUND_CLOCK, sleep } from '#base/clock.ts';
import { orTimeout } from '#base/race.ts';
import type { HttpListener } from '#fabric/operations/httpListener.ts';
import { SignInWasOnError } from '#server/access/signInMarker.ts';
import type { SettingNotice } from '#server/http/warnings.ts';
import { NetworksServer, type RunningServer } from '#server/networksServer.ts';
import type { PageBuild } from '#server/page/webPage.ts';
import type { Demonstration } from '#server/demonstration/demonstration.ts';
import { TRACE_METRICS, type TraceMetricsOptions } from '#server/traceMetrics/traceMetrics.ts';
import { storeTroubleText } from '#store/errors.ts';
import { sentenceOf, verbatim } from '#trace/texts/phrases.ts';
import { render } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { startCollectorService } from './collecting/collectorService.ts';
import { RECREATION_TEXTS } from './recreation/separation.ts';
import { type Roles, type RunningNetwork, startNetwork } from './runningNetwork.ts';
import { serverOptions } from './serving/serverOptions.ts';
import { checkSettings, watchSettings } from './settings/settingNotices.ts';
import { sqliteFileOf } from './store/configuredStore.ts';
import { Threads } from './threads/threads.ts';

const TEXTS = defineTexts('severalNetworks', {
  invalidConfiguration: [
    "Its configuration is invalid. See FTL's log for the reason.",
    '其配置无效。FTL 的日志中有具体原因。',
  ],
  cannotStart: ["It cannot start. See FTL's log for the reason.", '它无法启动。FTL 的日志中有具体原因。'],
});

/** Milliseconds between attempts to start a network; doubles up to the maximum. */
const RETRY = { firstMs: 2000, maxMs: 60_000 };
/** How long the start waits for slow networks. They appear on the page when they are ready. */
const START_WAIT_MS = 5000;

export interface NetworkStart {
  /** Null for the unnamed network. */
  readonly name: string | null;
  readonly network: RunningNetwork | null;
  /** Why the last attempt failed; null if it did not. */
  readonly error: unknown;
}

export interface ServiceParts extends Roles {
  readonly demonstration?: Demonstration | undefined;
  readonly pageBuild?: PageBuild | undefined;
  /** The worker threads. By default, they start and stop with the load of the process. */
  readonly threads?: Threads;
  /** Called when a network was created again, with the path of the store to which the earlier network was moved. */
  readonly onRecreated?: (name: string | null, archive: string) => void;
}

export interface Service {
  readonly server: RunningServer | null;
  /** `host:port` of the metrics of a collector without a server; null if there is none. */
  readonly metricsAddress: string | null;
  /** The state of each network now. */
  networks(): readonly NetworkStart[];
  /** Stops the sources, the queues, the server and the stores, in this order. */
  stop(): Promise<void>;
}

interface Entry {
  readonly name: string | null;
  readonly title: string | null;
  readonly options: Options;
  network: RunningNetwork | null;
  error: unknown;
  /** Set if moving an earlier network out of this store has failed. FTL tries again at its next start. */
  staysMixed?: boolean;
  isRenewing?: boolean;
}

/**
 * Runs one or more networks in one process, each with its own store and collector. Without named networks, the service fails if its only
 * network cannot start. With named networks, a network that cannot start is retried while the others run.
 * @throws ServerError if the server cannot listen
 * @throws SignInWasOnError if a store requires sign-in and it is off. If such a store opens only later, its network is not served
 */
export async function startService(
  options: Options,
  { hasUnnamed, named }: ConfiguredNetworks,
  { demonstration, pageBuild, threads: given, onRecreated, ...roles }: ServiceParts,
  logger: Logger,
): Promise<Service> {
  const isSingleNetwork = named.length === 0;
  const entries = [...(isSingleNetwork || hasUnnamed ? [{ name: null, title: null, options }] : []), ...named].map(
    (one): Entry => ({ name: one.name, title: one.title, options: one.options, network: null, error: null }),
  );
  const threads = given ?? new Threads(logger);
  const ending = new AbortController();
  let server: NetworksServer | null = null;
  let running: RunningServer | null = null;
  let service: HttpListener | null = null;
  let attempts: ReturnType<typeof keepTrying>[] = [];
  const renewals: Promise<void>[] = [];
  const check = checkSettings(options, entries);
  const stores = () => new Map(entries.map(({ name, network }) => [name, network?.store ?? null]));
  let notices: (() => readonly SettingNotice[]) | undefined;
  const settingNotices = () => notices?.() ?? [];

  // The server is created on first use, so that an error in the store is reported before an error in the accounts file beside it.
  const getServer = (): NetworksServer =>
    (server ??= new NetworksServer(
      { ...serverOptions(options), pageBuild, settingNotices, ...(demonstration && { demonstration }) },
      entries,
      logger.child({ 'log.logger': 'server' }),
    ));
  const start = async (entry: Entry): Promise<void> => {
    const log = loggerOf(entry, logger);
    const network = await startNetwork(entry, roles, log);
    try {
      if (roles.serve) {
        const own = { ...network.serverOptions(), traceMetrics: traceMetricsOf(entries.length) };
        await getServer().open(entry.name, own, {
          store: network.store,
          logger: log.child({ 'log.logger': 'server' }),
        });
      }
    } catch (error) {
      await network.stopCollecting();
      await network.close();
      throw error;
    }
    if (network.work !== null) {
      threads.add(network.work);
    }
    Object.assign(entry, { network, error: null, isRenewing: false });
    void network.recreated.then(() => ending.signal.aborted || renewals.push(renew(entry, network)));
  };
  const keepStarting = (entry: Entry) =>
    keepTrying(
      () => start(entry),
      (error) => failed(entry, error),
      ending.signal,
    );
  /** Restarts all parts of a network that was created again, so that no part keeps data of the earlier network. */
  const renew = async (entry: Entry, network: RunningNetwork): Promise<void> => {
    const log = loggerOf(entry, logger);
    Object.assign(entry, { network: null, isRenewing: true });
    try {
      try {
        await (network.work && threads.remove(network.work));
        await network.stopCollecting();
      } finally {
        await server?.close(entry.name, RECREATION_TEXTS.separating());
        await network.close();
      }
      const { separateNetworks } = await import('./recreation/separateNetworks.ts');
      const archive = await separateNetworks(sqliteFileOf(entry.options)!, ending.signal);
      log.info({ archive }, 'network was created again, moved the earlier one to its own store');
      onRecreated?.(entry.name, archive);
    } catch (error) {
      entry.staysMixed = true;
      const level = ending.signal.aborted ? 'debug' : 'error';
      log[level]({ err: error }, 'failed to move the earlier network to its own store. Restart FTL to try again');
    }
    await keepStarting(entry).ended;
  };
  const failed = (entry: Entry, error: unknown): void => {
    const level = String(entry.error) === String(error) ? 'debug' : 'error';
    Object.assign(entry, { error, isRenewing: false });
    server?.fail(entry.name, publicReason(error));
    loggerOf(entry, logger)[level]({ err: error }, 'failed to start network, retrying');
  };
  const stop = async (): Promise<void> => {
    ending.abort();
    await Promise.all([threads.freeze(), ...renewals, ...attempts.map(({ ended }) => ended)]);
    try {
      await Promise.all(entries.map(async ({ network }) => network?.stopCollecting()));
    } finally {
      await threads.stop();
    }
    await (running === null ? server?.closeAccess() : running.close());
    await service?.close();
    await Promise.all(entries.map(async ({ network }) => network?.close()));
  };

  try {
    if (isSingleNetwork) {
      await start(entries[0]!);
    }
    if (roles.serve) {
      running = await getServer().listen();
    } else if (options.metrics !== '') {
      service = await startCollectorService(options.metrics, () => entries);
    }
    attempts = entries.filter(({ network }) => network === null).map(keepStarting);
    await orTimeout(Promise.all(attempts.map(({ first }) => first)), START_WAIT_MS, () => {}, BACKGROUND_CLOCK);
    const refusal = entries.map(({ error }) => error).find((error) => error instanceof SignInWasOnError);
    if (refusal !== undefined) {
      throw refusal;
    }
    notices = watchSettings(() => check(stores(), server?.access?.accounts.list()), logger, ending.signal);
  } catch (error) {
    await stop();
    throw error;
  }
  return { server: running, metricsAddress: service?.address ?? null, networks: () => entries, stop };
}

const loggerOf = ({ name }: Entry, logger: Logger): Logger =>
  name === null ? logger : logger.child({ network: name });

/** Divides the trace metrics' memory among the networks, so that several networks need no more than one. */
function traceMetricsOf(networks: number): Partial<TraceMetricsOptions> {
  const { history, remembered } = TRACE_METRICS;
  return { history: Math.ceil(history / networks), remembered: Math.ceil(remembered / networks) };
}

/** `first` resolves after the first attempt, `ended` after the last. */
function keepTrying(
  attempt: () => Promise<void>,
  onError: (error: unknown) => void,
  signal: AbortSignal,
): { readonly first: Promise<void>; readonly ended: Promise<void> } {
  const first = Promise.withResolvers<void>();
  const run = async (): Promise<void> => {
    for (let retry = 0; !signal.aborted; retry++) {
      try {
        await attempt();
        return;
      } catch (error) {
        onError(error);
        first.resolve();
        await sleep(backoffDelay(retry, RETRY), signal);
      }
    }
  };
  return { first: first.promise, ended: run().finally(() => first.resolve()) };
}

/** The reason for a failed start, without local paths, because the API shows it. The log has the full error. */
function publicReason(error: unknown): Text {
  const trouble = storeTroubleText(error);
  if (trouble !== null) {
    const { en, zh } = render(sentenceOf([trouble]));
    return verbatim({ en: en.replace(/^./, (letter) => letter.toUpperCase()), zh });
  }
  return error instanceof ConfigError ? TEXTS.invalidConfiguration() : TEXTS.cannotStart();
}
