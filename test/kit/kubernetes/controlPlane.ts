import { type ChildProcess, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { Agent, request } from 'undici';
import { issueAuthority, issueTls } from '#fabric/crypto/issueCertificates.ts';
import { accepts, freePorts } from '#localnet/ports.ts';
import { OrphanGuard } from '../processes/orphanGuard.ts';
import { TOOLS_FOLDER } from '../processes/program.ts';
import { requireProgram } from '../setup/needs.ts';
import { temporaryFolder } from '../temporaryFolder.ts';

/** A real etcd and kube-apiserver on 127.0.0.1, in a temporary folder. No controller and no scheduler runs. */
export class ControlPlane implements AsyncDisposable {
  readonly folder = temporaryFolder();
  readonly authority = issueAuthority('cluster', 'FTL', new Date());
  readonly tls = issueTls(this.authority, 'kubernetes', ['127.0.0.1', 'api.cluster.invalid'], new Date());
  readonly adminToken: string = randomUUID();
  port = 0;
  #etcd = '';
  readonly #running = new Map<string, OrphanGuard>();
  readonly #agent = new Agent({ connect: { ca: this.authority.certificatePem } });

  get url(): string {
    return `https://127.0.0.1:${this.port}`;
  }

  async start(): Promise<void> {
    const [port, client, peer] = (await freePorts(3)) as [number, number, number];
    this.port = port;
    this.#etcd = `http://127.0.0.1:${client}`;
    const peerUrl = `http://127.0.0.1:${peer}`;
    await this.#run('etcd', () => accepts(client), [
      '--data-dir=etcd',
      `--listen-client-urls=${this.#etcd}`,
      `--advertise-client-urls=${this.#etcd}`,
      `--listen-peer-urls=${peerUrl}`,
      `--initial-advertise-peer-urls=${peerUrl}`,
      `--initial-cluster=default=${peerUrl}`,
    ]);
    await this.startApiServer();
  }

  startApiServer(): Promise<void> {
    const key = this.write('tls.key', this.tls.keyPem);
    const certificate = this.write('tls.crt', this.tls.certificatePem);
    return this.#run('kube-apiserver', () => this.#text('GET', '/readyz'), [
      `--etcd-servers=${this.#etcd}`,
      `--secure-port=${this.port}`,
      '--bind-address=127.0.0.1',
      '--advertise-address=127.0.0.1',
      '--endpoint-reconciler-type=none',
      `--tls-cert-file=${certificate}`,
      `--tls-private-key-file=${key}`,
      `--token-auth-file=${this.write('tokens.csv', `${this.adminToken},admin,admin,system:masters\n`)}`,
      `--client-ca-file=${this.write('ca.crt', this.authority.certificatePem)}`,
      '--authorization-mode=RBAC',
      `--service-account-issuer=${this.url}`,
      `--service-account-key-file=${certificate}`,
      `--service-account-signing-key-file=${key}`,
      '--disable-admission-plugins=ServiceAccount',
      '--kubelet-preferred-address-types=InternalIP',
    ]);
  }

  async kill(program = 'kube-apiserver'): Promise<void> {
    await this.#running.get(program)?.kill();
    this.#running.delete(program);
  }

  /** Sends a request as the cluster's administrator. */
  async send<Answer>(method: string, path: string, body?: object): Promise<Answer> {
    return JSON.parse(await this.#text(method, path, body)) as Answer;
  }

  /** Writes a kubeconfig, and returns its path. */
  kubeconfig(token = this.adminToken, name: string = randomUUID()): string {
    const cluster = { server: this.url, 'certificate-authority-data': btoa(this.authority.certificatePem) };
    return this.write(
      name,
      JSON.stringify({
        clusters: [{ name: 'test', cluster }],
        users: [{ name: 'test', user: { token } }],
        contexts: [{ name: 'test', context: { cluster: 'test', user: 'test' } }],
        'current-context': 'test',
      }),
    );
  }

  write(name: string, text: string): string {
    const path = join(this.folder.path, name);
    writeFileSync(path, text);
    return path;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([this.kill(), this.kill('etcd'), this.#agent.destroy()]);
    this.folder.remove();
  }

  async #text(method: string, path: string, body?: object): Promise<string> {
    const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json';
    const response = await request(this.url + path, {
      method,
      dispatcher: this.#agent,
      headers: { authorization: `Bearer ${this.adminToken}`, 'content-type': type },
      body: body ? JSON.stringify(body) : null,
    });
    const text = await response.body.text();
    if (response.statusCode >= 300) {
      throw new Error(`${method} ${path}: ${text}`);
    }
    return text;
  }

  async #run(program: string, probe: () => Promise<unknown>, args: readonly string[]): Promise<void> {
    const installed = join(`${TOOLS_FOLDER}-kubernetes`, 'bin', program);
    const child: ChildProcess = spawn(existsSync(installed) ? installed : requireProgram(program), args, {
      cwd: this.folder.path,
      env: { HOME: this.folder.path },
      detached: true,
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    this.#running.set(program, new OrphanGuard(child.pid as number, this.folder.path));
    let log = '';
    child.stderr?.on('data', (text: Buffer) => (log = (log + String(text)).slice(-3000)));
    while ((await probe().catch(() => false)) === false) {
      if (child.exitCode !== null || child.signalCode !== null) {
        throw new Error(`${program} does not start: ${log}`);
      }
      await delay(200);
    }
  }
}
