import type { ProposalCounts } from '#diagnosis/verdict/evidence.ts';
import type { NodeRef } from '../metricsSource.ts';
import { TARGET_LABELS, targetOf } from '../nodes/nodeLabels.ts';
import { PROPOSALS } from '../proposals.ts';
import type { PrometheusClient } from './prometheusClient.ts';
import { keyOf, Vector } from './prometheusHeights.ts';

/** The timeout is short, because the verdict waits for this query. */
const TIMEOUT_MS = 2000;
/** How far back to query. Prometheus may lack older samples, and a missing series would look like a counter at 0. */
const MAX_AGE_MS = 3_600_000;
const COUNTS = `sum by (${TARGET_LABELS.join(', ')}, chaincode, success) (${PROPOSALS})`;

/**
 * Subtracts two readings, because `increase` only estimates and misses the first count of a series.
 * @throws MonitoringError
 */
export async function prometheusProposals(
  client: PrometheusClient,
  nodes: readonly NodeRef[],
  { since, now }: Readonly<Record<'since' | 'now', number>>,
): Promise<ProposalCounts> {
  const countsAt = async (ms: number) =>
    (await client.get('/api/v1/query', { query: COUNTS, time: String(ms / 1000) }, Vector, TIMEOUT_MS)).data.result;
  const [latest, earlier] = await Promise.all([countsAt(now), countsAt(Math.max(since, now - MAX_AGE_MS))]);
  const before = new Map(earlier.map(({ metric, value }) => [keyOf(metric), Number(value[1])]));
  const targets = latest.map(({ metric }) => ({ labels: metric, seen: 0 }));
  const countOf = ({ metric, value }: (typeof latest)[number]) => {
    const [total, then] = [Number(value[1]), before.get(keyOf(metric)) ?? 0];
    const recent = total >= then ? total - then : total;
    return { chaincode: metric['chaincode'] ?? '', isEndorsed: metric['success'] === 'true', total, recent };
  };
  return new Map(
    nodes.flatMap((node) => {
      const target = targetOf(node, targets)?.labels;
      const own = target && latest.filter(({ metric }) => TARGET_LABELS.every((name) => metric[name] === target[name]));
      return own === undefined ? [] : [[node.id, own.map(countOf)] as const];
    }),
  );
}
