import type { Edge } from '../api/types.ts';
import { border, branch, type Curve, curve, type Point, SWEEP } from './curves.ts';
import { drawingOrder } from './drawingOrder.ts';
import { NODE_HEIGHT, NODE_WIDTH, PAGE_WIDTH } from './nodeSize.ts';
import { lettersIn } from './textWidth.ts';

export type { Curve, Point };

export interface Route extends Curve {
  readonly seq: number;
  /** `line` connects two nodes; `dock` is a commit, shown as a mark under the node that committed. */
  readonly shape: 'line' | 'dock';
  /** Position of the label along the line, 0 to 1. */
  readonly labelRatio: number;
  /** Offset of the label from the line, so that short lines stay visible: right and down, pixels. */
  readonly labelShift: Point;
  /** Drawing order, from 0 to less than 1. Lines with a higher value are drawn later, so that other lines do not cross their labels. */
  readonly height: number;
}

/** A node with a fixed position. Edges lead to it or around it. */
export interface RoutedNode {
  readonly id: string;
  /** Centre. */
  readonly x: number;
  readonly y: number;
  /** MSP of the hull, whose title is at its upper left; null without a hull. */
  readonly msp: string | null;
}
export interface RoutedEdge extends Pick<Edge, 'seq' | 'point' | 'from' | 'to'> {
  /** One of many lines to the next column on the right. They branch like a tree, with their labels at their ends. */
  readonly isBranch?: boolean;
}

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly w: number;
  readonly h: number;
}

const SWEEP_COST = 24;
const BENDS = [0, SWEEP, 30, -30, 60, -60, 95, -95, 135, -135, 190, -190, 250, -250];
const RATIOS = [0.5, 0.42, 0.58, 0.34, 0.66, 0.27, 0.73, 0.2, 0.8];
const LABEL_HEIGHT = 18;
const LINE_HEIGHT = 15;
const CLEARANCE = 8;
/** The cost of a line or label that widens the graph, which makes all texts smaller. */
const WIDENING_COST = 400;

/**
 * Routes the edges. They are straight if nothing is in the way, and otherwise bend around other nodes. Edges between the same two nodes
 * never overlap. Labels are moved along their edges until they cover neither a node nor each other. A commit is docked under its node if
 * another edge between the same two nodes delivered the block. `labels` contains each edge's text.
 */
