import { execFileSync, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { chmodSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer } from 'node:net';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { finished } from '../processes/ftlProcess.ts';
import { until } from '../until.ts';

const RELAY = `const [, path, host, port] = process.argv;
net.createServer((one) => stream.pipeline(one, net.connect(port, host), one, () => {})).listen(path, () => console.log());`;
/** Makes a program exit when its input closes, so that it does not outlive the test. */
const END_WITH_INPUT = "process.stdin.resume().on('end', () => process.exit());";
/** Stops the cluster when its input closes, however the test ends. */
const RUN = '"$0" run "$1" </dev/null & cluster=$!; { cat; kill $cluster; } <&0 >/dev/null 2>&1 & wait $cluster';
/** The path at which pods see the folder `volumes`. */
const HOST_VOLUMES = '/var/lib/volumes';

/**
 * A one-node Kubernetes whose kubelet runs pods, in a network namespace of its own. The script CLUSTER_SCRIPT provides it:
 *
 * - `install FOLDER` unpacks the programs.
 * - `run FOLDER` prints `ready` and runs until SIGTERM. `FOLDER/state/pid` holds the ID of the kubelet's parent meanwhile, and pods see
 *   `FOLDER/volumes` as the host path /var/lib/volumes.
 * - `image FOLDER NAME ROOTFS CONFIG` imports a folder as an image.
 * - `enter FOLDER COMMAND…` runs a command in the cluster's network, with `kubectl`, `helm` and KUBECONFIG.
 *
 * For trials, CLUSTER_FOLDER names a folder that keeps the programs. A cluster that already runs there is used, and left running.
 */
export class RealCluster implements AsyncDisposable {
  readonly script = process.env['CLUSTER_SCRIPT']!;
  readonly folder: string;
  /**
   * A folder for temporary files. It is outside the run's temporary folder, which may be in memory and inaccessible to the cluster's users.
   */
  readonly work = mkdtempSync('/var/tmp/ftl-cluster-');
  readonly #stack = new AsyncDisposableStack();

  private constructor() {
    this.#stack.defer(() => rmSync(this.work, { recursive: true, force: true }));
    // Let everybody enter the folder, because the cluster's users have no rights on this machine.
    chmodSync(this.work, 0o755);
    this.folder = process.env['CLUSTER_FOLDER'] || join(this.work, 'cluster');
  }

  static async start(): Promise<RealCluster> {
    await using stack = new AsyncDisposableStack();
    const cluster = stack.use(new RealCluster());
    if (!existsSync(join(cluster.folder, 'conda'))) {
      await cluster.#call('install', []);
    }
    if (!existsSync(join(cluster.folder, 'state/pid'))) {
      await cluster.#serve('bash', ['-c', RUN, cluster.script, cluster.folder]);
    }
    stack.move();
    return cluster;
  }

  kubectl(...args: readonly string[]): Promise<string> {
    return this.#call('enter', ['kubectl', ...args]);
  }

  async apply(namespace: string, ...items: readonly object[]): Promise<void> {
    const list = JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
    await this.#call('enter', ['kubectl', 'apply', '--namespace', namespace, '--filename', '-'], list);
  }

  async install(namespace: string, release: string, chart: string, values: object): Promise<void> {
    const helm = ['helm', 'upgrade', '--install', release, chart, '--namespace', namespace, '--values', '-'];
    await this.#call('enter', helm, JSON.stringify(values));
  }

  /** `config` is that of an OCI image, such as `{ Cmd: ['peer'] }`. */
  async importImage(name: string, root: string, config: object): Promise<void> {
    await this.#call('image', [name, root, JSON.stringify(config)]);
  }

  /** A folder that every pod may write to: its path for this process, and as a `hostPath`. */
  sharedFolder(name: string): { readonly path: string; readonly hostPath: string } {
    const path = join(this.folder, 'volumes', name);
    mkdirSync(path, { recursive: true });
    chmodSync(path, 0o777);
    return { path, hostPath: join(HOST_VOLUMES, name) };
  }

  /** The persistent volume for a claim, because the cluster has no provisioner. */
  volumeFor(namespace: string, claim: string): object {
    const name = `${namespace}-${claim}`;
    const spec = {
      capacity: { storage: '10Gi' },
      accessModes: ['ReadWriteOnce'],
      claimRef: { namespace, name: claim },
      hostPath: { path: this.sharedFolder(name).hostPath },
    };
    return { apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name }, spec };
  }

  /** `HOST:PORT` at which this process reaches a port of 127.0.0.1 in the cluster's network. */
  async forward(port: string): Promise<string> {
    const socket = join(this.work, `${port}.sock`);
    const relay = [process.execPath, '-e', RELAY + END_WITH_INPUT, socket, '127.0.0.1', port];
    await this.#serve(this.script, ['enter', this.folder, ...relay]);
    return this.#listenFor(socket);
  }

  /**
   * Publishes a service on 127.0.0.1, as an ingress would, because tests connect to no other address. `kubectl port-forward` would stall
   * with the kubelet.
   *
   * @param image any that has Node
   */
  async publish(service: string, port: number, image: string): Promise<string> {
    const name = `ingress-${randomUUID().slice(0, 8)}`;
    const { path, hostPath } = this.sharedFolder(name);
    const container = {
      name,
      image,
      command: ['node', '-e', RELAY, '/shared/socket', service, String(port)],
      volumeMounts: [{ name, mountPath: '/shared' }],
      resources: { requests: { cpu: '20m' } },
    };
    const spec = {
      containers: [container],
      volumes: [{ name, hostPath: { path: hostPath } }],
      terminationGracePeriodSeconds: 1,
    };
    await this.apply('default', { apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec });
    this.#stack.defer(async () => void (await this.kubectl('delete', 'pod', name, '--wait=false')));
    await until(() => existsSync(join(path, 'socket')));
    return this.#listenFor(join(path, 'socket'));
  }

  /** Writes a kubeconfig that names the API server by its loopback address, and returns its path. */
  async loopbackKubeconfig(): Promise<string> {
    const file = join(this.work, 'kubeconfig');
    const config = JSON.parse(await this.kubectl('config', 'view', '--flatten', '--output=json')) as {
      clusters: [{ cluster: object }];
    };
    Object.assign(config.clusters[0].cluster, {
      server: 'https://127.0.0.1:6443',
      'tls-server-name': 'kubernetes.default.svc',
    });
    writeFileSync(file, JSON.stringify(config), { mode: 0o600 });
    return file;
  }

  /** Stalls logs and forwarded ports until the result is disposed of. The pods keep running. */
  pauseKubelet(): Disposable {
    return this.pauseProcess(/^kubelet /);
  }

  /** Stops the only process of the cluster whose command line matches, until the result is disposed of. */
  pauseProcess(command: RegExp): Disposable {
    const first = readFileSync(join(this.folder, 'state/pid'), 'utf8').trim();
    const lines = execFileSync('ps', ['-e', '-ww', '-o', 'pid=,ppid=,args='], { encoding: 'utf8' }).split('\n');
    const all = lines.map((line) => line.trim().split(/ +/)).map(([pid, parent, ...words]) => ({ pid, parent, words }));
    const below = (pid: string | undefined): typeof all =>
      all.filter(({ parent }) => parent === pid).flatMap((child) => below(child.pid).concat(child));
    const found = below(first).filter(({ words }) => command.test(words.join(' ')));
    if (found.length !== 1) {
      throw new Error(`${found.length} processes of the cluster match ${command}`);
    }
    const pid = Number(found[0]!.pid);
    process.kill(pid, 'SIGSTOP');
    return { [Symbol.dispose]: () => void process.kill(pid, 'SIGCONT') };
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#stack.disposeAsync();
  }

  async #listenFor(socket: string): Promise<string> {
    const server = createServer((one) => pipeline(one, connect(socket), one, () => {}));
    this.#stack.defer(() => void server.close());
    await once(server.listen(0, '127.0.0.1'), 'listening');
    return `127.0.0.1:${(server.address() as AddressInfo).port}`;
  }

  /** Starts a program that prints a line when it is ready, and ends with its input. */
  async #serve(program: string, args: readonly string[]): Promise<void> {
    const child = spawn(program, args);
    const ended = finished(child);
    this.#stack.defer(async () => {
      child.stdin.end();
      await ended;
    });
    const first = await Promise.race([ended, once(child.stdout, 'data')]);
    if ('stderr' in first) {
      throw new Error(`${program} ended with ${first.status}:\n${first.stderr}`);
    }
  }

  async #call(action: string, args: readonly string[], input = ''): Promise<string> {
    const child = spawn(this.script, [action, this.folder, ...args]);
    child.stdin.on('error', () => {}).end(input);
    const { status, stdout, stderr } = await finished(child);
    if (status !== 0) {
      throw new Error(`${action} ${args.join(' ')} ended with ${status}:\n${stdout}${stderr}`);
    }
    return stdout.trim();
  }
}
