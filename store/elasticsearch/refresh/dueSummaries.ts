import type { ReadMark } from '#trace/checkpoints/readMarks.ts';
import { outdatedBases } from '../../core/readBasis.ts';
import type { Cluster } from '../database/cluster.ts';
import type { RefreshStateDocument } from '../database/documents.ts';
import { queryOf } from './expandInvalidations.ts';

interface Due {
  /** The number of summaries that have expired or whose read basis is outdated. */
  readonly outdated: number;
  /** When the first unsettled summary expires, in microseconds. */
  readonly until: number | null;
}

/**
 * Finds the summaries that change without new records. While none is due, it repeats the search only if the answer can differ: summaries
 * are written only under the refresh lease, so they are unchanged as long as the lease is free and has the same fencing token.
 */
export class DueSummaries {
  readonly #cluster: Cluster;
  #last: (Due & { readonly inputs: string }) | null = null;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** @param now microseconds */
  async read({ turn, revision, holder }: RefreshStateDocument, read: ReadMark | null, now: number): Promise<Due> {
    const bases = outdatedBases(read, now);
    const inputs = JSON.stringify([turn, revision, bases]);
    if (this.#last?.inputs === inputs && now < (this.#last.until ?? Infinity)) {
      return this.#last;
    }
    const hasOldBasis = queryOf({ what: 'outdated', bases });
    const { aggregations } = await this.#cluster.search(this.#cluster.names.traces, {
      size: 0,
      track_total_hits: false,
      query: { bool: { should: [{ exists: { field: 'until' } }, hasOldBasis] } },
      aggs: {
        over: { filter: { bool: { should: [queryOf({ what: 'settled', until: now }), hasOldBasis] } } },
        next: { min: { field: 'until' } },
      },
    });
    const { over, next } = aggregations as {
      readonly over?: { readonly doc_count: number };
      readonly next?: { readonly value: number | null };
    };
    const due = { outdated: over?.doc_count ?? 0, until: next?.value ?? null };
    this.#last = holder === null && due.outdated === 0 ? { ...due, inputs } : null;
    return due;
  }
}
