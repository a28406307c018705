import { Gauge, type Registry } from 'prom-client';
import { type SmartBftMetrics, smartBftMetrics } from './smartBftMetrics.ts';

type Level = { set(value: number): void };

/** The series of one channel. */
export type BftMetrics = Readonly<Record<keyof typeof GAUGES, Level>> & { readonly protocol: SmartBftMetrics };

const GAUGES = {
  clusterSize: ['BFT_cluster_size', 'Number of nodes in this channel.'],
  committedBlock: ['BFT_committed_block_number', 'The number of the latest committed block.'],
  isLeader: ['BFT_is_leader', 'The leadership status of the current node: 1 if it is the leader else 0.'],
  leaderId: ['BFT_leader_id', 'The id of the current leader.'],
} as const;

/** Registers the metrics of BFT, with Fabric's names and labels. @returns a function that gives the series of a channel */
export function bftMetrics(registry: Registry): (channel: string) => BftMetrics {
  const gauges = Object.entries(GAUGES).map(
    ([key, [name, help]]) =>
      [key, new Gauge({ name: `consensus_${name}`, help, labelNames: ['channel'], registers: [registry] })] as const,
  );
  const protocolOf = smartBftMetrics(registry);
  return (channel) =>
    ({
      ...Object.fromEntries(gauges.map(([key, gauge]) => [key, gauge.labels(channel) as Level])),
      protocol: protocolOf(channel),
    }) as BftMetrics;
}
