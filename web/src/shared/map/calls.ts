import { weightedMedian } from '#base/quantile.ts';
import type { Identity, NetworkNode, Statistics } from '../api/types.ts';
import { commonName, mspOf, organisation } from '../model/names.ts';

type CountedEdge = Statistics['edges'][number];

/** Kinds of calls, in the order of a transaction's steps. */
export const CALL_KINDS = ['proposals', 'ordering', 'blocks'] as const;
export type CallKind = (typeof CALL_KINDS)[number];

const KINDS: ReadonlyMap<string, CallKind> = new Map([
  ['gateway', 'proposals'],
  ['endorse', 'proposals'],
  ['broadcast', 'ordering'],
  ['deliver', 'blocks'],
  ['gossip', 'blocks'],
  ['commit', 'blocks'],
]);

/** All calls of one kind from one participant to another. */
export interface Call {
  /** A key that stays the same when the time range changes. */
  readonly key: string;
  readonly kind: CallKind;
  readonly from: string;
  readonly to: string;
  /** Trace points, such as `endorse`; `gossip` for blocks that a peer forwarded. */
  readonly points: readonly string[];
  /** Number of transactions; each transaction of a block counts. */
  readonly count: number;
  /** The number of failed calls. A transaction that was committed as invalid is not included, because its transfer succeeded. */
  readonly errors: number;
  /** Set if so many outcomes are unknown that they could hide many errors. A Go peer does not log its response to a client. */
  readonly mayHideErrors?: true | undefined;
  /** Number of transactions that arrived in a block by this call and that the receiver committed as invalid. */
  readonly invalid: number;
  /** Null if no duration is known. For several trace points or callers, the median of their medians, weighted by their counts. */
  readonly medianUs: number | null;
}

export interface Counts {
  readonly peers: number;
  readonly clients: number;
  readonly orderers: number;
}

export interface Participant {
  readonly id: string;
  /** `organization` is a folded organisation, with its peers and clients. */
  readonly kind: 'client' | 'peer' | 'orderer' | 'organization';
  readonly msp: string | null;
  /** IDs of identities shown as one participant: an organisation's clients, or all its members. `id` is then not an identity ID. */
  readonly together: readonly string[];
  /** Present for a folded organisation. */
  readonly counts?: Counts;
}

/** If an organisation has more clients, they are shown as one participant. */
const MAX_CLIENTS = 3;
/** ID prefix of clients that are shown as one participant. */
const TOGETHER = 'clients of ';

/** The orderers, and the peers of a channel or of all channels. */
export const nodesOn = (nodes: readonly NetworkNode[], channel: string | null): NetworkNode[] =>
  nodes.filter(
    ({ kind, channels }) =>
      kind !== 'client' && (channel === null || kind !== 'peer' || channels.some((one) => one.channel === channel)),
  );

/**
 * All participants in the graph: the known peers and orderers, and all callers. Clients are known only from their calls, and there may be
 * thousands.
 */
export function participantsOf(
  nodes: readonly Pick<NetworkNode, 'id' | 'kind'>[],
  edges: readonly CountedEdge[],
  maxClients = MAX_CLIENTS,
): Participant[] {
  const kinds = new Map<string, Identity['kind']>(nodes.map(({ id, kind }) => [id, kind]));
  const learn = (id: string, kind: Identity['kind']) => {
    const known = kinds.get(id);
    if (known === undefined || known === 'client') {
      kinds.set(id, kind);
    }
  };
  for (const { point, to } of edges) {
    learn(to, point === 'broadcast' ? 'orderer' : 'peer');
  }
  for (const { point, from } of edges) {
    if (point === 'deliver') {
      learn(from, 'orderer');
    } else if (point === 'gossip') {
      learn(from, 'peer');
    } else if (point !== 'commit' && !kinds.has(from)) {
      kinds.set(from, 'client');
    }
  }
  // A commit alone does not show whether an orderer or a peer sent the block. Senders that took part in ordering are orderers.
  for (const { from } of edges) {
    if (!kinds.has(from)) {
      kinds.set(from, 'peer');
    }
  }

  // A record stream contains only its writer's common name. If another participant has the same name with an MSP ID, both are the same
  // node.
  const named = new Set([...kinds.keys()].filter((id) => mspOf(id) !== null).map(commonName));
  for (const id of kinds.keys()) {
    if (mspOf(id) === null && named.has(id)) {
      kinds.delete(id);
    }
  }

  const all = [...kinds]
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([id, kind]): Participant[] => (kind === 'chaincode' ? [] : [{ id, kind, msp: mspOf(id), together: [] }]));
  const clients = all.filter(({ kind }) => kind === 'client');
  const merged = [...Map.groupBy(clients, ({ msp }) => msp)].flatMap(([msp, own]): Participant[] => {
    const id = `${TOGETHER}${organisation(msp) ?? 'unknown organisation'}`;
    return own.length <= maxClients ? own : [{ id, kind: 'client', msp, together: own.map((one) => one.id) }];
  });
  return [...all.filter(({ kind }) => kind !== 'client'), ...merged];
}

