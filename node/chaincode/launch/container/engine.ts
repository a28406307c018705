import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { createInterface } from 'node:readline';
import { PassThrough, Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import Docker from 'dockerode';
import { textOfError } from '#base/errorText.ts';
import type { ContainerSettings, EngineAddress } from '#node/settings/containerSettings.ts';
import { ChaincodeError } from '../../chaincodeError.ts';
import { unlessAborted } from '../../unlessAborted.ts';
import type { OutputTail } from '../outputTail.ts';

export type ContainerOptions = Pick<Docker.ContainerCreateOptions, 'name' | 'Image' | 'Cmd' | 'Labels'> & {
  readonly variables: Readonly<Record<string, string>>;
  readonly hostConfig: object;
};

export interface ImageOptions {
  readonly name: string;
  readonly pull: boolean;
  readonly networkMode: string;
}

export interface ContainerExit {
  readonly status: number;
  readonly outOfMemory: boolean;
}

export interface FoundContainer {
  readonly id: string;
  readonly labels: Readonly<Record<string, string>>;
  /** Such as `created`, `running` or `exited`. */
  readonly status: string;
}

/** The engine has answered with an error. */
class RefusedError extends Error {
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}

const NOT_FOUND = 404;
const RECONNECT_MS = 1000;

/**
 * The calls of Docker's API that the peer needs. Each ends when its signal aborts.
 * All throw ChaincodeError `launch_failed` if the engine cannot be reached, and Error if it refuses.
 */
export class Engine {
  readonly #docker: Docker;
  readonly #endpoint: string;

  constructor({ endpoint, address }: Pick<ContainerSettings, 'endpoint' | 'address'>) {
    this.#docker = new Docker(clientOptions(address));
    this.#endpoint = endpoint;
  }

  async ping(signal: AbortSignal): Promise<void> {
    // The type declarations of Docker's client omit the options parameter.
    const ping = this.#docker.ping.bind(this.#docker) as (options: object) => Promise<unknown>;
    await this.#call(signal, (abortSignal) => ping({ abortSignal }));
  }

  async hasImage(name: string, signal: AbortSignal): Promise<boolean> {
    return (await unlessMissing(this.#call(signal, () => this.#docker.getImage(name).inspect()))) !== null;
  }

  pull(name: string, signal: AbortSignal): Promise<void> {
    return this.#call(signal, async (abortSignal) => followProgress(await this.#docker.pull(name, { abortSignal })));
  }

  /** @param context tar archive with a Dockerfile */
  buildImage(context: Uint8Array, { name, pull, networkMode }: ImageOptions, signal: AbortSignal): Promise<void> {
    const options = { t: name, forcerm: true, networkmode: networkMode, pull };
    return this.#call(signal, async (abortSignal) =>
      followProgress(await this.#docker.buildImage(Readable.from([context]), { ...options, abortSignal })),
    );
  }

  /** @returns the container's ID */
  async create({ name, variables, hostConfig, ...rest }: ContainerOptions, signal: AbortSignal): Promise<string> {
    const Env = Object.entries(variables).map(([key, value]) => `${key}=${value}`);
    const body = { ...rest, Env, HostConfig: hostConfig, AttachStdout: true, AttachStderr: true };
    // Pass the query and the body separately. Otherwise Docker's client also writes the whole body into the URL.
    const options = { _query: name === undefined ? {} : { name }, _body: body };
    return (await this.#call(signal, (abortSignal) => this.#docker.createContainer({ ...options, abortSignal }))).id;
  }

  /** Unpacks a tar archive, which may be gzipped, in a container. */
  async upload(id: string, path: string, archive: Uint8Array, signal: AbortSignal): Promise<void> {
    const bytes = Buffer.from(archive.buffer, archive.byteOffset, archive.length);
    await this.#call(signal, (abortSignal) => this.#docker.getContainer(id).putArchive(bytes, { path, abortSignal }));
  }

  /** @returns a tar archive */
  download(id: string, path: string, signal: AbortSignal): Promise<Uint8Array> {
    return this.#call(signal, async (abortSignal) =>
      buffer(await this.#docker.getContainer(id).getArchive({ path, abortSignal })),
    );
  }

  /**
   * Starts a container and follows its output, which does not depend on its log driver.
   * @param signal limits the start
   * @param lifetime limits the wait for the exit
   */
  async start(
    id: string,
    output: OutputTail,
    signal: AbortSignal,
    lifetime: AbortSignal,
  ): Promise<{ readonly exited: Promise<ContainerExit> }> {
    const container = this.#docker.getContainer(id);
    const { read } = await this.#call(signal, () => this.#attach(container, output, lifetime));
    await this.#call(signal, (abortSignal) => container.start({ abortSignal }));
    return { exited: this.#exitOf(container, read, output, lifetime) };
  }

  /** @returns `read`, which resolves when the container has exited or the engine is gone */
  async #attach(
    container: Docker.Container,
    output: OutputTail,
    abortSignal: AbortSignal,
  ): Promise<{ readonly read: Promise<unknown> }> {
    const stream = await container.attach({ stream: true, stdout: true, stderr: true, abortSignal });
    const parts = [new PassThrough(), new PassThrough()] as const;
    const read = Promise.all(parts.map((part) => once(part, 'end')));
    parts.forEach((part) => output.follow(part));
    this.#docker.modem.demuxStream(stream, ...parts);
    stream.on('error', () => {}).once('close', () => parts.forEach((part) => part.end()));
    return { read };
  }

  /** A container can outlive a restart of the engine, so this waits for the engine and attaches again. */
  async #exitOf(
    container: Docker.Container,
    read: Promise<unknown>,
    output: OutputTail,
    lifetime: AbortSignal,
  ): Promise<ContainerExit> {
    for (let isAttached = true; ; isAttached = false) {
      try {
        return await this.#call(lifetime, async (abortSignal) => {
          // Wait for the output to end first, because the client does not notice that the engine is gone while it waits for the exit.
          await read;
          if (!isAttached && (await container.inspect({ abortSignal })).State.Running) {
            const again = await this.#attach(container, output, abortSignal);
            await again.read;
          }
          const { StatusCode } = (await container.wait({ abortSignal })) as { StatusCode: number };
          const found = await container.inspect({ abortSignal }).catch(() => null);
          return { status: StatusCode, outOfMemory: found?.State.OOMKilled === true };
        });
      } catch (error) {
        if (error instanceof RefusedError) {
          throw error;
        }
        await sleep(RECONNECT_MS, null, { signal: lifetime }).catch(() => Promise.reject(error));
      }
    }
  }

  /** Does nothing if the container does not run. */
  async kill(id: string, signal: AbortSignal): Promise<void> {
    await this.#call(signal, (abortSignal) => this.#docker.getContainer(id).kill({ abortSignal })).catch(
      (error: unknown) => {
        if (!(error instanceof RefusedError)) {
          throw error;
        }
      },
    );
  }

  /** Does nothing if there is no such container. */
  async remove(idOrName: string, signal: AbortSignal): Promise<void> {
    // Podman would first wait ten seconds for a container that ignores SIGTERM.
    await this.kill(idOrName, signal);
    const options = { force: true, v: true, abortSignal: signal };
    await unlessMissing(this.#call(signal, () => this.#docker.getContainer(idOrName).remove(options)));
  }

  /** @returns null if there is no such container */
  async find(name: string, signal: AbortSignal): Promise<FoundContainer | null> {
    const container = this.#docker.getContainer(name);
    const found = await unlessMissing(this.#call(signal, (abortSignal) => container.inspect({ abortSignal })));
    return found ? { id: found.Id, labels: found.Config.Labels ?? {}, status: found.State.Status } : null;
  }

  /** @param label `NAME=VALUE` @returns the IDs of all containers with it */
  async labelled(label: string, signal: AbortSignal): Promise<readonly string[]> {
    const options = { all: true, filters: { label: [label] }, abortSignal: signal };
    return (await this.#call(signal, () => this.#docker.listContainers(options))).map(({ Id }) => Id);
  }

  /** Docker has deprecated requests without a version. A proxy may hide the header, and requests are then sent without a version. */
  async #askVersion(abortSignal: AbortSignal): Promise<string> {
    const request = { path: '/_ping', method: 'GET', isStream: true, statusCodes: { 200: true }, abortSignal };
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      this.#docker.modem.dial(request, (error, result) => (error ? reject(error) : resolve(result as IncomingMessage)));
    });
    const version = String(response.resume().headers['api-version']);
    return /^\d+\.\d+$/.test(version) ? `v${version}` : '';
  }

  async #call<T>(signal: AbortSignal, call: (signal: AbortSignal) => Promise<T>): Promise<T> {
    const modem = this.#docker.modem as { version?: string | undefined };
    try {
      modem.version ??= await unlessAborted(this.#askVersion(signal), signal);
      return await unlessAborted(call(signal), signal);
    } catch (cause) {
      // Ask for the API version again at the next call, because the engine may have been replaced by another version.
      modem.version = undefined;
      if (signal.aborted) {
        throw new ChaincodeError('launch_failed', `Docker endpoint ${this.#endpoint} did not finish in time`);
      }
      if (cause instanceof RefusedError) {
        throw cause;
      }
      const { statusCode } = cause as { statusCode?: number };
      if (statusCode !== undefined) {
        // Strip the client's guess at the cause, which says "no such container" for a missing network.
        const reason = textOfError(cause).replace(/^\(HTTP code \d+\) .*? - /, '');
        throw new RefusedError(statusCode, `API error (${statusCode}): ${reason.trim()}`);
      }
      throw new ChaincodeError(
        'launch_failed',
        `cannot connect to Docker endpoint ${this.#endpoint}: ${textOfError(cause)}. Start the engine and let the peer's user access it, or correct vm.endpoint and vm.docker.tls. To run chaincode without isolation, set ftl.chaincode.runAs to process`,
        { cause },
      );
    }
  }
}

