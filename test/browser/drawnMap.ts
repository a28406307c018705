import type { Page } from 'playwright-core';

interface Bounds {
  readonly min: readonly [number, number];
  readonly max: readonly [number, number];
}
interface Shape {
  readonly id: string;
  readonly nodeName: string;
  readonly children: readonly Shape[];
  readonly style: { readonly text?: string; readonly fontSize?: number };
  getBounds(): Bounds;
  getShape(name: 'key'): Shape;
  getPoint(ratio: number): { x: number; y: number };
  isOverflowing(): boolean;
}
declare const window: {
  __ftlGraph?: {
    readonly rendered: boolean;
    getNodeData(): { id: string; data: { kind: string; caption: string } }[];
    getEdgeData(): { id: string; data: { state: string } }[];
    getZoom(): number;
    getSize(): [number, number];
    getCanvas(): { getRoot(): { getElementById(id: string): Shape } };
    getViewportByCanvas(at: readonly number[]): [number, number];
  };
};

/** The shapes that the browser has drawn, in pixels from the corner of the canvas. */
export async function drawnMap(page: Page) {
  await page.locator('[aria-busy="false"] .network-map .graph[data-fitted="true"]').waitFor();
  await page.waitForFunction(() => window['__ftlGraph']?.rendered);
  return page.evaluate(() => {
    const graph = window['__ftlGraph']!;
    const elementOf = (id: string) => graph.getCanvas().getRoot().getElementById(id);
    const boundsOf = (shape: Shape): Bounds => ({
      min: graph.getViewportByCanvas(shape.getBounds().min),
      max: graph.getViewportByCanvas(shape.getBounds().max),
    });
    const textsIn = (shape: Shape): (Bounds & { text: string; size: number; isCut: boolean })[] => {
      const { text, fontSize = 0 } = shape.style;
      return shape.nodeName === 'text' && text
        ? [{ ...boundsOf(shape), text, size: fontSize * graph.getZoom(), isCut: shape.isOverflowing() }]
        : shape.children.flatMap(textsIn);
    };
    const boxes = graph
      .getNodeData()
      .filter(({ data }) => data.kind !== 'labels')
      .map(({ id, data }) =>
        Object.assign(boundsOf(elementOf(id).getShape('key')), data, { texts: textsIn(elementOf(id)) }),
      );
    const lines = graph.getEdgeData().map(({ id, data: { state } }) => {
      const path = elementOf(id).getShape('key');
      const points = Array.from({ length: 19 }, (_, step) => path.getPoint((step + 1) / 20));
      return {
        id,
        state,
        points: points.map(({ x, y }) => graph.getViewportByCanvas([x, y])),
      };
    });
    const labels = textsIn(elementOf('ftl labels'));
    return { boxes, lines, labels, canvas: { min: [0, 0], max: graph.getSize() } satisfies Bounds };
  });
}

const AXES = [0, 1] as const;
/** Bounds include half of a border, so they may touch by a pixel. */
const overlap = (a: Bounds, b: Bounds) => AXES.every((n) => a.min[n] < b.max[n] - 1 && b.min[n] < a.max[n] - 1);
const contains = (a: Bounds, b: Bounds) => AXES.every((n) => a.min[n] <= b.min[n] && b.max[n] <= a.max[n]);

/** Lists the lines through boxes, and the texts that overlap, are cut, leave their box or are smaller than 12 px. */
export function mapProblems({ boxes, lines, labels, canvas }: Awaited<ReturnType<typeof drawnMap>>): string[] {
  const all = [...boxes.flatMap(({ texts }) => texts), ...labels];
  const obstacles = boxes.flatMap((box): (Bounds & { text: string })[] =>
    box.kind === 'frame' ? box.texts : [{ ...box, text: box.caption }],
  );
  return [
    ...all.filter(({ size }) => size < 11.995).map(({ text, size }) => `${text} has ${size} px`),
    ...all.filter((one) => one.isCut || !contains(canvas, one)).map(({ text }) => `${text} is cut`),
    ...all.flatMap((a, n) => all.slice(0, n).flatMap((b) => (overlap(a, b) ? `${a.text} overlaps ${b.text}` : []))),
    ...boxes.flatMap((box) => box.texts.flatMap((one) => (contains(box, one) ? [] : `${one.text} leaves its box`))),
    ...boxes.flatMap(({ texts, caption }) =>
      texts.map(({ text }) => text).join(' ') === caption ? [] : `${caption} is not drawn`,
    ),
    ...lines.flatMap(({ id, points }) =>
      obstacles.flatMap((box) =>
        points.some((at) => overlap(box, { min: at, max: at })) ? `${id} crosses ${box.text}` : [],
      ),
    ),
  ];
}