/** Groups the counted edges into calls, busiest first. @param unknown number of transactions with an unknown outcome */
export function callsOf(edges: readonly CountedEdge[], participants: readonly Participant[], unknown = 0): Call[] {
  const nodes = new Set(edges.map(({ to }) => to));
  const stands = new Map(participants.flatMap(({ id, together }) => together.map((one) => [one, id] as const)));
  const known = edges.flatMap((edge) => {
    const [from, to] = [stands.get(edge.from) ?? edge.from, stands.get(edge.to) ?? edge.to];
    const kind = KINDS.get(edge.point);
    return kind === undefined ? [] : { ...edge, kind, from, to, isOfClient: !nodes.has(edge.from) };
  });
  return [...Map.groupBy(known, ({ kind, from, to }) => `${kind} ${from} → ${to}`)]
    .map(([key, group]): Call => {
      const { kind, from, to } = group[0]!;
      const handed = group.filter(({ point }) => point !== 'commit');
      const commits = group.filter(({ point }) => point === 'commit');
      // A line's commits concern the same blocks as its deliveries, so commits are counted only if no delivery was recorded.
      const counted = handed.length > 0 ? handed : commits;
      const proposals = handed.filter(({ point, isOfClient }) => point === 'endorse' && isOfClient);
      const mayHideErrors = (proposals.length > 0 && unknown >= MANY_ERRORS * sum(proposals, 'count')) || undefined;
      const points = [...new Set(counted.map(({ point }) => point))].toSorted();
      const [count, errors, invalid] = [sum(counted, 'count'), sum(handed, 'errors'), sum(commits, 'errors')];
      return { key, kind, from, to, points, count, errors, mayHideErrors, invalid, medianUs: middle(handed) };
    })
    .toSorted((a, b) => b.count - a.count || (a.key < b.key ? -1 : 1));
}

const sum = <Name extends string>(items: readonly Readonly<Record<Name, number>>[], name: Name) =>
  items.reduce((total, item) => total + item[name], 0);

/** The median of one edge; for several edges, the median of their medians, weighted by their counts. */
function middle(edges: readonly Pick<Call, 'count' | 'medianUs'>[]): number | null {
  return weightedMedian(edges.flatMap(({ count, medianUs }) => (medianUs === null ? [] : { count, value: medianUs })));
}

/** Share of errors from which a line is marked as failing: one in twenty. */
const MANY_ERRORS = 0.05;
export type ErrorTone = 'none' | 'few' | 'many';
export const errorTone = ({ count, errors }: Pick<Call, 'count' | 'errors'>): ErrorTone =>
  errors === 0 ? 'none' : errors / count < MANY_ERRORS ? 'few' : 'many';

/** One failed call does not make a link faulty, because applications often make a call that their chaincode refuses. */
export const isFailing = (call: Call): boolean => call.errors > 1 && errorTone(call) === 'many';

/** Adds up calls of one kind. */
export function sumOfCalls(calls: readonly Call[], own: Pick<Call, 'key' | 'from' | 'to'>): Call {
  return {
    ...own,
    kind: calls[0]!.kind,
    points: [...new Set(calls.flatMap(({ points }) => points))].toSorted(),
    count: sum(calls, 'count'),
    errors: sum(calls, 'errors'),
    mayHideErrors: calls.find(({ mayHideErrors }) => mayHideErrors)?.mayHideErrors,
    invalid: sum(calls, 'invalid'),
    medianUs: middle(calls),
  };
}

export const formatRate = (count: number, seconds: number): string => `${Number((count / seconds).toPrecision(2))}/s`;
