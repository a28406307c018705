import { WINDOW_US } from '../core/occurrences.ts';
import { ignoreRefusal } from '../errors.ts';
import type { Cluster } from './cluster.ts';
import type { Mark } from './documents.ts';
import { Facts } from './facts.ts';
import { writeMarks } from './marks.ts';

const DAY_US = 86_400_000_000;

/**
 * Earlier releases resolved shortened IDs without regard to time. That made a difference only to traces whose records span more than the
 * window, so these are marked, once.
 */
export const markFormerResolutions = (cluster: Cluster): Promise<void> =>
  markOnce(cluster, 'resolved-by-time', longTraces);

/** Earlier releases took nodes with the same common name for one. */
export const markSharedNames = (cluster: Cluster): Promise<void> =>
  markOnce(cluster, 'shared-names', async () =>
    (await new Facts(cluster).network()).hasSharedNames ? [{ what: 'all' }] : [],
  );

async function longTraces(cluster: Cluster): Promise<Mark[]> {
  // By days, because a query needs a script to compare two fields.
  const histogram = { field: 'firstRecord', interval: DAY_US, min_doc_count: 1 };
  const aggs = { days: { histogram, aggs: { last: { max: { field: 'lastRecord' } } } } };
  const { aggregations } = await cluster.search(cluster.names.traces, { size: 0, track_total_hits: false, aggs });
  const { buckets } = aggregations['days'] as {
    readonly buckets: readonly { readonly key: number; readonly last: { readonly value: number } }[];
  };
  return buckets
    .filter(({ key, last }) => last.value > key + WINDOW_US)
    .map(({ key }): Mark => ({ what: 'all', spanning: { began: [key, key + DAY_US], beyond: key + WINDOW_US } }));
}

/** @param kind ID and kind of the document that says that the marks were written */
async function markOnce(cluster: Cluster, kind: string, find: (cluster: Cluster) => Promise<Mark[]>): Promise<void> {
  const path = `/${cluster.names.state}/_doc/${kind}`;
  if ((await cluster.send({ method: 'GET', path, accept: [404] })).status !== 404) {
    return;
  }
  try {
    await writeMarks(cluster, await find(cluster));
    await cluster.send({ method: 'PUT', path, body: { kind } });
  } catch (error) {
    // A store that can only be read must still open.
    ignoreRefusal(error);
  }
}
