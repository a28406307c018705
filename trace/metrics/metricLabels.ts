import type { NodeSummary } from '../topology/summaries.ts';
import type { MetricSeries } from './metricSeries.ts';

/** A scrape configuration may add other labels, which differ between nodes. */
const FABRIC_LABELS =
  /^(?:channel|chaincode|database|function_name|result|host|level|method|pool|reason|status|success|\w*(?:code|type))$/;

/** Names a series alike on all nodes. A chaincode's package ID loses its hash, because each organisation may have its own package. */
export function selectorOf({ name, labels }: Pick<MetricSeries, 'name' | 'labels'>): string {
  const pairs = Object.entries(labels)
    .filter(([label]) => FABRIC_LABELS.test(label))
    .map(([label, value]) => `${label}="${value.replace(/:[\da-f]{64}$/, ':…')}"`);
  return pairs.length === 0 ? name : `${name}{${pairs.join()}}`;
}

const nameIn = (id: string) => id.slice(id.indexOf('/') + 1);
const hostOf = (address: string) => address.replace(/:\d+$/, '');
/** Jobs and pods spell a host name with other separators, and often without its domain. */
const wordsOf = (name: string) => `${name.replaceAll(/[_-]/g, '.')}.`;

/** The ID of the only node that a label of the target names. If there is none, the target keeps its own name. */
export function nodeOfTarget(target: MetricSeries['target'], all: readonly NodeSummary[]): string {
  const { node, msp, instance, pod, job } = target;
  const nodes = all.filter(
    (one) => (one.kind === 'peer' || one.kind === 'orderer') && (msp ?? one.msp) === (one.msp ?? msp ?? null),
  );
  for (const label of [node, instance && hostOf(instance), pod, job].filter((one) => one !== undefined)) {
    const exact = nodes.filter(({ id }) => id === label || nameIn(id) === label);
    // A single word, such as the job `peer`, may stand for several nodes of which FTL knows only one.
    const alike = nodes.filter(({ id }) => /[._-]/.test(label) && wordsOf(nameIn(id)).startsWith(wordsOf(label)));
    const [only] = [exact, alike].find(({ length }) => length === 1) ?? [];
    if (only !== undefined) {
      return only.id;
    }
  }
  return node?.includes('/') ? node : msp && node ? `${msp}/${node}` : (instance ?? node ?? pod ?? job ?? '');
}
