import type { Edge, Trace } from '../../shared/api/types.ts';
import { type Route, routeEdges } from '../../shared/graph/edgeRoutes.ts';
import { graphSize } from '../../shared/graph/graphSize.ts';
import { organisation } from '../../shared/model/names.ts';
import { isLostAt, type Tone, toneInTrace, toneOfEdge } from '../../shared/model/outcome.ts';
import { formatDuration } from '../../shared/model/time.ts';
import { userText } from '../../shared/model/userText.ts';
import { traceTexts } from '../texts.ts';
import { methodWords } from './blockPath.ts';
import { layoutFolded } from './foldedLayout.ts';
import type { FoldedTrace } from './foldTrace.ts';
import { type GraphNode, layoutNodes, rolesOf } from './graphLayout.ts';
import { type ResultTone, resultWords } from './peerResults.ts';
import { namesOf } from './sentences.ts';
import { pointWord, roleWord } from './terms.ts';

export interface ModelNode extends Omit<GraphNode, 'column' | 'roles'> {
  readonly name: string;
  /** Second line of text: its role, or that it did nothing. */
  readonly caption: string;
  /** The colour of a caption that says what peers did with the block. */
  readonly tone?: ResultTone | undefined;
  /** IDs of the participants that the node represents; `identity` is the first. */
  readonly members: readonly string[];
  /** The group that a click unfolds. */
  readonly group?: string | undefined;
}
export interface ModelEdge {
  readonly id: string;
  readonly edge: Edge;
  /** Numbers of the steps that it shows: one, or several in a folded graph. */
  readonly steps: readonly number[];
  readonly route: Route;
  readonly tone: Tone;
  readonly label: string;
}
export interface ModelHull {
  readonly id: string;
  readonly label: string;
}
/** Everything that the canvas draws for a trace, with all positions and texts. Redundant copies of the block are not drawn. */
export interface GraphModel {
  readonly nodes: readonly ModelNode[];
  readonly edges: readonly ModelEdge[];
  readonly hulls: readonly ModelHull[];
  /** Pixels at zoom 1. */
  readonly width: number;
  readonly height: number;
}

const { text } = traceTexts;
const LONGEST_ERROR = 28;

/** ID of an edge in the graph. */
export const edgeId = (seq: number): string => `edge-${seq}`;
/** ID of an organisation's hull in the graph. */
export const hullId = (msp: string): string => `org:${msp}`;

/** @param folded the same trace, folded, if the graph is to be smaller */
export function graphModelOf(trace: Trace, folded: FoldedTrace | null = null): GraphModel {
  const nodes = folded === null ? allNodes(trace) : foldedNodes(trace, folded);
  const drawn = folded?.edges ?? trace.edges.filter((edge) => edge.redundant !== true);
  const callsOf = (edge: Edge) => folded?.calls.get(edge.seq) ?? [edge];
  const labels = new Map(drawn.map((edge) => [edge.seq, labelOfAll(callsOf(edge), trace)]));
  const deliveries =
    folded === null ? [] : drawn.filter((edge) => edge.point === 'deliver' && toneOfEdge(edge) !== 'bad');
  const isTree = deliveries.length > 1 && new Set(deliveries.map(({ from }) => from)).size === 1;
  const routed = drawn.map(({ seq, point, from, to }, index) => ({
    seq,
    point,
    from,
    to,
    isBranch: isTree && deliveries.includes(drawn[index]!),
  }));
  const routes = new Map(routeEdges(nodes, routed, labels).map((route) => [route.seq, route]));
  const edges = drawn.flatMap((edge): ModelEdge[] => {
    const route = routes.get(edge.seq);
    if (route === undefined) {
      return [];
    }
    const tone = toneInTrace(edge, trace);
    const steps = callsOf(edge).map(({ seq }) => seq);
    return [{ id: edgeId(edge.seq), edge, steps, route, tone, label: labels.get(edge.seq) ?? '' }];
  });
  const msps = [...new Set(nodes.flatMap((node) => (node.msp === null ? [] : [node.msp])))];
  const hulls = msps.map((msp) => ({ id: hullId(msp), label: organisation(msp) ?? msp }));
  return { nodes, edges, hulls, ...graphSize(nodes, [...routes.values()]) };
}

const leaderOf = ({ edges, bft }: Trace) =>
  bft?.proposer ?? edges.findLast(({ consensus }) => consensus !== undefined)?.consensus?.leader;

const leaderCaption = ({ bft }: Trace): string => text(bft?.proposer == null ? 'raftLeader' : 'bftProposer');

