import { readFileSync, writeFileSync } from 'node:fs';
import { get } from 'node:http';
import { join } from 'node:path';
import { parseDocument } from 'yaml';
import { submit } from '#fabric/client/submit.ts';
import { approveRequest } from '#fabric/client/systemChaincodes.ts';
import { connect } from '#fabric/grpc/grpcClient.ts';
import { awaitGateways } from '#localnet/awaitGateways.ts';
import { consensusLeader } from '#localnet/chaos/consensusLeader.ts';
import { NetworkConnections } from '#localnet/connections.ts';
import { createNetwork } from '#localnet/createNetwork.ts';
import { definitionRequest, deployChaincode, install, type PackagedChaincode } from '#localnet/deployChaincode.ts';
import { joinPeers } from '#localnet/joinPeers.ts';
import type { ChaincodeLayout, PeerLayout } from '#localnet/layout.ts';
import { NetworkFolder } from '#localnet/networkFolder.ts';
import type { PlannedProcess } from '#localnet/nodeProcesses.ts';
import { allOrderers } from '#localnet/orderers.ts';
import { freePorts, HOST } from '#localnet/ports.ts';
import { replaceFile } from '#localnet/replaceFile.ts';
import { nodePlans, type StartContext } from '#localnet/startNodes.ts';
import { joinOrderers } from '#localnet/upNetwork.ts';
import { waitUntil } from '#localnet/waitUntil.ts';
import { packageIdOf } from '#node/chaincode/packages/chaincodePackage.ts';
import { createPackage } from '#node/chaincode/packages/createPackage.ts';
import { completeForGo } from '../../interop/goPeerConfig.ts';
import type { GoTools } from '../../interop/goTools.ts';
import { CouchDbServer } from '../../kit/couchdb/couchDbServer.ts';
import { temporaryFolder } from '../../kit/temporaryFolder.ts';
import type { Defect } from './chaincode.ts';
import { Link } from './link.ts';
import { Processes } from './processes.ts';
import { CHAINCODE, CHANNEL, layoutText, ORGANIZATIONS, serviceOf } from './topology.ts';

const FTL_BIN = join(import.meta.dirname, '../../../bin/ftl.js');
const TIMEOUT_MS = 120_000;
const MAX_PORTS = 40;
/** The default period of Kubernetes' probes. */
const HEALTH_CHECK_MS = 10_000;

export interface NetworkOptions {
  /** Null for FTL's nodes. */
  readonly go: GoTools | null;
  /** The peers that reach the orderers through a proxy link, configured with `addressOverrides`. */
  readonly proxiedPeers: readonly string[];
  readonly couchDbPeer: string | null;
}

/** A running network, with the means to disturb it. */
export class FaultNetwork {
  readonly options: NetworkOptions;
  readonly context: StartContext;
  readonly processes: Processes;
  /** The links to the orderers, by peer. */
  readonly ordererLinks = new Map<string, Link>();
  readonly couchDbLink = new Link();
  /** The chaincode packages, by organisation. */
  readonly packages = new Map<string, PackagedChaincode>();
  readonly #defects = new Set<Defect>();
  readonly #nextPort: () => number;

  private constructor(options: NetworkOptions, context: StartContext, processes: Processes, nextPort: () => number) {
    this.options = options;
    this.context = context;
    this.processes = processes;
    this.#nextPort = nextPort;
  }

