import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { endorse } from '#fabric/client/endorse.ts';
import { createProposal, type ProposalRequest, signProposal } from '#fabric/client/proposal.ts';
import { assembleTransaction } from '#fabric/client/transaction.ts';
import { connect } from '#fabric/grpc/grpcClient.ts';
import { NetworkConnections } from '#localnet/connections.ts';
import type { PeerLayout } from '#localnet/layout.ts';
import { accepts } from '#localnet/ports.ts';
import { createPackage } from '#node/chaincode/packages/createPackage.ts';
import { freePort } from '../chaincode/freePort.ts';
import { deploy, joinOrderer, joinPeers } from './channel.ts';
import type { Environment, GoTools } from './goTools.ts';
import { CHANNEL, type InteropOptions, ordererHosts } from './interopLayout.ts';
import { InteropNetwork } from './interopNetwork.ts';
import { until } from './until.ts';

const LIMIT_MS = 120_000;
const hostOf = (organization: string): string => `peer0.${organization.toLowerCase()}.example.com`;

/** A program that serves chaincode at `CHAINCODE_SERVER_ADDRESS`, as the libraries of all languages can. */
export interface Service {
  readonly command: readonly [string, ...string[]];
  readonly folder: string;
  readonly environment?: Environment;
}

export const OWN_CHAINCODE: Service = {
  command: [process.execPath, 'index.js'],
  folder: fileURLToPath(new URL('../kit/replay/chaincode', import.meta.url)),
};

/** Runs the service until the stack is disposed. */
export async function serve(service: Service, port: number, id: string, stack: AsyncDisposableStack): Promise<void> {
  const [program, ...args] = service.command;
  const own = { CHAINCODE_SERVER_ADDRESS: `127.0.0.1:${port}`, CORE_CHAINCODE_ID_NAME: id };
  const env = { PATH: process.env['PATH'], ...own, ...service.environment };
  const child = spawn(program, args, { cwd: service.folder, env, stdio: 'ignore' });
  const ended = once(child, 'exit');
  stack.defer(async () => {
    child.kill('SIGKILL');
    await ended;
  });
  await until(`${id} listens`, async () => {
    if (child.exitCode !== null) {
      throw new Error(`${service.command.join(' ')} ended with ${child.exitCode}`, { cause: 'final' });
    }
    await accepts(port);
    return true;
  });
}

export interface CallOptions extends Pick<ProposalRequest, 'transient' | 'isInit'> {
  /** The endorsing organisations. The default is all organisations. */
  readonly endorsers?: readonly string[];
  /** The client's organisation. Default: the first. */
  readonly client?: string;
}

export interface Endorsed {
  readonly txId: string;
  readonly chaincode: string;
  readonly args: readonly string[];
  readonly result: string;
  readonly envelope: Uint8Array;
}

export interface Committed extends Omit<Endorsed, 'envelope'> {
  readonly block: number;
  readonly code: string;
}

/** Go's orderer and one Go peer for each organisation, which write a ledger to replay. */
export class ReplayNetwork implements AsyncDisposable {
  /** The transactions, in the order of their commits. */
  readonly committed: Committed[] = [];
  readonly #stack = new AsyncDisposableStack();
  readonly #network: InteropNetwork;
  readonly #connections: NetworkConnections;
  readonly #organizations: readonly string[];

  private constructor(network: InteropNetwork, organizations: readonly string[]) {
    this.#network = this.#stack.use(network);
    this.#connections = this.#stack.adopt(new NetworkConnections(network, { connect }), (one) => one.close());
    this.#organizations = organizations;
  }

  static async start(
    tools: GoTools,
    organizations: readonly string[],
    options: Pick<InteropOptions, 'batch' | 'peers'> = {},
  ): Promise<ReplayNetwork> {
    const hosts = organizations.map(hostOf);
    await using stack = new AsyncDisposableStack();
    const network = await InteropNetwork.start(tools, {
      material: 'go',
      organizations: Object.fromEntries(organizations.map((name) => [name, 1])),
      nodes: Object.fromEntries([...ordererHosts(1), ...hosts].map((host) => [host, 'go'])),
      batch: { timeout: '50ms', maxMessageCount: 10 },
      ...options,
    });
    const started = stack.use(new ReplayNetwork(network, organizations));
    await joinOrderer(network);
    await joinPeers(network, ...hosts);
    stack.move();
    return started;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#stack.disposeAsync();
  }

