import { setTimeout as sleep } from 'node:timers/promises';
import { textOfError } from '#base/errorText.ts';
import { getOrMake } from '#base/getOrMake.ts';
import type { ConnectOptions } from '#fabric/grpc/client.ts';
import { GrpcServer } from '#fabric/grpc/grpcServer.ts';
import type { StreamClient } from '#fabric/grpc/streamConnection.ts';
import type { ServerTls } from '#fabric/grpc/tlsMaterial.ts';
import { hostOf, reachable } from '#base/address.ts';
import { ChaincodeError, ChaincodeExitError } from './chaincodeError.ts';
import { type ChaincodeLog, NO_LOG } from './chaincodeLog.ts';
import { type ChaincodeMetrics, NO_CHAINCODE_METRICS } from './chaincodeMetrics.ts';
import { CHAINCODE_DEFAULTS, type ChaincodeRuntimeOptions, type ResolvedOptions } from './chaincodeOptions.ts';
import type {
  ChaincodeCaller,
  ChaincodeInvocation,
  ChaincodeResult,
  ChaincodeSupport,
  PackageBuilder,
  PackageStore,
} from './chaincodeSupport.ts';
import { ChaincodeBuilds } from './launch/chaincodeBuilds.ts';
import { ChaincodeCertificates } from './launch/chaincodeCertificates.ts';
import { type ChaincodeExit, type ChaincodeLaunch, ChaincodeStarter } from './launch/chaincodeStarter.ts';
import type { ChaincodeContainers } from './launch/container/chaincodeContainers.ts';
import { RestartDelay } from './launch/restartDelay.ts';
import { chaincodeListener } from './listener.ts';
import { OverdueCalls, type OverdueChaincode } from './overdueCalls.ts';
import type { ChaincodeChannels } from './shim/requestContext.ts';
import { ShimStream } from './shim/shimStream.ts';
import type { ShimTransport } from './shim/shimTransport.ts';
import { unlessAborted } from './unlessAborted.ts';

export interface ChaincodeRuntimeModules {
  readonly packages: PackageStore;
  readonly caller: ChaincodeCaller;
  /** `PeerChannels` implements it. */
  readonly channels: ChaincodeChannels;
  /** Connects to a chaincode that runs as a service. */
  readonly connect: (options: ConnectOptions) => StreamClient;
  /** If this is absent, chaincode runs as processes instead of containers. */
  readonly containers?: ChaincodeContainers | null;
  readonly log?: ChaincodeLog;
  readonly metrics?: ChaincodeMetrics;
  /** Notified when chaincode does not respond, long before a call times out. */
  readonly onOverdue?: (overdue: OverdueChaincode) => void;
}

/** How long streams may take to end when the peer stops. */
const GRACE_MS = 3000;

/** A chaincode that is starting and has not registered yet. */
interface Launch {
  readonly registered: PromiseWithResolvers<ShimStream>;
  readonly stream: Promise<ShimStream>;
}

/**
 * Runs chaincode: finds the stream of a transaction's chaincode, or starts the chaincode and waits for it to register.
 *
 * ```
 * execute ─ running? ──────────────────────────────────────────────────▶ shim/shimStream.ts
 *     └ launch, one for all callers                                       ▲
 *         build what is not built              launch/chaincodeBuilds.ts  │
 *         a service: connect to it             launch/chaincodeStarter.ts │
 *         a program or container: it connects  listener.ts                │
 *         it registers ───────────────────────────────────────────────────┘
 * ```
 *
 * When a chaincode's stream ends, the runtime stops the chaincode. The next transaction starts it again, and `availability` connects
 * to a service again.
 */
