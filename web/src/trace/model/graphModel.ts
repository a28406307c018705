import type { Edge, Trace } from '../../shared/api/types.ts';
import { type Route, routeEdges } from '../../shared/graph/edgeRoutes.ts';
import { NODE_HEIGHT, NODE_WIDTH } from '../../shared/graph/nodeSize.ts';
import { organisation } from '../../shared/model/names.ts';
import { type Tone, toneOfEdge } from '../../shared/model/outcome.ts';
import { formatDuration } from '../../shared/model/time.ts';
import { userText } from '../../shared/model/userText.ts';
import { traceTexts } from '../texts.ts';
import { methodWords } from './blockPath.ts';
import type { FoldedTrace } from './foldTrace.ts';
import { type GraphNode, layoutNodes } from './graphLayout.ts';
import { namesOf } from './sentences.ts';
import { pointWord, roleWord } from './terms.ts';

export interface ModelNode extends GraphNode {
  readonly name: string;
  /** Second line of text: its role, or that it did nothing. */
  readonly caption: string;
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
export function graphModelOf(whole: Trace, folded: FoldedTrace | null = null): GraphModel {
  const names = namesOf(whole);
  const trace = folded?.trace ?? whole;
  const places = layoutNodes(trace);
  const committed = new Set(trace.commits.map((commit) => commit.peer));
  const nodes = places.map((node) => ({ ...node, name: nameOf(node), caption: captionOf(node) }));
  const drawn = trace.edges.filter((edge) => edge.redundant !== true);
  const labels = new Map(drawn.map((edge) => [edge.seq, severally(edge, labelOf(edge, trace))]));
  const routes = new Map(routeEdges(places, drawn, labels).map((route) => [route.seq, route]));
  const edges = drawn.flatMap((edge): ModelEdge[] => {
    const route = routes.get(edge.seq);
    if (route === undefined) {
      return [];
    }
    const tone = toneOfEdge(edge);
    const steps = stepsOf(edge);
    return [{ id: edgeId(edge.seq), edge, steps, route, tone, label: labels.get(edge.seq) ?? '' }];
  });
  const msps = [...new Set(places.flatMap((node) => (node.msp === null ? [] : [node.msp])))];
  const hulls = msps.map((msp) => ({ id: hullId(msp), label: organisation(msp) ?? msp }));
  const xs = places.map((node) => node.x);
  const ys = places.map((node) => node.y);
  return {
    nodes,
    edges,
    hulls,
    width: Math.max(0, ...xs) - Math.min(0, ...xs) + NODE_WIDTH + 60,
    height: Math.max(0, ...ys) - Math.min(0, ...ys) + NODE_HEIGHT + 100,
  };

  function stepsOf({ seq }: Edge): readonly number[] {
    return folded?.steps.get(seq) ?? [seq];
  }

  function severally(edge: Edge, label: string): string {
    const { length } = stepsOf(edge);
    return length === 1 ? label : text('severalCalls', { count: length, label });
  }

  function nameOf({ id, msp }: GraphNode): string {
    const group = folded?.groups.get(id);
    if (group === undefined) {
      return names.get(id) ?? id;
    }
    // Within its organisation's hull, the organisation need not be named again.
    const count = text(group.kind === 'peer' ? 'groupPeers' : 'groupOrderers', { of: group.members.length });
    return `▸ ${msp === null ? group.name : count}`;
  }

  function captionOf(node: GraphNode): string {
    const group = folded?.groups.get(node.id);
    if (group !== undefined) {
      return group.caption;
    }
    if (node.state === 'missing') {
      return text('blockMissing');
    }
    if (node.state === 'awaited') {
      return text('noCommitYet');
    }
    if (node.state === 'unobserved') {
      return text('logNotSeen');
    }
    if (node.column === 'leader') {
      return text('peerFromOrderer');
    }
    if (node.id === trace.edges.findLast(({ consensus }) => consensus !== undefined)?.consensus?.leader) {
      return text('raftLeader');
    }
    const roles = node.roles.filter((role) => role !== 'leader');
    if (roles.length === 0) {
      return roleWord(node.identity.kind);
    }
    const silent = node.identity.kind === 'peer' && trace.block !== null && !committed.has(node.id);
    return silent && trace.settlesAt === null
      ? text('noCommitSeen', { roles: roles.map(roleWord).join(', ') })
      : roles.map(roleWord).join(', ');
  }
}

/** Label of an edge: the trace point, or how gossip delivered the block, and its duration; for a failed call, status and message; for a commit, the validation code. */
export function labelOf(edge: Edge, trace: Pick<Trace, 'commits'>): string {
  const tone = toneOfEdge(edge);
  if (edge.point === 'commit') {
    const commit = trace.commits.find(({ peer }) => peer === edge.to);
    const delay = commit?.delayUs ?? null;
    const verdict = text(tone === 'good' ? 'edgeValid' : tone === 'bad' ? 'edgeInvalid' : 'edgeCommitted');
    if (commit?.catchUp === true) {
      return text('edgeCatchUp', { verdict });
    }
    return delay === null
      ? verdict
      : delay === 0
        ? text('edgeFirst', { verdict })
        : `${verdict} +${formatDuration(delay)}`;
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