function allNodes(trace: Trace): ModelNode[] {
  const names = namesOf(trace);
  const committed = new Set(trace.commits.map((commit) => commit.peer));
  const leader = leaderOf(trace);
  return layoutNodes(trace).map((node) =>
    Object.assign(node, { name: names.get(node.id) ?? node.id, caption: captionOf(node), members: [node.id] }),
  );

  function captionOf(node: GraphNode): string {
    if (node.state !== 'seen') {
      return text(({ missing: 'blockMissing', awaited: 'noCommitYet', unobserved: 'logNotSeen' } as const)[node.state]);
    }
    if (node.column === 'leader') {
      const isCommitter = trace.commits.some(({ peer, role }) => peer === node.id && role === 'committer');
      return text(isCommitter ? 'role_committer' : 'peerFromOrderer');
    }
    if (node.id === leader) {
      return leaderCaption(trace);
    }
    const roles = rolesText(node.roles, node.identity.kind);
    const silent = node.identity.kind === 'peer' && trace.block !== null && !committed.has(node.id);
    return silent && trace.settlesAt === null && node.column === 'endorser' && node.roles.length > 0
      ? text('noCommitSeen', { roles })
      : roles;
  }
}

function rolesText(roles: readonly string[], kind: string): string {
  const own = roles.filter((role) => role !== 'leader');
  return (own.length === 0 ? [kind] : own).map(roleWord).join(', ');
}

function foldedNodes(trace: Trace, folded: FoldedTrace): ModelNode[] {
  const [names, roles, leader] = [namesOf(trace), rolesOf(trace), leaderOf(trace)];
  return layoutFolded(folded).map(({ box: { id, members, folded: several, result }, x, y }): ModelNode => {
    const [identity] = members;
    const role = id === leader ? leaderCaption(trace) : rolesText([...(roles.get(id) ?? [])], identity.kind);
    return {
      id,
      identity,
      members: members.map((member) => member.id),
      msp: null,
      x,
      y,
      state: result?.state ?? 'seen',
      name: several?.name ?? names.get(identity.id) ?? id,
      caption: several?.caption ?? (result === undefined ? role : resultWords(result, 1)),
      tone: result?.tone,
      group: several?.group,
    };
  });
}

/** The label of several calls: their number, and only the details that they have in common. */
function labelOfAll(calls: readonly Edge[], trace: Trace): string {
  const first = calls[0]!;
  if (calls.length === 1) {
    return labelOf(first, trace);
  }
  const { method, ...rest } = first;
  const common = {
    ...rest,
    durationUs: null,
    ...(method !== undefined && calls.every((call) => call.method === method) && { method }),
  };
  return text('severalCalls', { count: calls.length, label: labelOf(common, { ...trace, commits: [] }) });
}

/** Label of an edge: the trace point, or how gossip delivered the block, and its duration; for a failed call, status and message; for a commit, the validation code. */
export function labelOf(edge: Edge, trace: Pick<Trace, 'commits'> & Partial<Trace>): string {
  if (isLostAt(edge, trace)) {
    return text('edgeLost');
  }
  const tone = toneOfEdge(edge);
  if (edge.point === 'commit') {
    const commit = trace.commits.find(({ peer }) => peer === edge.to);
    const delay = commit?.delayUs ?? null;
    const outcome = text(tone === 'good' ? 'edgeValid' : tone === 'bad' ? 'edgeInvalid' : 'edgeCommitted');
    if (commit?.catchUp === true) {
      return text('edgeCatchUp', { outcome });
    }
    return delay === null
      ? outcome
      : delay === 0
        ? text('edgeFirst', { outcome })
        : `${outcome} +${formatDuration(delay)}`;
  }
  if (edge.held !== undefined && edge.held.reason !== 'restart') {
    return text('edgeHeld', { label: pointWord(edge.point), duration: formatDuration(edge.held.durationUs) });
  }
  const duration = edge.durationUs === null ? '' : ` ${formatDuration(edge.durationUs)}`;
  if (tone !== 'bad') {
    return `${edge.method === undefined ? pointWord(edge.point) : methodWords(edge.method)}${duration}`;
  }
  const error = userText(edge.error ?? '').replaceAll(/\s+/g, ' ');
  const message = error.length > LONGEST_ERROR ? `${error.slice(0, LONGEST_ERROR - 1)}…` : error;
  const head = `✘ ${pointWord(edge.point)}${edge.status === null ? '' : ` ${edge.status}`}${duration}`;
  return message === '' ? head : `${head}\n${message}`;
}
