import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { realpathSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { freePorts } from '#localnet/ports.ts';
import { OrphanGuard } from '../processes/orphanGuard.ts';
import { requireProgram } from '../setup/needs.ts';
import { temporaryFolder } from '../temporaryFolder.ts';
import { COUCHDB_ADMIN } from './testSettings.ts';

const READY_MS = 90_000;

/** Without a node name, Erlang opens no distribution and no epmd. Its schedulers must not spin on a machine that tests share. */
const VM_ARGS = '+Bd -noinput\n+sbwt none\n+sbwtdcpu none\n+sbwtdio none\n-kernel error_logger silent\n';

/** For tests: a CouchDB of one node, on 127.0.0.1 and in a temporary folder. */
export class CouchDbServer implements AsyncDisposable {
  /** `host:port` */
  readonly address: string;
  readonly #folder = temporaryFolder();
  #running: { readonly child: ChildProcess; readonly guard: OrphanGuard } | null = null;

  private constructor(port: number) {
    const data = this.#path('data');
    this.address = `127.0.0.1:${port}`;
    writeFileSync(this.#path('vm.args'), VM_ARGS);
    writeFileSync(this.#path('password'), `${COUCHDB_ADMIN.password}\n`);
    const sections = [
      // Turn compression off, because Snappy in conda-forge's build damages documents with short repetitions, such as nested arrays.
      `[couchdb]\nfile_compression = none\nsingle_node = true\ndatabase_dir = ${data}\nview_index_dir = ${data}`,
      '[cluster]\nn = 1\nq = 1',
      `[chttpd]\nbind_address = 127.0.0.1\nport = ${port}`,
      `[smoosh]\nstate_dir = ${data}`,
      '[log]\nlevel = error',
      `[admins]\n${COUCHDB_ADMIN.username} = ${COUCHDB_ADMIN.password}`,
    ];
    writeFileSync(this.#path('local.ini'), `${sections.join('\n')}\n`);
  }

  static async start(): Promise<CouchDbServer> {
    const server = new CouchDbServer((await freePorts(1))[0] as number);
    try {
      await server.restart();
    } catch (error) {
      await server[Symbol.asyncDispose]();
      throw error;
    }
    return server;
  }

  get pid(): number | null {
    return this.#running?.child.pid ?? null;
  }

  /** The CouchDB keys for a network layout, or for one peer in a layout. */
  layout(): object {
    const couchDB = { address: this.address, username: COUCHDB_ADMIN.username, passwordFile: this.#path('password') };
    return { stateDatabase: 'couchdb', couchDB };
  }

  /** The variables of a peer, with the values of Fabric's sample file where Go has no default. @param prefix only for FTL's peers */
  environment(prefix: string | null): Record<string, string> {
    const keys = {
      COUCHDBADDRESS: this.address,
      USERNAME: COUCHDB_ADMIN.username,
      PASSWORD: COUCHDB_ADMIN.password,
      MAXRETRIES: '3',
      MAXRETRIESONSTARTUP: '10',
      REQUESTTIMEOUT: '35s',
      MAXBATCHUPDATESIZE: '1000',
      CACHESIZE: '64',
    };
    return {
      CORE_LEDGER_STATE_STATEDATABASE: 'CouchDB',
      ...Object.fromEntries(
        Object.entries(keys).map(([key, value]) => [`CORE_LEDGER_STATE_COUCHDBCONFIG_${key}`, value]),
      ),
      ...(prefix === null ? {} : { CORE_FTL_COUCHDB_DATABASEPREFIX: prefix }),
    };
  }

  /** Starts CouchDB with the same port and data, killing it first if it is running. Resolves when it responds. */
  async restart(): Promise<void> {
    await this.kill();
    const program = realpathSync(requireProgram('couchdb'));
    const child = spawn(program, [], {
      env: {
        PATH: process.env['PATH'],
        HOME: this.#folder.path,
        ERL_CRASH_DUMP_SECONDS: '0',
        COUCHDB_ARGS_FILE: this.#path('vm.args'),
        COUCHDB_INI_FILES: `${join(dirname(program), '../etc/default.ini')} ${this.#path('local.ini')}`,
      },
      detached: true,
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    this.#running = { child, guard: new OrphanGuard(child.pid as number, this.#folder.path) };
    let log = '';
    for (const stream of [child.stdout, child.stderr]) {
      stream.on('data', (text: Buffer) => (log = (log + String(text)).slice(-3000)));
    }
    for (const deadline = Date.now() + READY_MS; !(await this.#isUp()); await delay(100)) {
      if (child.exitCode !== null || child.signalCode !== null || Date.now() > deadline) {
        throw new Error(`CouchDB does not start: ${log}`);
      }
    }
  }

  async kill(): Promise<void> {
    if (this.#running !== null) {
      const { child, guard } = this.#running;
      this.#running = null;
      const hasExited = child.exitCode !== null || child.signalCode !== null;
      await Promise.all([hasExited ? null : once(child, 'exit'), guard.kill()]);
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.kill();
    this.#folder.remove();
  }

  /** CouchDB creates its system databases only after it has begun to listen. */
  async #isUp(): Promise<boolean> {
    const headers = { authorization: `Basic ${btoa(`${COUCHDB_ADMIN.username}:${COUCHDB_ADMIN.password}`)}` };
    const response = await fetch(`http://${this.address}/_users`, { method: 'HEAD', headers }).catch(() => null);
    return response?.ok === true;
  }

  #path(name: string): string {
    return join(this.#folder.path, name);
  }
}
