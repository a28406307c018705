import { getOrMake } from '#base/getOrMake.ts';
import { hashedNamespace } from '#fabric/state/namespaces.ts';
import { decodeMetadata } from '#fabric/state/stateMetadata.ts';
import { keyHashOf, type PageRequest, QueryExecutor, type QueryModules } from './queryExecutor.ts';
import { type BuiltReadWriteSet, ReadWriteSetBuilder } from './readWriteSetBuilder.ts';
import { SimulationError } from './simulationError.ts';
import { metadataBytes, SizeMeter } from './sizeMeter.ts';
import type { StateIterator } from './stateIterator.ts';

/** The metadata that a written key had before the simulation. */
export interface WrittenKeyMetadata {
  readonly namespace: string;
  /** Null for a public key. */
  readonly collection: string | null;
  readonly key: string;
  readonly metadata: ReadonlyMap<string, Uint8Array>;
}

export interface SimulationResults extends BuiltReadWriteSet {
  /** Collections whose values were read, by namespace. */
  readonly privateReads: ReadonlyMap<string, ReadonlySet<string>>;
  /** One entry per written key. The endorsement plan has to satisfy the key-level endorsement policies of these keys. */
  readonly writtenKeys: readonly WrittenKeyMetadata[];
}

const NO_METADATA: ReadonlyMap<string, Uint8Array> = new Map();

/**
 * Simulates one transaction against the committed state. Records its reads and writes and does not change the state. Reads never see the
 * simulation's own writes (core/ledger/kvledger/txmgmt/txmgr/tx_simulator.go). Throws SimulationError and StateError.
 */
export class TxSimulator extends QueryExecutor {
  readonly #builder: ReadWriteSetBuilder;
  readonly #writtenKeys = new Map<string, WrittenKeyMetadata>();
  #wrote = false;
  #queriedPrivate = false;
  #queriedPage = false;
  #resultsTaken = false;

  /** @param options `maxBytes` limits the reads and writes. Default: no limit */
  constructor(options: { readonly txId: string; readonly maxBytes?: number | undefined }, modules: QueryModules) {
    const builder = new ReadWriteSetBuilder(new SizeMeter(options.maxBytes));
    super(options, modules, builder);
    this.#builder = builder;
  }

  /** @param value empty or null deletes. */
  async setState(namespace: string, key: string, value: Uint8Array | null): Promise<void> {
    this.#beforeWrite(key, value);
    this.#builder.addWrite(namespace, key, value);
    await this.#noteKey(namespace, null, key);
  }

  deleteState(namespace: string, key: string): Promise<void> {
    return this.setState(namespace, key, null);
  }

  /** Replaces all metadata of a key. An empty map removes it. */
  async setStateMetadata(namespace: string, key: string, metadata: ReadonlyMap<string, Uint8Array>): Promise<void> {
    this.#beforeWrite(key);
    this.#builder.addMetadataWrite(namespace, key, metadata);
    await this.#noteKey(namespace, null, key);
  }

  /** @param value empty or null deletes. */
  async setPrivateData(namespace: string, collection: string, key: string, value: Uint8Array | null): Promise<void> {
    await this.checkCollection(namespace, collection);
    this.#beforeWrite(key, value);
    this.#builder.addPrivateWrite(namespace, collection, key, value);
    await this.#noteKey(namespace, collection, key);
  }

  deletePrivateData(namespace: string, collection: string, key: string): Promise<void> {
    return this.setPrivateData(namespace, collection, key, null);
  }

  /** Deletes a key and, after the commit, all its earlier private values. */
  async purgePrivateData(namespace: string, collection: string, key: string): Promise<void> {
    await this.checkCollection(namespace, collection);
    this.#beforeWrite(key);
    this.#builder.addPrivatePurge(namespace, collection, key);
    await this.#noteKey(namespace, collection, key);
  }

