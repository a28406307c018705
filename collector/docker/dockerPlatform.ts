import { constants, existsSync, readFileSync } from 'node:fs';
import { access, statfs } from 'node:fs/promises';
import { homedir, networkInterfaces } from 'node:os';
import { join, posix } from 'node:path';
import type { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { extract } from 'tar-stream';
import { textOfError } from '#base/errorText.ts';
import { tryOr } from '#base/tryOr.ts';
import type { Container, ContainerFile, LogLine, LogRequest, Platform, Usage } from '../containers/platform.ts';
import { SourceProblem } from '../sourceProblem.ts';
import { ContainerStates } from './containerStates.ts';
import { findEndpoint } from './endpoint.ts';
import { Engine } from './engine.ts';
import { type Inspection, runOf } from './inspection.ts';
import { LogDecoder } from './logDecoder.ts';
import { portAddress } from './portAddress.ts';
import { repeatDetector } from './repeats.ts';
import { engineClock, fileTimeOf, skipDetector } from './skips.ts';
import { DOCKER_TEXTS } from './texts.ts';
import { type Stats, usageOf } from './usageOf.ts';
import { watchContainers } from './watchContainers.ts';

/** The engine sends each line separately. After a read of less than `FULL_READ_BYTES`, FTL waits this long for more lines. */
const GATHER_MS = 100;
const FULL_READ_BYTES = 16_384;
/** A teardown usually removes a container within this time of its exit. */
const REMOVAL_MS = 15_000;

/** Docker or Podman. The first request is made by `watch`. */
export function openDocker(env: NodeJS.ProcessEnv = process.env): Promise<Platform> {
  const machine = { env, home: homedir(), platform: process.platform, exists: existsSync, read: tryRead };
  return Promise.try(() => new DockerPlatform(new Engine(findEndpoint(machine))));
}

class DockerPlatform implements Platform {
  readonly kind = 'docker';
  readonly hasLogPerRun = false;
  readonly name: string;
  readonly #engine: Engine;
  readonly #states = new ContainerStates();

  constructor(engine: Engine) {
    this.#engine = engine;
    this.name = engine.endpoint.name;
  }

  async *watch(signal: AbortSignal): AsyncGenerator<readonly Container[]> {
    try {
      yield* watchContainers(this.#engine, this.#states, signal);
    } catch (error) {
      if (!signal.aborted) {
        throw this.#engine.problemOf(error);
      }
    }
  }

  async *logs({ id, name, run }: Container, { since, signal }: LogRequest): AsyncGenerator<readonly LogLine[]> {
    const inspection = this.#states.inspectionOf(id);
    const driver = inspection?.HostConfig.LogConfig?.Type ?? '';
    const unreadable = () => new SourceProblem(DOCKER_TEXTS.logDriver({ driver, container: name }));
    if (driver === 'none' || driver === 'passthrough') {
      throw unreadable();
    }
    // Start a second earlier, because Podman gives each part of a line its own time, and would begin inside a line.
    const from = since === null ? {} : { since: Math.floor(Date.parse(since) / 1000) - 1 };
    // Podman cuts a followed log short when the process has ended. The request after the exit gets the rest.
    const follow = run?.exit === null;
    const query = { follow, stdout: true, stderr: true, timestamps: true, ...from };
    const decoder = new LogDecoder(inspection?.Config.Tty === true);
    try {
      const requestedAt = Date.now();
      const response = await this.#engine.open(`/containers/${id}/logs`, { query, signal });
      // Check for repeats and skips only with Docker. Podman gives several lines the same time, and keeps no rotated files.
      const followsDocker = follow && String(response?.headers['server']).startsWith('Docker/');
      const isRepeat = followsDocker ? repeatDetector(since) : () => false;
      const engineTime = engineClock(response?.headers.date, requestedAt, Date.now());
      const fileTime = followsDocker && inspection ? fileTimeOf(inspection) : null;
      const maySkip = fileTime === null ? () => false : skipDetector(fileTime, engineTime(requestedAt));
      for await (const chunk of response === null ? [] : gathered(response)) {
        const lines = decoder.push(chunk);
        // If the container was removed, its lines are available only from this open request.
        const [arrivedAt, exists] = [engineTime(Date.now()), this.#states.inspectionOf(id) !== undefined];
        const end = lines.findIndex((line) => isRepeat(line) || (exists && maySkip(line, arrivedAt)));
        const fresh = end === -1 ? lines : lines.slice(0, end);
        if (fresh.length > 0) {
          yield fresh;
        }
        if (end !== -1) {
          return;
        }
      }
      const last = decoder.end();
      if (last.length > 0 && (!follow || inspection?.HostConfig.AutoRemove === true)) {
        yield last;
      }
    } catch (error) {
      if (!signal.aborted && (error as NodeJS.ErrnoException).code !== 'ECONNRESET') {
        throw textOfError(error).includes('does not support reading') ? unreadable() : this.#engine.problemOf(error);
      }
    }
  }

  async ping(_container: Container, signal: AbortSignal): Promise<void> {
    await this.#engine.ask('/_ping', { signal }, (response) => response.toArray());
  }

  addressOf({ id, name }: Container, port: number): Promise<string> {
    const inspection = this.#states.inspectionOf(id);
    const address =
      inspection &&
      portAddress(inspection, port, {
        engineHost: this.#engine.endpoint.host,
        interfaces: Object.values(networkInterfaces()).flatMap((addresses) => addresses ?? []),
        containers: this.#states.inspections,
      });
    return typeof address === 'string'
      ? Promise.resolve(address)
      : Promise.reject(new SourceProblem(DOCKER_TEXTS.unpublished({ port: String(port), container: name })));
  }

  async usage({ id }: Container): Promise<Usage | null> {
    const stats = await this.#engine.get<Stats>(`/containers/${id}/stats`, {
      query: { stream: false, 'one-shot': true },
    });
    const usage = stats && usageOf(stats);
    return usage && { ...usage, ...(await this.#fullestDisk(id)) };
  }

  /** The API reports no free space. Bind mounts often hold only settings, so volumes come first. */
  async #fullestDisk(id: string): Promise<Pick<Usage, 'diskUsedBytes' | 'diskCapacityBytes'> | undefined> {
    const writable = this.#localMounts(id).filter(({ RW }) => RW);
    const volumes = writable.filter(({ Type }) => Type === 'volume');
    const disks = await Promise.all(
      (volumes.length > 0 ? volumes : writable).map(({ Source }) => statfs(Source).catch(() => [])),
    );
    return disks
      .flat()
      .filter(({ blocks }) => blocks > 0)
      .map(({ blocks, bfree, bavail, bsize }) => ({
        diskUsedBytes: (blocks - bfree) * bsize,
        diskCapacityBytes: (blocks - bfree + bavail) * bsize,
      }))
      .toSorted((a, b) => b.diskUsedBytes / b.diskCapacityBytes - a.diskUsedBytes / a.diskCapacityBytes)[0];
  }

  /** Only an engine on a local socket has local mounts. Over TCP, the same path may belong to another engine. */
  #localMounts(id: string) {
    return this.#engine.endpoint.socketPath === undefined ? [] : (this.#states.inspectionOf(id)?.Mounts ?? []);
  }

  async localPath({ id }: Container, path: string): Promise<string | null> {
    const wanted = posix.resolve('/', path);
    const mount = this.#localMounts(id)
      .filter(({ Destination }) => `${wanted}/`.startsWith(posix.join(Destination, '/')))
      .toSorted((a, b) => b.Destination.length - a.Destination.length)[0];
    if (mount === undefined || (await readError(mount.Source)) !== null) {
      return null;
    }
    const local = join(mount.Source, posix.relative(mount.Destination, wanted));
    // Accept a path that does not exist yet, because the node may create it later.
    return [null, 'ENOENT'].includes(await readError(local)) ? local : null;
  }

  async stat({ id }: Container, path: string): Promise<{ size: number; changedAt: number } | null> {
    await this.#awaitRemoval(id);
    return this.#engine.ask(`/containers/${id}/archive`, { method: 'HEAD', query: { path } }, (response) => {
      const header = Buffer.from(String(response.resume().headers['x-docker-container-path-stat']), 'base64');
      const { size, mtime } = JSON.parse(header.toString()) as { size: number; mtime: string };
      return { size, changedAt: Date.parse(mtime) };
    });
  }

  async *files({ id }: Container, path: string): AsyncGenerator<ContainerFile> {
    await this.#awaitRemoval(id);
    let response;
    try {
      response = await this.#engine.ask(`/containers/${id}/archive`, { query: { path } }, (begun) => begun);
      if (response === null) {
        return;
      }
      const entries = extract();
      // tar-stream does not use Node's streams, so errors must be forwarded manually.
      response.on('error', (error) => entries.destroy(this.#engine.problemOf(error))).pipe(entries);
      for await (const entry of entries) {
        const { name, type, size } = entry.header;
        const chunks = (entry as AsyncIterable<Buffer>)[Symbol.asyncIterator]();
        if (type === 'file') {
          // The iterator has no `return`, so that a reader that stops early does not destroy the archive.
          const content = { [Symbol.asyncIterator]: () => ({ next: () => chunks.next() }) };
          yield { path: name.split('/').slice(1).join('/'), size, content };
        }
        while ((await chunks.next()).done !== true) {
          // Skips the content that was not read.
        }
      }
    } catch (error) {
      throw this.#engine.problemOf(error);
    } finally {
      response?.destroy();
    }
  }

  /** Waits for an exited container's removal, which an archive request would break: Docker 20.10 mounts the volumes for it. */
  async #awaitRemoval(id: string): Promise<void> {
    // Inspect the container again, because the event of its exit may not have arrived yet.
    const inspection = await this.#engine.get<Inspection>(`/containers/${id}/json`);
    const exit = inspection && runOf(inspection)?.exit;
    const waitMs = exit ? Math.min(REMOVAL_MS, exit.at + REMOVAL_MS - Date.now()) : 0;
    const deadline = performance.now() + waitMs;
    while (
      performance.now() < deadline &&
      this.#states.inspectionOf(id)?.State.StartedAt === inspection?.State.StartedAt
    ) {
      await sleep(GATHER_MS);
    }
  }

  close(): Promise<void> {
    this.#engine.close();
    return Promise.resolve();
  }
}

async function* gathered(stream: Readable): AsyncGenerator<Buffer> {
  for await (const first of stream as AsyncIterable<Buffer>) {
    // Read with an explicit size, because since Node 26 a read without a size returns only the first buffered chunk.
    const rest = stream.read(Math.min(stream.readableLength, stream.readableHighWaterMark)) as Buffer | null;
    const bytes = rest === null ? first : Buffer.concat([first, rest]);
    yield bytes;
    if (bytes.length < FULL_READ_BYTES) {
      await sleep(GATHER_MS);
    }
  }
}

const readError = (path: string): Promise<string | null> =>
  access(path, constants.R_OK).then(
    () => null,
    (error: unknown) => String((error as NodeJS.ErrnoException).code),
  );

function tryRead(path: string): string | undefined {
  return tryOr(() => readFileSync(path, 'utf8'), undefined);
}