export function routeEdges(
  nodes: readonly RoutedNode[],
  edges: readonly RoutedEdge[],
  labels: ReadonlyMap<number, string>,
): Route[] {
  const byId = new Map(nodes.map((node) => [node.id, node]));
  const nodeBoxes = nodes.map((node) => ({ id: node.id, box: boxOf(node), around: grow(boxOf(node), CLEARANCE) }));
  const carried = new Set(
    edges.filter((edge) => edge.point !== 'commit').map((edge) => `${edge.from ?? ''}→${edge.to}`),
  );
  const taken: Box[] = [];
  const titles = hullTitles(nodes);
  const xs = nodes.map(({ x }) => x);
  const [leftmost, rightmost] = [Math.min(...xs), Math.max(...xs)];
  const room = Math.max(PAGE_WIDTH, rightmost - leftmost + NODE_WIDTH + 2 * CLEARANCE);
  const widening = ({ x, w }: Box) => (Math.abs(2 * x - leftmost - rightmost) + w > room ? WIDENING_COST : 0);
  const lines: Line[] = [];
  /** One entry for each of `lines`. */
  const placed: { readonly route: Route; readonly box: Box }[] = [];
  // Skip the tidying for hundreds of edges, where it would take seconds and still fail.
  const tidy = edges.length <= 160;
  const bends = new Map<string, Set<number>>();
  /** Height of the labels that are already under a node, in pixels. */
  const docks = new Map<string, number>();
  const routes: Route[] = [];

  // Docked commits come first, because their positions are fixed and the lines' labels must avoid them.
  for (const edge of edges) {
    const to = byId.get(edge.to);
    if (to === undefined || !isDocked(edge, carried)) {
      continue;
    }
    const text = labels.get(edge.seq) ?? '';
    const height = labelHeight(text);
    const above = docks.get(edge.to) ?? 0;
    docks.set(edge.to, above + height + 2);
    const y = to.y + NODE_HEIGHT / 2 + 3 + above + height / 2;
    const half = NODE_WIDTH / 2 - 6;
    taken.push({ x: to.x, y, w: labelWidth(text), h: height });
    routes.push({
      seq: edge.seq,
      shape: 'dock',
      start: [to.x - half, y],
      control1: [to.x, y],
      control2: [to.x, y],
      end: [to.x + half, y],
      labelRatio: 0.5,
      labelShift: [0, 0],
      height: 0,
    });
  }
  for (const edge of edges) {
    const from = edge.from === null ? undefined : byId.get(edge.from);
    const to = byId.get(edge.to);
    if (to === undefined || from === undefined || isDocked(edge, carried)) {
      continue;
    }
    routes.push(lineOf(edge, from, to));
  }
  const struck = lines.map((line, own) => placed.flatMap(({ box }, n) => (n !== own && touches(line, box) ? n : [])));
  const heights = new Map(drawingOrder(struck).map((n, place) => [placed[n]!.route, place / placed.length]));
  return routes
    .map((route) => Object.assign(route, { height: heights.get(route) ?? 0 }))
    .toSorted((a, b) => a.seq - b.seq);

  function lineOf(edge: RoutedEdge, from: RoutedNode, to: RoutedNode): Route {
    const pair = [from.id, to.id].toSorted().join('|');
    const used = bends.get(pair) ?? new Set<number>();
    // The bend is relative to the pair's own direction, so that lines in opposite directions do not get the same bend.
    const turn = from.id < to.id ? 1 : -1;
    const obstacles = nodeBoxes.filter((one) => one.id !== from.id && one.id !== to.id).map((one) => one.around);
    const text = labels.get(edge.seq) ?? '';
    const width = labelWidth(text);
    const height = labelHeight(text);
    if (edge.isBranch === true && !used.has(SWEEP)) {
      // The label goes on the side opposite the incoming line.
      const labelShift: Point = [-width / 2 - 6, (to.y > from.y ? 1 : -1) * (height / 2 + 5)];
      const route: Route = { seq: edge.seq, shape: 'line', ...branch(from, to), labelRatio: 1, labelShift, height: 0 };
      const box = { x: route.end[0] + route.labelShift[0], y: to.y + route.labelShift[1], w: width, h: height };
      return keep({ bend: SWEEP, route, box, line: sampled(route) });
    }
    const shifts = shiftsOf(width, height);
    let best: { cost: number; bend: number; route: Route; box: Box; line: Line } | undefined;
    for (const bend of tidy ? BENDS : BENDS.slice(0, 7)) {
      const bent = bend === SWEEP ? SWEEP_COST : Math.abs(bend);
      if (used.has(keyOf(bend, turn)) || (best !== undefined && bent >= best.cost)) {
        continue;
      }
      const way = curve(from, to, bend);
      if (way === null) {
        continue;
      }
      const line = sampled(way);
      // Avoids lines under other labels, and labels over other lines.
      const covers = count(taken, (box) => touches(line, box));
      const titled = count(titles, (box) => touches(line, box));
      const crossed = count(obstacles, (box) => touches(line, box));
      const base = crossed * 1000 + (covers + titled) * 90 + bent + widening(line.bounds);
      if (best !== undefined && base >= best.cost) {
        continue;
      }
      for (const ratio of tidy ? RATIOS : RATIOS.slice(0, 3)) {
        const [x, y] = pointAt(way, ratio);
        for (const [right, down, dear] of shifts) {
          const near = base + Math.abs(ratio - 0.5) * 60 + dear;
          // Most positions are too far away to be worth the expensive comparison.
          if (best !== undefined && near >= best.cost) {
            continue;
          }
          const box = { x: x + right, y: y + down, w: width, h: height };
          const cost = near + widening(box) + placeCost(box, line, (best?.cost ?? Infinity) - near);
          if (best !== undefined && cost >= best.cost) {
            continue;
          }
          const route: Route = {
            seq: edge.seq,
            shape: 'line',
            ...way,
            labelRatio: ratio,
            labelShift: [right, down],
            height: 0,
          };
          best = { cost, bend, box, line, route };
        }
      }
    }
    if (best === undefined) {
      // If there are more edges between two nodes than bends, they overlap.
      const start = border(from, [to.x, to.y]);
      const end = border(to, [from.x, from.y]);
      return {
        seq: edge.seq,
        shape: 'line',
        start,
        control1: start,
        control2: end,
        end,
        labelRatio: 0.5,
        labelShift: [0, 0],
        height: 0,
      };
    }
    return keep(best);

    function keep(chosen: { bend: number; route: Route; box: Box; line: Line }): Route {
      bends.set(pair, used.add(keyOf(chosen.bend, turn)));
      taken.push(chosen.box);
      lines.push(chosen.line);
      placed.push(chosen);
      return chosen.route;
    }
  }

  /**
   * Cost of a label's position: higher over a node or another label, over another line, or over most of its own line. Once the cost reaches
   * `limit`, the result may be incomplete.
   */
  function placeCost(box: Box, own: Line, limit: number): number {
    const covered =
      count(taken, (other) => overlap(box, other)) +
      count(nodeBoxes, (other) => overlap(box, other.box)) +
      count(titles, (title) => overlap(box, title));
    if (covered * 150 >= limit) {
      return covered * 150;
    }
    const crossing = count(lines, (other) => touches(other, box));
    const buried = pointsInside(own, box) / SAMPLES;
    return covered * 150 + crossing * 90 + (buried > 0.4 ? buried * 150 : 0);
  }
}

