import { endOf } from '../../signals/time.ts';
import type { Incident } from '../../basics/incident.ts';
import { SLACK_MS } from './periodBasis.ts';
import { periodOf, type StoredIncident } from './storedIncident.ts';

/** Transactions are compared by the first 8 characters of their IDs, because logs may have no more. */
export const shortIdOf = ({ txId }: { readonly txId: string }): string => txId.slice(0, 8);

/** Scores the evidence that two diagnoses are about the same fault; 0 if there is none. */
export function likeness(stored: StoredIncident, derived: StoredIncident): number {
  const [a, b] = [stored.incident, derived.incident];
  const [first, second] = [periodOf(a), periodOf(b)];
  if (first.from > endOf(second) + SLACK_MS || second.from > endOf(first) + SLACK_MS) {
    return 0;
  }
  // An application's report must not take over the ID of a node's incident, and with it people's decisions.
  if ((a.kind === 'gateway_unreachable') !== (b.kind === 'gateway_unreachable')) {
    return 0;
  }
  const transactions = shareInCommon(stored.affected.map(shortIdOf), derived.affected.map(shortIdOf));
  const records = shareInCommon(recordsOf(a), recordsOf(b));
  const hosts = [hostsOf(a), hostsOf(b)] as const;
  const nodes = shareInCommon(...hosts);
  const distance = Math.abs(first.from - second.from) / SLACK_MS;
  const mayBeSamePlace =
    (a.channel === null || b.channel === null || a.channel === b.channel) &&
    (nodes > 0 || hosts.some(({ length }) => length === 0));
  const isAlike = mayBeSamePlace && (a.kind === b.kind || (a.area === b.area && distance <= 1));
  const score = 2 * transactions + records + nodes + Number(isAlike) / 2;
  // The start time decides between repeated faults of the same node.
  return score === 0 ? 0 : score + 1 / (1 + distance);
}

const recordsOf = ({ evidence }: Incident): string[] => evidence.flatMap(({ records }) => records);

/** Later evidence may add a node's organisation, or replace its address. Nodes on one IP address differ by their ports. */
const hostsOf = ({ nodes, place }: Incident): string[] =>
  [...nodes, ...place.nodes].map((id) => id.slice(id.indexOf('/') + 1).replace(/(?<=\.[a-z]\w*):\d+$/i, ''));

function shareInCommon(first: readonly string[], second: readonly string[]): number {
  const [a, b] = [new Set(first), new Set(second)];
  return a.intersection(b).size / Math.max(1, a.size, b.size);
}