  /** Starts the network, which runs until the stack is disposed. */
  static async start(options: NetworkOptions, stack: AsyncDisposableStack): Promise<FaultNetwork> {
    const couchDb = options.couchDbPeer === null ? null : stack.use(await CouchDbServer.start());
    const { path } = stack.use(temporaryFolder());
    const folder = new NetworkFolder(join(path, 'network'));
    const ports = await freePorts(MAX_PORTS);
    const nextPort = (): number => ports.pop() as number;
    const layout = await createNetwork(folder.path, layoutText(nextPort));
    const processes = stack.use(new Processes(path));
    const context: StartContext = {
      folder,
      layout,
      commands: { program: process.execPath, args: [FTL_BIN] },
      connections: stack.adopt(new NetworkConnections({ folder, layout }, { connect }), (one) => one.close()),
      signal: new AbortController().signal,
      onProgress: console.log,
      exitsWithParent: false,
      started: [],
    };
    const network = new FaultNetwork(options, context, processes, nextPort);
    stack.use(network.couchDbLink);
    for (const host of options.proxiedPeers) {
      await network.#overrideOrderers(host, stack.use(new Link()));
    }
    await network.#startNodes(couchDb);
    await network.#deploy();
    stack.use(setInterval(() => network.#askHealth(), HEALTH_CHECK_MS));
    return network;
  }

  leader(): Promise<string> {
    return this.#retry('the leader', () => consensusLeader(this.context.layout, CHANNEL));
  }

  /** The file that FTL would read. */
  logOf(host: string): string {
    return this.context.folder.node(host)[this.options.go === null ? 'records' : 'log'];
  }

  async withDefect(defect: Defect, action: () => Promise<void>): Promise<void> {
    replaceFile(this.#defectsFile, JSON.stringify([...this.#defects.add(defect)]));
    await action();
    this.#defects.delete(defect);
    replaceFile(this.#defectsFile, JSON.stringify([...this.#defects]));
  }

  get #defectsFile(): string {
    return join(this.context.folder.path, 'defects.json');
  }

  /** Probes each peer as an orchestrator does. The responses are unused, but Go logs failures to accept connections only on this port. */
  #askHealth(): void {
    for (const { operationsPort } of this.context.layout.organizations.flatMap(({ peers }) => peers)) {
      const options = { agent: false, signal: AbortSignal.timeout(HEALTH_CHECK_MS) };
      get(`http://${HOST}:${operationsPort}/healthz`, options, (answer) => answer.resume()).on('error', () => {});
    }
  }

  #retry<T>(what: string, ask: () => Promise<T>): Promise<T> {
    return waitUntil(ask, { what, timeoutMs: TIMEOUT_MS, signal: this.context.signal });
  }

  async #overrideOrderers(host: string, link: Link): Promise<void> {
    const { folder, layout } = this.context;
    const overrides = allOrderers(layout).map(async ({ organization, orderer }) => ({
      from: `${HOST}:${orderer.port}`,
      to: await link.forward(this.#nextPort(), orderer.port),
      caCertsFile: folder.organization(organization).tlsCaCertificate,
    }));
    const file = join(folder.node(host).folder, 'core.yaml');
    const config = parseDocument(readFileSync(file, 'utf8'));
    config.setIn(['peer', 'deliveryclient', 'addressOverrides'], await Promise.all(overrides));
    writeFileSync(file, String(config));
    this.ordererLinks.set(host, link);
  }

  async #startNodes(couchDb: CouchDbServer | null): Promise<void> {
    const { go, couchDbPeer } = this.options;
    const { folder, connections } = this.context;
    const database = couchDb && {
      ...couchDb.environment(null),
      CORE_LEDGER_STATE_COUCHDBCONFIG_COUCHDBADDRESS: await this.couchDbLink.forward(
        this.#nextPort(),
        Number(couchDb.address.split(':')[1]),
      ),
    };
    const plans = nodePlans(this.context, new Map());
    for (const { process: own } of plans) {
      const plan = go === null ? own : goProcess(own, go);
      this.processes.add({ ...plan, environment: { ...plan.environment, ...(plan.name === couchDbPeer && database) } });
    }
    await this.processes.startAll();
    await Promise.all(plans.map(({ process, ready }) => this.#retry(process.name, ready)));
    const genesis = readFileSync(folder.genesisBlock(CHANNEL));
    await joinOrderers(CHANNEL, genesis, this.context);
    await this.leader();
    await Promise.all(
      ORGANIZATIONS.map((name) => joinPeers(connections.organization(name), CHANNEL, genesis, connections)),
    );
  }

  async #deploy(): Promise<void> {
    const { folder, layout, signal } = this.context;
    const chaincode = layout.chaincodes[0] as ChaincodeLayout;
    // These connections are closed afterwards, so that only the clients have streams to the nodes.
    const connections = new NetworkConnections({ folder, layout }, { connect });
    await using stack = new AsyncDisposableStack();
    stack.defer(() => connections.close());
    writeFileSync(this.#defectsFile, '[]');
    const approvals = ORGANIZATIONS.map(async (name) => {
      const organization = connections.organization(name);
      const peer = organization.peers[0] as PeerLayout;
      const packaged = await this.#serveChaincode(name);
      this.packages.set(name, packaged);
      await Promise.all(organization.peers.map((one) => install(organization, one, packaged, connections)));
      const modules = {
        signer: connections.signer(organization, 'Admin'),
        orderer: connections.broadcaster,
        commits: connections.watcher(organization, peer, CHANNEL),
        endorsers: [connections.peer(organization, peer)],
      };
      const request = approveRequest(definitionRequest(CHANNEL, chaincode, []), packaged.packageId);
      await submit(request, modules, AbortSignal.timeout(TIMEOUT_MS));
      return packaged;
    });
    // This keeps the approvals, so each organisation runs its own package.
    await deployChaincode(chaincode, (await Promise.all(approvals))[0] as PackagedChaincode, connections, signal);
    await awaitGateways(layout, connections, signal);
  }

  async #serveChaincode(organization: string): Promise<PackagedChaincode> {
    const port = this.#nextPort();
    const [label, address] = [`${CHAINCODE}_1.0`, `${HOST}:${port}`];
    const bytes = await createPackage({ label, type: 'ccaas', connection: { address, dial_timeout: '10s' } });
    const packageId = packageIdOf(label, bytes);
    this.processes.add({
      ...this.context.folder.chaincode(organization),
      kind: 'chaincode',
      name: serviceOf(organization),
      program: process.execPath,
      args: [join(import.meta.dirname, 'chaincode.ts'), organization, address, packageId, this.#defectsFile],
      environment: { CORE_CHAINCODE_LOGGING_LEVEL: 'warning' },
      ports: [port],
    });
    await this.processes.start(serviceOf(organization));
    return { packageId, bytes };
  }
}

function goProcess(plan: PlannedProcess, go: GoTools): PlannedProcess {
  const environment = { FABRIC_CFG_PATH: plan.folder, FABRIC_LOGGING_SPEC: 'info', TZ: 'UTC' };
  if (plan.kind === 'orderer') {
    return { ...plan, program: go.path('orderer'), args: ['start'], environment };
  }
  completeForGo(plan.folder);
  return {
    ...plan,
    program: go.path('peer'),
    args: ['node', 'start'],
    environment: { ...environment, CORE_PEER_DELIVERYCLIENT_BLOCKGOSSIPENABLED: 'false' },
  };
}
