import { randomBytes } from 'node:crypto';
import { AssetPool } from './assetPool.ts';
import type { Call, LoadClient, Workload } from './loadClient.ts';
import type { Operation } from './mix.ts';

const REMEMBERED = 1000;
const OWNERS = ['Ada', 'Blaise', 'Carl', 'Dorothy', 'Emmy', 'Felix', 'Grace', 'Henri'];

/** The operations of the sample chaincode `assets`. */
export class AssetWorkload implements Workload {
  readonly #client: LoadClient;
  readonly #random: () => number;
  readonly #assets = new AssetPool(REMEMBERED);
  /** Distinguishes the assets of this run from those of other runs. */
  readonly #run = randomBytes(4).toString('hex');
  #number = 0;

  constructor(client: LoadClient, random: () => number) {
    this.#client = client;
    this.#random = random;
  }

  async perform(wanted: Operation): Promise<void> {
    const needsAsset = !['create', 'list', 'fail', 'disagree', 'unendorsed', 'forged'].includes(wanted);
    // Without assets, there is nothing to update or read.
    const operation = needsAsset && this.#assets.size === 0 ? 'create' : wanted;
    switch (operation) {
      case 'read':
        return this.#client.query(operation, ['ReadAsset', this.#existing()]);
      case 'list':
        return this.#client.query(operation, ['ListAssets', '']);
      case 'history':
        return this.#client.query(operation, ['AssetHistory', this.#existing()]);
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
    const valid = (await this.#client.transaction(operation, this.#call(operation, id))) !== null;
    const there = operation === 'create' ? valid : operation !== 'unendorsed' && operation !== 'forged';
    if (there && operation !== 'disagree' && !(operation === 'delete' && valid)) {
      this.#remember(id);
    }
  }

  #call(operation: Operation, id: string): Call {
    const value = String(Math.floor(this.#random() * 1000));
    switch (operation) {
      case 'update':
        return { args: ['UpdateAsset', id, value] };
      case 'transfer':
        return { args: ['TransferAsset', id, this.#owner()] };
      case 'delete':
        return { args: ['DeleteAsset', id] };
      case 'details':
        return { args: ['SetDetails', id], transient: { details: Buffer.from(`appraised at ${value}`) } };
      case 'fail':
        return { args: ['Fail', 'asked to fail by the load'] };
      case 'disagree':
        return { args: ['Disagree', id] };
      default:
        return { args: ['CreateAsset', id, this.#owner(), value] };
    }
  }

  async #conflict(): Promise<void> {
    const id = this.#assets.take(this.#random()) ?? this.#newId();
    await this.#client.conflict([this.#call('update', id), this.#call('transfer', id)]);
    this.#remember(id);
  }

  #remember(id: string): void {
    this.#client.whenSettled(() => this.#assets.add(id));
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
