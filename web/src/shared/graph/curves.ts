import { NODE_HEIGHT, NODE_WIDTH } from './nodeSize.ts';

export type Point = readonly [x: number, y: number];

/** A cubic curve; straight lines are curves too. */
export interface Curve {
  readonly start: Point;
  readonly control1: Point;
  readonly control2: Point;
  readonly end: Point;
}

/** The centre of a node. */
interface Centre {
  readonly x: number;
  readonly y: number;
}

/** A special bend value that stands for the curve that leaves and arrives horizontally. */
export const SWEEP = 1e6;

/**
 * The curve between two nodes, bent to the side by this many pixels. `SWEEP` leaves and arrives horizontally, through the gap between
 * columns.
 */
export function curve(from: Centre, to: Centre, bend: number): Curve | null {
  if (bend === SWEEP) {
    const side = Math.sign(to.x - from.x) * (NODE_WIDTH / 2 + 2);
    if (Math.abs(to.x - from.x) < NODE_WIDTH * 1.5 || Math.abs(to.y - from.y) < NODE_HEIGHT) {
      return null;
    }
    const start: Point = [from.x + side, from.y];
    const end: Point = [to.x - side, to.y];
    const middle = (start[0] + end[0]) / 2;
    return { start, control1: [middle, from.y], control2: [middle, to.y], end };
  }
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const length = Math.hypot(dx, dy) || 1;
  // Moves the control points so that the curve's apex has this distance from the chord.
  const pull: Point = [(from.x + to.x) / 2 - (dy / length) * bend * 2, (from.y + to.y) / 2 + (dx / length) * bend * 2];
  const start = border(from, pull);
  const end = border(to, pull);
  const towards = ([x, y]: Point): Point => [x + ((pull[0] - x) * 2) / 3, y + ((pull[1] - y) * 2) / 3];
  if (bend !== 0) {
    return { start, control1: towards(start), control2: towards(end), end };
  }
  const third = (share: number): Point => [
    start[0] + (end[0] - start[0]) * share,
    start[1] + (end[1] - start[1]) * share,
  ];
  return { start, control1: third(1 / 3), control2: third(2 / 3), end };
}

/** The point where the line from a node's centre to another point leaves the node. */
export function border(node: Centre, [x, y]: Point): Point {
  const [dx, dy] = [x - node.x, y - node.y];
  const scale = 1 / Math.max(Math.abs(dx) / (NODE_WIDTH / 2 + 2), Math.abs(dy) / (NODE_HEIGHT / 2 + 2), 1e-9);
  return scale >= 1 ? [node.x, node.y] : [node.x + dx * scale, node.y + dy * scale];
}

/** A curve to a node on the right that turns early, so that there is room for a label before its end. */
export function branch(from: Centre, to: Centre): Curve {
  const left = from.x + NODE_WIDTH / 2 + 2;
  return {
    start: [left, from.y],
    control1: [left + 50, from.y],
    control2: [left - 10, to.y],
    end: [to.x - NODE_WIDTH / 2 - 2, to.y],
  };
}
