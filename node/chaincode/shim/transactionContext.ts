import type { TxSimulator } from '#node/ledger/simulator/txSimulator.ts';
import { ChaincodeError } from '../chaincodeError.ts';
import type { ChaincodeInvocation } from '../chaincodeSupport.ts';
import type { CollectionPermission } from './collectionAccess.ts';

/** Maximum number of open queries of one transaction, because each holds an iterator of the state database. */
const MAX_OPEN_QUERIES = 1000;

/** Source of a query's results, each serialised for sending. */
export interface ResultSource {
  /** Null at the end. */
  next(): Promise<Uint8Array | null>;
  /** Closes the source, and returns the start of the next page. */
  bookmark(): Promise<string>;
  close(): Promise<void>;
}

/** A query whose results the chaincode has not read to the end. */
export interface OpenQuery {
  readonly id: string;
  readonly source: ResultSource;
  /** Read from the source but not sent yet. */
  pending: Uint8Array[];
  /** Number of results read from the source so far. */
  total: number;
}

/** State that a chaincode's requests for one transaction share, from TRANSACTION to COMPLETED. */
export class TransactionContext {
  readonly invocation: ChaincodeInvocation;
  /** The namespace of its keys. */
  readonly namespace: string;
  /** Caches the creator's permissions, which are determined once per transaction and collection. */
  readonly permissions = new Map<string, Promise<CollectionPermission>>();
  /** The request in progress; the shim sends one at a time. */
  request: Promise<void> | null = null;
  readonly #queries = new Map<string, OpenQuery>();
  #lastQuery = 0;
  #closed = false;

  constructor(invocation: ChaincodeInvocation) {
    this.invocation = invocation;
    this.namespace = invocation.name;
  }

  get isInit(): boolean {
    return this.invocation.kind === 'init';
  }

  /** @throws ChaincodeError `protocol` for a proposal outside any channel */
  simulator(refusal: string): TxSimulator {
    if (this.invocation.simulator === null) {
      throw new ChaincodeError('protocol', refusal);
    }
    return this.invocation.simulator;
  }

  async openQuery(source: ResultSource): Promise<OpenQuery> {
    if (this.#closed || this.#queries.size >= MAX_OPEN_QUERIES) {
      await source.close();
      throw new ChaincodeError(
        'protocol',
        this.#closed ? 'the transaction has ended' : `more than ${MAX_OPEN_QUERIES} open query iterators`,
      );
    }
    const query: OpenQuery = { id: `${++this.#lastQuery}`, source, pending: [], total: 0 };
    this.#queries.set(query.id, query);
    return query;
  }

  query(id: string): OpenQuery | null {
    return this.#queries.get(id) ?? null;
  }

  async closeQuery(query: OpenQuery): Promise<void> {
    this.#queries.delete(query.id);
    await query.source.close();
  }

  /** Removes a query whose source is already closed. */
  forgetQuery(query: OpenQuery): void {
    this.#queries.delete(query.id);
  }

  /** Closes the transaction's open queries when it has ended. */
  async close(): Promise<void> {
    this.#closed = true;
    if (this.#queries.size > 0) {
      const open = [...this.#queries.values()];
      this.#queries.clear();
      await Promise.allSettled(open.map(({ source }) => source.close()));
    }
  }
}
