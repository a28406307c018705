import { pointAt, type Route } from './edgeRoutes.ts';
import { NODE_HEIGHT, NODE_WIDTH } from './nodeSize.ts';

/** The extra space for hulls, labels and the canvas margin, in pixels. */
const [BESIDE, ABOVE_AND_BELOW] = [60, 100];

/** The room that a graph needs at zoom 1, in pixels. Lines that bend around others may need more than the nodes. */
export function graphSize(
  nodes: readonly { readonly x: number; readonly y: number }[],
  routes: readonly Route[],
): { readonly width: number; readonly height: number } {
  const bends = routes.flatMap((route) => [0.25, 0.5, 0.75].map((ratio) => pointAt(route, ratio)));
  const xs = [...nodes.flatMap(({ x }) => [x - NODE_WIDTH / 2, x + NODE_WIDTH / 2]), ...bends.map(([x]) => x)];
  const ys = [...nodes.flatMap(({ y }) => [y - NODE_HEIGHT / 2, y + NODE_HEIGHT / 2]), ...bends.map(([, y]) => y)];
  return { width: extentOf(xs) + BESIDE, height: extentOf(ys) + ABOVE_AND_BELOW };
}

const extentOf = (values: readonly number[]) => Math.max(0, ...values) - Math.min(0, ...values);
