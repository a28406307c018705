import { type ChildProcess, spawn } from 'node:child_process';
import { chmodSync, closeSync, mkdirSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { createNetwork } from '#localnet/createNetwork.ts';
import type { Layout, OrdererLayout, OrganizationLayout, PeerLayout } from '#localnet/layout.ts';
import type { MemberPaths } from '#localnet/material/materialPaths.ts';
import { NetworkFolder } from '#localnet/networkFolder.ts';
import { accepts } from '#localnet/ports.ts';
import { remakeGenesis, remakeWithGo, writeConfigtx } from './goMaterial.ts';
import { completeForGo } from './goPeerConfig.ts';
import { type CommandResult, type Environment, goEnvironment, type GoTools } from './goTools.ts';
import { type InteropOptions, layoutText, type Maker } from './interopLayout.ts';
import { PeerCommand } from './peerCommand.ts';
import { until } from './until.ts';

const BIN = fileURLToPath(new URL('../../bin/ftl.js', import.meta.url));
const HOST = '127.0.0.1';
const STOP_MS = 10_000;

/** A network of FTL and Go nodes, each in its own process. It lives in a temporary folder, and is driven by Go's commands. */
export class InteropNetwork implements AsyncDisposable {
  readonly tools: GoTools;
  readonly folder: NetworkFolder;
  readonly layout: Layout;
  readonly #makers: Readonly<Record<string, Maker>>;
  readonly #replaced = new Map<string, Maker>();
  readonly mutualTls: boolean;
  readonly #peers: (host: string) => Environment;
  readonly #orderers: (host: string) => Environment;
  readonly #processes = new Map<string, ChildProcess>();

  private constructor(tools: GoTools, folder: NetworkFolder, layout: Layout, options: InteropOptions) {
    this.tools = tools;
    this.folder = folder;
    this.layout = layout;
    this.#makers = options.nodes ?? {};
    this.mutualTls = options.mutualTls ?? false;
    this.#peers = options.peers ?? (() => ({}));
    this.#orderers = options.ordererSettings ?? (() => ({}));
  }

  /** Creates the network and starts its nodes. No node joins a channel yet. */
  static async start(tools: GoTools, options: InteropOptions): Promise<InteropNetwork> {
    for (let tries = 1; ; tries++) {
      try {
        return await InteropNetwork.#startOnce(tools, options);
      } catch (error) {
        // Retry, because another program may have taken a port between choosing it and listening on it.
        if (tries === 3 || !(error instanceof Error) || !/address already in use/.test(error.message)) {
          throw error;
        }
      }
    }
  }

  static async #startOnce(tools: GoTools, options: InteropOptions): Promise<InteropNetwork> {
    const temporary = mkdtempSync(join(tmpdir(), 'ftl-interop-'));
    // If peers run as root, their chaincode runs as another user, who must be able to enter this folder.
    chmodSync(temporary, 0o755);
    const folder = new NetworkFolder(join(temporary, 'network'));
    const layout = await createNetwork(folder.path, layoutText(options));
    const network = new InteropNetwork(tools, folder, layout, options);
    try {
      if (options.material === 'go') {
        await remakeWithGo(tools, folder, layout, options);
      } else {
        await options.identities?.(folder, layout);
        writeConfigtx(folder, layout, options);
        if (options.bft === true || options.raft !== undefined || options.identities !== undefined) {
          await remakeGenesis(tools, folder, layout);
        }
      }
      // Wait for all starts, even after a failure, so that no node starts after the others have been stopped.
      const used = network.hosts.filter((host) => options.unused?.includes(host) !== true);
      const starts = await Promise.allSettled(used.map((host) => network.startNode(host)));
      const failed = starts.find((start) => start.status === 'rejected');
      if (failed !== undefined) {
        throw failed.reason;
      }
    } catch (error) {
      await network[Symbol.asyncDispose]();
      throw error;
    }
    return network;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([...this.#processes.keys()].map((host) => this.stopNode(host)));
    rmSync(dirname(this.folder.path), { recursive: true, force: true });
  }

  get hosts(): readonly string[] {
    return this.layout.organizations.flatMap(({ peers, orderers }) => [...orderers, ...peers].map(({ host }) => host));
  }

  makerOf(host: string): Maker {
    return this.#replaced.get(host) ?? this.#makers[host] ?? 'ours';
  }

  /** Stops a node if it runs, and starts the given implementation with the same configuration and folders. */
  async replaceNode(host: string, maker: Maker, signal: NodeJS.Signals = 'SIGTERM'): Promise<void> {
    await this.stopNode(host, signal);
    this.#replaced.set(host, maker);
    await this.startNode(host);
  }

  /** Starts a node; resolves when it answers. */
  async startNode(host: string): Promise<void> {
    const paths = this.folder.node(host);
    const orderer = this.ordering.orderers.find((one) => one.host === host);
    const maker = this.makerOf(host);
    mkdirSync(dirname(paths.log), { recursive: true });
    if (maker === 'go' && orderer === undefined) {
      completeForGo(paths.folder);
    }
    const args = orderer === undefined ? ['peer', 'node', 'start'] : ['orderer', 'start'];
    const [program, given] =
      maker === 'ours'
        ? [process.execPath, [BIN, ...args]]
        : [this.tools.path(orderer === undefined ? 'peer' : 'orderer'), args.slice(1)];
    const log = openSync(paths.log, 'a');
    const child = spawn(program, given, {
      cwd: paths.folder,
      env: goEnvironment({
        FABRIC_CFG_PATH: paths.folder,
        FABRIC_LOGGING_SPEC: 'info',
        ...this.#tlsEnvironment(host),
        ...(orderer === undefined ? this.#peers(host) : this.#orderers(host)),
        ...(maker === 'ours'
          ? { [`${orderer === undefined ? 'CORE' : 'ORDERER'}_FTL_TRACING_FILE`]: paths.records }
          : {}),
      }),
      stdio: ['ignore', log, log],
    });
    closeSync(log);
    this.#processes.set(host, child);
    await until(`${host} answers`, async () => {
      if (child.exitCode !== null) {
        throw new Error(`${host} ended with ${child.exitCode}: ${this.log(host).slice(-4000)}`, { cause: 'final' });
      }
      // Probing the port is far cheaper than running a Go command, which would take CPU time from the starting nodes.
      await accepts(orderer?.adminPort ?? this.#peer(host)[1].port);
      const { status } = await (orderer === undefined
        ? this.peerOf(host).attempt(['channel', 'list'])
        : this.osnadmin(['list'], orderer));
      return status === 0;
    });
  }

  /** Ends a node as an operator does, or with SIGKILL as a crash does. */
  async stopNode(host: string, signal: NodeJS.Signals = 'SIGTERM'): Promise<void> {
    const child = this.#processes.get(host);
    if (child !== undefined && child.exitCode === null && child.signalCode === null) {
      const { promise, resolve } = Promise.withResolvers<void>();
      child.once('exit', () => resolve());
      child.kill(signal);
      const timer = setTimeout(() => child.kill('SIGKILL'), STOP_MS);
      await promise;
      clearTimeout(timer);
    }
    this.#processes.delete(host);
  }

  /** Freezes a node's process, with all its connections open, until it is resumed. */
  pauseNode(host: string): void {
    this.#processes.get(host)?.kill('SIGSTOP');
  }

  resumeNode(host: string): void {
    this.#processes.get(host)?.kill('SIGCONT');
  }

  pidOf(host: string): number | null {
    return this.#processes.get(host)?.pid ?? null;
  }

  /** Returns a node's output. */
  log(host: string): string {
    return readFileSync(this.folder.node(host).log, 'utf8');
  }

  file(name: string): string {
    return join(this.folder.path, name);
  }

  organization(name: string): OrganizationLayout {
    const found = this.layout.organizations.find((one) => one.name === name);
    if (found === undefined) {
      throw new Error(`there is no ${name}`);
    }
    return found;
  }

  get ordering(): OrganizationLayout {
    return this.organization('Orderer');
  }

  get orderer(): OrdererLayout {
    return this.ordering.orderers[0] as OrdererLayout;
  }

  /** The flags for commands that contact the orderer. */
  get ordererFlags(): readonly string[] {
    return this.flagsOf(this.orderer);
  }

  flagsOf(orderer: OrdererLayout): readonly string[] {
    const { tlsCaCertificate } = this.folder.organization(this.ordering);
    const server = ['-o', `${HOST}:${orderer.port}`, '--tls', '--cafile', tlsCaCertificate];
    if (!this.mutualTls) {
      return server;
    }
    const { certificate, key } = this.folder.organization(this.organization('Org1')).user('Admin').tls;
    return [...server, '--clientauth', '--certfile', certificate, '--keyfile', key];
  }

  /** The flags for commands that contact several peers. */
  peerFlags(...hosts: readonly string[]): readonly string[] {
    return hosts.flatMap((host) => {
      const [organization, peer] = this.#peer(host);
      const { tlsCaCertificate } = this.folder.organization(organization);
      return ['--peerAddresses', `${HOST}:${peer.port}`, '--tlsRootCertFiles', tlsCaCertificate];
    });
  }

  /** The flags for `peer snapshot`, which names them differently. */
  peerFlag(host: string): readonly string[] {
    const [organization, peer] = this.#peer(host);
    const { tlsCaCertificate } = this.folder.organization(organization);
    return ['--peerAddress', `${HOST}:${peer.port}`, '--tlsRootCertFile', tlsCaCertificate];
  }

  /** `osnadmin channel …` as the ordering service's administrator. */
  async osnadmin(
    args: readonly string[],
    orderer = this.orderer,
  ): Promise<CommandResult & { readonly answer: unknown }> {
    const paths = this.folder.organization(this.ordering);
    const { certificate, key } = paths.user('Admin').tls;
    const tls = ['--ca-file', paths.tlsCaCertificate, '--client-cert', certificate, '--client-key', key];
    const address = ['-o', `${HOST}:${orderer.adminPort}`];
    const result = await this.tools.attempt('osnadmin', ['channel', ...args, ...address, ...tls]);
    const json = result.stdout.indexOf('{');
    return { ...result, answer: json === -1 ? null : JSON.parse(result.stdout.slice(json)) };
  }

  /** Returns the `peer` command for a peer, acting as a user of its organisation. */
  peerOf(host: string, user = 'Admin'): PeerCommand {
    const [organization] = this.#peer(host);
    return new PeerCommand(this.tools, {
      FABRIC_CFG_PATH: this.folder.node(host).folder,
      CORE_PEER_MSPCONFIGPATH: this.folder.organization(organization).user(user).msp,
      ...(this.mutualTls ? clientTls(this.folder.organization(organization).user(user)) : {}),
    });
  }

  #tlsEnvironment(host: string): Environment {
    if (!this.mutualTls) {
      return {};
    }
    const roots = this.layout.organizations.map((one) => this.folder.organization(one).tlsCaCertificate);
    if (host === this.orderer.host) {
      return {
        ORDERER_GENERAL_TLS_CLIENTAUTHREQUIRED: 'true',
        ORDERER_GENERAL_TLS_CLIENTROOTCAS: `[${roots.join(',')}]`,
      };
    }
    const [organization] = this.#peer(host);
    return {
      ...clientTls(this.folder.organization(organization).node(host)),
      CORE_PEER_TLS_CLIENTROOTCAS_FILES: roots.join(' '),
    };
  }

  /** Returns the `peer` command acting as an administrator of the ordering service, which has no peer. */
  get ordererAdmin(): PeerCommand {
    const [first] = this.layout.organizations.flatMap(({ peers }) => peers) as [PeerLayout];
    return new PeerCommand(this.tools, {
      FABRIC_CFG_PATH: this.folder.node(first.host).folder,
      CORE_PEER_LOCALMSPID: this.ordering.mspId,
      CORE_PEER_MSPCONFIGPATH: this.folder.organization(this.ordering).user('Admin').msp,
    });
  }

  #peer(host: string): [OrganizationLayout, PeerLayout] {
    for (const organization of this.layout.organizations) {
      const peer = organization.peers.find((one) => one.host === host);
      if (peer !== undefined) {
        return [organization, peer];
      }
    }
    throw new Error(`there is no ${host}`);
  }
}

function clientTls({ tls }: MemberPaths): Environment {
  return {
    CORE_PEER_TLS_CLIENTAUTHREQUIRED: 'true',
    CORE_PEER_TLS_CLIENTCERT_FILE: tls.certificate,
    CORE_PEER_TLS_CLIENTKEY_FILE: tls.key,
  };
}
