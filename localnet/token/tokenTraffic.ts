import { existsSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { GatewayClient } from '#fabric/client/gateway.ts';
import { createProposal, signProposal } from '#fabric/client/proposal.ts';
import { VALID } from '#fabric/protos/enumNames.ts';
import type { NetworkConnections } from '../connections.ts';
import { channelNamed } from '../layout.ts';
import { firstRunning } from '../load/networkLoad.ts';
import { addUser } from '../users/addUser.ts';
import { type Client, CLIENTS, OPENING_PAYMENTS, type Payment, randomPair } from './payments.ts';

const PAUSE_MS = 5000;
const ATTEMPTS = 10;
const RETRY_MS = 1000;
const CALL_MS = 30_000;
/** A later payment takes at most this share of the payer's balance, so that nobody runs out of money. */
const MAX_SHARE = 0.02;

interface Place {
  readonly channelId: string;
  readonly chaincode: string;
}

/** Users break the demonstration on purpose. FTL's pages report the failed calls, and the traffic continues. */
const ignoreFailure = (): void => {};

/** Sends the opening payments of the sample `token`, and then a small payment every few seconds until the signal aborts. */
export async function runTokenTraffic(
  place: Place,
  connections: NetworkConnections,
  signal: AbortSignal,
): Promise<void> {
  const clients = new TokenClients(place, connections);
  for (const payment of OPENING_PAYMENTS) {
    await payWithRetries(clients, payment, signal).catch(ignoreFailure);
  }
  while (await delay(PAUSE_MS, true, { signal }).catch(() => false)) {
    const [from, to] = randomPair();
    await clients
      .balanceOf(from)
      .then((balance) => clients.pay([from, to, Math.ceil(balance * MAX_SHARE * Math.random())]))
      .catch(ignoreFailure);
  }
}

/** An opening payment depends on the previous one, which an endorsing peer may not have committed yet. */
async function payWithRetries(clients: TokenClients, payment: Payment, signal: AbortSignal): Promise<void> {
  for (let attempt = 0; attempt < ATTEMPTS && !signal.aborted; attempt++) {
    if (await clients.pay(payment)) {
      return;
    }
    await delay(RETRY_MS, undefined, { signal });
  }
}

/** Calls the token as its named clients, which are spread over the channel's organisations and created on first use. */
class TokenClients {
  readonly #place: Place;
  readonly #connections: NetworkConnections;
  readonly #accounts = new Map<Client, string>();

  constructor(place: Place, connections: NetworkConnections) {
    this.#place = place;
    this.#connections = connections;
  }

  async balanceOf(client: Client): Promise<number> {
    return Number(await this.#evaluate(client, ['BalanceOf', await this.#accountOf(client)]));
  }

  /** Waits for the commit. Returns false if the payment was refused or invalid, so that it is safe to repeat it. */
  async pay([from, to, amount]: Payment): Promise<boolean> {
    const call = from === null ? ['Mint'] : to === null ? ['Burn'] : ['Transfer', await this.#accountOf(to)];
    const { gateway, proposal, signed, signer } = await this.#propose((from ?? to)!, [...call, String(amount)]);
    const options = { signal: AbortSignal.timeout(CALL_MS) };
    const envelope = await gateway.endorse(proposal, signed, signer, options).catch(() => null);
    if (envelope === null) {
      return false;
    }
    await gateway.submit(proposal, envelope, options);
    return (await gateway.commitStatus(proposal, signer, options)).code === VALID;
  }

  async #accountOf(client: Client): Promise<string> {
    const account = this.#accounts.get(client) ?? (await this.#evaluate(client, ['ClientAccountID']));
    this.#accounts.set(client, account);
    return account;
  }

  async #evaluate(client: Client, args: readonly string[]): Promise<string> {
    const { gateway, proposal, signed } = await this.#propose(client, args);
    return Buffer.from(await gateway.evaluate(proposal, signed, { timeoutMs: CALL_MS })).toString();
  }

  async #propose(name: Client, args: readonly string[]) {
    const connections = this.#connections;
    // Only the first two organisations have clients, so that a client keeps its organisation when a third one joins.
    const members = channelNamed(connections.layout, this.#place.channelId).organizations.slice(0, 2);
    const organization = connections.organization(members[CLIENTS.indexOf(name) % members.length]!);
    if (!existsSync(connections.folder.organization(organization).user(name).folder)) {
      await addUser(connections.folder, {
        name,
        commonName: name,
        organization: organization.name,
        role: 'client',
        attributes: {},
      });
    }
    const signer = connections.signer(organization, name);
    const gateway = new GatewayClient(connections.peer(organization, await firstRunning(organization, connections)));
    const proposal = createProposal({ ...this.#place, args }, signer);
    return { gateway, proposal, signer, signed: await signProposal(proposal, signer) };
  }
}
