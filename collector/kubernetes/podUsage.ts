import type { PodMetric, PodMetricsList } from '@kubernetes/client-node';
import type { Usage } from '../containers/platform.ts';
import { type ApiClient, nullIfStatus } from './apiClient.ts';
import { parseQuantity } from './quantity.ts';

/** A response is reused for this long, because the metrics server measures at most once every 15 s. */
const FRESH_MS = 10_000;

/** CPU and memory from the metrics server, with one request for all pods. Throttling and disks would need access to cluster nodes. */
export class PodUsage {
  readonly #api: Pick<ApiClient, 'read'>;
  #latest: { readonly at: number; readonly pods: Promise<readonly PodMetric[]> } | null = null;

  constructor(api: Pick<ApiClient, 'read'>) {
    this.#api = api;
  }

  async of(pod: string, container: string): Promise<Usage | null> {
    if (this.#latest === null || performance.now() - this.#latest.at > FRESH_MS) {
      this.#latest = { at: performance.now(), pods: this.#list() };
    }
    const metric = (await this.#latest.pods).find(({ metadata }) => metadata.name === pod);
    const usage = metric?.containers.find(({ name }) => name === container)?.usage;
    const cpuCores = parseQuantity(usage?.cpu);
    const memoryBytes = parseQuantity(usage?.memory);
    return metric && cpuCores !== null && memoryBytes !== null
      ? { at: Date.parse(metric.timestamp), cpuCores, memoryBytes }
      : null;
  }

  async #list(): Promise<readonly PodMetric[]> {
    const pods = { resource: 'pods.metrics.k8s.io', group: 'apis/metrics.k8s.io/v1beta1', path: '/pods' };
    // Report no usage instead of an error, because many clusters have no metrics server.
    const list = await this.#api.read<PodMetricsList>({ ...pods, verb: 'list' }).catch(nullIfStatus(403, 404, 503));
    return list?.items ?? [];
  }
}
