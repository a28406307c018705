import { chmodSync, mkdtempSync, rmSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { sleep } from '#base/clock.ts';
import { textOfError } from '#base/errorText.ts';
import { orAborted } from '#base/race.ts';
import { GrpcServer } from '#fabric/grpc/grpcServer.ts';
import { connectForStreams } from '#fabric/grpc/streamConnection.ts';
import { cacheVariables, makeCaches } from '#localnet/buildCaches.ts';
import { NO_LOG } from '#node/chaincode/chaincodeLog.ts';
import { NO_CHAINCODE_METRICS } from '#node/chaincode/chaincodeMetrics.ts';
import { CHAINCODE_DEFAULTS } from '#node/chaincode/chaincodeOptions.ts';
import { keepFoldersPassable } from '#node/chaincode/launch/access.ts';
import { ChaincodeBuilds } from '#node/chaincode/launch/chaincodeBuilds.ts';
import { ChaincodeCertificates } from '#node/chaincode/launch/chaincodeCertificates.ts';
import { type ChaincodeLaunch, ChaincodeStarter, withoutPeerWording } from '#node/chaincode/launch/chaincodeStarter.ts';
import { chaincodeListener } from '#node/chaincode/listener.ts';
import { ShimStream } from '#node/chaincode/shim/shimStream.ts';
import type { ShimTransport } from '#node/chaincode/shim/shimTransport.ts';
import type { GivenChaincode } from './givenChaincode.ts';
import { ReplayError } from './replayError.ts';
import { REPLAY_MODULES } from './requests.ts';
import { NotInBlocks } from './skipReasons.ts';

/** Batching is disabled, so that each call arrives at the moment when the chaincode makes it. */
const STREAM = { ...CHAINCODE_DEFAULTS, useWriteBatch: false, useGetMultipleKeys: false };
/** How long a chaincode service that has exited may take to come back. */
const SERVICE_RETURN_MS = 10_000;
const REGISTER_MS = { service: 5000, program: 120_000 };
/** Port 0 lets each debugger choose a free port, which it prints. */
const DEBUG_PORTS = {
  NODE_OPTIONS: '--inspect=127.0.0.1:0',
  JAVA_TOOL_OPTIONS: '-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:0',
};
/** Lowers the verbosity of the shims, which log each call at the default level. */
const QUIET = { CORE_CHAINCODE_LOGGING_LEVEL: 'WARNING' };
/** The lines that Node's shim logs at each start and each call. */
const SHIM_INFO = /^\S+ info \[c-api:(?:lib|contracts-spi)\//;

export interface HostOptions {
  readonly isDebugged: boolean;
  /** Whether steps are recorded, so that the chaincode's output is needed. */
  readonly hasSteps: boolean;
  readonly signal: AbortSignal;
  readonly tell: (text: string) => void;
}

export interface Instance {
  readonly stream: ShimStream;
  readonly launch: ChaincodeLaunch;
}

/** Builds, starts and reaches the given chaincodes, as a peer does. */
export class ChaincodeHost implements AsyncDisposable {
  onOutput: ((chaincode: string, line: string) => void) | null = null;
  readonly #given: ReadonlyMap<string, GivenChaincode>;
  readonly #options: HostOptions;
  readonly #folder = mkdtempSync(join(tmpdir(), 'ftl-replay-'));
  readonly #builds: ChaincodeBuilds;
  readonly #certificates = new ChaincodeCertificates();
  readonly #instances = new Map<string, Promise<Instance>>();
  readonly #hasRun = new Set<string>();
  #listener: GrpcServer | undefined;
  /** Chaincodes start one at a time, so that the next registration comes from the chaincode that was just started. */
  #lastStart: Promise<unknown> = Promise.resolve();
  #onReady: (stream: ShimStream) => void = () => {};

  constructor(given: readonly GivenChaincode[], options: HostOptions) {
    this.#given = new Map(given.map((one) => [one.name, one]));
    this.#options = options;
    // Make the folders readable, because chaincode does not run as root and must be able to read its build.
    keepFoldersPassable(CHAINCODE_DEFAULTS.user);
    if (CHAINCODE_DEFAULTS.user !== null) {
      chmodSync(this.#folder, 0o755);
    }
    const environment = { ...(given.every(({ isService }) => isService) ? {} : buildCaches()), ...process.env };
    const load = async (id: string) => given.find(({ packageId }) => packageId === id)!.bytes;
    this.#builds = new ChaincodeBuilds(
      { ...CHAINCODE_DEFAULTS, folder: this.#folder, environment },
      { packages: { load }, containers: null, log: NO_LOG },
    );
  }

  /**
   * The running chaincode. Chaincode can ask for its peer's organisation, so the process is given an endorser's MSP ID.
   * @param isSecond whether to use a different process than the first run did, and if possible a different endorser
   * @throws NotInBlocks, ReplayError
   */
  async instance(name: string, endorsers: readonly string[], isSecond: boolean): Promise<Instance> {
    const given = this.#given.get(name);
    if (given === undefined) {
      throw new NotInBlocks('other_chaincode', name);
    }
    const keyOf = (mspId: string): string => (given.isService ? name : `${name} ${isSecond} ${mspId}`);
    const choices = isSecond ? endorsers.toReversed() : endorsers;
    const mspId = choices.find((one) => this.#instances.has(keyOf(one))) ?? choices[0] ?? '';
    let instance = this.#instances.get(keyOf(mspId));
    if (instance === undefined) {
      instance = this.#lastStart.then(() => this.#start(given, mspId));
      this.#instances.set(keyOf(mspId), instance);
      this.#lastStart = instance.catch(() => {});
    }
    return instance;
  }

  /** Ends all programs and connections. The next transaction starts them again. */
  async reset(): Promise<void> {
    const instances = [...this.#instances.values()];
    this.#instances.clear();
    await Promise.allSettled(instances.map(async (instance) => (await instance).launch.end()));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.reset();
    await this.#listener?.stop(0);
    rmSync(this.#folder, { recursive: true, force: true });
  }

  async #start(given: GivenChaincode, mspId: string): Promise<Instance> {
    const { name, isService } = given;
    const { signal, tell } = this.#options;
    const hasRun = this.#hasRun.has(name);
    if (!hasRun && !isService) {
      tell(`Building and starting ${name}`);
    }
    for (const until = performance.now() + SERVICE_RETURN_MS; ; await sleep(250, signal)) {
      try {
        const instance = await this.#launch(given, mspId);
        this.#hasRun.add(name);
        return instance;
      } catch (cause) {
        signal.throwIfAborted();
        if (!hasRun || !isService) {
          throw new ReplayError('bad_chaincode', `cannot run chaincode ${name}: ${startFailure(cause, isService)}`, {
            cause,
          });
        }
        if (performance.now() > until) {
          throw new NotInBlocks('unreachable', name);
        }
      }
    }
  }

  async #launch({ name, packageId, isService }: GivenChaincode, mspId: string): Promise<Instance> {
    const { signal, tell, isDebugged, hasSteps } = this.#options;
    const certificates = this.#certificates;
    const accept = (transport: ShimTransport) => this.#accept(transport);
    if (!isService) {
      this.#listener ??= await GrpcServer.listen(
        { address: '127.0.0.1:0', tls: certificates.listenerTls(['localhost', '127.0.0.1']) },
        [chaincodeListener({ accept, packageIdOf: (hash) => certificates.packageIdOf(hash) })],
      );
    }
    const ready = new Promise<ShimStream>((resolve) => (this.#onReady = resolve));
    const onOutput = (coloured: string): void => {
      const line = stripVTControlCharacters(coloured);
      if (isDebugged && /^(?:Debugger listening|Listening for transport)/.test(line)) {
        tell(line);
      }
      if (!SHIM_INFO.test(line)) {
        this.onOutput?.(name, line);
      }
    };
    const info = (fields: object): void => {
      if (isDebugged && 'pid' in fields) {
        tell(`${name} is process ${String(fields.pid)}, with a copy of its code below ${this.#folder}`);
      }
    };
    const variables = { ...(isDebugged && DEBUG_PORTS), ...(!hasSteps && QUIET) };
    const launch = await new ChaincodeStarter(
      { mspId, peerAddress: () => this.#listener!.address, variables },
      { builds: this.#builds, certificates, connect: connectForStreams, accept, log: { ...NO_LOG, info }, onOutput },
    ).begin(packageId, signal);
    const timeout = AbortSignal.timeout(REGISTER_MS[isService ? 'service' : 'program']);
    try {
      const ended = launch.over.then((why) => Promise.reject(new Error(why)));
      return { launch, stream: await orAborted(Promise.race([ready, ended]), AbortSignal.any([signal, timeout])) };
    } catch (error) {
      await launch.end();
      throw timeout.aborted ? new Error('it did not register as a chaincode') : error;
    }
  }

  /** A chaincode service registers under its own ID, which is ignored here. */
  #accept(transport: ShimTransport): ShimStream {
    return new ShimStream(transport, STREAM, {
      ...REPLAY_MODULES,
      metrics: NO_CHAINCODE_METRICS,
      register: () => {},
      ready: (_, stream) => this.#onReady(stream),
    });
  }
}

function startFailure(error: unknown, isService: boolean): string {
  const reason = withoutPeerWording(stripVTControlCharacters(textOfError(error)));
  return isService ? `${reason}. Start the chaincode as a service at this address` : reason;
}

/** Keeps downloads and compiled packages for the next replay. The build user cannot access root's home folder. */
function buildCaches(): Readonly<Record<string, string>> {
  const home =
    process.env['XDG_CACHE_HOME'] || (CHAINCODE_DEFAULTS.user === null ? join(homedir(), '.cache') : '/var/cache');
  const folder = { buildCaches: join(home, 'fabric-ftl', 'chaincode') };
  try {
    makeCaches(folder);
    return cacheVariables(folder);
  } catch {
    // The build then uses temporary caches.
    return {};
  }
}
