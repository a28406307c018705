import { CORNER, type Point } from '../../shared/graph/roundedPath.ts';
import type { Area } from '../picture/shapes.ts';

/** A line from a card to a label in another card. */
export interface Link {
  readonly source: Area;
  /** Indexes of the two cards' columns. */
  readonly from: number;
  readonly to: number;
  /** The middle of the label. */
  readonly y: number;
}

/** The vertical line in a gutter that all calls of one card share, with the heights of its branches to each side. */
interface Trunk {
  readonly source: Area;
  readonly gutter: number;
  readonly left: number[];
  readonly right: number[];
  x: number;
}

/** In pixels. */
export const LANE_PITCH = 8;
const CLEARANCE = 4;
const ARROW_ROOM = 8;

/** Whether a line has to pass another column. It does so in a lane above the rows. */
export const needsLane = ({ from, to }: Pick<Link, 'from' | 'to'>): boolean => to !== from && to !== from + 1;
/** A line arrives from the left if it leads to a later stage, and otherwise from the right. */
const lastGutter = ({ from, to }: Link) => (to > from ? to - 1 : to);

/**
 * Returns the corners of each line. Lines run only in the gutters to the right of the columns and in the lanes, so none meets a card.
 * @param gutters the left end of each gutter
 */
export function routeLinks(
  links: readonly Link[],
  gutters: readonly number[],
  gutterWidth: number,
  lanesTop: number,
): Point[][] {
  const lanes = [...new Set(links.filter(needsLane).map(({ source }) => source))];
  const trunks: Trunk[] = [];
  const trunkOf = (source: Area, gutter: number) =>
    trunks.find((one) => one.source === source && one.gutter === gutter) ??
    trunks[trunks.push({ source, gutter, left: [], right: [], x: 0 }) - 1]!;
  const planned = links.map((link) => {
    const [first, last] = [trunkOf(link.source, link.from), trunkOf(link.source, lastGutter(link))];
    const lane = lanesTop + LANE_PITCH * lanes.indexOf(link.source);
    last[link.to > link.from ? 'right' : 'left'].push(link.y);
    if (first !== last) {
      first.right.push(lane);
      last.left.push(lane);
    }
    return { link, first, last, lane };
  });
  const exits = new Map(Array.from(new Set(planned.map(({ first }) => first)), (one) => [one, exitOf(one, trunks)]));
  exits.forEach((y, trunk) => trunk.left.push(y));
  for (const [gutter, own] of Map.groupBy(trunks, (trunk) => trunk.gutter)) {
    spread(own, gutters[gutter]! + ARROW_ROOM, gutterWidth - 2 * ARROW_ROOM);
  }
  return planned.map(({ link, first, last, lane }) => {
    const exit = exits.get(first)!;
    const start: Point = [gutters[link.from]!, exit];
    const end: Point = [gutters[last.gutter]! + (link.to > link.from ? gutterWidth : 0), link.y];
    if (first !== last) {
      return [start, [first.x, exit], [first.x, lane], [last.x, lane], [last.x, link.y], end];
    }
    return exit === link.y ? [start, end] : [start, [first.x, exit], [last.x, link.y], end];
  });
}

/** Where the calls leave a card: level with a callee if possible, and never level with another card's line, which it would seem to join. */
function exitOf(trunk: Trunk, trunks: readonly Trunk[]): number {
  const { y, height } = trunk.source;
  const taken = trunks.flatMap((one) =>
    one === trunk ? one.left : one.gutter === trunk.gutter ? branchesOf(one) : [],
  );
  const level = trunk.right.filter((at) => at > y + CORNER && at < y + height - CORNER);
  const others = Array.from({ length: height - 3 * CORNER }, (_, step) => y + 2 * CORNER + step);
  return [...level, ...others].find((at) => taken.every((other) => Math.abs(other - at) >= CLEARANCE)) ?? y + CORNER;
}

const branchesOf = ({ left, right }: Trunk) => [...left, ...right];
const passes = (trunk: Trunk, y: number) =>
  y > Math.min(...branchesOf(trunk)) - CLEARANCE && y < Math.max(...branchesOf(trunk)) + CLEARANCE;

/** The crossings if `a` is to the left of `b`. Branches that would cover each other are much worse than a crossing. */
const costOf = (a: Trunk, b: Trunk) =>
  a.right.filter((y) => passes(b, y)).length +
  b.left.filter((y) => passes(a, y)).length +
  100 * a.right.filter((y) => b.left.some((other) => Math.abs(other - y) < CLEARANCE)).length;

/** Places the trunks of a gutter with few crossings. Trunks at different heights share a track. */
function spread(trunks: readonly Trunk[], left: number, width: number): void {
  const tracks = new Map<Trunk, number>();
  for (const trunk of trunks.toSorted((a, b) => costOf(a, b) - costOf(b, a))) {
    const beside = [...tracks].filter(([other]) => costOf(trunk, other) + costOf(other, trunk) > 0);
    tracks.set(trunk, 1 + Math.max(0, ...beside.map(([, track]) => track)));
  }
  const pitch = width / (Math.max(...tracks.values()) + 1);
  for (const [trunk, track] of tracks) {
    trunk.x = Math.round(left + track * pitch);
  }
}
