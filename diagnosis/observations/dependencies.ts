import { memoised } from '#base/memoised.ts';
import { SECOND_MS } from '#base/timeUnits.ts';
import { termBefore } from '../signals/terms.ts';
import { isoOf } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';

/**
 * Whose part is needed. `own`: that of the same node. `leader` and `supplier`: that of the node which leads the channel, or which delivers
 * the blocks. `anyPeer` and `anyOrderer`: that of some node, which others may be able to replace. `sometimes`: that of the same node, but
 * only for some of its work. `namedOrderer`: as `sometimes`, but never that of a peer or of an unknown node.
 */
type Whose = 'own' | 'leader' | 'supplier' | 'anyPeer' | 'anyOrderer' | 'namedOrderer' | 'sometimes';

/** The parts of a Fabric network, each with the parts that it needs in order to work. */
const DEPENDENCIES = {
  organization: { client: 'sometimes' },
  client: { endorsement: 'own', submission: 'own', commit: 'own' },
  // A gateway collects endorsements, submits the transaction, and waits for its own commit.
  endorsement: { endorser: 'own', remote_endorser: 'anyPeer', commit: 'sometimes' },
  remote_endorser: { endorser: 'own' },
  endorser: { chaincode: 'own', result: 'own', private_data: 'own', node: 'own' },
  /** What a working endorser answers. No outage makes it wrong. */
  result: { ledger: 'own' },
  chaincode: { called_chaincode: 'sometimes', process: 'own' },
  called_chaincode: { chaincode: 'own' },
  private_data: { node: 'anyPeer' },
  submission: { ordering: 'own', node: 'own', consenter: 'anyOrderer' },
  // A hanging chaincode holds the lock on the state, and a commit waits for missing private data.
  commit: { delivery: 'own', ledger: 'own', chaincode: 'own', private_data: 'own' },
  /** A peer that is slow to write its blocks has received them, so no other node is the reason. */
  writing: { chaincode: 'own', process: 'own' },
  /** A peer that refuses blocks does receive them, so a fault of its links or its identity need not be the reason. */
  verification: { process: 'own', ledger: 'own', delivery: 'sometimes' },
  delivery: { node: 'own', consenter: 'supplier', ordering: 'sometimes', deliver_slot: 'own' },
  /** The place that an orderer's limit leaves for the Deliver stream of this node. */
  deliver_slot: {},
  ordering: { quorum: 'own', consenter: 'leader' },
  quorum: { node: 'namedOrderer', link: 'anyOrderer' },
  consenter: { node: 'own' },
  /** A node as others see it. */
  node: { process: 'own', link: 'own' },
  link: { identity: 'own', network: 'own' },
  process: { state_database: 'own', supervisor: 'own' },
  /** Whatever stops or pauses a node repeatedly. */
  supervisor: { capacity: 'own' },
  state_database: { capacity: 'own' },
  capacity: { load: 'own', network: 'own' },
  /** A certificate, and the membership that it gives. */
  identity: { configuration: 'own' },
  /** The certificate of one client. No node and no other client needs it. */
  credentials: { configuration: 'own' },
  configuration: {},
  ledger: {},
  load: {},
  network: {},
  /** What nothing else explains or needs, such as the logic of an application. */
  none: {},
} as const satisfies Record<string, Record<string, Whose>>;

export type Part = keyof typeof DEPENDENCIES;

/** One part of the network. A field is empty or null if it is unknown or does not apply. */
export interface Element {
  readonly part: Part;
  readonly nodes: readonly string[];
  readonly channel: string | null;
  readonly chaincode: string | null;
  /** The MSP ID of the organisation, if the nodes are unknown. */
  readonly organization?: string;
}

export interface Need extends Element {
  /** False if the dependent element may work without this one. */
  readonly isCertain: boolean;
}

/** The element and everything that it needs at a time, the nearest first. */
export function needsOf(timeline: Timeline, element: Element, at: number): Need[] {
  const { organization } = element;
  const isMember = (id: string) => timeline.evidence.network.resolve({ id }).msp === organization;
  const members = organization === undefined ? [] : (nodesByKind(timeline).peer ?? []).filter(isMember);
  const needs = new Map<string, Need>([['', { ...element, nodes: element.nodes.concat(members), isCertain: true }]]);
  for (const need of needs.values()) {
    for (const [part, whose] of Object.entries(DEPENDENCIES[need.part]) as [Part, Whose][]) {
      const isCertain = whose === 'own' || whose === 'leader' || whose === 'supplier';
      // Two uncertain steps would connect everything with everything.
      const nodes = isCertain || need.isCertain ? nodesOf(timeline, need, whose, at) : null;
      if (nodes !== null) {
        const chaincode = part === 'called_chaincode' ? null : need.chaincode;
        const next = { part, nodes, channel: need.channel, chaincode, isCertain: isCertain && need.isCertain };
        needs.set(JSON.stringify(next), next);
      }
    }
  }
  return [...needs.values()];
}

const nodesByKind = memoised(({ nodes, names }: Timeline) =>
  Object.groupBy(
    nodes.map(({ id }) => id),
    (id) => names.kindOf(id),
  ),
);

/** Null if no such node is known. */
function nodesOf(timeline: Timeline, { nodes, channel }: Element, whose: Whose, at: number): readonly string[] | null {
  if (whose === 'own' || whose === 'sometimes') {
    return nodes;
  }
  const { peer = [], orderer = [] } = nodesByKind(timeline);
  const found = {
    // No orderer needs a peer.
    anyPeer: () => (nodes.length > 0 && nodes.every((id) => orderer.includes(id)) ? [] : peer),
    anyOrderer: () => orderer,
    namedOrderer: () => nodes.filter((id) => !peer.includes(id)),
    leader: () => nodes.filter((id) => orderer.includes(id)).concat(leaderOf(timeline, channel ?? '', at) ?? orderer),
    supplier: () => nodes.flatMap((node) => suppliersOf(timeline, node, channel ?? '', at)),
  }[whose]();
  return found.length === 0 ? null : found;
}

/** Null if no single leader is known. */
function leaderOf(timeline: Timeline, channel: string, at: number): [string] | null {
  const isRotating = timeline.views.some((view) => view.channel === channel && view.isRotating);
  const id = isRotating ? undefined : termBefore(timeline, channel, at)?.node;
  return id === undefined ? null : [timeline.names.of({ id })];
}

/** The orderer from which a node gets its blocks, and the gossip leaders of its organisation unless it is one itself. */
function suppliersOf({ evidence: { network }, names, views }: Timeline, node: string, channel: string, at: number) {
  const time = isoOf(at + SECOND_MS);
  const pulled = network.subscriptions(channel).findLast((one) => one.peer === node && one.from <= time)?.orderer;
  const view = views.findLast((one) => one.at <= at && one.orderer === node && one.leader !== null && !one.isRotating);
  const { msp } = network.resolve({ id: node });
  const terms = network
    .leaders(channel)
    .filter((term) => term.kind === 'gossip' && term.from <= time && network.resolve({ id: term.node }).msp === msp);
  const isLeader = terms.some((term) => term.node === node && (term.to === null || term.to > time));
  const orderer = pulled === undefined ? view?.leader : names.of({ id: pulled });
  return (isLeader ? [] : terms.map((term) => term.node)).concat(orderer ?? []);
}