export class ChaincodeRuntime implements ChaincodeSupport {
  /** Builds a package when it is installed. */
  readonly builder: PackageBuilder;
  readonly #options: ResolvedOptions;
  readonly #modules: ChaincodeRuntimeModules;
  readonly #starter: ChaincodeStarter;
  readonly #certificates: ChaincodeCertificates | null;
  readonly #log: ChaincodeLog;
  readonly #metrics: ChaincodeMetrics;
  readonly #overdue: OverdueCalls;
  readonly #streams = new Map<string, ShimStream>();
  readonly #launches = new Map<string, Launch>();
  readonly #delays = new Map<string, RestartDelay>();
  /** Why the last launch of a package failed. */
  readonly #failures = new Map<string, string>();
  /** The launches that have started and not ended yet. */
  readonly #begun = new Set<ChaincodeLaunch>();
  /** Streams of the programs and containers that the peer has started. */
  readonly #launched = new WeakSet<ShimStream>();
  /** The exit of each package's last launch. Resolves after its stream has ended, with the exit status if the chaincode ended by itself. */
  readonly #exits = new Map<string, Promise<ChaincodeExit | null>>();
  readonly #stopped = new AbortController();
  #isStopping = false;
  #listener: GrpcServer | null = null;
  /** Where chaincode connects to the listener. */
  #address = '';

