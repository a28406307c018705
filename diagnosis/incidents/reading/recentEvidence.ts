import { countUntil } from '#base/countUntil.ts';
import type { Point } from '#trace/record/points.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { firstStatements } from '#trace/settings/nodeStates.ts';
import type { IncidentEvidence } from '../../signals/evidence.ts';
import { between, countFactsUntil, isoOf } from '../../signals/time.ts';

/** The evidence that grows with the history. It also decides which blocks are read. */
export type GrowingEvidence = Pick<IncidentEvidence, 'network' | 'nodes' | 'transactions'>;

/** Each restart or election writes these records again. */
const REPEATED = new Set<Point>([
  'node.start',
  'node.identity',
  'node.event',
  'container.event',
  'probe.event',
  'member.change',
  'deliver.subscribe',
  'leader.gossip',
  'leader.consensus',
  'leader.complaint',
]);

function sortOf({ id, record }: StoredRecord): string {
  const { point, source, channel, event, stage, sender, receiver, container, error, trait } = record.ftl;
  if (!REPEATED.has(point)) {
    return id;
  }
  const who = [record['service.node.name'], sender, receiver, container?.node, container?.role, container?.image];
  const words = error?.replaceAll(/[0-9a-f]{8,}|\d+/g, '');
  const topic = [trait?.name, trait?.of, record.ftl.probe?.question, record.ftl.probe?.chaincode];
  return JSON.stringify([point, source, channel, event ?? container?.event, stage, who, words, topic]);
}

/**
 * The facts that may still hold. Of the facts that repeat, only the last of each kind is kept. Every change of a node's release or settings
 * is kept too, because it can explain an incident however old it is.
 */
export function standingFacts(facts: readonly StoredRecord[]): StoredRecord[] {
  const last = new Set(new Map(facts.map((one) => [sortOf(one), one])).values());
  const changes = firstStatements(facts);
  return facts.filter((one) => last.has(one) || changes.has(one));
}

/** The evidence after a time. @param standing the facts that replace all facts up to that time */
export function recentEvidence(
  { network, nodes, transactions }: GrowingEvidence,
  since: number,
  standing: readonly StoredRecord[],
): GrowingEvidence {
  const time = isoOf(since);
  const facts = standing.concat(network.facts.slice(countFactsUntil(network.facts, since)));
  const byPoint = Map.groupBy(facts, ({ record }) => record.ftl.point);
  return {
    network: {
      ...network,
      facts,
      factsAt: (point) => byPoint.get(point) ?? [],
      events: network.events.filter(({ to }) => to > time),
      leaders: (channel) => network.leaders(channel).filter(({ to }) => to === null || to > time),
    },
    nodes: withRecentStarts(nodes, since),
    transactions: between(transactions, since, Infinity),
  };
}

/** Keeps the starts after a time, and the last start before it. */
export function withRecentStarts(nodes: GrowingEvidence['nodes'], since: number): GrowingEvidence['nodes'] {
  const time = isoOf(since);
  const recentStarts = (starts: readonly string[]) =>
    starts.slice(Math.max(0, countUntil(starts, (start) => start <= time) - 1));
  return nodes.map((node) => ({ ...node, starts: recentStarts(node.starts) }));
}
