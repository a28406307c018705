import { readFileSync, statfsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { parseDocument } from 'yaml';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { type Config, decodeConfig, encodeConfig } from '#fabric/channel/configGroup.ts';
import { decodeToJson, encodeFromJson } from '#fabric/channel/json/protolator.ts';
import { committedChaincodes } from '#fabric/client/systemChaincodes.ts';
import type { Issued } from '#fabric/crypto/issueCertificates.ts';
import type { NetworkConnections } from '#localnet/connections.ts';
import { lastConfigBlock, updateOrdering } from '#localnet/growth/updateOrdering.ts';
import type { ChaincodeLayout } from '#localnet/layout.ts';
import { readIssued } from '#localnet/material/addMaterial.ts';
import type { MemberPaths } from '#localnet/material/materialPaths.ts';
import type { Defect } from '../chaincode.ts';
import type { Behaviour, Clients } from '../clients.ts';
import type { FaultNetwork } from '../network.ts';
import type { ScenarioContext } from '../scenarios/scenario.ts';
import { CHANNEL, organizationOf, PEERS, serviceOf } from '../topology.ts';
import { DISK_SIZE, run } from './hosts.ts';

const DRAIN_MS = 2500;
/** A restarted peer needs this long to learn of the other endorsers. */
const WARM_UP_MS = 6000;
/** Go reads the hosts file again after 5 s. */
const NAME_CACHE_MS = 5500;

type Tree = Record<string, unknown>;

/** The changes that an operator can make to the production network. Disposal undoes them in reverse order. */
export class Operator implements AsyncDisposable {
  readonly network: FaultNetwork;
  readonly note: ScenarioContext['note'];
  readonly #clients: Clients;
  readonly #undo = new AsyncDisposableStack();

  constructor(context: ScenarioContext) {
    this.network = context.network;
    this.#clients = context.clients;
    this.note = context.note;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#undo.disposeAsync();
  }

  onUndo(action: () => unknown): void {
    this.#undo.defer(async () => void (await action()));
  }

  /** Repeats an action, with a pause before each run, until the changes are undone. */
  every(pauseMs: number, action: () => Promise<unknown>): void {
    const stopped = new AbortController();
    const loop = async (): Promise<void> => {
      while (await delay(pauseMs, true, { signal: stopped.signal }).catch(() => false)) {
        await action().catch((error: unknown) => this.note(`a repeated action failed: ${String(error)}`));
      }
    };
    const ended = loop();
    this.onUndo(() => {
      stopped.abort();
      return ended;
    });
  }

  /** @param path of an element in configtxlator's JSON, below `channel_group` */
  async readConfig(path: string, channel = CHANNEL): Promise<unknown> {
    const { config } = ChannelBundle.fromBlock(await lastConfigBlock(channel, this.network.context));
    const json = decodeToJson('common.Config', encodeConfig(config));
    return path.split('.').reduce<unknown>((tree, key) => (tree as Tree)[key], json['channel_group']);
  }

  /** @param changes new values by their path in configtxlator's JSON, below `channel_group`. Undefined removes an element. */
  async configure(changes: Tree, channel = CHANNEL): Promise<void> {
    const previous = await this.#update(changes, channel);
    this.onUndo(() => this.#update(previous, channel));
  }

  async redefine(name: string, change: Partial<ChaincodeLayout>): Promise<void> {
    const define = (fields: Partial<ChaincodeLayout>): Promise<void> =>
      this.network.administer(async (connections) => {
        const current = await definitionOf(name, connections);
        await this.network.define({ ...current, ...fields, sequence: current.sequence + 1 }, connections);
      });
    await define(change);
    this.onUndo(() => define({}));
  }

  /** Approves the next definition for one organisation, and does not commit it. */
  approveNext(organization: string, name: string, change: Partial<ChaincodeLayout>): Promise<void> {
    const { network } = this;
    return network.administer(async (connections) => {
      const current = await definitionOf(name, connections);
      const packageId = network.packageIds.get(serviceOf(organization, name))!;
      await network.approve(
        organization,
        { ...current, ...change, sequence: current.sequence + 1 },
        packageId,
        connections,
      );
    });
  }

  /** Approves a package with another `connection.json` for the current definition. */
  async repackage(organization: string, name: string, connection: Tree & { address: string }): Promise<void> {
    const { network } = this;
    const approve = (packageId: string): Promise<void> =>
      network.administer(async (one) => network.approve(organization, await definitionOf(name, one), packageId, one));
    const packaged = await network.administer((one) => network.install(organization, `${name}_1.1`, connection, one));
    await approve(packaged.packageId);
    this.onUndo(() => approve(network.packageIds.get(serviceOf(organization, name))!));
  }

  /** Ends a process without draining its gateway, and starts it again when the changes are undone. */
  async end(name: string, how: 'stop' | 'kill'): Promise<void> {
    this.onUndo(() => this.network.processes.start(name));
    await this.network.processes[how](name);
    this.note(`${name} has ended after ${how === 'kill' ? 'SIGKILL' : 'SIGTERM'}`);
  }

  /** Makes a change while the processes are stopped, and stops them again to undo it. */
  async restart(names: readonly string[], change: (name: string) => unknown): Promise<void> {
    let resume = await this.#stop(names);
    this.onUndo(() => resume());
    for (const name of names) {
      await change(name);
    }
    await resume();
    this.onUndo(async () => (resume = await this.#stop(names)));
  }

  /** @param settings values by their path in `core.yaml` or `orderer.yaml` */
  restartWith(hosts: readonly string[], settings: Tree): Promise<void> {
    return this.restart(hosts, (host) => {
      const file = join(
        this.network.context.folder.node(host).folder,
        PEERS.includes(host) ? 'core.yaml' : 'orderer.yaml',
      );
      const document = parseDocument(readFileSync(file, 'utf8'));
      Object.entries(settings).forEach(([path, value]) => document.setIn(path.split('.'), value));
      this.replaceFile(file, String(document));
    });
  }

  restartWithVariables(name: string, variables: Readonly<Record<string, string>>): Promise<void> {
    const { processes } = this.network;
    const plan = processes.plan(name);
    return this.restart([name], () => {
      processes.add({ ...plan, environment: { ...plan.environment, ...variables } });
      this.onUndo(() => processes.add(plan));
    });
  }

  /** Restarts nodes with a new key and certificate from their organisation's CA or TLS CA. */
  reissue(
    hosts: readonly string[],
    which: 'ca' | 'tlsCa',
    issue: (authority: Issued, host: string) => Issued,
  ): Promise<void> {
    return this.restart(hosts, (host) => {
      const { msp, tls } = this.materialOf(host);
      const { certificatePem, keyPem } = issue(this.authorityOf(host, which), host);
      this.replaceFile(which === 'ca' ? join(msp, 'signcerts', `${host}-cert.pem`) : tls.certificate, certificatePem);
      this.replaceFile(which === 'ca' ? join(msp, 'keystore', 'priv_sk') : tls.key, keyPem);
    });
  }

  /** Restarts a drained node with a new enrolment, which it keeps when the other changes are undone. */
  async renewEnrolment(host: string, { certificatePem, keyPem }: Issued): Promise<void> {
    const resume = await this.#stop([host]);
    const { msp } = this.materialOf(host);
    writeFileSync(join(msp, 'signcerts', `${host}-cert.pem`), certificatePem);
    writeFileSync(join(msp, 'keystore', 'priv_sk'), keyPem);
    await resume();
  }

  /** The clients of these gateways make no calls during the action. */
  drained(gateways: readonly string[], action: () => Promise<void>): Promise<void> {
    return this.#clients.withBehaviour(gateways, { isDrained: true }, action);
  }

  materialOf(host: string): MemberPaths {
    const { folder, connections } = this.network.context;
    return folder.organization(connections.organization(organizationOf(host))).node(host);
  }

  authorityOf(host: string, which: 'ca' | 'tlsCa'): Issued {
    const { folder, connections } = this.network.context;
    const organization = connections.organization(organizationOf(host));
    return readIssued(folder.organization(organization), which, organization.domain);
  }

  dataOf(host: string, path = ''): string {
    return join(this.network.context.folder.node(host).data, path);
  }

  portOf(name: string): number {
    return this.network.processes.plan(name).ports[0]!;
  }

  replaceFile(file: string, content: string | Uint8Array): void {
    const previous = readFileSync(file);
    writeFileSync(file, content);
    this.onUndo(() => writeFileSync(file, previous));
  }

  async fillDisk(host: string): Promise<void> {
    const disk = this.dataOf(host);
    const { blocks, bfree, bsize } = statfsSync(disk);
    // The margin lets the node write until the new size takes effect.
    await run(`mount -o remount,size=${(blocks - bfree + 16) * bsize}`, disk);
    this.onUndo(() => run(`mount -o remount,size=${DISK_SIZE}`, disk));
  }

  /** @param rule a chain and a rule of iptables */
  async filter(host: string, rule: string): Promise<void> {
    await this.network.hosts.run(host, `iptables -A ${rule}`);
    this.onUndo(() => this.network.hosts.run(host, `iptables -D ${rule}`));
  }

  /** Cuts all links between two groups of nodes. */
  async partition(left: readonly string[], right: readonly string[]): Promise<void> {
    for (const host of [...left, ...right]) {
      const sources = (left.includes(host) ? right : left).map((one) => this.network.hosts.addressOf(one));
      await this.filter(host, `INPUT -p tcp -s ${sources.join()} -j DROP`);
    }
  }

  /** Resets a node's connections to these processes, so that it has to dial them again. */
  async disconnect(host: string, names: readonly string[]): Promise<void> {
    for (const name of names) {
      await this.network.hosts.run(host, `ss --kill --tcp dport = :${this.portOf(name)}`);
    }
  }

  /** Changes the addresses to which names resolve on a node. With null, the node asks a name server that does not run. */
  async resolve(host: string, addresses: Readonly<Record<string, string | null>>): Promise<void> {
    this.network.hosts.writeNames(host, addresses);
    this.onUndo(() => this.network.hosts.writeNames(host));
    await delay(NAME_CACHE_MS);
    await this.disconnect(host, Object.keys(addresses));
  }

  changeClients(gateways: readonly string[], behaviour: Behaviour): void {
    this.onUndo(begin((action) => this.#clients.withBehaviour(gateways, behaviour, action)));
  }

  /** Adds an application that calls the main chaincode at this interval, without waiting for the results. */
  addCalls(intervalMs: number, gateway: string, name: string, keyOf: (count: number) => string): void {
    let count = 0;
    this.every(intervalMs, () => Promise.resolve(void this.#clients.call(gateway, name, keyOf(count++))));
  }

  changeChaincode(defect: Defect): void {
    this.onUndo(begin((action) => this.network.withDefect(defect, action)));
  }

  /** Drains the gateways first, so that the restart itself does little harm. Returns the function that starts the processes again. */
  async #stop(names: readonly string[]): Promise<() => Promise<void>> {
    const { processes } = this.network;
    const endDrain = begin((action) => this.drained(names, action));
    const hasGateway = names.some((name) => PEERS.includes(name));
    await delay(hasGateway ? DRAIN_MS : 0);
    await Promise.all(names.map((name) => processes.stop(name)));
    return async () => {
      this.note(`restart of ${names.join(', ')}`);
      await Promise.all(
        names.map((name) => processes.start(name).catch(() => this.note(`${name} exits during startup`))),
      );
      await delay(hasGateway ? WARM_UP_MS : 0);
      await endDrain();
    };
  }

  /** Returns the previous values. */
  async #update(changes: Tree, channel: string): Promise<Tree> {
    const previous: Tree = {};
    let sequence: Config['sequence'] | undefined;
    const change = (config: Config): Config | null => {
      sequence ??= config.sequence;
      if (config.sequence > sequence) {
        return null;
      }
      const json = decodeToJson('common.Config', encodeConfig(config));
      for (const [path, value] of Object.entries(changes)) {
        const keys = path.split('.');
        const last = keys.pop()!;
        const parent = keys.reduce((tree, key) => tree[key] as Tree, json['channel_group'] as Tree);
        [previous[path], parent[last]] = [parent[last], value];
      }
      return decodeConfig(encodeFromJson('common.Config', JSON.stringify(json)));
    };
    await this.network.administer((connections) =>
      updateOrdering(channel, change, { ...this.network.context, connections }),
    );
    return previous;
  }
}

/** Enters a scope, and returns the function that leaves it. */
function begin(scope: (action: () => Promise<void>) => Promise<void>): () => Promise<void> {
  const { promise, resolve } = Promise.withResolvers<void>();
  const left = scope(() => promise);
  return () => {
    resolve();
    return left;
  };
}

/** The original definition of a chaincode, with its current sequence. */
async function definitionOf(name: string, connections: NetworkConnections): Promise<ChaincodeLayout> {
  const chaincode = connections.layout.chaincodes.find((one) => one.name === name)!;
  const organization = connections.organization('Org1');
  const peer = connections.peer(organization, organization.peers[0]!);
  const committed = await committedChaincodes(peer, chaincode.channels[0]!, connections.signer(organization, 'Admin'));
  return { ...chaincode, sequence: committed.get(name)!.sequence };
}
