import { getOrMake } from '#base/getOrMake.ts';
import { collectionOf } from '#fabric/state/namespaces.ts';
import type { QueryIndexes, RichQueries } from '../richQueries.ts';
import type { StateReader } from '#fabric/state/stateReader.ts';
import type { MangoIndex } from './parseQuery.ts';

/** Fabric's default `internalQueryLimit`. */
const PAGE_SIZE = 1000;

/** Loaded on first use, because most chaincode has no rich queries. */
const engine = () => import('./runQuery.ts');

/**
 * Answers the rich queries of one channel without CouchDB, for development. It keeps only the definitions of indexes, in memory.
 *
 * The libraries for Mango do not fit: PouchDB orders strings by code units instead of ICU, and matches with JavaScript's backtracking
 * regular expressions; mingo and sift implement MongoDB's rules for missing fields, arrays and types.
 */
export class PeerQueries implements QueryIndexes {
  /** By namespace, then by design document and name. */
  readonly #indexes = new Map<string, Map<string, MangoIndex>>();

  async create(namespace: string, definition: string): Promise<void> {
    const index = (await engine()).parseIndex(definition);
    getOrMake(this.#indexes, namespace, () => new Map()).set(`${index.designDocument}/${index.name}`, index);
  }

  forget(chaincode: string): void {
    for (const namespace of this.#indexes.keys()) {
      if ((collectionOf(namespace)?.namespace ?? namespace) === chaincode) {
        this.#indexes.delete(namespace);
      }
    }
  }

  on(state: Pick<StateReader, 'range'>): RichQueries {
    return {
      database: 'peer',
      maxPageSize: PAGE_SIZE,
      find: async (request) =>
        (await engine()).runQuery(state, request, [...(this.#indexes.get(request.namespace)?.values() ?? [])]),
    };
  }
}
