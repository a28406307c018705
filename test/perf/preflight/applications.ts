import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { Client, credentials } from '@grpc/grpc-js';
import { connect, GatewayError, hash, type Network, type ProposalOptions } from '@hyperledger/fabric-gateway';
import { IdentityView } from '#fabric/protos/serializedIdentity.ts';
import type { NetworkConnections } from '#localnet/connections.ts';
import { HOST } from '#localnet/ports.ts';
import { CHAINCODE, CHANNEL, ORGANIZATIONS } from '../faults/topology.ts';

const DEADLINE_MS = 4000;
const LARGE_BYTES = 20_000;
const inTime = () => ({ deadline: Date.now() + DEADLINE_MS });

/** The applications of all organisations, with Fabric's Gateway SDK. They do the same in each round. */
export class Applications implements Disposable {
  readonly #clients: Client[] = [];
  readonly #gateways: readonly Network[];
  readonly #actions = new Map<string, () => Promise<unknown>>();

  constructor(connections: NetworkConnections) {
    this.#gateways = ORGANIZATIONS.map((name) => {
      const gateway = this.#connect(connections, name);
      this.#actions.set(`${name} writes`, () => submit(gateway, 'CreateAsset'));
      this.#actions.set(`${name} queries`, () => gateway.getContract(CHAINCODE).evaluateTransaction('GetPrice', 'a'));
      return gateway;
    });
    const [first, second] = this.#gateways as [Network, Network];
    const endorsingOrganizations = ['Org1MSP', 'Org2MSP'];
    this.#actions
      .set('Org1 writes with fixed endorsers', () => submit(first, 'RecordEvent', { endorsingOrganizations }))
      .set('Org1 writes a large asset', () =>
        submit(first, 'CreateAsset', { arguments: [randomUUID(), 'x'.repeat(LARGE_BYTES)] }),
      )
      .set('Org2 writes private data', () => submit(second, 'AgreeTerms', { transientData: { terms: 'secret' } }));
  }

  /** Runs each action, and returns those that fail in all tries. */
  async round(tries = 1): Promise<string[]> {
    const failures = [...this.#actions].map(async ([name, action]) => {
      for (let count = 1; ; count++) {
        try {
          await action();
          return [];
        } catch (error) {
          if (count === tries) {
            const detail = error instanceof GatewayError ? error.details[0]?.message : undefined;
            return [`${name}: ${detail ?? (error as Error).message}`];
          }
        }
      }
    });
    return (await Promise.all(failures)).flat();
  }

  /** Rejects unless each gateway reaches an endorser of each organisation. Nothing is submitted. */
  async reachEndorsers(): Promise<void> {
    const options = { arguments: ['a'], endorsingOrganizations: ORGANIZATIONS.map((name) => `${name}MSP`) };
    for (const gateway of this.#gateways) {
      await gateway.getContract(CHAINCODE).newProposal('GetPrice', options).endorse();
    }
  }

  [Symbol.dispose](): void {
    this.#clients.forEach((client) => client.close());
  }

  #connect(connections: NetworkConnections, name: string): Network {
    const organization = connections.organization(name);
    const { host, port } = organization.peers[0]!;
    const roots = readFileSync(connections.folder.organization(organization).tlsCaCertificate);
    const client = new Client(`${HOST}:${port}`, credentials.createSsl(roots), {
      'grpc.ssl_target_name_override': host,
      'grpc.max_reconnect_backoff_ms': 1000,
      'grpc.enable_http_proxy': 0,
    });
    this.#clients.push(client);
    const signer = connections.signer(organization, 'User1');
    return connect({
      client,
      identity: { mspId: signer.mspId, credentials: IdentityView.fromBytes(signer.identity).idBytes },
      signer: (message) => signer.sign(message),
      hash: hash.none,
      evaluateOptions: inTime,
      endorseOptions: inTime,
      submitOptions: inTime,
      commitStatusOptions: inTime,
    }).getNetwork(CHANNEL);
  }
}

function submit(gateway: Network, name: string, options: ProposalOptions = {}): Promise<unknown> {
  return gateway.getContract(CHAINCODE).submit(name, { arguments: [randomUUID(), 'owner'], ...options });
}
