import { BACKGROUND_CLOCK } from '#base/clock.ts';
import { orTimeout } from '#base/race.ts';
import type { ClientStream, ConnectOptions } from '#fabric/grpc/client.ts';
import type { StreamClient } from '#fabric/grpc/streamConnection.ts';
import { connectionErrorText, textOfError } from '#base/errorText.ts';
import { ChaincodeError } from '../chaincodeError.ts';
import type { ChaincodeLog } from '../chaincodeLog.ts';
import type { ShimStream } from '../shim/shimStream.ts';
import type { ShimTransport } from '../shim/shimTransport.ts';
import { unlessAborted } from '../unlessAborted.ts';
import type { ChaincodeBuilds } from './chaincodeBuilds.ts';
import type { ChaincodeCertificates } from './chaincodeCertificates.ts';
import type { Launchable, PeerConnection, RunningChaincode } from './launchable.ts';
import type { ServiceAddress } from './serviceConnection.ts';

export interface StarterOptions extends Pick<PeerConnection, 'mspId' | 'variables'> {
  readonly peerAddress: () => string;
}

export interface StarterModules {
  readonly builds: ChaincodeBuilds;
  /** Null: chaincode connects without TLS. */
  readonly certificates: ChaincodeCertificates | null;
  readonly connect: (options: ConnectOptions) => StreamClient;
  /** Serves a chaincode on this stream. It may register under this ID only. */
  readonly accept: (transport: ShimTransport, packageId: string) => ShimStream;
  readonly log: ChaincodeLog;
  /** Gets each line that a program prints. Default: the log. */
  readonly onOutput?: (line: string) => void;
}

/** A chaincode that was started: its connection, its process or its container. */
export interface ChaincodeLaunch {
  readonly isService: boolean;
  /** Resolves with the reason when the launch ends. The reason matters only until the chaincode has registered. */
  readonly over: Promise<string>;
  /** Stops the chaincode, and resolves when it has ended. */
  end(): Promise<void>;
  /** Call it after the chaincode's stream has broken. Waits briefly for the exit that caused the break; null if no exit follows. */
  lastExit(waitMs: number): Promise<ChaincodeExit | null>;
}

export interface ChaincodeExit {
  readonly status: number | string;
  readonly output: string;
}

const REACH_MS = 3000;

/** Starts chaincode of any kind. The chaincode then has to register by itself. */
export class ChaincodeStarter {
  readonly #options: StarterOptions;
  readonly #modules: StarterModules;
  /** By package ID; null for a program, and for a package that cannot be built. */
  readonly #services = new Map<string, ServiceAddress | null>();

  constructor(options: StarterOptions, modules: StarterModules) {
    this.#options = options;
    this.#modules = modules;
  }

  /** @throws ChaincodeError */
  async begin(packageId: string, signal: AbortSignal): Promise<ChaincodeLaunch> {
    const launchable = await this.#build(packageId, signal);
    return launchable.kind === 'service'
      ? this.#connect(packageId, launchable.service, signal)
      : this.#start(packageId, launchable, signal);
  }

  /** Whether the service of a package accepts a connection, or why not. Null if the package is not a service. */
  async reachService(packageId: string, signal: AbortSignal): Promise<{ readonly error: string | null } | null> {
    if (!this.#services.has(packageId)) {
      const launchable = await this.#build(packageId, signal).catch(() => null);
      this.#services.set(packageId, launchable?.kind === 'service' ? launchable.service : null);
    }
    const service = this.#services.get(packageId) ?? null;
    if (service === null) {
      return null;
    }
    let client: StreamClient | null = null;
    try {
      client = this.#modules.connect(service.connect);
      await unlessAborted(client.ready(Math.min(service.dialTimeoutMs, REACH_MS)), signal);
      return { error: null };
    } catch (error) {
      return { error: `no connection to the chaincode at ${service.connect.address}: ${connectionErrorText(error)}` };
    } finally {
      client?.close();
    }
  }

  async #build(packageId: string, signal: AbortSignal): Promise<Launchable> {
    try {
      return await unlessAborted(this.#modules.builds.launchable(packageId, signal), signal);
    } catch (cause) {
      const code = cause instanceof ChaincodeError ? cause.code : 'build_failed';
      throw new ChaincodeError(code, `error building chaincode: ${textOfError(cause)}`, { cause });
    }
  }

  async #connect(
    packageId: string,
    { connect, dialTimeoutMs }: ServiceAddress,
    signal: AbortSignal,
  ): Promise<ChaincodeLaunch> {
    const failed = (cause: unknown): ChaincodeError =>
      new ChaincodeError(
        'launch_failed',
        `connection to ${packageId} failed: error cannot create connection for ${packageId}: error creating grpc connection to ${connect.address}: ${textOfError(cause)}`,
        { cause },
      );
    let client: StreamClient;
    let call: ClientStream;
    try {
      client = this.#modules.connect(connect);
    } catch (cause) {
      throw failed(cause);
    }
    try {
      await unlessAborted(client.ready(dialTimeoutMs), signal);
      call = client.stream('/protos.Chaincode/Connect');
    } catch (cause) {
      client.close();
      throw failed(cause);
    }
    const stream = this.#modules.accept(
      { messages: call, send: (message) => call.send(message), cancel: () => call.cancel() },
      packageId,
    );
    const over = stream
      .run()
      .then(
        () => `connection to ${packageId} terminated`,
        (error: unknown) => `connection to ${packageId} terminated: ${textOfError(error)}`,
      )
      .finally(() => client.close());
    return {
      isService: true,
      over,
      async end() {
        stream.close(new ChaincodeError('stream_ended', 'chaincode stream terminated'));
        await over;
      },
      lastExit: async () => null,
    };
  }

  async #start(
    packageId: string,
    launchable: Launchable & { kind: 'program' },
    signal: AbortSignal,
  ): Promise<ChaincodeLaunch> {
    const { certificates, log, onOutput = (line) => log.info({ chaincode: packageId }, line) } = this.#modules;
    const { mspId, peerAddress, variables } = this.#options;
    const issued = certificates?.client(packageId) ?? null;
    const tls = certificates === null || issued === null ? null : { client: issued.pair, root: certificates.root };
    const session = await launchable
      .start({ address: peerAddress(), tls, mspId, variables }, onOutput, signal)
      .catch((cause: unknown) => {
        issued?.revoke();
        throw new ChaincodeError('launch_failed', `error starting container: ${textOfError(cause)}`, { cause });
      });
    log.info({ chaincode: packageId, ...session.identity }, 'chaincode started');
    const over = session.exited.then(async (code) => {
      issued?.revoke();
      log.info({ chaincode: packageId, code }, 'chaincode exited');
      await session.gone;
      return `container exited with ${code}${session.tail === '' ? '' : `:\n${session.tail}`}`;
    });
    return { isService: false, over, end: () => session.stop(), lastExit: (waitMs) => exitOf(session, waitMs) };
  }
}

/** Removes the references to packages and containers from one of this file's error messages, for callers that are not a peer. */
export function withoutPeerWording(failure: string): string {
  return failure
    .replace(/^connection to \S+ (?:failed: .*?grpc connection to \S+ |terminated:? ?)/, '')
    .replace(/^container exited/, 'it exited');
}

async function exitOf(session: RunningChaincode, waitMs: number): Promise<ChaincodeExit | null> {
  const status = await orTimeout(session.exited, waitMs, () => null, BACKGROUND_CLOCK);
  return status === null ? null : { status, output: session.tail };
}
