import { z } from 'zod';
import { messageOf } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import {
  type ChannelHeight,
  HEIGHT,
  HEIGHT_COUNTS_MS,
  type Heights,
  isHeight,
  LAG_MS,
  type NodeHeights,
  orderedHeights,
} from '../heights.ts';
import type { NodeRef } from '../metricsSource.ts';
import { MonitoringError, troubleOf } from '../monitoringError.ts';
import { TARGET_LABELS, targetOf } from '../nodes/nodeLabels.ts';
import type { PrometheusClient } from './prometheusClient.ts';

const TEXTS = defineTexts('prometheusHeights', {
  noHeights: [
    'Prometheus has no block heights for this node. FTL looks for its labels node and msp, or its address or name in instance',
    'Prometheus 中没有该节点的区块高度。FTL 查找其标签 node 和 msp，或 instance 中的地址或名称',
  ],
  unreadable: ['Prometheus could not be read', '无法读取 Prometheus'],
});

export const Vector = z.object({
  data: z.object({
    result: z.array(z.object({ metric: z.record(z.string(), z.string()), value: z.tuple([z.number(), z.string()]) })),
  }),
});
type Sample = z.output<typeof Vector>['data']['result'][number];

/** Queries the heights of all nodes at once. For an unreachable node, the last known height counts, as in the alerting rule. */
const WINDOW = `${HEIGHT_COUNTS_MS / 60_000}m`;
const LAST = `${HEIGHT} or last_over_time(${HEIGHT}[${WINDOW}]) and on (${TARGET_LABELS.join(', ')}) up == 0`;
const READ_AT = `timestamp(${HEIGHT}) or max_over_time(timestamp(${HEIGHT})[${WINDOW}:1m])`;
const MINUTE_AGO = `max by (channel) (${HEIGHT} offset ${LAG_MS / 1000}s)`;
/** Cache duration in milliseconds. The timeout is short because the health page waits for it. */
const CACHE_MS = 5000;
/** Cache duration of a failure. */
const FAILURE_CACHE_MS = 15_000;
const TIMEOUT_MS = 4000;
const UNKNOWN = troubleOf(messageOf(TEXTS.noHeights()));

interface Read {
  readonly last: readonly Sample[];
  readonly readAt: ReadonlyMap<string, number>;
  readonly minuteAgo: ReadonlyMap<string, number>;
}

/** Block heights from Prometheus. */
export class PrometheusHeights {
  readonly #client: PrometheusClient;
  readonly #now: () => number;
  #held: { readonly until: number; readonly read: Promise<Read | MonitoringError> } | null = null;

  constructor(client: PrometheusClient, now: () => number) {
    this.#client = client;
    this.#now = now;
  }

  async of(nodes: readonly NodeRef[]): Promise<Heights> {
    const read = await this.#read();
    if (read instanceof MonitoringError) {
      const none = { heights: [], ...troubleOf(read) };
      return { nodes: new Map(nodes.map(({ id }) => [id, none])), minuteAgo: new Map() };
    }
    const targets = read.last.map(({ metric }) => ({ labels: metric, seen: read.readAt.get(keyOf(metric)) ?? 0 }));
    return {
      nodes: new Map(nodes.map((node) => [node.id, heightsOf(targetOf(node, targets)?.labels, read)])),
      minuteAgo: read.minuteAgo,
    };
  }

  /** Cached, because many users may open the page at the same time. */
  #read(): Promise<Read | MonitoringError> {
    if (this.#held !== null && this.#held.until > this.#now()) {
      return this.#held.read;
    }
    const read = this.#ask().catch((error: unknown) => {
      this.#held = { until: this.#now() + FAILURE_CACHE_MS, read };
      return error instanceof MonitoringError
        ? error
        : new MonitoringError('bad_answer', TEXTS.unreadable(), {
            cause: error,
          });
    });
    this.#held = { until: this.#now() + CACHE_MS, read };
    return read;
  }

  async #ask(): Promise<Read> {
    const query = async (expression: string): Promise<readonly Sample[]> =>
      (await this.#client.get('/api/v1/query', { query: expression }, Vector, TIMEOUT_MS)).data.result;
    const [last, readAt, minuteAgo] = await Promise.all([query(LAST), query(READ_AT), query(MINUTE_AGO)]);
    return {
      last,
      readAt: new Map(readAt.map(({ metric, value }) => [keyOf(metric), Number(value[1]) * 1000])),
      minuteAgo: new Map(
        minuteAgo
          .map(({ metric, value }) => [metric['channel'] ?? '', Number(value[1])] as const)
          .filter(([, height]) => isHeight(height)),
      ),
    };
  }
}

/** A target may have several series for a channel, for example from replicas. The latest one counts. */
function heightsOf(target: Readonly<Record<string, string>> | undefined, { last, readAt }: Read): NodeHeights {
  if (target === undefined) {
    return { heights: [], ...UNKNOWN };
  }
  const found = new Map<string, ChannelHeight>();
  for (const { metric, value } of last) {
    if (TARGET_LABELS.some((name) => metric[name] !== target[name])) {
      continue;
    }
    const [channel, at] = [metric['channel'] ?? '', readAt.get(keyOf(metric))];
    if (at === undefined || at <= (found.get(channel)?.at ?? 0)) {
      continue;
    }
    found.set(channel, { channel, height: Number(value[1]), at });
  }
  return { heights: orderedHeights([...found.values()]), problem: null };
}

/** Identifies a series by its labels. The metric's name is left out, because PromQL's time functions remove it. */
export function keyOf(labels: Readonly<Record<string, string>>): string {
  return JSON.stringify(
    Object.entries(labels)
      .filter(([name]) => name !== '__name__')
      .toSorted(([a], [b]) => (a < b ? -1 : 1)),
  );
}
