import { buffer } from 'node:stream/consumers';
import { pack } from 'tar-stream';
import { textOfError } from '#base/errorText.ts';
import type { ContainerSettings } from '#node/settings/containerSettings.ts';
import { ChaincodeError } from '../../chaincodeError.ts';
import type { ChaincodeLog } from '../../chaincodeLog.ts';
import type { ChaincodeMetrics } from '../../chaincodeMetrics.ts';
import type { ChaincodePackage } from '../../packages/chaincodePackage.ts';
import { writeTar } from '../../packages/tarArchive.ts';
import type { Environment } from '../environment.ts';
import type { Launchable, PeerConnection, RunningChaincode } from '../launchable.ts';
import { OutputTail } from '../outputTail.ts';
import { shimSettings } from '../shimSettings.ts';
import { type ContainerExit, Engine, type FoundContainer } from './engine.ts';
import { type ConfiguredImage, namesOf, type Platform, platformOf } from './platforms.ts';

export interface ContainersOptions extends ContainerSettings {
  /** Distinguishes this peer's containers from all others on the engine. It stays the same after a restart. */
  readonly owner: string;
  readonly environment: Environment;
  /** How long a removal may take, so that an engine that hangs does not keep the peer from stopping. */
  readonly removeMs: number;
}

export interface ContainersModules {
  readonly log: ChaincodeLog;
  readonly metrics: Pick<ChaincodeMetrics, 'imageBuilt'>;
}

const OWNER_LABEL = 'org.hyperledger.fabric.ftl.peer';
const TLS_FOLDER = '/etc/hyperledger/fabric';
const PING_MS = 5000;

/** Builds an image for each package, and runs it in a container (core/container/dockercontroller). */
export class ChaincodeContainers {
  readonly #options: ContainersOptions;
  readonly #modules: ContainersModules;
  readonly #engine: Engine;
  /** The last container of each package. */
  readonly #started = new Map<string, RunningChaincode>();
  #leftoversRemoved: Promise<void> | null = null;

  constructor(options: ContainersOptions, modules: ContainersModules) {
    this.#options = options;
    this.#modules = modules;
    this.#engine = new Engine(options);
  }