/** Names every option, because the client fills the others from `DOCKER_HOST`, or with the default socket. */
function clientOptions(address: EngineAddress): Docker.DockerOptions {
  const unset = ['socketPath', 'host', 'port', 'pathPrefix', 'timeout', 'ca', 'cert', 'key'];
  const none = Object.fromEntries(unset.map((name) => [name, undefined]));
  if ('socketPath' in address) {
    return { ...none, protocol: 'http', socketPath: address.socketPath };
  }
  const { protocol, host, port, tls } = address;
  const pem = tls === null ? {} : { ca: Buffer.from(tls.ca), cert: Buffer.from(tls.cert), key: Buffer.from(tls.key) };
  return { ...none, protocol, host: `${protocol}://${host}`, port, ...pem };
}

/** Pulls and builds answer with status 200, and report a failure in one of their lines. */
async function followProgress(input: NodeJS.ReadableStream): Promise<void> {
  let failure: string | undefined;
  for await (const line of createInterface({ input })) {
    if (line.includes('"error')) {
      const { error, errorDetail } = JSON.parse(line) as { error?: string; errorDetail?: { message?: string } };
      failure ??= errorDetail?.message ?? error;
    }
  }
  if (failure !== undefined) {
    throw new RefusedError(200, failure.trim());
  }
}

function unlessMissing<T>(call: Promise<T>): Promise<T | null> {
  return call.catch((error: unknown) => {
    if (error instanceof RefusedError && error.status === NOT_FOUND) {
      return null;
    }
    throw error;
  });
}
