import { environmentOf } from '#collector/containers/environment.ts';
import { EventEmitter, once } from 'node:events';
import { Readable } from 'node:stream';
import type { Container, ContainerFile, LogLine, LogRequest, Platform } from '#collector/containers/platform.ts';

export type ContainerSpec = Partial<Container> & { readonly name: string; readonly env?: Record<string, string> };

const EPOCH = Date.UTC(2026, 0, 1);

export function containerOf({ env = {}, ...spec }: ContainerSpec): Container {
  return {
    id: spec.name,
    workload: spec.name,
    image: 'hyperledger/fabric-peer:3.1',
    command: [],
    labels: {},
    variable: (name) => env[name],
    environment: environmentOf(Object.entries(env)),
    restarts: 0,
    memoryLimitBytes: null,
    run: { startedAt: EPOCH, exit: null },
    previousRun: null,
    ...spec,
  };
}

interface Entry {
  container: Container;
  log: LogLine[];
  previous: LogLine[];
  readonly files: Map<string, Uint8Array | string>;
}

/** A platform with containers in memory. Like Kubernetes, it has one log per run and no `stat`. */
export class MemoryPlatform implements Platform {
  readonly kind: Platform['kind'];
  readonly hasLogPerRun: boolean;
  name = 'memory';
  stat?: NonNullable<Platform['stat']>;
  localPath?: NonNullable<Platform['localPath']>;
  /** The paths that `files` was asked for. */
  readonly copied: string[] = [];
  stats = 0;
  readonly #entries = new Map<string, Entry>();
  readonly #events = new EventEmitter().setMaxListeners(0);
  #version = 0;
  #lines = 0;
  #outage: Error | null = null;
  readonly #stalled = new Set<Container['machine']>();

  constructor(kind: Platform['kind'] = 'docker') {
    this.kind = kind;
    this.hasLogPerRun = kind === 'kubernetes';
    if (kind === 'docker') {
      this.stat = (container, path) => {
        this.stats++;
        const files = this.#below(container, path);
        const size = files[0]?.[0] === path ? files[0][1].length : files.length;
        return Promise.resolve(files.length === 0 ? null : { size, changedAt: 0 });
      };
    }
  }

  add(spec: ContainerSpec, files: Record<string, Uint8Array | string> = {}): Entry {
    const entry: Entry = { container: containerOf(spec), log: [], previous: [], files: new Map(Object.entries(files)) };
    this.#entries.set(entry.container.id, entry);
    this.#changed();
    return entry;
  }

  remove({ container }: Entry): void {
    this.#entries.delete(container.id);
    this.#changed();
  }

  /** Appends lines to a container's log. Every two lines share a timestamp. */
  write({ log }: Entry, lines: string): void {
    for (const text of lines.replace(/\n$/, '').split('\n')) {
      log.push({ time: new Date(EPOCH + Math.floor(this.#lines++ / 2)).toISOString().replace('Z', '000000Z'), text });
    }
    this.#events.emit('change');
  }

  kill(entry: Entry): void {
    const { startedAt } = entry.container.run!;
    entry.container = {
      ...entry.container,
      run: { startedAt, exit: { at: startedAt + 1, code: 137, reason: 'out_of_memory' } },
    };
    this.#changed();
  }

  restart(entry: Entry): void {
    this.kill(entry);
    const previousRun = entry.container.run!;
    const restarts = entry.container.restarts + 1;
    entry.container = {
      ...entry.container,
      restarts,
      previousRun,
      run: { startedAt: previousRun.startedAt + 2, exit: null },
    };
    this.#lines += 2;
    if (this.hasLogPerRun) {
      [entry.previous, entry.log] = [entry.log, []];
    }
  }

  /** Null ends the outage. */
  fail(outage: Error | null): void {
    this.#outage = outage;
    this.#changed();
  }

  /** Stalls a machine. The logs of its containers stay open but silent, and its pings fail. */
  stall(machine: Container['machine'], isStalled = true): void {
    this.#stalled[isStalled ? 'add' : 'delete'](machine);
    this.#events.emit('change');
  }

  async *watch(signal: AbortSignal): AsyncGenerator<Container[]> {
    for (let seen = -1; this.#isOpen(signal); ) {
      if (seen === this.#version) {
        await once(this.#events, 'change', { signal });
      } else {
        seen = this.#version;
        yield Array.from(this.#entries.values(), ({ container }) => container);
      }
    }
  }

  async *logs({ id, machine }: Container, { since, previous, signal }: LogRequest): AsyncGenerator<LogLine[]> {
    const entry = this.#entries.get(id);
    const log = (previous ? entry?.previous : entry?.log) ?? [];
    const run = entry?.container.run;
    // Both Docker and Kubernetes resume a log at a whole second.
    for (let next = log.findLastIndex(({ time }) => time < (since ?? '').slice(0, 19)) + 1; this.#isOpen(signal); ) {
      if (this.#stalled.has(machine)) {
        await once(this.#events, 'change', { signal });
        continue;
      }
      const lines = log.slice(next, next + 100);
      next += lines.length;
      if (lines.length > 0) {
        yield lines;
      } else if (previous || run?.exit !== null || this.#entries.get(id)?.container.run !== run) {
        return;
      } else {
        await once(this.#events, 'change', { signal });
      }
    }
  }

  files(container: Container, path: string): AsyncIterable<ContainerFile> {
    this.copied.push(path);
    return Readable.from(
      this.#below(container, path).map(([name, content]) => {
        const bytes = Buffer.from(content);
        return {
          path: name.slice(path.length + 1),
          size: bytes.length,
          content: Readable.from([bytes.subarray(0, 100), bytes.subarray(100)]),
        };
      }),
    );
  }

  ping = ({ machine }: Container) =>
    this.#outage !== null || this.#stalled.has(machine) ? Promise.reject(new Error('timed out')) : Promise.resolve();
  addressOf = (_container: Container, port: number) => Promise.resolve(`127.0.0.1:${port}`);
  usage = () => Promise.resolve(null);
  close = () => Promise.resolve();

  #below({ id }: Container, path: string) {
    return [...(this.#entries.get(id)?.files ?? [])].filter(([name]) => `${name}/`.startsWith(`${path}/`));
  }

  #isOpen(signal: AbortSignal): boolean {
    if (this.#outage !== null) {
      throw this.#outage;
    }
    return !signal.aborted;
  }

  #changed(): void {
    this.#version++;
    this.#events.emit('change');
  }
}
