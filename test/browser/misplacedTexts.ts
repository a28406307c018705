import type { Page } from 'playwright-core';

interface Bounds {
  readonly min: readonly number[];
  readonly max: readonly number[];
}
interface Shape {
  readonly nodeName: string;
  readonly children: readonly Shape[];
  readonly style: { readonly text?: string };
  getBounds(): Bounds;
}
declare const window: { __ftlGraph: { getCanvas(): { getRoot(): Shape } } };

/** The texts of a graph that cover another text or cross the side of a rectangle, in the browser's real font. */
export function misplacedTexts(page: Page): Promise<(string | undefined)[]> {
  return page.evaluate(() => {
    const shapes = [window['__ftlGraph'].getCanvas().getRoot()];
    for (const shape of shapes) {
      shapes.push(...shape.children);
    }
    const solid = shapes.filter(({ nodeName }) => nodeName === 'text' || nodeName === 'rect');
    const isMisplaced = (text: Shape) =>
      solid.some((other) => {
        const [a, b] = [text.getBounds(), other.getBounds()];
        // Bounds include a pixel or two of empty margin.
        const meet = [0, 1].every((axis) => a.min[axis]! + 2 < b.max[axis]! && b.min[axis]! + 2 < a.max[axis]!);
        const isInside = other.nodeName === 'rect' && a.min[0]! >= b.min[0]! - 2 && a.max[0]! <= b.max[0]! + 2;
        return other !== text && meet && !isInside;
      });
    return solid.filter((shape) => shape.nodeName === 'text' && isMisplaced(shape)).map(({ style }) => style.text);
  });
}
