import { SUMMARY_KINDS } from '#trace/assemble/dependence.ts';
import { not } from '../clause.ts';
import type { Cluster } from '../cluster.ts';
import { Facts } from '../facts.ts';
import type { Outdated } from './rebuild.ts';

/** Format 8 has the same documents as format 7, but a store of format 7 may still need a repair. */
export async function toFormat8(cluster: Cluster): Promise<Outdated> {
  const faults = await Promise.all([lacksReadBasis(cluster), lacksDependence(cluster), hasMergedNodes(cluster)]);
  return faults.includes(true) ? 'summaries' : 'nothing';
}

/** If an index does not map `readBasis`, its summaries cannot be found when the read position advances. */
async function lacksReadBasis(cluster: Cluster): Promise<boolean> {
  const path = `/${cluster.names.traces}/_mapping/field/readBasis`;
  const { body } = await cluster.send<Record<string, { readonly mappings: object }>>({ method: 'GET', path });
  return Object.values(body).some(({ mappings }) => !('readBasis' in mappings));
}

/** Finds summaries without `dependence`, which changed facts would miss. A format 6 process may write them after the conversion. */
async function lacksDependence(cluster: Cluster): Promise<boolean> {
  const query = not({ terms: { dependence: SUMMARY_KINDS } });
  return (await cluster.search(cluster.names.traces, { size: 0, track_total_hits: 1, query })).total > 0;
}

/** Summaries of format 7 merge nodes that share a common name, unless the document `shared-names` records their repair. */
async function hasMergedNodes(cluster: Cluster): Promise<boolean> {
  const { document } = await cluster.stateDocument('shared-names');
  return document === null && (await new Facts(cluster).network()).hasSharedNames;
}
