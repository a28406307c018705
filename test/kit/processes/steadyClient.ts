import { setTimeout as delay } from 'node:timers/promises';
import { Broadcaster } from '#fabric/client/broadcast.ts';
import { endorsementsOf, processProposal } from '#fabric/client/endorse.ts';
import { createProposal, signProposal } from '#fabric/client/proposal.ts';
import { assembleTransaction } from '#fabric/client/transaction.ts';
import type { GrpcClient } from '#fabric/grpc/client.ts';
import { CHANNEL, type LiveNetwork, STEADY } from './liveNetwork.ts';

/** The pause between two polls, and the default pause between two transactions. */
const PAUSE_MS = 10;
/** A pause for tests that need some traffic for minutes. Without it, the network would take all CPU time from the other tests. */
export const LEISURELY_MS = 200;
const CALL_MS = 20_000;

/**
 * A well-behaved client that submits one transaction after another over its own connections. Only Org1's peer endorses, so the client keeps
 * working if it can reach no other peer.
 */
export class SteadyClient {
  /** The IDs of the transactions that the orderer accepted. */
  readonly acknowledged: string[] = [];
  readonly failures: unknown[] = [];
  readonly #network: LiveNetwork;
  readonly #peer: GrpcClient;
  readonly #orderer: GrpcClient;
  readonly #stop = new AbortController();
  readonly #running: Promise<void>;
  readonly #pauseMs: number;
  #number = 0;

  constructor(network: LiveNetwork, options: { readonly prefix: string; readonly pauseMs?: number }) {
    this.#network = network;
    const [peer] = network.org1.peers;
    this.#peer = network.connectTo(peer?.host as string);
    this.#orderer = network.connectTo(network.ordererHost);
    this.#pauseMs = options.pauseMs ?? PAUSE_MS;
    this.#running = this.#run(options.prefix);
  }

  /** Resolves when `count` more transactions have been acknowledged. @throws Error if a transaction fails, unless `failing` is set */
  async more(count: number, options: { readonly failing?: boolean } = {}): Promise<void> {
    const wanted = this.acknowledged.length + count;
    while (this.acknowledged.length < wanted) {
      if (this.failures.length > 0 && options.failing !== true) {
        throw new Error('the steady client was disturbed', { cause: this.failures[0] });
      }
      await delay(PAUSE_MS);
    }
  }

  /** Stops after the transaction that is in progress. */
  async stop(): Promise<void> {
    this.#stop.abort();
    await this.#running;
    this.#peer.close();
    this.#orderer.close();
  }

  async #run(prefix: string): Promise<void> {
    const orderer = new Broadcaster(this.#orderer);
    while (!this.#stop.signal.aborted) {
      try {
        await this.#send(orderer, `${prefix}${this.#number++}`);
      } catch (error) {
        this.failures.push(error);
      }
      await delay(this.#pauseMs);
    }
    orderer.close();
  }

  async #send(orderer: Broadcaster, key: string): Promise<void> {
    const signer = this.#network.client;
    const request = { channelId: CHANNEL, chaincode: STEADY, args: ['put', key, 'value'] };
    const proposal = createProposal(request, signer);
    const signed = await signProposal(proposal, signer);
    const answer = await processProposal(this.#peer, signed, { timeoutMs: CALL_MS });
    await orderer.send(await assembleTransaction(proposal, endorsementsOf([answer]), signer));
    this.acknowledged.push(proposal.txId);
  }
}
