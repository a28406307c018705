import { peer } from '@hyperledger/fabric-protos';
import { textOfError } from '#base/errorText.ts';
import type { Scope } from '#localnet/fabcoin/chaincode/rules.ts';
import type { Broadcaster } from '#fabric/client/broadcast.ts';
import { ClientError } from '#fabric/client/clientError.ts';
import type { CommitWatcher } from '#fabric/client/commitWatcher.ts';
import {
  createProposal,
  newTransactionId,
  type Proposal,
  type ProposalRequest,
  signProposal,
} from '#fabric/client/proposal.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import type { GrpcClient } from '#fabric/grpc/client.ts';
import { VALID } from '#fabric/protos/enumNames.ts';
import type { LoadStatistics } from './loadStatistics.ts';
import type { Operation } from './mix.ts';
import { DirectRoute, type SentProposal, type TransactionRoute } from './transactionRoute.ts';

/** Turns the operations of a mix into calls of one chaincode. */
export interface Workload {
  /** Never rejects. */
  perform(operation: Operation): Promise<void>;
}

export interface Call extends Pick<ProposalRequest, 'transient'> {
  /** The function name comes first. */
  readonly args: readonly string[] | ((transaction: Scope) => readonly string[]);
}

export interface ClientOptions {
  readonly channelId: string;
  readonly chaincode: string;
  /** Time limit from the proposal to the commit of a transaction. */
  readonly timeoutMs: number;
  /** Delay before a committed asset or coin is used again (default: one second). */
  readonly settleMs?: number;
}

export interface ClientModules {
  /** The identities to submit with, in rotation. */
  readonly users: readonly Signer[];
  /** The users that may write private data (default: all users). */
  readonly privateDataUsers?: readonly Signer[];
  /** One peer of each organisation that must endorse. */
  readonly endorsers: readonly GrpcClient[];
  readonly orderer: Pick<Broadcaster, 'send'>;
  readonly commits: Pick<CommitWatcher, 'commitStatus'>;
  /** By the user's MSP ID. Transactions of other users, and those that no gateway accepts, go to all endorsers directly. */
  readonly routes?: ReadonlyMap<string, TransactionRoute>;
}

/** Other peers may commit a block slightly later than the observed one. */
const SETTLE_MS = 1000;

/** Sends the queries and transactions of a load, and counts their results. Errors are counted too, and never thrown. */
export class LoadClient {
  readonly #options: ClientOptions;
  readonly #modules: ClientModules;
  readonly #now: () => number;
  readonly #statistics: LoadStatistics;
  readonly #direct: TransactionRoute;
  /** A route that asks only one endorser. */
  readonly #unendorsed: TransactionRoute;
  #number = 0;

  constructor(
    options: ClientOptions,
    modules: ClientModules & { readonly statistics: LoadStatistics; readonly now: () => number },
  ) {
    this.#options = options;
    this.#modules = modules;
    this.#now = modules.now;
    this.#statistics = modules.statistics;
    this.#direct = new DirectRoute(modules.endorsers, modules);
    this.#unendorsed = new DirectRoute(modules.endorsers.slice(0, 1), modules);
  }

  async query(operation: Operation, args: readonly string[]): Promise<void> {
    const signer = this.#user();
    const begin = this.#begin(operation);
    try {
      const sent = await this.#sent(operation, { args }, signer);
      await this.#route(operation, signer).evaluate(sent, { timeoutMs: this.#options.timeoutMs });
      this.#statistics.took('endorse', this.#now() - begin);
      this.#statistics.ended('read');
    } catch (error) {
      this.#failed(error);
    }
  }

  /**
   * @param beforeSending called before the transaction is submitted, also if the endorsement fails
   * @returns the ID of the transaction if it was valid, else null
   */
  async transaction(
    operation: Operation,
    call: Call,
    beforeSending: () => Promise<void> = () => Promise.resolve(),
  ): Promise<string | null> {
    const signer = this.#user(operation === 'details' ? this.#modules.privateDataUsers : undefined);
    const begin = this.#begin(operation);
    const stop = new AbortController();
    const signal = AbortSignal.any([stop.signal, AbortSignal.timeout(this.#options.timeoutMs)]);
    try {
      const route = this.#route(operation, signer);
      const sent = await this.#sent(operation, call, signer);
      const envelope = await this.#endorsed(route.endorse(sent, signal), beforeSending);
      const endorsedAt = this.#now();
      this.#statistics.took('endorse', endorsedAt - begin);
      const { committed } = await route.submit(sent, envelope, signal);
      this.#statistics.took('submit', this.#now() - endorsedAt);
      const { code, codeName } = await committed;
      this.#statistics.took('commit', this.#now() - begin);
      this.#statistics.ended(codeName);
      return code === VALID ? sent.proposal.txId : null;
    } catch (error) {
      this.#failed(error);
      return null;
    } finally {
      stop.abort();
    }
  }

  /** All transactions are endorsed before one of them is submitted, so they read the same versions. */
  conflict(calls: readonly Call[]): Promise<(string | null)[]> {
    const gate = { open: Promise.withResolvers<void>(), waiting: calls.length };
    const pass = async (): Promise<void> => {
      gate.waiting--;
      if (gate.waiting === 0) {
        gate.open.resolve();
      }
      await gate.open.promise;
    };
    return Promise.all(calls.map((call) => this.transaction('conflict', call, pass)));
  }

  /** After this delay, all peers should have committed the blocks that the observed peer has. */
  whenSettled(then: () => void): void {
    setTimeout(then, this.#options.settleMs ?? SETTLE_MS).unref();
  }

  async #sent(operation: Operation, call: Call, signer: Signer): Promise<SentProposal> {
    const proposal = this.#proposal(call, signer);
    // A forged proposal carries the signature of another proposal.
    const signedOver = operation === 'forged' ? this.#proposal({ args: ['Fail', ''] }, signer) : proposal;
    const signed = await signProposal(signedOver, signer);
    return { proposal, signer, signed: operation === 'forged' ? withProposal(signed, proposal) : signed };
  }

  /** Runs the callback even after a refusal, because other transactions may wait for this one. */
  async #endorsed(endorsing: Promise<Uint8Array>, afterwards: () => Promise<void>): Promise<Uint8Array> {
    try {
      return await endorsing;
    } finally {
      await afterwards();
    }
  }

  #route(operation: Operation, { mspId }: Signer): TransactionRoute {
    return operation === 'unendorsed' ? this.#unendorsed : (this.#modules.routes?.get(mspId) ?? this.#direct);
  }

  #begin(operation: Operation): number {
    this.#statistics.sent(operation);
    return this.#now();
  }

  #failed(error: unknown): void {
    const message = textOfError(error);
    const timedOut = error instanceof Error && error.name === 'TimeoutError';
    this.#statistics.failed(timedOut ? 'timeout' : error instanceof ClientError ? error.code : 'error', message);
  }

  #proposal({ args, ...rest }: Call, signer: Signer): Proposal {
    const { channelId, chaincode } = this.#options;
    const { nonce, txId } = newTransactionId(signer);
    const known = typeof args === 'function' ? args({ channel: channelId, chaincode, txId }) : args;
    return createProposal({ channelId, chaincode, nonce, args: known, ...rest }, signer);
  }

  #user(users: readonly Signer[] = this.#modules.users): Signer {
    return users[this.#number++ % users.length] as Signer;
  }
}

function withProposal(signedProposal: Uint8Array, proposal: Proposal): Uint8Array {
  const message = peer.SignedProposal.deserializeBinary(signedProposal);
  message.setProposalBytes(proposal.bytes);
  return message.serializeBinary();
}
