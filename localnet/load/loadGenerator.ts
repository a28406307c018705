import { randomBytes } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { peer } from '@hyperledger/fabric-protos';
import type { Broadcaster } from '#node/client/broadcast.ts';
import { ClientError } from '#node/client/clientError.ts';
import type { CommitWatcher } from '#node/client/commitWatcher.ts';
import { createProposal, type Proposal, type ProposalRequest, signProposal } from '#node/client/proposal.ts';
import type { Signer } from '#node/crypto/sign.ts';
import type { GrpcClient } from '#node/grpc/client.ts';
import { VALID } from '#node/protos/enumNames.ts';
import { AssetPool } from './assetPool.ts';
import { type LoadReport, LoadStatistics } from './loadStatistics.ts';
import { type Mix, type Operation, pick } from './mix.ts';
import { DirectRoute, type SentProposal, type TransactionRoute } from './transactionRoute.ts';

export interface LoadOptions {
  readonly channelId: string;
  readonly chaincode: string;
  readonly mix: Mix;
  /** Operations per second; 0 for no limit except `inFlight`. */
  readonly rate: number;
  /** Maximum number of concurrent operations. */
  readonly inFlight: number;
  /** The load ends at the first of these limits; null for no limit. */
  readonly count: number | null;
  readonly durationMs: number | null;
  /** Time limit from the proposal to the commit of a transaction. */
  readonly timeoutMs: number;
  /** Delay before a committed asset is used again (default: one second). */
  readonly settleMs?: number;
  /** Whether the first peer of each organisation serves its users as their gateway. */
  readonly gateway?: boolean;
}

export interface LoadModules {
  /** The identities to submit with, in rotation. */
  readonly users: readonly Signer[];
  /** Those that may write private data (default: all users). */
  readonly privateDataUsers?: readonly Signer[];
  /** One peer of each organisation that must endorse. */
  readonly endorsers: readonly GrpcClient[];
  readonly orderer: Pick<Broadcaster, 'send'>;
  readonly commits: Pick<CommitWatcher, 'commitStatus'>;
  /** By the user's MSP ID. Transactions of other users, and those that no gateway accepts, go to the nodes directly. */
  readonly gateways?: ReadonlyMap<string, TransactionRoute>;
  /** Returns a number between 0 and 1. */
  readonly random?: () => number;
  /** A monotonic clock in milliseconds. */
  readonly now?: () => number;
}

const REMEMBERED = 1000;
/** Other peers may commit a block slightly later than the observed one. */
const SETTLE_MS = 1000;
const OWNERS = ['Ada', 'Blaise', 'Carl', 'Dorothy', 'Emmy', 'Felix', 'Grace', 'Henri'];

/** Simulates several clients of a network and collects statistics. */
export class LoadGenerator {
  readonly #options: LoadOptions;
  readonly #modules: LoadModules;
  readonly #random: () => number;
  readonly #now: () => number;
  readonly #statistics: LoadStatistics;
  readonly #assets = new AssetPool(REMEMBERED);
  readonly #direct: TransactionRoute;
  /** Asks only one endorser. */
  readonly #unendorsed: TransactionRoute;
  /** Distinguishes the assets of this run from those of other runs. */
  readonly #run = randomBytes(4).toString('hex');
  #number = 0;

  constructor(options: LoadOptions, modules: LoadModules) {
    this.#options = options;
    this.#modules = modules;
    this.#random = modules.random ?? Math.random;
    this.#now = modules.now ?? (() => performance.now());
    this.#statistics = new LoadStatistics(this.#now);
    this.#direct = new DirectRoute(modules.endorsers, modules);
    this.#unendorsed = new DirectRoute(modules.endorsers.slice(0, 1), modules);
  }

  /** Returns the current statistics. */
  report(): LoadReport {
    return this.#statistics.report();
  }

