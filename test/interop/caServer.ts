import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { freePort } from '../chaincode/freePort.ts';
import { type Finished, runFtl } from '../kit/processes/ftlProcess.ts';
import { fabricCaFolder } from '../kit/setup/needs.ts';
import { goEnvironment } from './goTools.ts';
import { until } from './until.ts';

export const REGISTRAR = { name: 'registrar', secret: 'registrar-secret' } as const;

const program = (side: 'server' | 'client'): string => join(fabricCaFolder() ?? '', `fabric-ca-${side}`);

/** A real Fabric CA server with TLS on 127.0.0.1. */
export class CaServer implements AsyncDisposable {
  readonly home: string;
  readonly port: number;
  readonly #process: ChildProcess;

  private constructor(home: string, port: number, child: ChildProcess) {
    this.home = home;
    this.port = port;
    this.#process = child;
  }

  static async start(home: string, flags: readonly string[]): Promise<CaServer> {
    const port = await freePort();
    const args = ['start', '--home', home, '--address', '127.0.0.1', '--port', String(port), '--tls.enabled'];
    const boot = ['--boot', `${REGISTRAR.name}:${REGISTRAR.secret}`, '--csr.hosts', '127.0.0.1'];
    const child = spawn(program('server'), [...args, ...boot, ...flags], {
      env: goEnvironment({ FABRIC_CA_SERVER_OPERATIONS_LISTENADDRESS: '127.0.0.1:0' }),
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    let log = '';
    child.stderr.setEncoding('utf8').on('data', (text: string) => (log += text));
    const server = new CaServer(home, port, child);
    try {
      await until('the CA listens', () => {
        if (child.exitCode !== null) {
          throw new Error(`the CA ended: ${log.slice(-2000)}`, { cause: 'final' });
        }
        return log.includes(`Listening on https://127.0.0.1:${port}`);
      });
    } catch (error) {
      await server[Symbol.asyncDispose]();
      throw error;
    }
    return server;
  }

  /** The certificate of the default CA, which also issues the server's TLS certificate. */
  get certificate(): string {
    return join(this.home, 'ca-cert.pem');
  }

  urlOf(user?: { readonly name: string; readonly secret: string }): string {
    return `https://${user === undefined ? '' : `${user.name}:${user.secret}@`}127.0.0.1:${this.port}`;
  }

  /** Runs `ftl identity …` against this server. @param input the secret */
  ftl(args: readonly string[], input?: string): Promise<Finished> {
    const flags = ['--url', this.urlOf(), '--tls-roots', this.certificate];
    return runFtl(['identity', ...args, ...flags], input === undefined ? {} : { input });
  }

  /** Runs `fabric-ca-client …` against this server. @throws Error if the command fails */
  async go(args: readonly string[], user?: Parameters<CaServer['urlOf']>[0]): Promise<void> {
    const flags = ['--url', this.urlOf(user), '--tls.certfiles', this.certificate, '--home', join(this.home, 'client')];
    await promisify(execFile)(program('client'), [...args, ...flags], { env: goEnvironment({}) });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#process.exitCode === null && this.#process.signalCode === null) {
      this.#process.kill('SIGKILL');
      await once(this.#process, 'exit');
    }
  }
}
