import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { Registry } from 'prom-client';
import type { Logger } from 'pino';
import { isLoopback } from '#base/address.ts';
import { tryOr } from '#base/tryOr.ts';
import type { Text } from '#trace/texts/text.ts';
import { Access, type AccessOptions } from './access/access.ts';
import { AccountsConflictError, AccountsError } from './access/accountsError.ts';
import { CERTIFICATE_SIGN_IN } from './access/certificate/certificateSignIn.ts';
import { OpenId, openIdSignIns } from './access/openid/openId.ts';
import { SignInMarker } from './access/signInMarker.ts';
import type { ServerContext } from './context.ts';
import { buildApp } from './app.ts';
import { createLiveMetrics, createLongReadsGauge, createMetrics, createNetworkGauge } from './http/metrics.ts';
import { LIMITS, type ServerLimits } from './http/limits.ts';
import { LongReads } from './longReads/longReads.ts';
import type { NetworkServerOptions, ServerModules, ServerOptions } from './options.ts';
import { listenError, type ServerError, signInMissing } from './http/serverError.ts';
import { Listener } from './http/transport/listener.ts';
import { ServerCertificate } from './http/transport/serverCertificate.ts';
import { Warnings } from './http/warnings.ts';
import { isHealthy } from './fleet/networksHealth.ts';
import { NetworkApi } from './fleet/networkApi.ts';
import { prepareJournal } from './fleet/prepareJournal.ts';
import { type NetworkName, ServedNetworks } from './fleet/servedNetworks.ts';

export interface RunningServer {
  /** `http://127.0.0.1:PORT`, or `https://…` with TLS, without a slash at the end. */
  readonly url: string;
  readonly port: number;
  /** Where the first account can be created; null if there is one, or if sign-in is not required. */
  readonly firstAccountUrl: string | null;
  /** Closes live streams, waits for running requests (5 s by default) and closes the port. The store stays open. */
  close(): Promise<void>;
}

/** Serves the API and the page for several networks. Each has its own store, and can be opened before or after the server listens. */
export class NetworksServer {
  readonly #options: ServerOptions;
  readonly #context: ServerContext & { readonly networks: ServedNetworks };
  readonly #certificate: ServerCertificate | null;
  readonly #markers = new Map<string | null, SignInMarker>();
  /** The unnamed network's metrics, which are in the server's own registry. */
  #unnamedMetrics: readonly string[] = [];

  /**
   * @param networks all that `open` and `fail` will name
   * @throws ServerError if the certificate cannot be used
   */
  constructor(options: ServerOptions, networks: readonly NetworkName[], logger: Logger) {
    this.#certificate = options.tls === undefined ? null : new ServerCertificate(options.tls);
    const served = new ServedNetworks(networks);
    const metrics = createMetrics(options.metricsRegistry, options.lostLogLines);
    const limits: ServerLimits = { ...LIMITS, ...options.limits };
    const isOwn = options.access !== undefined && options.authorize === undefined;
    const { openid = [], publicUrl = null } = options;
    const access = isOwn ? new Access(withOthers(options.access, options), logger) : null;
    const openId = access === null || openid.length === 0 ? null : new OpenId(openid, { access, logger, publicUrl });
    this.#options = options;
    const warnings = new Warnings();
    for (const client of openId?.clients ?? []) {
      warnings.add(() => client.warning());
    }
    const longReads = new LongReads(limits, metrics, logger);
    createLongReadsGauge(metrics.registry, () => longReads.counts);
    this.#context = { logger, metrics, options, limits, networks: served, access, openId, warnings, longReads };
    if (served.hasNamed) {
      createNetworkGauge(metrics.registry, async () => {
        const named = served.all.filter((network) => network.name !== null);
        return Promise.all(named.map(async (one) => [one.name ?? '', await isHealthy(one)] as const));
      });
    }
  }

