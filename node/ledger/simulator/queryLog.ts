import { queryShape } from '#trace/record/queryShape.ts';
import { MAX_RECORDED_QUERIES, type RecordedQuery } from '#trace/record/richQuery.ts';
import { CouchError } from '../state/couch/couchError.ts';
import { getOrMake } from '#base/getOrMake.ts';
import type { QueryPage } from '../state/richQueries.ts';

const MAX_INDEX_NAME = 300;

export interface AskedQuery extends Pick<RecordedQuery, 'database' | 'collection'> {
  readonly chaincode: string;
  /** The query text, including its values. */
  readonly query: string;
}

/** The rich queries of a simulation, for its records. It keeps no values of queries or results. */
export class QueryLog {
  readonly #byChaincode = new Map<string, Map<string, RecordedQuery>>();

  /** Returns a function that measures each request of one query. */
  begin({ chaincode, query, ...place }: AskedQuery): (find: () => Promise<QueryPage>) => Promise<QueryPage> {
    const shape = { query: queryShape(query), ...place };
    let pages = 0;
    return async (find) => {
      const start = performance.now();
      const note = (outcome: Pick<RecordedQuery, 'returned' | 'examined' | 'index' | 'error'>): void => {
        const runs = pages++ === 0 || outcome.error !== undefined ? 1 : 0;
        this.#add(chaincode, {
          ...shape,
          ...outcome,
          runs,
          duration_us: Math.round((performance.now() - start) * 1000),
        });
      };
      try {
        const page = await find();
        const index = page.index?.slice(0, MAX_INDEX_NAME);
        note({ index, returned: page.matches.length, examined: page.examined ?? undefined });
        return page;
      } catch (error) {
        // Record only the error's name, because CouchDB's reasons quote values.
        note({
          returned: 0,
          error: error instanceof CouchError && /^\w{1,64}$/.test(error.error) ? error.error : 'failed',
        });
        throw error;
      }
    };
  }

  /** Returns and removes the recorded queries of a chaincode. */
  take(chaincode: string): RecordedQuery[] {
    const queries = [...(this.#byChaincode.get(chaincode)?.values() ?? [])];
    this.#byChaincode.delete(chaincode);
    return queries;
  }

  #add(chaincode: string, one: RecordedQuery): void {
    const all = getOrMake(this.#byChaincode, chaincode, () => new Map<string, RecordedQuery>());
    const own = `${one.collection} ${one.index} ${one.error} ${one.query}`;
    // Beyond the limit, all further query shapes are counted together in the last entry.
    const key = all.has(own) || all.size < MAX_RECORDED_QUERIES - 1 ? own : '';
    const sum = all.get(key);
    if (sum === undefined) {
      const { database, runs, returned, examined, duration_us } = one;
      all.set(key, key === own ? one : { query: '?', database, runs, returned, examined, duration_us });
      return;
    }
    sum.runs += one.runs;
    sum.returned += one.returned;
    sum.duration_us += one.duration_us;
    sum.examined = sum.examined === undefined || one.examined === undefined ? undefined : sum.examined + one.examined;
  }
}
