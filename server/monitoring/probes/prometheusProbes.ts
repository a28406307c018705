import { z } from 'zod';
import type { NodeRef } from '../metricsSource.ts';
import { targetOf } from '../nodes/nodeLabels.ts';
import type { PrometheusClient } from '../prometheus/prometheusClient.ts';
import { escapedPattern } from '../prometheus/prometheusSource.ts';

const Labels = z.record(z.string(), z.string());
const Up = z.object({
  data: z.object({ result: z.array(z.object({ metric: Labels, value: z.tuple([z.number(), z.string()]) })) }),
});
const Targets = z.object({
  data: z.object({ activeTargets: z.array(z.object({ labels: Labels, lastError: z.string() })) }),
});
const TIMEOUT_MS = 4000;

/** The result of Prometheus' last scrape of a node. */
export interface LastScrape {
  readonly node: NodeRef;
  /** Null if it succeeded. */
  readonly failure: string | null;
}

/**
 * Prometheus' last scrapes of the known nodes, and of targets with the labels `node` and `kind` of FTL's scrape configuration. A failed
 * scrape is left out if Prometheus does not tell its reason, as Thanos and Mimir may not.
 * @throws MonitoringError
 */
export async function lastScrapes(client: PrometheusClient, known: readonly NodeRef[]): Promise<LastScrape[]> {
  const names = known.map(({ node }) => escapedPattern(node)).join('|');
  const query = [
    'up{node!="",kind=~"peer|orderer"}',
    ...(names === ''
      ? []
      : [`up{node=~${JSON.stringify(names)}}`, `up{instance=~${JSON.stringify(`(${names})(:[0-9]+)?`)}}`]),
  ].join(' or ');
  const { result } = (await client.get('/api/v1/query', { query }, Up, TIMEOUT_MS)).data;
  // If a node has two targets, it is up if either target is up.
  const seen = result.map(({ metric, value }) => ({ labels: metric, seen: Number(value[1]) }));
  const nodes = new Map(
    [...known, ...seen.flatMap(({ labels }) => labelledNode(labels, known))].map((one) => [one.id, one]),
  );
  const found = [...nodes.values()].flatMap((node) => {
    const target = targetOf(node, seen);
    return target === null ? [] : [{ node, isUp: target.seen === 1, labels: target.labels }];
  });
  const targets = found.every(({ isUp }) => isUp)
    ? []
    : await client.get('/api/v1/targets', { state: 'active' }, Targets, TIMEOUT_MS).then(
        ({ data }) => data.activeTargets,
        () => [],
      );
  return found.flatMap(({ node, isUp, labels }): LastScrape[] => {
    const failure = isUp
      ? null
      : targets.find((one) => one.labels['instance'] === labels['instance'] && one.labels['job'] === labels['job'])
          ?.lastError;
    return failure === undefined || failure === '' ? [] : [{ node, failure }];
  });
}

/** The releases in the nodes' latest scrapes. @throws MonitoringError */
export async function scrapedReleases(client: PrometheusClient, nodes: readonly NodeRef[]) {
  if (nodes.length === 0) {
    return [];
  }
  const { result } = (await client.get('/api/v1/query', { query: 'timestamp(fabric_version)' }, Up, TIMEOUT_MS)).data;
  const seen = result.map(({ metric, value }) => ({ labels: metric, seen: Number(value[1]) }));
  return nodes.flatMap((node) => {
    const release = targetOf(node, seen)?.labels['version'];
    return release === undefined ? [] : { node, release };
  });
}

function labelledNode(labels: Readonly<Record<string, string>>, known: readonly NodeRef[]): NodeRef[] {
  const { node, msp = '', kind } = labels;
  const isKnown = known.some((one) => targetOf(one, [{ labels, seen: 0 }]) !== null);
  return isKnown || node === undefined || (kind !== 'peer' && kind !== 'orderer')
    ? []
    : [{ id: msp === '' ? node : `${msp}/${node}`, node, msp, kind }];
}