  constructor(options: ChaincodeRuntimeOptions, modules: ChaincodeRuntimeModules) {
    this.#options = { ...CHAINCODE_DEFAULTS, ...options };
    this.#modules = modules;
    this.#log = modules.log ?? NO_LOG;
    this.#metrics = modules.metrics ?? NO_CHAINCODE_METRICS;
    this.#overdue = new OverdueCalls(modules.onOverdue ?? (() => {}));
    const { buildsFolder: folder, devMode, installTimeoutMs, tls } = this.#options;
    // Chaincode that a developer starts manually has no certificate.
    this.#certificates = tls && !devMode ? new ChaincodeCertificates() : null;
    const { packages, containers = null } = modules;
    const builds = new ChaincodeBuilds({ ...this.#options, folder }, { packages, containers, log: this.#log });
    this.#starter = new ChaincodeStarter(
      { ...this.#options, peerAddress: () => this.#address },
      {
        builds,
        certificates: this.#certificates,
        connect: modules.connect,
        accept: (transport, packageId) => this.#accept(transport, packageId),
        log: this.#log,
      },
    );
    this.builder = {
      build: async (packageId) => {
        const timeout = AbortSignal.timeout(installTimeoutMs);
        await builds.launchable(packageId, AbortSignal.any([timeout, this.#stopped.signal]));
      },
    };
  }

  /**
   * Listens for chaincode that the peer or a developer starts, until {@link stop}.
   * @param from `host:port` that chaincode connects to; by default the listen address
   * @returns the address that it listens on
   * @throws GrpcServerError
   */
  async listen(address: string, from = address): Promise<string> {
    const certificates = this.#certificates;
    const service = chaincodeListener({
      accept: (transport, packageId) => this.#accept(transport, packageId),
      packageIdOf: certificates === null ? null : (hash) => certificates.packageIdOf(hash),
    });
    const tls = this.listenerTls([hostOf(from), 'localhost', '127.0.0.1']);
    this.#listener = await GrpcServer.listen({ address, tls }, [service]);
    this.#address = reachable(from, this.#listener.port);
    return this.#listener.address;
  }

  /**
   * TLS settings of the listener, which accepts only chaincode that the peer started. Null where chaincode connects without TLS.
   * @param names host names and addresses under which chaincode reaches it
   */
  listenerTls(names: readonly string[]): ServerTls | null {
    return this.#certificates?.listenerTls(names) ?? null;
  }

  async execute(invocation: ChaincodeInvocation): Promise<ChaincodeResult> {
    const over = this.#overdue.begin(invocation);
    let exited: Promise<ChaincodeExit | null> | undefined;
    try {
      const stream = await this.#streamOf(invocation.packageId, invocation.signal);
      exited = this.#exits.get(invocation.packageId);
      return await stream.execute(invocation, this.#options.executeTimeoutMs);
    } catch (error) {
      if (error instanceof ChaincodeError && error.code === 'timeout') {
        this.#metrics.executeTimedOut(invocation.packageId);
      }
      if (error instanceof ChaincodeError && error.code === 'stream_ended') {
        const exit = (await exited) ?? null;
        throw exit === null ? error : new ChaincodeExitError(error, exit.status, exit.output);
      }
      throw error;
    } finally {
      over();
    }
  }

  /**
   * Whether a chaincode has registered, or why it cannot. Connects to a service, as Fabric's peer does before the first call. A program
   * starts only for a transaction.
   * @returns null if it is unknown
   */
  async availability(packageId: string): Promise<{ readonly error: string | null } | null> {
    const isReady = (): boolean => this.#streams.get(packageId)?.isReady === true;
    const { signal } = this.#stopped;
    // This check does not count as a launch, because transactions would wait for it and it would delay the next launch.
    const service = isReady() || this.#options.devMode ? null : await this.#starter.reachService(packageId, signal);
    if (service?.error === null) {
      await this.#streamOf(packageId, signal).catch(() => {});
    }
    if (isReady()) {
      return { error: null };
    }
    const error = service?.error ?? this.#failures.get(packageId);
    return error === undefined ? null : { error };
  }

  /** Stops the programs and containers that no definition uses any more, once their transactions have ended. Services stay connected. */
  async stopUnreferenced(isReferenced: (packageId: string) => Promise<boolean>): Promise<void> {
    for (const [packageId, stream] of this.#streams) {
      if (this.#launched.has(stream) && !(await isReferenced(packageId))) {
        this.#log.info({ chaincode: packageId }, 'stopping chaincode that no definition uses');
        stream.closeWhenIdle();
      }
    }
  }

  /** Ends all streams and stops all chaincode that the peer started. Resolves when all have ended. */
  async stop(): Promise<void> {
    this.#isStopping = true;
    await this.#listener?.stop(GRACE_MS);
    const reason = new ChaincodeError('stopped', 'the peer is shutting down');
    this.#stopped.abort(reason);
    for (const stream of this.#streams.values()) {
      stream.close(reason);
    }
    await Promise.allSettled(Array.from(this.#launches.values(), ({ stream }) => stream));
    await Promise.allSettled(Array.from(this.#begun, (begun) => begun.end()));
    await this.#modules.containers?.close();
  }

  #streamOf(packageId: string, signal: AbortSignal): Promise<ShimStream> {
    const stream = this.#streams.get(packageId);
    if (stream?.isReady === true) {
      return Promise.resolve(stream);
    }
    let launch = this.#launches.get(packageId);
    if (launch === undefined) {
      if (this.#stopped.signal.aborted) {
        return Promise.reject(this.#stopped.signal.reason as ChaincodeError);
      }
      launch = this.#launch(packageId);
    }
    return unlessAborted(launch.stream, signal);
  }

  #launch(packageId: string): Launch {
    const registered = Promise.withResolvers<ShimStream>();
    registered.promise.catch(() => {});
    const launch = { registered, stream: this.#timed(packageId, this.#bringUp(packageId, registered)) };
    this.#launches.set(packageId, launch);
    launch.stream.catch(() => {}).finally(() => this.#launches.delete(packageId));
    return launch;
  }

  async #timed(packageId: string, launching: Promise<ShimStream>): Promise<ShimStream> {
    const startedAt = performance.now();
    const launched = (success: boolean): void =>
      this.#metrics.launched(packageId, success, (performance.now() - startedAt) / 1000);
    try {
      const stream = await launching;
      launched(true);
      this.#failures.delete(packageId);
      this.#delayOf(packageId).ready();
      return stream;
    } catch (cause) {
      launched(false);
      this.#delayOf(packageId).ended();
      this.#log.warn({ chaincode: packageId, error: textOfError(cause) }, 'failed to launch chaincode');
      const code = cause instanceof ChaincodeError ? cause.code : 'launch_failed';
      const message = `could not launch chaincode ${packageId}: ${textOfError(cause)}`;
      this.#failures.set(packageId, message);
      throw new ChaincodeError(code, message, { cause });
    }
  }

  /** Resolves with the stream once the chaincode is ready. If the chaincode does not become ready, its launch is stopped. */
  async #bringUp(packageId: string, registered: PromiseWithResolvers<ShimStream>): Promise<ShimStream> {
    const { startupTimeoutMs, devMode } = this.#options;
    const timeout = AbortSignal.timeout(startupTimeoutMs);
    const signal = AbortSignal.any([timeout, this.#stopped.signal]);
    if (devMode && !PACKAGE_ID.test(packageId)) {
      throw new ChaincodeError('launch_failed', 'chaincode has not registered. In development mode, start it manually');
    }
    let begun: ChaincodeLaunch | null = null;
    try {
      // Wait for the previous launch to exit, because a new launch would kill its container before it has reported its exit status.
      await this.#exits.get(packageId);
      this.#exits.delete(packageId);
      const { delayMs } = this.#delayOf(packageId);
      if (delayMs > 0) {
        await sleep(delayMs, undefined, { signal });
      }
      begun = await this.#starter.begin(packageId, signal);
      this.#keep(packageId, begun, registered);
      return await unlessAborted(registered.promise, signal);
    } catch (error) {
      await begun?.end();
      if (this.#stopped.signal.aborted) {
        throw this.#stopped.signal.reason;
      }
      if (timeout.aborted) {
        this.#metrics.launchTimedOut(packageId);
        const text = `timeout expired while starting chaincode ${packageId} for transaction`;
        // The chaincode has not registered, so its output cannot contain any client's data.
        const output = (await begun?.lastExit(0))?.output ?? '';
        throw new ChaincodeError('timeout', output === '' ? text : `${text}. Last output:\n${output}`, {
          cause: error,
        });
      }
      throw error;
    }
  }

  #keep(packageId: string, begun: ChaincodeLaunch, registered: PromiseWithResolvers<ShimStream>): void {
    this.#begun.add(begun);
    const forget = async (): Promise<void> => {
      const why = await begun.over;
      this.#begun.delete(begun);
      registered.reject(new ChaincodeError('launch_failed', `chaincode registration failed: ${why}`));
    };
    // A chaincode without a stream is useless, so the runtime stops its process or connection when the stream ends.
    const endWithStream = async (stream: ShimStream): Promise<ChaincodeExit | null> => {
      if (!begun.isService) {
        this.#launched.add(stream);
      }
      await stream.ended;
      const exit = stream.wasClosed || this.#isStopping ? null : await begun.lastExit(this.#options.exitWaitMs);
      begun.end().catch(() => {});
      if (exit === null || this.#isStopping) {
        return null;
      }
      this.#log.warn({ chaincode: packageId, ...exit }, 'chaincode exited unexpectedly');
      return exit;
    };
    void forget();
    registered.promise.then(
      (stream) => void this.#exits.set(packageId, endWithStream(stream)),
      () => {},
    );
  }

  /** @param expected the only ID under which the chaincode may register; null if unknown */
  #accept(transport: ShimTransport, expected: string | null): ShimStream {
    const stream = new ShimStream(transport, this.#options, {
      caller: this.#modules.caller,
      channels: this.#modules.channels,
      metrics: this.#metrics,
      totalQueryLimit: this.#options.totalQueryLimit,
      register: (packageId, from) => this.#register(packageId, from, expected),
      ready: (packageId, from) => {
        this.#log.info({ chaincode: packageId }, 'chaincode is ready');
        this.#launches.get(packageId)?.registered.resolve(from);
      },
    });
    void this.#forgetAtEnd(stream);
    return stream;
  }

  /** @throws ChaincodeError `protocol` (core/chaincode/handler_registry.go) */
  #register(packageId: string, stream: ShimStream, expected: string | null): void {
    const refuse = (why: string): never => {
      this.#log.warn({ chaincode: packageId }, why);
      throw new ChaincodeError('protocol', why);
    };
    if (expected !== null && packageId !== expected) {
      refuse(`chaincode registered as ${packageId}, expected ${expected}`);
    }
    if (this.#streams.has(packageId)) {
      refuse(`duplicate chaincodeID: ${packageId}`);
    }
    if (!this.#launches.has(packageId) && !this.#options.devMode) {
      refuse(`peer will not accept external chaincode connection ${packageId} (except in dev mode)`);
    }
    this.#streams.set(packageId, stream);
  }

  async #forgetAtEnd(stream: ShimStream): Promise<void> {
    await stream.ended;
    const { packageId } = stream;
    if (this.#streams.get(packageId) === stream) {
      this.#streams.delete(packageId);
      this.#log.info({ chaincode: packageId }, 'chaincode stream ended');
      if (!this.#launches.has(packageId)) {
        this.#delayOf(packageId).ended();
      }
    }
  }

  #delayOf(packageId: string): RestartDelay {
    return getOrMake(this.#delays, packageId, () => new RestartDelay(this.#options.restart));
  }
}

const PACKAGE_ID = /:[0-9a-f]{64}$/;