  /** @throws Error if the engine does not answer */
  async ping(): Promise<void> {
    await this.#engine.ping(AbortSignal.timeout(PING_MS)).catch((cause: unknown) => {
      throw new Error(`failed to ping to Docker daemon: ${textOfError(cause)}`, { cause });
    });
  }

  /** Removes the containers of this peer's last run, if it was killed. Succeeds once, and before any new container is created. */
  removeLeftovers(): Promise<void> {
    this.#leftoversRemoved ??= this.#removeAll().catch((error: unknown) => {
      this.#leftoversRemoved = null;
      throw error;
    });
    return this.#leftoversRemoved;
  }

  /** Removes the remaining containers, such as the container of an interrupted build. Images are kept. */
  async close(): Promise<void> {
    await this.#leftoversRemoved?.then(() => this.#removeAll()).catch((error: unknown) => this.#notRemoved(error));
  }

  /** Builds the package's image unless the engine has it. @throws ChaincodeError `build_failed` */
  async launchable(one: ChaincodePackage, signal: AbortSignal): Promise<Launchable> {
    const { packageId } = one;
    const platform = platformOf(one.metadata, this.#options, this.#options.environment);
    const { image } = namesOf(this.#options.namePrefix, packageId);
    try {
      await this.removeLeftovers();
      if (!(await this.#engine.hasImage(image, signal))) {
        await this.#build(one, platform, image, signal);
      }
    } catch (cause) {
      throw new ChaincodeError('build_failed', `docker build failed: ${textOfError(cause)}`, { cause });
    }
    return {
      kind: 'program',
      start: (connection, onLine, limit) => this.#start(packageId, platform, connection, onLine, limit),
    };
  }

  async #build(one: ChaincodePackage, platform: Platform, image: string, signal: AbortSignal): Promise<void> {
    const { log, metrics } = this.#modules;
    const { release, pull, hostConfig } = this.#options;
    const startedAt = performance.now();
    const seconds = (): number => (performance.now() - startedAt) / 1000;
    log.info({ chaincode: one.packageId, builder: platform.builder.name }, 'building chaincode image');
    try {
      await this.#provide(platform.builder, signal);
      await this.#provide(platform.runtime, signal);
      const context = await buildContext(one, platform, release, await this.#compile(one, platform, signal));
      await this.#engine.buildImage(context, { name: image, pull, networkMode: hostConfig.NetworkMode }, signal);
    } catch (error) {
      metrics.imageBuilt(one.packageId, false, seconds());
      throw error;
    }
    metrics.imageBuilt(one.packageId, true, seconds());
    log.info({ chaincode: one.packageId, image }, 'built chaincode image');
  }

  async #provide({ name, key }: ConfiguredImage, signal: AbortSignal): Promise<void> {
    if (await this.#engine.hasImage(name, signal)) {
      return;
    }
    this.#modules.log.info({ image: name }, 'pulling image');
    await this.#engine.pull(name, signal).catch((cause: unknown) => {
      throw new Error(
        `Failed to pull ${name}: ${textOfError(cause)}. The engine has no such image. Pull or load it manually, or correct ${key}`,
        { cause },
      );
    });
  }

  /** Runs the builder in a container of its own. @returns a tar archive of its output */
  async #compile({ packageId, code }: ChaincodePackage, platform: Platform, signal: AbortSignal): Promise<Uint8Array> {
    const engine = this.#engine;
    const output = new OutputTail((line) => this.#modules.log.debug({ chaincode: packageId }, line));
    const id = await engine.create(
      {
        Image: platform.builder.name,
        Cmd: ['/bin/sh', '-c', platform.script],
        Labels: { [OWNER_LABEL]: this.#options.owner },
        variables: platform.variables,
        // As in Fabric, a build has no resource limits. It uses the host's network, because the chaincode's network may not reach package
        // registries.
        hostConfig: this.#options.hostConfig.NetworkMode === 'host' ? { NetworkMode: 'host' } : {},
      },
      signal,
    );
    try {
      await engine.upload(id, '/chaincode/input', code, signal);
      const exit = await (await engine.start(id, output, signal, signal)).exited;
      if (exit.status !== 0) {
        throw new Error(
          `Error returned from build: ${statusText(exit)}. Correct the chaincode and package it again, or check ${platform.builder.key}. Last output:\n${output.text}`,
        );
      }
      return await engine.download(id, '/chaincode/output/.', signal);
    } catch (cause) {
      const advice = 'the build did not finish in time. Raise chaincode.installTimeout and chaincode.startuptimeout';
      throw signal.aborted ? new Error(`${advice}. Last output:\n${output.text}`, { cause }) : cause;
    } finally {
      await this.#remove(id);
    }
  }

  async #start(
    packageId: string,
    platform: Platform,
    connection: PeerConnection,
    onLine: (line: string) => void,
    signal: AbortSignal,
  ): Promise<RunningChaincode> {
    const engine = this.#engine;
    const { namePrefix, owner, logging, hostConfig, attachStdout, removeMs } = this.#options;
    const { container: fabricName, image } = namesOf(namePrefix, packageId);
    const { variables, files } = shimSettings(packageId, connection, TLS_FOLDER);
    const output = new OutputTail(attachStdout ? onLine : undefined);
    const lifetime = new AbortController();
    await this.#started.get(packageId)?.stop();
    const container = await this.#freeName(fabricName, signal);
    const id = await engine.create(
      {
        name: container,
        Image: image,
        Cmd: platform.command(connection),
        Labels: { [OWNER_LABEL]: owner },
        variables: { ...logging, ...variables },
        hostConfig,
      },
      signal,
    );
    const cleanUp = async (): Promise<void> => {
      lifetime.abort();
      await this.#remove(id);
    };
    try {
      if (files.size > 0) {
        const entries = Array.from(files, ([path, text]) => ({ name: path.slice(1), bytes: Buffer.from(text) }));
        await engine.upload(id, '/', await writeTar(entries), signal);
      }
      const started = await engine.start(id, output, signal, lifetime.signal);
      const status = started.exited.then(statusText, (error: unknown) => `unknown status (${textOfError(error)})`);
      const removed = status.then(cleanUp);
      const running: RunningChaincode = {
        identity: { container },
        exited: status,
        gone: removed,
        get tail() {
          return output.text;
        },
        // Stops the container without a grace period, as Fabric does, because a shell as the first process ignores SIGTERM.
        async stop() {
          const timer = setTimeout(() => lifetime.abort(), removeMs);
          await engine.kill(id, lifetime.signal).catch(() => lifetime.abort());
          await removed;
          clearTimeout(timer);
        },
      };
      this.#started.set(packageId, running);
      return running;
    } catch (error) {
      await cleanUp();
      throw error;
    }
  }

  /** Returns Fabric's container name, unless another peer uses it: two peers would remove each other's container at each launch. */
  async #freeName(name: string, signal: AbortSignal): Promise<string> {
    const { owner } = this.#options;
    const found = await this.#engine.find(name, signal);
    if (found === null) {
      return name;
    }
    if (isLeftover(found, owner)) {
      // Remove the container by its ID, because another peer may take the name in the meantime.
      await this.#engine.remove(found.id, signal);
      return name;
    }
    this.#modules.log.warn(
      { container: name },
      'another peer has a container of this name. Give each peer of an engine its own peer.networkId or peer.id',
    );
    const ownName = `${name}-${owner.slice(0, 8)}`;
    await this.#engine.remove(ownName, signal);
    return ownName;
  }

  async #removeAll(): Promise<void> {
    const signal = AbortSignal.timeout(this.#options.removeMs);
    const ids = await this.#engine.labelled(`${OWNER_LABEL}=${this.#options.owner}`, signal);
    await Promise.all(ids.map((id) => this.#remove(id)));
    if (ids.length > 0) {
      this.#modules.log.info({ count: ids.length }, 'removed leftover chaincode containers');
    }
  }

  async #remove(id: string): Promise<void> {
    await this.#engine
      .remove(id, AbortSignal.timeout(this.#options.removeMs))
      .catch((error: unknown) => this.#notRemoved(error));
  }

  #notRemoved(error: unknown): void {
    this.#modules.log.warn({ error: textOfError(error) }, 'failed to remove a container. The next start tries again');
  }
}

/** Whether a container is left over: it is ours, has exited (as chaincode does without its peer), or is a Go peer's that never started. */
function isLeftover({ labels, status }: FoundContainer, owner: string): boolean {
  const holder = labels[OWNER_LABEL];
  return holder === owner || status === 'exited' || (holder === undefined && status === 'created');
}

function statusText({ status, outOfMemory }: ContainerExit): string {
  return `${status}${outOfMemory ? ' (out of memory)' : ''}`;
}

/** Creates the image's build context. It is not compressed, because the builder's output may have hundreds of megabytes. */
function buildContext(
  { metadata }: ChaincodePackage,
  platform: Platform,
  release: string,
  output: Uint8Array,
): Promise<Uint8Array> {
  const dockerfile = [
    `FROM ${platform.runtime.name}`,
    `ADD output.tar ${platform.target}`,
    `LABEL org.hyperledger.fabric.chaincode.type=${metadata.type.toUpperCase()} org.hyperledger.fabric.version=${release}`,
    `ENV CORE_CHAINCODE_BUILDLEVEL=${release}`,
  ];
  const archive = pack();
  archive.entry({ name: 'Dockerfile' }, dockerfile.join('\n'));
  archive.entry({ name: 'output.tar' }, Buffer.from(output.buffer, output.byteOffset, output.length));
  archive.finalize();
  return buffer(archive);
}
