import { chmodSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';
import { restartNode } from '#localnet/chaos/restartNode.ts';
import { NetworkConnections } from '#localnet/connections.ts';
import { createNetwork } from '#localnet/createNetwork.ts';
import { downNetwork } from '#localnet/downNetwork.ts';
import type { Layout, PeerLayout } from '#localnet/layout.ts';
import { NetworkFolder } from '#localnet/networkFolder.ts';
import { stopProcess } from '#localnet/processes.ts';
import { upNetwork } from '#localnet/upNetwork.ts';
import { broadcast } from '#fabric/client/broadcast.ts';
import { type Endorsements, endorse } from '#fabric/client/endorse.ts';
import { createProposal, type ProposalRequest, signProposal } from '#fabric/client/proposal.ts';
import { assembleTransaction } from '#fabric/client/transaction.ts';
import { connect } from '#fabric/grpc/grpcClient.ts';
import type { RecordedQuery } from '#trace/record/richQuery.ts';
import type { TraceRecord } from '#trace/record/record.ts';
import { COUCHDB_ADMIN } from '../couchdb/testSettings.ts';
import { CHANNEL, FTL } from '../processes/liveNetwork.ts';
import { temporaryFolder } from '../temporaryFolder.ts';
import { until } from '../until.ts';

const WAIT_MS = 60_000;
const MODULES = { connect, onProgress: () => {} };

/** The organisations, keyed by the engine that answers rich queries on their only peer. */
const ORGANIZATIONS = { couchdb: 'Org1', peer: 'Org2' } as const;
export type Database = keyof typeof ORGANIZATIONS;
export const DATABASES = ['couchdb', 'peer'] as const;

export interface Answer extends Endorsements {
  readonly txId: string;
  readonly text: string;
}

/** For tests: a network of `ftl network`, with one peer on CouchDB and one on LevelDB. One endorsement is enough. */
export class QueryNetwork implements AsyncDisposable {
  readonly #temporary = temporaryFolder();
  readonly folder = new NetworkFolder(join(this.#temporary.path, 'network'));
  #connections: NetworkConnections | null = null;

  /** @param chaincodes as in a layout @param state for `ledger.state` of both peers */
  async start(couchDbAddress: string, chaincodes: readonly object[], state: Record<string, object | number> = {}) {
    const { folder } = this;
    // If the peers run as root, their chaincode runs as another user, who must be able to enter this folder.
    chmodSync(this.#temporary.path, 0o755);
    const passwordFile = join(this.#temporary.path, 'password');
    writeFileSync(passwordFile, COUCHDB_ADMIN.password);
    const couchDB = { address: couchDbAddress, username: COUCHDB_ADMIN.username, passwordFile };
    const ports = { port: 0, chaincodePort: 0, operationsPort: 0 };
    const text = stringify({
      organizations: [
        { name: 'Orderer', orderers: [{ name: 'orderer', port: 0, adminPort: 0, operationsPort: 0 }] },
        { name: 'Org1', peers: [{ ...ports, stateDatabase: 'couchdb', couchDB }] },
        { name: 'Org2', peers: [ports] },
      ],
      channels: [{ name: CHANNEL, batch: { timeout: '100ms' } }],
      chaincodes: chaincodes.map((one) => ({ policy: "OR('Org1MSP.peer','Org2MSP.peer')", ...one })),
    });
    this.#connections = new NetworkConnections({ folder, layout: await createNetwork(folder.path, text) }, { connect });
    for (const database of DATABASES) {
      const file = join(this.paths(database).folder, 'core.yaml');
      const core = parse(readFileSync(file, 'utf8')) as { ledger?: { state: Record<string, unknown> } };
      const own = (core.ledger ??= { state: {} }).state;
      for (const [key, value] of Object.entries(state)) {
        own[key] = typeof value === 'object' ? Object.assign(own[key] ?? {}, value) : value;
      }
      writeFileSync(file, stringify(core));
    }
    await upNetwork({ folder, commands: FTL }, MODULES, AbortSignal.timeout(10 * WAIT_MS));
  }

  get connections(): NetworkConnections {
    return this.#connections as NetworkConnections;
  }

  member(database: Database) {
    const organization = this.connections.organization(ORGANIZATIONS[database]);
    const peer = organization.peers[0] as PeerLayout;
    return { organization, peer, client: this.connections.peer(organization, peer) };
  }

  paths(database: Database) {
    return this.folder.node(this.member(database).peer.host);
  }

  /** Evaluates a query as a user of the peer's organisation. @throws ClientError with the chaincode's message */
  async evaluate(database: Database, chaincode: string, ...args: string[]): Promise<Answer> {
    return (await this.#endorse(database, { channelId: CHANNEL, chaincode, args })).answer;
  }

  /** Submits a transaction, and resolves when both peers have committed it as valid. */
  async submit(database: Database, request: Omit<ProposalRequest, 'channelId'>): Promise<void> {
    const { proposal, signer, answer } = await this.#endorse(database, { channelId: CHANNEL, ...request });
    const signal = AbortSignal.timeout(WAIT_MS);
    const watchers = DATABASES.map((one) => this.member(one)).map(({ organization, peer }) =>
      this.connections.watcher(organization, peer, CHANNEL),
    );
    await Promise.all(watchers.map((one) => one.ready(signal)));
    const ordering = this.connections.organization('Orderer');
    const orderer = this.connections.orderer(ordering, ordering.orderers[0]!);
    const envelope = await assembleTransaction(proposal, answer, signer);
    const committed = Promise.all(watchers.map((one) => one.commitStatus(answer.txId, signal)));
    const [statuses] = await Promise.all([committed, broadcast(orderer, envelope)]);
    if (statuses.some(({ codeName }) => codeName !== 'VALID')) {
      throw new Error(`${String(request.args[0])} is not valid: ${statuses.map((one) => one.codeName).join(', ')}`);
    }
  }

  /** Returns the queries that the peer recorded for a transaction. */
  async recorded(database: Database, { txId }: Answer): Promise<RecordedQuery[] | undefined> {
    const lineOf = (): string | undefined =>
      readFileSync(this.paths(database).records, 'utf8')
        .split('\n')
        .slice(0, -1)
        .find((line) => line.includes(txId) && line.includes('"chaincode.invoke"'));
    await until(() => lineOf() !== undefined);
    return (JSON.parse(lineOf() as string) as TraceRecord).ftl.rich_queries;
  }

  async stop(database: Database): Promise<void> {
    await stopProcess(this.paths(database).pid, WAIT_MS);
  }

  async restart(database: Database): Promise<void> {
    const { folder } = this;
    const layout: Layout = this.connections.layout;
    const name = this.member(database).peer.host;
    await restartNode({ folder, layout, commands: FTL, name }, MODULES, AbortSignal.timeout(WAIT_MS));
    // Open new connections, because the old connections would wait for their reconnect backoff.
    await this.connections.close();
    this.#connections = new NetworkConnections({ folder, layout }, { connect });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#connections !== null) {
      await this.#connections.close();
      await downNetwork(this.folder);
    }
    this.#temporary.remove();
  }

  async #endorse(database: Database, request: ProposalRequest) {
    const { organization, client } = this.member(database);
    const signer = this.connections.signer(organization, 'User1');
    const proposal = createProposal(request, signer);
    const endorsed = await endorse([client], await signProposal(proposal, signer), { timeoutMs: WAIT_MS });
    const answer: Answer = {
      ...endorsed,
      txId: proposal.txId,
      text: Buffer.from(endorsed.response.payload).toString(),
    };
    return { proposal, signer, answer };
  }
}
