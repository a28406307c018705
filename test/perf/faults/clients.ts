import { readFileSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { type ChannelOptions, Client, credentials } from '@grpc/grpc-js';
import {
  connect,
  type Gateway,
  GatewayError,
  hash,
  type Proposal,
  signers,
  StatusCode,
} from '@hyperledger/fabric-gateway';
import { common, gateway as gatewayProtos, peer as peerProtos } from '@hyperledger/fabric-protos';
import type { Issued } from '#fabric/crypto/issueCertificates.ts';
import { IdentityView } from '#fabric/protos/serializedIdentity.ts';
import type { NetworkConnections } from '#localnet/connections.ts';
import { HOST } from '#localnet/ports.ts';
import type { Draw } from './draw.ts';
import { type Call, isQuery, now } from './recording.ts';
import {
  CHAINCODE,
  CHANNEL,
  COUCHDB_PEER,
  organizationOf,
  PEERS,
  SPARSE_CHAINCODE,
  SPARSE_CHANNEL,
} from './topology.ts';

export const CALLS_PER_SECOND = 2;
export const FUNCTIONS = ['CreateAsset', 'TransferAsset', 'ReadAsset'];
const PRODUCTION_FUNCTIONS = [
  'CreateAsset',
  'ReadAsset',
  'PriceAsset',
  'AgreeTerms',
  'TransferAsset',
  'ReadTerms',
  'FindAssets',
];
const SPARSE_FUNCTION = 'RecordEvent';
/** There are enough assets that consecutive transfers do not conflict. */
const ASSETS = 60;
const ORDINARY_ERROR_EVERY = 97;

/** How the clients of one gateway deviate from normal behaviour. */
export interface Behaviour {
  /** The deviation is limited to the calls of these functions. */
  readonly only?: readonly string[];
  readonly rewriteKey?: (key: string) => string;
  readonly movedTo?: string;
  readonly leaksConnections?: boolean;
  readonly endorsingOrganizations?: string[];
  /** The clients claim their own MSP, but use a certificate of this organisation. */
  readonly certificateOf?: string;
  /** The clients sign with this user's key, which does not match their certificate. */
  readonly keyOf?: 'Admin';
  /** The pause between endorsement and submission. */
  readonly pauseMs?: number;
  /** The clients make no calls, as when a load balancer has drained their gateway. */
  readonly isDrained?: boolean;
  /** The clients call this function in place of each other function of the main chaincode. */
  readonly function?: string;
  readonly channel?: string;
  readonly chaincode?: string;
  readonly mspId?: string;
  readonly transientField?: string;
  readonly commitDeadlineMs?: number;
  /** The clients use this certificate and key in place of their own. */
  readonly enrolment?: Issued;
  /** How far the clients' clock is ahead. It affects only the time in their proposals. */
  readonly clockOffsetSeconds?: number;
  /** Each call has its own connection with these options. */
  readonly connectionOptions?: ChannelOptions;
}

const within = (ms: number) => () => ({ deadline: Date.now() + ms });

/** Applications that use Fabric's Gateway SDK and record the result of each call. */
export class Clients implements AsyncDisposable {
  readonly calls: Call[] = [];
  /** Calls per second. */
  rate = CALLS_PER_SECOND;
  readonly #behaviours = new Map<Behaviour, readonly string[]>();
  readonly #connections: NetworkConnections;
  readonly #channels: ReadonlyMap<string, Client>;
  readonly #leaked: Client[] = [];
  readonly #pending = new Set<Promise<void>>();
  readonly #stopped = new AbortController();

  constructor(connections: NetworkConnections) {
    this.#connections = connections;
    this.#channels = new Map(PEERS.map((host) => [host, this.#dial(host)]));
  }

  async createAssets(): Promise<void> {
    for (let index = 0; index < ASSETS; index++) {
      void this.call(PEERS[index % PEERS.length] as string, 'CreateAsset', `asset${index}`, 'seed');
      await delay(100);
    }
    await Promise.all(this.#pending);
    const failed = this.calls.find(({ client }) => client.saw !== 'VALID');
    if (failed !== undefined) {
      throw new Error(`the network fails before any fault: ${JSON.stringify(failed)}`);
    }
  }

  startLoad(draw: Draw, isProduction: boolean): void {
    if (isProduction) {
      void this.#sparseLoad(draw.fork());
    }
    void this.#load(draw, isProduction ? PRODUCTION_FUNCTIONS : FUNCTIONS);
  }

  async stop(): Promise<void> {
    this.#stopped.abort();
    await Promise.all(this.#pending);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop();
    [...this.#channels.values(), ...this.#leaked].forEach((client) => client.close());
  }

  async withBehaviour(gateways: readonly string[], behaviour: Behaviour, action: () => Promise<void>): Promise<void> {
    this.#behaviours.set(behaviour, gateways);
    await action();
    this.#behaviours.delete(behaviour);
  }

  /** Waits for the calls in progress first, because closing their connections would make them fail. */
  async closeLeaked(): Promise<void> {
    await Promise.all(this.#pending);
    this.#leaked.splice(0).forEach((client) => client.close());
  }

  /** Never rejects. */
  async call(usualGateway: string, usualName: string, key: string, tag: Call['tag'] = 'load'): Promise<void> {
    const active = [...this.#behaviours].flatMap(([one, gateways]) =>
      gateways.includes(usualGateway) && (one.only?.includes(usualName) ?? true) ? [one] : [],
    );
    const behaviour = Object.assign({}, ...active) as Behaviour;
    if (behaviour.isDrained === true) {
      return;
    }
    const { movedTo: gateway = usualGateway, endorsingOrganizations = [], transientField = 'terms' } = behaviour;
    const [channel, chaincode, name] =
      usualName === SPARSE_FUNCTION
        ? [SPARSE_CHANNEL, SPARSE_CHAINCODE, usualName]
        : [behaviour.channel ?? CHANNEL, behaviour.chaincode ?? CHAINCODE, behaviour.function ?? usualName];
    const ownClient = behaviour.connectionOptions && this.#dial(gateway, behaviour.connectionOptions);
    const session = this.#gateway(gateway, behaviour, ownClient);
    const punctual = session
      .getNetwork(channel)
      .getContract(chaincode)
      .newProposal(name, {
        arguments: [behaviour.rewriteKey?.(key) ?? key, `owner${this.calls.length}`],
        endorsingOrganizations,
        ...(name === 'AgreeTerms' && { transientData: { [transientField]: JSON.stringify({ key }) } }),
      });
    const { clockOffsetSeconds } = behaviour;
    const proposal =
      clockOffsetSeconds === undefined ? punctual : session.newProposal(shiftTime(punctual, clockOffsetSeconds));
    const call = {
      txId: proposal.getTransactionId(),
      gateway,
      channel,
      chaincode,
      function: name,
      tag,
      client: { proposed: now() },
    };
    this.calls.push(call);
    const pending = send(proposal, call, behaviour);
    this.#pending.add(pending);
    await pending;
    this.#pending.delete(pending);
    ownClient?.close();
  }

  async #sparseLoad(draw: Draw): Promise<void> {
    for (let count = 0; !this.#stopped.signal.aborted; count++) {
      void this.call(PEERS[count % PEERS.length] as string, SPARSE_FUNCTION, `event${count}`);
      await delay(draw.between(8000, 16_000), null, { ref: false });
    }
  }

  async #load(draw: Draw, functions: readonly string[]): Promise<void> {
    for (let count = 1, transfers = 0; !this.#stopped.signal.aborted; count++) {
      const gateway = PEERS[count % PEERS.length] as string;
      const name = functionAt(gateway, functions[count % functions.length] as string);
      if (this.rate > 0 && count % ORDINARY_ERROR_EVERY === 0) {
        void this.call(gateway, 'ReadAsset', `none${count}`, 'ordinary-error');
      } else if (this.rate > 0) {
        const asset = name === 'TransferAsset' ? transfers++ : count;
        void this.call(
          gateway,
          name,
          name === 'TransferAsset' || isQuery(name) ? `asset${asset % ASSETS}` : `item${count}`,
        );
      }
      await delay(draw.between(600, 1400) / (this.rate || CALLS_PER_SECOND));
    }
  }

  #gateway(
    host: string,
    {
      leaksConnections = false,
      certificateOf = organizationOf(host),
      keyOf,
      mspId = `${organizationOf(host)}MSP`,
      commitDeadlineMs = 30_000,
      enrolment,
    }: Behaviour,
    ownClient: Client | undefined,
  ): Gateway {
    const signer = this.#connections.signer(this.#connections.organization(certificateOf), 'User1');
    const key = this.#connections.signer(this.#connections.organization(certificateOf), keyOf ?? 'User1');
    const client = leaksConnections ? this.#dial(host) : (ownClient ?? this.#channels.get(host)!);
    if (leaksConnections) {
      this.#leaked.push(client);
    }
    return connect({
      client,
      identity: { mspId, credentials: IdentityView.fromBytes(signer.identity).idBytes },
      signer: (message) => key.sign(message),
      hash: hash.none,
      ...(enrolment && {
        identity: { mspId, credentials: Buffer.from(enrolment.certificatePem) },
        signer: signers.newPrivateKeySigner(enrolment.privateKey),
        hash: hash.sha256,
      }),
      evaluateOptions: within(5000),
      endorseOptions: within(15_000),
      submitOptions: within(5000),
      commitStatusOptions: within(commitDeadlineMs),
    });
  }

  #dial(host: string, options: ChannelOptions = {}): Client {
    const organization = this.#connections.organization(organizationOf(host));
    const roots = readFileSync(this.#connections.folder.organization(organization).tlsCaCertificate);
    const port = organization.peers.find((peer) => peer.host === host)?.port;
    return new Client(`${HOST}:${port}`, credentials.createSsl(roots), {
      'grpc.ssl_target_name_override': host,
      'grpc.use_local_subchannel_pool': 1,
      'grpc.max_reconnect_backoff_ms': 2000,
      'grpc.enable_http_proxy': 0,
      ...options,
    });
  }
}

/** Returns the bytes of an unsigned proposal with another time in its header. */
function shiftTime(original: Proposal, seconds: number): Uint8Array {
  const transaction = gatewayProtos.ProposedTransaction.deserializeBinary(original.getBytes());
  const signed = transaction.getProposal()!;
  const proposal = peerProtos.Proposal.deserializeBinary(signed.getProposalBytes_asU8());
  const header = common.Header.deserializeBinary(proposal.getHeader_asU8());
  const channelHeader = common.ChannelHeader.deserializeBinary(header.getChannelHeader_asU8());
  const time = channelHeader.getTimestamp()!;
  time.setSeconds(time.getSeconds() + seconds);
  header.setChannelHeader(channelHeader.serializeBinary());
  proposal.setHeader(header.serializeBinary());
  signed.setProposalBytes(proposal.serializeBinary());
  return transaction.serializeBinary();
}

/** Rich queries need CouchDB, and Org3 is not a member of the collection. */
function functionAt(gateway: string, name: string): string {
  if (name === 'FindAssets' && gateway !== COUCHDB_PEER) {
    return 'TransferAsset';
  }
  return name.endsWith('Terms') && organizationOf(gateway) === 'Org3' ? 'CreateAsset' : name;
}

async function send(proposal: Proposal, { client, function: name }: Call, { pauseMs }: Behaviour): Promise<void> {
  let step = isQuery(name) ? 'QUERY' : 'ENDORSE';
  try {
    if (isQuery(name)) {
      await proposal.evaluate();
      client.saw = 'QUERY_OK';
    } else {
      const transaction = await proposal.endorse();
      [client.endorsed, step] = [now(), 'SUBMIT'];
      if (pauseMs !== undefined) {
        await delay(pauseMs);
      }
      const commit = await transaction.submit();
      [client.submitted, step] = [now(), 'COMMIT_STATUS'];
      const { code } = await commit.getStatus();
      client.saw = Object.entries(StatusCode).find(([, value]) => value === code)?.[0] ?? String(code);
    }
  } catch (error) {
    const details = error instanceof GatewayError ? error.details : [];
    client.saw = `${step}_ERROR`;
    client.error = {
      message: (error as Error).message,
      details: details.map(({ mspId, address, message }) => `${mspId} ${address}: ${message}`),
    };
  }
  client.done = now();
}
