import { WINDOW_US } from '../core/occurrences.ts';
import { ignoreRefusal } from '../errors.ts';
import type { Cluster } from './cluster.ts';
import type { Mark } from './documents.ts';
import { writeMarks } from './marks.ts';

/** ID and kind of the document that says that the marks were written. */
const DONE = 'resolved-by-time';
const DAY_US = 86_400_000_000;

/**
 * Earlier releases resolved shortened IDs without regard to time. That made a difference only to traces whose records span more than the
 * window, so these are marked, once.
 */
export async function markFormerResolutions(cluster: Cluster): Promise<void> {
  const { state, traces } = cluster.names;
  const path = `/${state}/_doc/${DONE}`;
  if ((await cluster.send({ method: 'GET', path, accept: [404] })).status !== 404) {
    return;
  }
  // By days, because a query needs a script to compare two fields.
  const histogram = { field: 'firstRecord', interval: DAY_US, min_doc_count: 1 };
  const aggs = { days: { histogram, aggs: { last: { max: { field: 'lastRecord' } } } } };
  const { aggregations } = await cluster.search(traces, { size: 0, track_total_hits: false, aggs });
  const { buckets } = aggregations['days'] as {
    readonly buckets: readonly { readonly key: number; readonly last: { readonly value: number } }[];
  };
  const marks = buckets
    .filter(({ key, last }) => last.value > key + WINDOW_US)
    .map(({ key }): Mark => ({ what: 'all', spanning: { began: [key, key + DAY_US], beyond: key + WINDOW_US } }));
  try {
    await writeMarks(cluster, marks);
    await cluster.send({ method: 'PUT', path, body: { kind: DONE } });
  } catch (error) {
    // A store that can only be read must still open.
    ignoreRefusal(error);
  }
}
