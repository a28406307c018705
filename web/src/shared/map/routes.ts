import type { Point } from '../graph/roundedPath.ts';
import { GUTTER, type MapLayout, type PlacedBox, type Rect } from './layout.ts';
import type { MapLine } from './mapLines.ts';

export interface Route {
  /** The ends and the corners. All parts are horizontal or vertical. */
  readonly points: readonly Point[];
  /** The place of the cross on a broken line. Undefined if it would cover another cross. */
  readonly crossAt: Rect | undefined;
}

/** The distance of the tracks from each other, and from the boxes, which leaves room for an arrow. */
const [MAX_PITCH, MARGIN] = [18, 16];
const CROSS = 16;

const middleOf = ({ y, height }: Rect): number => Math.round(y + height / 2);
const portOf = (box: PlacedBox): Point => [box.port === 'left' ? box.x : box.x + box.width, middleOf(box)];

export const overlap = (a: Rect, b: Rect): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

const along = (track: number, start: Point, end: Point): Point[] =>
  start[1] === end[1] ? [start, end] : [start, [track, start[1]], [track, end[1]], end];

/** A bundle meets a frame between two of its boxes, so that no reader takes it for the line of one node. */
function levelOf(anchor: PlacedBox, boxes: readonly PlacedBox[]): number {
  const middle = middleOf(anchor);
  const gaps = boxes
    .filter((box) => box !== anchor && box.kind !== 'client' && overlap(box, anchor))
    .map(({ y }) => y - 2);
  return gaps.toSorted((a, b) => Math.abs(a - middle) - Math.abs(b - middle))[0] ?? middle;
}

/** A bundle runs straight to the ordering service, or in the gutter to another lane. */
function bundlePoints(from: PlacedBox, to: PlacedBox, boxes: readonly PlacedBox[]): Point[] {
  if (from.port === to.port) {
    return along(2, [GUTTER, levelOf(from, boxes)], [GUTTER, levelOf(to, boxes)]);
  }
  const y = levelOf(from.port === 'right' ? from : to, boxes);
  return [from, to].map((box) => [portOf(box)[0], y]);
}

/** Single lines run in the corridor. Those that meet at one box share a track, and so look like the branches of one line. */
export function routeLines(lines: readonly MapLine[], { boxes, corridor }: MapLayout): (MapLine & Route)[] {
  const byId = new Map(boxes.map((box) => [box.id, box]));
  const hubs = [...new Set(lines.flatMap(({ hub }) => hub ?? []))];
  const pitch = Math.min(MAX_PITCH, (corridor.to - corridor.from - 2 * MARGIN) / Math.max(1, hubs.length - 1));
  const firstTrack = (corridor.from + corridor.to - pitch * (hubs.length - 1)) / 2;
  const crosses: Rect[] = [];
  const route = (line: MapLine): Route => {
    const [from, to] = [byId.get(line.from)!, byId.get(line.to)!];
    if (line.hub === null) {
      return { points: bundlePoints(from, to, boxes), crossAt: undefined };
    }
    const track = Math.round(firstTrack + pitch * hubs.indexOf(line.hub));
    // The cross is at the level of the end that no other line of the track shares.
    const y = middleOf(line.hub === from.id ? to : from);
    const cross = { x: track - CROSS / 2, y: y - CROSS / 2, width: CROSS, height: CROSS };
    const hasCross = line.state === 'broken' && !crosses.some((other) => overlap(cross, other));
    crosses.push(...(hasCross ? [cross] : []));
    return { points: along(track, portOf(from), portOf(to)), crossAt: hasCross ? cross : undefined };
  };
  return lines.map((line) => Object.assign(route(line), line));
}