/** The candidate label offsets: on the line, next to it, or above and below the nodes. Greater distances cost more. */
function shiftsOf(width: number, height: number): [right: number, down: number, cost: number][] {
  const [aside, off, clear] = [width / 2 + 8, height / 2 + 4, (NODE_HEIGHT + height) / 2 + 4];
  return [
    [0, 0, 0],
    [0, -off, 14],
    [0, off, 16],
    [aside, 0, 18],
    [-aside, 0, 18],
    [0, -clear, 34],
    [0, clear, 36],
  ];
}

/** Identifies a bend between two nodes. Its sign depends on the edge's direction, except for `SWEEP`, which is the same both ways. */
const keyOf = (bend: number, turn: number) => (bend === SWEEP ? SWEEP : bend * turn);

/** Positions of the organisations' names, at the upper left of their hulls. */
function hullTitles(nodes: readonly RoutedNode[]): Box[] {
  const corners = new Map<string, { x: number; y: number }>();
  for (const { msp, x, y } of nodes) {
    if (msp === null) {
      continue;
    }
    const corner = corners.get(msp);
    corners.set(msp, { x: Math.min(x, corner?.x ?? x), y: Math.min(y, corner?.y ?? y) });
  }
  return [...corners.values()].map(({ x, y }) => ({
    x: x - NODE_WIDTH / 2 + 18,
    y: y - NODE_HEIGHT / 2 - 14,
    w: 60,
    h: 16,
  }));
}

/** Whether a commit has no line of its own, because the block's sender is unknown or another edge already shows it. */
function isDocked(edge: RoutedEdge, carried: ReadonlySet<string>): boolean {
  return (
    edge.from === null || edge.from === edge.to || (edge.point === 'commit' && carried.has(`${edge.from}→${edge.to}`))
  );
}

/** Width of a label with its number, in pixels. */
export function labelWidth(text: string): number {
  const longest = Math.max(0, ...text.split('\n').map(lettersIn));
  return longest * 6.2 + 30;
}

const labelHeight = (text: string): number => LABEL_HEIGHT + LINE_HEIGHT * (text.split('\n').length - 1);

function count<T>(all: readonly T[], matches: (one: T) => boolean): number {
  let found = 0;
  for (const one of all) {
    if (matches(one)) {
      found++;
    }
  }
  return found;
}

const boxOf = (node: RoutedNode): Box => ({ x: node.x, y: node.y, w: NODE_WIDTH, h: NODE_HEIGHT });
const grow = (box: Box, by: number): Box => ({ ...box, w: box.w + 2 * by, h: box.h + 2 * by });
const overlap = (a: Box, b: Box) => Math.abs(a.x - b.x) * 2 < a.w + b.w + 4 && Math.abs(a.y - b.y) * 2 < a.h + b.h + 4;

/** The point of the curve at parameter `t`. */
export function pointAt({ start, control1, control2, end }: Curve, t: number): Point {
  const u = 1 - t;
  const on = (axis: 0 | 1) =>
    u * u * u * start[axis] + 3 * u * u * t * control1[axis] + 3 * u * t * t * control2[axis] + t * t * t * end[axis];
  return [on(0), on(1)];
}

const SAMPLES = 41;

/** Points of a curve. Numbers in typed arrays, because a graph of hundreds of lines compares millions of them. */
interface Line {
  readonly xs: Float64Array;
  readonly ys: Float64Array;
  /** The bounding box of all points. */
  readonly bounds: Box;
}

function sampled(way: Curve): Line {
  const xs = new Float64Array(SAMPLES);
  const ys = new Float64Array(SAMPLES);
  let [left, right, top, bottom] = [Infinity, -Infinity, Infinity, -Infinity];
  for (let step = 0; step < SAMPLES; step++) {
    const [x, y] = pointAt(way, step / (SAMPLES - 1));
    xs[step] = x;
    ys[step] = y;
    left = Math.min(left, x);
    right = Math.max(right, x);
    top = Math.min(top, y);
    bottom = Math.max(bottom, y);
  }
  return { xs, ys, bounds: { x: (left + right) / 2, y: (top + bottom) / 2, w: right - left, h: bottom - top } };
}

function isInside({ xs, ys }: Line, at: number, box: Box): boolean {
  return Math.abs(xs[at]! - box.x) * 2 < box.w && Math.abs(ys[at]! - box.y) * 2 < box.h;
}

function pointsInside(line: Line, box: Box): number {
  let found = 0;
  for (let at = 0; at < SAMPLES; at++) {
    if (isInside(line, at, box)) {
      found++;
    }
  }
  return found;
}

function touches(line: Line, box: Box): boolean {
  if (overlap(line.bounds, box)) {
    for (let at = 0; at < SAMPLES; at++) {
      if (isInside(line, at, box)) {
        return true;
      }
    }
  }
  return false;
}
