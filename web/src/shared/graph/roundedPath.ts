export type Point = readonly [x: number, y: number];

/** The radius of a corner in pixels. */
export const CORNER = 6;

/** A line as an SVG path. Its corners are round, which tells a branch from a crossing. */
export function pathOf(points: readonly Point[]): string {
  const parts = points.map((point, index) => {
    const [before, after] = [points[index - 1], points[index + 1]];
    return before === undefined || after === undefined
      ? point.join(' ')
      : `${towards(point, before)} Q${point.join(' ')} ${towards(point, after)}`;
  });
  return `M${parts.join(' L')}`;
}

const towards = (corner: Point, other: Point) =>
  corner.map((at, axis) => at + Math.max(-CORNER, Math.min(CORNER, (other[axis]! - at) / 2))).join(' ');