  async setPrivateDataMetadata(
    namespace: string,
    collection: string,
    key: string,
    metadata: ReadonlyMap<string, Uint8Array>,
  ): Promise<void> {
    await this.checkCollection(namespace, collection);
    this.#beforeWrite(key);
    this.#builder.addHashedMetadataWrite(namespace, collection, key, metadata);
    await this.#noteKey(namespace, collection, key);
  }

  override async getStateRangePage(
    namespace: string,
    start: string,
    end: string,
    pageSize: number,
  ): Promise<StateIterator> {
    this.#beforePage();
    return super.getStateRangePage(namespace, start, end, pageSize);
  }

  override async getPrivateDataRange(
    namespace: string,
    collection: string,
    start: string,
    end: string,
  ): Promise<StateIterator> {
    this.#beforePrivateQuery();
    return super.getPrivateDataRange(namespace, collection, start, end);
  }

  override async executeQueryPage(namespace: string, query: string, page: PageRequest): Promise<StateIterator> {
    this.#beforePage();
    return super.executeQueryPage(namespace, query, page);
  }

  override async executePrivateQuery(namespace: string, collection: string, query: string): Promise<StateIterator> {
    this.#beforePrivateQuery();
    return super.executePrivateQuery(namespace, collection, query);
  }

  /** The reads and writes of the simulation. Call this once, and then still call `done()`. */
  results(): SimulationResults {
    if (this.#resultsTaken) {
      throw new SimulationError('results_taken', 'the simulation results were already returned');
    }
    this.#resultsTaken = true;
    for (const iterator of this.iterators) {
      this.#builder.addRangeQuery(iterator.namespace, iterator.query());
    }
    const privateReads = new Map([...this.privateReads].map(([name, collections]) => [name, new Set(collections)]));
    const { namespaces, publicBytes, privateBytes } = this.#builder.build();
    return { namespaces, publicBytes, privateBytes, privateReads, writtenKeys: [...this.#writtenKeys.values()] };
  }

  #beforeWrite(key: string, value: Uint8Array | null = null): void {
    this.checkNotDone();
    if (this.#queriedPrivate) {
      throw new SimulationError(
        'write_after_private_query',
        `${this.txId}: a transaction that queried private data cannot write`,
      );
    }
    if (this.#queriedPage) {
      throw new SimulationError(
        'write_after_page',
        `${this.txId}: a transaction that ran a paginated query cannot write`,
      );
    }
    if (!key.isWellFormed()) {
      throw new SimulationError('invalid_key', `${this.txId}: the key is not valid UTF-8`);
    }
    this.#wrote = true;
    const refusal = this.state.writeRefusal?.(key, value) ?? null;
    if (refusal !== null) {
      throw new SimulationError('not_storable', refusal);
    }
  }

  #beforePage(): void {
    if (this.#wrote) {
      throw new SimulationError(
        'page_after_write',
        `${this.txId}: only read-only transactions can run paginated queries`,
      );
    }
    this.#queriedPage = true;
  }

  #beforePrivateQuery(): void {
    if (this.#wrote) {
      throw new SimulationError(
        'private_query_after_write',
        `${this.txId}: only read-only transactions can query private data`,
      );
    }
    this.#queriedPrivate = true;
  }

  /** Reads the key without recording it in the read set, because the chaincode may not have read it. */
  async #noteKey(namespace: string, collection: string | null, key: string): Promise<void> {
    // NUL separates the parts, because names of chaincodes and collections cannot contain it.
    const id = collection === null ? `public ${namespace}\0${key}` : `private ${namespace}\0${collection}\0${key}`;
    if (this.#writtenKeys.has(id)) {
      return;
    }
    let metadata = NO_METADATA;
    if (this.state.mayHaveMetadata(namespace)) {
      const found =
        collection === null
          ? await this.state.get(namespace, key)
          : await this.state.get(hashedNamespace(namespace, collection), keyHashOf(key));
      metadata = decodeMetadata(found?.metadata ?? null);
    }
    getOrMake(this.#writtenKeys, id, () => {
      this.#builder.meter.add(metadataBytes(metadata));
      return { namespace, collection, key, metadata };
    });
  }
}
