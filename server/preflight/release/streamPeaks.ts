import { giveWay } from '#base/priority.ts';
import { readMetrics, unpack } from '#trace/checkpoints/metricHistory.ts';
import { type Columns, TIME } from '#trace/metrics/metricChunk.ts';
import { nodeOfTarget } from '#trace/metrics/metricLabels.ts';
import type { WholeReader } from '#trace/reader.ts';
import type { Network } from '#trace/topology/network.ts';
import type { NodeSummary } from '#trace/topology/summaries.ts';

/** At least this many streams of a service were open on a node at one time. */
export interface Peak {
  readonly node: string;
  readonly service: 'Deliver' | 'Broadcast';
  readonly streams: number;
  readonly at: number;
  /** From the node's metrics. A log shows only the streams that have ended. */
  readonly isMeasured: boolean;
}

/** The counters of a service's opened and closed streams. */
const COUNTERS = [
  ['Deliver', /^deliver_streams_opened /, /^deliver_streams_closed /],
  [
    'Broadcast',
    /^grpc_server_stream_requests_received .*"method":"Broadcast"/,
    /^grpc_server_stream_requests_completed .*"method":"Broadcast"/,
  ],
] as const;

/** The peaks that the nodes' logs show, and the peak of each stored part of their metrics. */
export async function readStreamPeaks(
  store: WholeReader,
  network: Network,
  nodes: readonly NodeSummary[],
): Promise<Peak[]> {
  const peaks = network.factsAt('node.identity').flatMap(({ record }): Peak[] => {
    const { sender, trait } = record.ftl;
    if (trait?.name !== 'streams' || sender === undefined) {
      return [];
    }
    const [node, at] = [network.resolve(sender).id, Date.parse(record['@timestamp'])];
    return [{ node, service: 'Deliver', streams: Number(trait.value), at, isMeasured: false }];
  });
  for (const { packed } of await readMetrics(store)) {
    for (const [target, columns] of Object.entries(unpack(packed))) {
      peaks.push(...peaksIn(nodeOfTarget(JSON.parse(target) as Record<string, string>, nodes), columns));
    }
    await giveWay();
  }
  return peaks;
}

function peaksIn(node: string, columns: Columns): Peak[] {
  return COUNTERS.flatMap(([service, ...patterns]) => {
    const [opened, closed] = patterns.map((pattern) => Object.entries(columns).filter(([key]) => pattern.test(key)));
    // Fabric omits a counter until it counts.
    const sum = (counters: typeof opened, step: number) =>
      counters!.reduce((all, [, one]) => all + (one[step] ?? 0), 0);
    const scrapes = columns[TIME]!.flatMap((at, step) =>
      at === null ? [] : { node, service, at, streams: sum(opened, step) - sum(closed, step), isMeasured: true },
    );
    return opened!.length === 0 ? [] : scrapes.toSorted((a, b) => b.streams - a.streams).slice(0, 1);
  });
}