  /** Deploys a chaincode whose policy needs one endorsement. @param collections a `--collections-config` */
  async deploy(
    name: string,
    service: Service,
    { initRequired = false, collections }: { readonly initRequired?: boolean; readonly collections?: unknown } = {},
  ): Promise<void> {
    const network = this.#network;
    const hosts = this.#organizations.map(hostOf);
    const port = await freePort();
    const packageFile = network.file(`${name}.tgz`);
    const connection = { address: `127.0.0.1:${port}`, dial_timeout: '30s' };
    writeFileSync(packageFile, await createPackage({ label: name, type: 'ccaas', connection }));
    const peer = network.peerOf(hosts[0] as string);
    const packageId = await peer.run('lifecycle', 'chaincode', 'calculatepackageid', packageFile);
    await serve(service, port, packageId, this.#stack);
    const policy = `OR(${this.#organizations.map((one) => `'${one}MSP.member'`).join()})`;
    const definition = ['--sequence', '1', '--signature-policy', policy, ...(initRequired ? ['--init-required'] : [])];
    if (collections !== undefined) {
      writeFileSync(network.file(`${name}.json`), JSON.stringify(collections));
      definition.push('--collections-config', network.file(`${name}.json`));
    }
    await deploy(network, { name, packageFile, packageId, hosts, definition });
  }

  async endorse(chaincode: string, args: readonly string[], options: CallOptions = {}): Promise<Endorsed> {
    const { endorsers = this.#organizations, client = this.#organizations[0], ...request } = options;
    const signer = this.#connections.signer(this.#connections.organization(client as string), 'User1');
    const proposal = createProposal({ channelId: CHANNEL, chaincode, args, ...request }, signer);
    const peers = endorsers.map((name) => this.#connections.peer(...this.#peerOf(name)));
    const endorsed = await endorse(peers, await signProposal(proposal, signer));
    const envelope = await assembleTransaction(proposal, endorsed, signer);
    const result = Buffer.from(endorsed.response.payload).toString();
    return { txId: proposal.txId, chaincode, args, result, envelope };
  }

  /** Submits a transaction, and waits until all peers have committed it. @throws Error if the validation code is not `expected` */
  async commit({ envelope, ...call }: Endorsed, expected = 'VALID'): Promise<Committed> {
    const signal = AbortSignal.timeout(LIMIT_MS);
    const watchers = this.#organizations.map((name) => this.#connections.watcher(...this.#peerOf(name), CHANNEL));
    await Promise.all(watchers.map((one) => one.ready(signal)));
    const [, status] = await Promise.all([
      this.#connections.broadcaster.send(envelope, signal),
      ...watchers.map((one) => one.commitStatus(call.txId, signal)),
    ]);
    if (status?.codeName !== expected) {
      throw new Error(`${call.chaincode} ${call.args.join(' ')} is ${status?.codeName}, expected ${expected}`);
    }
    const committed = { ...call, block: status.block, code: expected };
    this.committed.push(committed);
    return committed;
  }

  async submit(chaincode: string, args: readonly string[], options: CallOptions = {}): Promise<Committed> {
    return this.commit(await this.endorse(chaincode, args, options));
  }

  /** Commits `between` after `late` was endorsed, which makes `late` invalid with this code. */
  async conflict(chaincode: string, late: readonly string[], between: readonly string[], code: string): Promise<void> {
    const endorsed = await this.endorse(chaincode, late);
    await this.submit(chaincode, between);
    await this.commit(endorsed, code);
  }

  /** Copies the first peer's block files. */
  copyLedger(target: string): void {
    const { data } = this.#network.folder.node(hostOf(this.#organizations[0] as string));
    cpSync(join(data, 'ledgersData/chains/chains', CHANNEL), target, { recursive: true });
  }

  #peerOf(name: string) {
    const organization = this.#connections.organization(name);
    return [organization, organization.peers[0] as PeerLayout] as const;
  }
}
