import type { QueryMatch, QueryPage } from '../state/richQueries.ts';
import type { FoundKey, StateIterator } from './stateIterator.ts';

export interface RichQueryOptions {
  /** The chaincode's namespace, also for a query of private data. */
  readonly namespace: string;
  /** The number of results that the chaincode asked for; 0 or less for all. */
  readonly pageSize: number;
  readonly bookmark: string;
  /** Maximum number of results of one request to the database. */
  readonly maxPageSize: number;
}

export interface RichQueryModules {
  readonly find: (pageSize: number, bookmark: string) => Promise<QueryPage>;
  /** Called for each result that is handed out. */
  readonly onRead: (match: QueryMatch) => void;
}

/** The results of a rich query, which it fetches in pages (core/ledger/kvledger/txmgmt/statedb/statecouchdb, `queryScanner`). */
export class RichQueryIterator implements StateIterator {
  readonly #options: RichQueryOptions;
  readonly #modules: RichQueryModules;
  #matches: readonly QueryMatch[] = [];
  #at = 0;
  #bookmark: string;
  #missing: number;

  private constructor(options: RichQueryOptions, modules: RichQueryModules) {
    this.#options = options;
    this.#modules = modules;
    this.#bookmark = options.bookmark;
    this.#missing = options.pageSize > 0 ? options.pageSize : Infinity;
  }

  /** Fetches the first page, so that an invalid query fails here. */
  static async open(options: RichQueryOptions, modules: RichQueryModules): Promise<RichQueryIterator> {
    const iterator = new RichQueryIterator(options, modules);
    await iterator.#fetch();
    return iterator;
  }

  async next(): Promise<FoundKey | null> {
    if (this.#at === this.#options.maxPageSize && this.#missing > 0) {
      await this.#fetch();
    }
    const match = this.#matches[this.#at];
    if (match === undefined) {
      return null;
    }
    this.#at++;
    this.#missing--;
    this.#modules.onRead(match);
    return { namespace: this.#options.namespace, key: match.key, value: match.value };
  }

  /** The bookmark of the last page that was fetched. */
  async bookmark(): Promise<string> {
    await this.close();
    return this.#bookmark;
  }

  async close(): Promise<void> {
    this.#matches = [];
    this.#missing = 0;
  }

  async #fetch(): Promise<void> {
    const page = await this.#modules.find(Math.min(this.#options.maxPageSize, this.#missing), this.#bookmark);
    this.#matches = page.matches;
    this.#bookmark = page.bookmark;
    this.#at = 0;
  }
}