  /**
   * Serves the network from now on. The caller closes the store, after the server.
   * @throws SignInWasOnError, AccountsError, StoreError
   */
  async open(name: string | null, options: NetworkServerOptions, modules: ServerModules): Promise<void> {
    const server = this.#context;
    if (server.access !== null && this.#options.access !== undefined) {
      await server.access.start();
      const marker = new SignInMarker(server.access, modules.store, modules.logger);
      await marker.start(name, this.#options.access);
      await this.#markers.get(name)?.close();
      this.#markers.set(name, marker);
    }
    await prepareJournal(options, modules, server.access);
    const metrics = name === null ? server.metrics : { ...server.metrics, ...createLiveMetrics(labelled(name)) };
    const metricNames = () => new Set(metrics.registry.getMetricsAsArray().map((metric) => metric.name));
    const before = metricNames();
    server.networks.open(
      name,
      new NetworkApi(options, modules, { server, metrics, turns: server.networks.figureTurns }),
    );
    if (name === null) {
      this.#unnamedMetrics = [...metricNames().difference(before)];
    }
  }

  /** Stops serving a network that was created again until its new store is opened, and shows the reason meanwhile. */
  async close(name: string | null, reason: Text): Promise<void> {
    const { networks, metrics, longReads } = this.#context;
    const api = networks.all.find((network) => network.name === name)?.api;
    const marker = this.#markers.get(name);
    this.#markers.delete(name);
    networks.fail(name, reason, true);
    if (name === null) {
      this.#unnamedMetrics.forEach((metric) => metrics.registry.removeSingleMetric(metric));
    }
    api?.closeFeed();
    await Promise.all([api?.close(), marker?.close(), api?.readSource && longReads.release(api.readSource.file)]);
  }

  /** Closes the accounts. Use it for a server that never listened; otherwise `RunningServer.close` closes them. */
  async closeAccess(): Promise<void> {
    const markers = [...this.#markers.values()];
    this.#markers.clear();
    await Promise.all(markers.map((marker) => marker.close()));
    await this.#context.access?.close();
  }

  get access(): Access | null {
    return this.#context.access;
  }

  /** Shows why the network could not be opened. */
  fail(name: string | null, problem: Text): void {
    this.#context.networks.fail(name, problem);
  }

  /** @throws ServerError with a remedy, if the server cannot listen on the address, or would be open to everybody there */
  async listen(): Promise<RunningServer> {
    const { access, limits, logger, longReads, networks, openId, warnings } = this.#context;
    const host = this.#options.host ?? '127.0.0.1';
    const certificate = this.#certificate;
    const isRequired = await startAccess(access);
    const { allowAnonymousReaders = false, authorize } = this.#options;
    if (!isLoopback(host) && !allowAnonymousReaders && authorize === undefined) {
      if (!isRequired) {
        await this.closeAccess();
        throw signInMissing(host);
      }
      // A cluster that is down now may turn out to have no accounts.
      access?.requireSignIn();
    }
    const listener = new Listener(buildApp(host, this.#context), limits, {
      pair: certificate?.pair ?? null,
      clientAuthorities: this.#options.certificateSignIn?.authorities ?? [],
    });
    const { server } = listener;

    server.listen({ host, port: this.#options.port });
    try {
      await once(server, 'listening');
    } catch (error) {
      await this.closeAccess();
      throw listenError(error as NodeJS.ErrnoException, host, this.#options.port) satisfies ServerError;
    }
    networks.start();
    openId?.start();
    const { port } = server.address() as AddressInfo;
    const url = `${certificate === null ? 'http' : 'https'}://${shownHost(host, certificate?.hostName)}:${port}`;
    const endWatch = certificate?.watch((pair) => listener.usePair(pair), logger);
    warnings.add(() => certificate?.warning() ?? null);
    logger.info({ url }, 'server is listening');
    if (!isLoopback(host) && !isRequired) {
      logger.warn(
        { url },
        'server accepts connections from other machines, which can read all traces until there is an account (ftl user add)',
      );
    } else if (access !== null && !isRequired) {
      logger.info('everyone on this machine can read all traces until there is an account (ftl user add)');
    }

    let closing: Promise<void> | undefined;
    const stop = async (): Promise<void> => {
      endWatch?.();
      openId?.close();
      networks.closeFeeds();
      await Promise.all([listener.close(limits.drainMs), networks.close()]);
      await longReads.close();
      await this.closeAccess();
    };
    const code = tryOr(() => access?.firstAccountCode, null) ?? null;
    const firstAccountUrl = code === null ? null : `${url}/sign-in#first-account=${code}`;
    return { url, port, firstAccountUrl, close: () => (closing ??= stop()) };
  }
}

/**
 * Returns whether clients have to sign in. A server of several networks listens although their cluster is down, and lets nobody in until
 * it has read the accounts.
 */
async function startAccess(access: Access | null): Promise<boolean> {
  try {
    await access?.start();
    return access?.isRequired === true;
  } catch (error) {
    if (error instanceof AccountsError && error.place === 'cluster' && !(error instanceof AccountsConflictError)) {
      return true;
    }
    throw error;
  }
}

/** Adds the other ways to sign in, which the page lists. */
function withOthers(options: AccessOptions, { openid = [], certificateSignIn }: ServerOptions): AccessOptions {
  const certificate = certificateSignIn === undefined ? [] : [CERTIFICATE_SIGN_IN];
  return { ...options, others: [...(options.others ?? []), ...openIdSignIns(openid), ...certificate] };
}

/** All networks have the same metrics, so a named network's metrics get its name as a label. */
function labelled(network: string): Registry {
  const registry = new Registry();
  registry.setDefaultLabels({ network });
  return registry;
}

/** A host name that a browser on this machine can open. */
function shownHost(host: string, ownName = 'localhost'): string {
  if (host === '0.0.0.0' || host === '::') {
    return ownName;
  }
  return host.includes(':') ? `[${host}]` : host;
}
