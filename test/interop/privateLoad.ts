import { setTimeout as delay } from 'node:timers/promises';
import type { Contract } from '@hyperledger/fabric-gateway';
import { connectGateway } from './connectGateway.ts';
import { CHANNEL } from './interopLayout.ts';
import type { InteropNetwork } from './interopNetwork.ts';
import { until } from './until.ts';

const PAUSE_MS = 500;
const CALL_MS = 20_000;

const limit = () => ({ deadline: Date.now() + CALL_MS });

/** Applications that write private data of the chaincode `vault`, one through each peer's gateway. They continue after any failure. */
export class PrivateLoad implements AsyncDisposable {
  /** The transactions that an orderer has accepted. Each key is its own value. */
  readonly accepted: { readonly txId: string; readonly collection: string; readonly key: string }[] = [];
  readonly #committed = new Map<string, number>();
  readonly #stopping = new AbortController();
  readonly #running: Promise<unknown>;
  #lastError: unknown = null;
  #isPaused = false;
  #inFlight = 0;

  constructor(network: InteropNetwork, hosts: readonly string[], stack: AsyncDisposableStack) {
    this.#running = Promise.all(
      hosts.map((host) =>
        this.#run(host, connectGateway(network, host, stack).getNetwork(CHANNEL).getContract('vault')),
      ),
    );
  }

  /** Resolves when the peer has reported that many further transactions as valid. */
  async commitsThrough(host: string, count: number): Promise<void> {
    const goal = (this.#committed.get(host) ?? 0) + count;
    await until(
      `${count} transactions through ${host}`,
      () => (this.#committed.get(host) ?? 0) >= goal || Promise.reject(this.#lastError),
      150_000,
    );
  }

  /** Runs a step while no transaction is in progress. */
  async withoutLoad(step: () => Promise<void>): Promise<void> {
    this.#isPaused = true;
    try {
      await until('no transaction is in progress', async () => this.#inFlight === 0);
      await step();
    } finally {
      this.#isPaused = false;
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#stopping.abort();
    await this.#running;
  }

  async #run(host: string, contract: Contract): Promise<void> {
    for (let number = 0; !this.#stopping.signal.aborted; number++) {
      if (!this.#isPaused) {
        await this.#put(host, contract, number % 3 === 0 ? 'brief' : 'shared', `${host}-${number}`);
      }
      await delay(PAUSE_MS);
    }
  }

  async #put(host: string, contract: Contract, collection: string, key: string): Promise<void> {
    this.#inFlight++;
    try {
      const proposal = contract.newProposal('putPrivate', {
        arguments: [collection, key],
        transientData: { value: key },
      });
      const commit = await (await proposal.endorse(limit())).submit(limit());
      this.accepted.push({ txId: commit.getTransactionId(), collection, key });
      if ((await commit.getStatus(limit())).successful) {
        this.#committed.set(host, (this.#committed.get(host) ?? 0) + 1);
      }
    } catch (error) {
      this.#lastError = error;
    } finally {
      this.#inFlight--;
    }
  }
}