  /**
   * Runs until a limit is reached or the signal aborts, then waits for pending operations. Network errors are counted and do not reject the
   * promise.
   */
  async run(signal: AbortSignal): Promise<LoadReport> {
    const { rate, inFlight, count, durationMs } = this.#options;
    const begin = this.#now();
    const running = new Set<Promise<void>>();
    const last = count ?? Infinity;
    for (let started = 0; started < last; started++) {
      if (running.size >= inFlight) {
        await Promise.race(running);
      }
      const due = rate === 0 ? begin : begin + (started * 1000) / rate;
      const wait = due - this.#now();
      if (wait > 0) {
        await delay(wait, undefined, { signal }).catch(() => {});
      }
      if (signal.aborted || (durationMs !== null && this.#now() - begin >= durationMs)) {
        break;
      }
      const one = this.#operation().finally(() => running.delete(one));
      running.add(one);
    }
    await Promise.all(running);
    return this.report();
  }

  async #operation(): Promise<void> {
    const wanted = pick(this.#options.mix, this.#random());
    const needsAsset = !['create', 'list', 'fail', 'disagree', 'unendorsed', 'forged'].includes(wanted);
    // Without assets, there is nothing to update or read.
    const operation = needsAsset && this.#assets.size === 0 ? 'create' : wanted;
    switch (operation) {
      case 'read':
        return this.#query(operation, ['ReadAsset', this.#existing()]);
      case 'list':
        return this.#query(operation, ['ListAssets', '']);
      case 'history':
        return this.#query(operation, ['AssetHistory', this.#existing()]);
      case 'conflict':
        return this.#conflict();
      default:
        await this.#change(operation);
    }
  }

  async #change(operation: Operation): Promise<void> {
    const id =
      operation === 'create' || operation === 'unendorsed' || operation === 'forged' || operation === 'disagree'
        ? this.#newId()
        : (this.#assets.take(this.#random()) ?? this.#newId());
    const valid = await this.#transaction(operation, this.#request(operation, id));
    const there = operation === 'create' ? valid : operation !== 'unendorsed' && operation !== 'forged';
    if (there && operation !== 'disagree' && !(operation === 'delete' && valid)) {
      this.#remember(id);
    }
  }

  #request(operation: Operation, id: string): ProposalRequest {
    const value = String(Math.floor(this.#random() * 1000));
    switch (operation) {
      case 'update':
        return this.#invoke(['UpdateAsset', id, value]);
      case 'transfer':
        return this.#invoke(['TransferAsset', id, this.#owner()]);
      case 'delete':
        return this.#invoke(['DeleteAsset', id]);
      case 'details':
        return { ...this.#invoke(['SetDetails', id]), transient: { details: Buffer.from(`appraised at ${value}`) } };
      case 'fail':
        return this.#invoke(['Fail', 'asked to fail by the load']);
      case 'disagree':
        return this.#invoke(['Disagree', id]);
      default:
        return this.#invoke(['CreateAsset', id, this.#owner(), value]);
    }
  }

  /** Both transactions are endorsed before one of them is submitted, so they read the same version of the key. */
  async #conflict(): Promise<void> {
    const id = this.#assets.take(this.#random()) ?? this.#newId();
    const gate = { open: Promise.withResolvers<void>(), waiting: 2 };
    const pass = async (): Promise<void> => {
      gate.waiting--;
      if (gate.waiting === 0) {
        gate.open.resolve();
      }
      await gate.open.promise;
    };
    const requests = [this.#request('update', id), this.#request('transfer', id)];
    await Promise.all(requests.map((request) => this.#transaction('conflict', request, pass)));
    this.#remember(id);
  }

  /** After this delay, all peers should have committed the asset. */
  #remember(id: string): void {
    setTimeout(() => this.#assets.add(id), this.#options.settleMs ?? SETTLE_MS).unref();
  }

  async #query(operation: Operation, args: readonly string[]): Promise<void> {
    const signer = this.#user();
    const begin = this.#begin(operation);
    try {
      const sent = await this.#sent(operation, this.#invoke(args), signer);
      await this.#route(operation, signer).evaluate(sent, { timeoutMs: this.#options.timeoutMs });
      this.#statistics.took('endorse', this.#now() - begin);
      this.#statistics.ended('read');
    } catch (error) {
      this.#failed(error);
    }
  }

  /**
   * @param beforeSending called before the transaction is submitted, also if the endorsement fails
   * @returns whether the transaction was valid
   */
  async #transaction(
    operation: Operation,
    request: ProposalRequest,
    beforeSending: () => Promise<void> = () => Promise.resolve(),
  ): Promise<boolean> {
    const signer = this.#user(operation === 'details' ? this.#modules.privateDataUsers : undefined);
    const begin = this.#begin(operation);
    const stop = new AbortController();
    const signal = AbortSignal.any([stop.signal, AbortSignal.timeout(this.#options.timeoutMs)]);
    try {
      const route = this.#route(operation, signer);
      const sent = await this.#sent(operation, request, signer);
      const envelope = await this.#endorsed(route.endorse(sent, signal), beforeSending);
      const endorsedAt = this.#now();
      this.#statistics.took('endorse', endorsedAt - begin);
      const { committed } = await route.submit(sent, envelope, signal);
      this.#statistics.took('submit', this.#now() - endorsedAt);
      const { code, codeName } = await committed;
      this.#statistics.took('commit', this.#now() - begin);
      this.#statistics.ended(codeName);
      return code === VALID;
    } catch (error) {
      this.#failed(error);
      return false;
    } finally {
      stop.abort();
    }
  }

  async #sent(operation: Operation, request: ProposalRequest, signer: Signer): Promise<SentProposal> {
    const proposal = createProposal(request, signer);
    // A forged proposal has the signature of another one.
    const signedOver = operation === 'forged' ? createProposal(this.#invoke(['Fail', '']), signer) : proposal;
    const signed = await signProposal(signedOver, signer);
    return { proposal, signer, signed: operation === 'forged' ? withProposal(signed, proposal) : signed };
  }

  /** Also after a refusal, since others may wait for this one. */
  async #endorsed(endorsing: Promise<Uint8Array>, afterwards: () => Promise<void>): Promise<Uint8Array> {
    try {
      return await endorsing;
    } finally {
      await afterwards();
    }
  }

  #route(operation: Operation, { mspId }: Signer): TransactionRoute {
    return operation === 'unendorsed' ? this.#unendorsed : (this.#modules.gateways?.get(mspId) ?? this.#direct);
  }

  #begin(operation: Operation): number {
    this.#statistics.sent(operation);
    return this.#now();
  }

  #failed(error: unknown): void {
    const message = error instanceof Error ? error.message : String(error);
    const timedOut = error instanceof Error && error.name === 'TimeoutError';
    this.#statistics.failed(timedOut ? 'timeout' : error instanceof ClientError ? error.code : 'error', message);
  }

  #invoke(args: readonly string[]): ProposalRequest {
    return { channelId: this.#options.channelId, chaincode: this.#options.chaincode, args };
  }

  #user(users: readonly Signer[] = this.#modules.users): Signer {
    return users[this.#number++ % users.length] as Signer;
  }

  #newId(): string {
    return `load-${this.#run}-${this.#number++}`;
  }

  #existing(): string {
    return this.#assets.look(this.#random()) ?? this.#newId();
  }

  #owner(): string {
    return OWNERS[Math.floor(this.#random() * OWNERS.length)] as string;
  }
}

function withProposal(signedProposal: Uint8Array, proposal: Proposal): Uint8Array {
  const message = peer.SignedProposal.deserializeBinary(signedProposal);
  message.setProposalBytes(proposal.bytes);
  return message.serializeBinary();
}
