import type { Page } from 'playwright-core';

interface Shape {
  readonly nodeName: string;
  readonly children: readonly Shape[];
  readonly style: { readonly text?: string; readonly fontSize?: number };
}
interface Box {
  readonly id: string;
  readonly data?: { readonly name?: string; readonly caption?: string };
  readonly style: {
    readonly x: number;
    readonly y: number;
    readonly size: [number, number];
  };
}
declare const window: {
  __ftlGraph?: {
    readonly rendered: boolean;
    getNodeData(): Box[];
    getEdgeData(): object[];
    getZoom(): number;
    getCanvas(): { getRoot(): Shape };
    getViewportByCanvas(at: number[]): number[];
  };
};

/** The graph as it is on the canvas: its boxes as `name: caption`, its number of lines, and its smallest text in pixels of the screen. */
export async function drawnGraph(page: Page): Promise<{ boxes: string[]; lines: number; smallestText: number }> {
  await page.locator('.graph[data-fitted="true"]').waitFor();
  return page.evaluate(() => {
    const graph = window['__ftlGraph'];
    if (graph?.rendered !== true) {
      return { boxes: [], lines: 0, smallestText: 0 };
    }
    const shapes = [graph.getCanvas().getRoot()];
    for (const shape of shapes) {
      shapes.push(...shape.children);
    }
    const sizes = shapes.flatMap(({ nodeName, style }) =>
      nodeName === 'text' && style.text ? [Number(style.fontSize)] : [],
    );
    return {
      boxes: graph.getNodeData().map(({ data }) => `${data?.name}: ${data?.caption}`),
      lines: graph.getEdgeData().length,
      smallestText: sizes.length === 0 ? 0 : Math.round(Math.min(...sizes) * graph.getZoom() * 100) / 100,
    };
  });
}

/** The title of the box with this name, in pixels from the corner of the canvas. */
export async function placeOfBox(page: Page, name: string): Promise<{ x: number; y: number }> {
  await page.locator('.graph [role="img"]').scrollIntoViewIfNeeded();
  const [x = 0, y = 0] = await page.evaluate((wanted) => {
    const graph = window['__ftlGraph'];
    const box = graph?.getNodeData().find(({ data }) => data?.name === wanted);
    if (graph === undefined || box === undefined) {
      throw new Error(`no box is named ${wanted}`);
    }
    return graph.getViewportByCanvas([box.style.x, box.style.y - box.style.size[1] / 2 + 10]);
  }, name);
  return { x, y };
}

/** Clicks the box with this name. */
export async function clickBox(page: Page, name: string): Promise<void> {
  await page.locator('.graph [role="img"]').click({ position: await placeOfBox(page, name) });
}

/** Clicks the label of the arrow that carries this quantity. */
export async function clickArrow(page: Page, amount: string): Promise<void> {
  await page.locator('.graph [role="img"]').scrollIntoViewIfNeeded();
  const [x = 0, y = 0] = await page.evaluate<number[]>(`{
    const { data } = __ftlGraph.getEdgeData().find((edge) => edge.data.amount === ${JSON.stringify(amount)});
    __ftlGraph.getViewportByCanvas(data.labelAt);
  }`);
  await page.locator('.graph [role="img"]').click({ position: { x, y } });
}
