import { type ChildProcess, spawn } from 'node:child_process';
import {
  appendFileSync,
  closeSync,
  cpSync,
  globSync,
  mkdtempSync,
  openSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { orAborted } from '#base/race.ts';
import { freePort } from '../../chaincode/freePort.ts';
import { OrphanGuard } from '../processes/orphanGuard.ts';

const SHIPPED = fileURLToPath(new URL('../../../elk/logstash', import.meta.url));
/** A process that lives for minutes does not need the JVM's optimising compiler. */
const JAVA_OPTIONS = '-Xms512m -Xmx512m -XX:TieredStopAtLevel=1 -XX:-UsePerfData';

export interface LogstashOptions {
  /** The folder that the container has at `/certs`. */
  readonly certificates: string;
  readonly environment: Readonly<Record<string, string>>;
  /** Changes the copy of `elk/logstash` in this folder before the start. */
  readonly change?: (folder: string) => void;
}

/** The Logstash of LOGSTASH_HOME with the files of `elk/logstash`. Only the container's paths and ports are replaced. */
export class Logstash {
  readonly beatsPort: number;
  readonly #apiPort: number;
  readonly #folder = mkdtempSync(join(tmpdir(), 'ftl-logstash-'));
  readonly #options: LogstashOptions;
  readonly #died = new AbortController();
  #running: { readonly child: ChildProcess; readonly guard: OrphanGuard } | null = null;

  private constructor(options: LogstashOptions, beatsPort: number, apiPort: number) {
    this.#options = options;
    this.beatsPort = beatsPort;
    this.#apiPort = apiPort;
  }

  /** Creates a Logstash without starting it. */
  static async create(options: LogstashOptions): Promise<Logstash> {
    const logstash = new Logstash(options, await freePort(), await freePort());
    const folder = logstash.#folder;
    cpSync(SHIPPED, folder, { recursive: true });
    options.change?.(folder);
    for (const path of globSync(join(folder, '**/*.{yml,conf}'))) {
      const text = readFileSync(path, 'utf8');
      writeFileSync(
        path,
        logstash.localise(text.replaceAll('/usr/share/logstash', folder).replaceAll('/certs', options.certificates)),
      );
    }
    if (process.getuid?.() === 0) {
      appendFileSync(join(folder, 'logstash.yml'), 'allow_superuser: true\n');
    }
    cpSync(join(home(), 'config', 'log4j2.properties'), join(folder, 'log4j2.properties'));
    return logstash;
  }

  /** Replaces the container's API port in a setting or URL. */
  localise(text: string): string {
    return text.replaceAll(/(?<=port: |127\.0\.0\.1:)9600\b/g, String(this.#apiPort));
  }

  get output(): string {
    return readFileSync(join(this.#folder, 'output.log'), 'utf8');
  }

  /** Aborts with the end of the log when Logstash exits without `kill`. */
  get died(): AbortSignal {
    return this.#died.signal;
  }

  /** Awaits a promise that depends on Logstash. @throws Error with the end of Logstash's log as soon as Logstash dies */
  whileAlive<T>(waiting: PromiseLike<T>): Promise<T> {
    return orAborted(Promise.resolve(waiting), this.died);
  }

  /** Resolves when these pipelines run. @throws Error with the end of its log if Logstash exits first */
  async start(pipelines: readonly string[] = ['intake']): Promise<void> {
    const folder = this.#folder;
    const output = openSync(join(folder, 'output.log'), 'a');
    const child = spawn(
      join(home(), 'bin', 'logstash'),
      ['--path.settings', folder, '--path.logs', join(folder, 'logs')],
      {
        cwd: folder,
        detached: true,
        stdio: ['ignore', output, output],
        env: {
          ...process.env,
          LS_JAVA_OPTS: `${JAVA_OPTIONS} -Djava.io.tmpdir=${folder}`,
          BEATS_HOST: '127.0.0.1',
          BEATS_PORT: String(this.beatsPort),
          ...this.#options.environment,
        },
      },
    );
    closeSync(output);
    this.#running = { child, guard: new OrphanGuard(child.pid!, folder) };
    child.once('exit', (code, signal) => {
      if (this.#running?.child === child) {
        this.#died.abort(new Error(`Logstash exited with ${code ?? signal}:\n${this.output.slice(-6000)}`));
      }
    });
    for (const pipeline of pipelines) {
      while ((await this.#ask(`/_node/pipelines/${pipeline}`))?.ok !== true) {
        this.died.throwIfAborted();
        await delay(200);
      }
    }
  }

  /** Number of events that all outputs of a pipeline have taken since the start. */
  async eventsOut(pipeline: string): Promise<number> {
    const response = await this.#ask(`/_node/stats/pipelines/${pipeline}`);
    const stats = (await response?.json()) as { pipelines?: Record<string, { events?: { out: number } }> } | undefined;
    return stats?.pipelines?.[pipeline]?.events?.out ?? 0;
  }

  /** Kills it with SIGKILL, and keeps its queue. */
  async kill(): Promise<void> {
    const guard = this.#running?.guard;
    this.#running = null;
    await guard?.kill();
  }

  async remove(): Promise<void> {
    await this.kill();
    rmSync(this.#folder, { recursive: true, force: true, maxRetries: 5 });
  }

  /** Null while nothing listens. */
  #ask(path: string): Promise<Response | null> {
    return fetch(`http://127.0.0.1:${this.#apiPort}${path}`).catch(() => null);
  }
}

function home(): string {
  return process.env['LOGSTASH_HOME'] ?? '';
}
