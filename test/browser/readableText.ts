import type { Page } from 'playwright-core';

type Box = Readonly<Record<'left' | 'right' | 'top' | 'bottom' | 'width' | 'height', number>>;

interface Element {
  readonly parentElement: Element | null;
  readonly localName: string;
  readonly classList: Iterable<string>;
  matches(selector: string): boolean;
  checkVisibility(options: object): boolean;
  getBoundingClientRect(): Box;
  /** Only elements of an SVG have it. */
  getScreenCTM?(): { readonly c: number; readonly d: number };
}

interface Text {
  readonly data: string;
  readonly parentElement: Element;
}

declare const NodeFilter: { readonly SHOW_TEXT: number };
declare const document: {
  readonly body: Element;
  createTreeWalker(root: Element, show: number): { nextNode(): Text | null };
  createRange(): { selectNode(text: Text): void; getBoundingClientRect(): Box };
};
declare function getComputedStyle(element: Element): Readonly<Record<string, string>>;

/** Texts of the page that are cut, leave their card or are smaller than 12 px. The graphs' own tests measure text on a canvas. */
export function textProblems(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const MIN_SIZE = 12;
    // A font's box is higher than its letters, so it may stick out of a tight line.
    const AXES = [
      { start: 'left', end: 'right', overflow: 'overflowX', tolerance: 1 },
      { start: 'top', end: 'bottom', overflow: 'overflowY', tolerance: 3 },
    ] as const;

    function problemOf(box: Box, parent: Element): string | null {
      const ancestors = [];
      for (let element: Element | null = parent; element !== null; element = element.parentElement) {
        ancestors.push({ element, style: getComputedStyle(element), frame: element.getBoundingClientRect() });
      }
      const isForScreenReaders = ancestors.some(
        ({ style, frame }) =>
          style['clipPath'] === 'inset(50%)' ||
          (style['overflowX'] === 'hidden' && Math.min(frame.width, frame.height) <= 1),
      );
      if (isForScreenReaders) {
        return null;
      }
      const { c, d } = parent.getScreenCTM?.() ?? { c: 0, d: 1 };
      const size = Number.parseFloat(getComputedStyle(parent)['fontSize']!) * Math.hypot(c, d);
      if (size < MIN_SIZE - 0.05) {
        return `has ${size.toFixed(1)} px`;
      }
      for (const { start, end, overflow, tolerance } of AXES) {
        for (const { element, style, frame } of ancestors) {
          // Scrolling down is how people read on. Scrolling sideways hides text, and suits only code, whose lines must not break.
          const scrolls =
            /auto|scroll/.test(style[overflow]!) || element.matches('.ant-table-tbody-virtual-holder > *');
          if (scrolls && (start === 'top' || element.matches('pre'))) {
            break;
          }
          const isOutside = box[start] < frame[start] - tolerance || box[end] > frame[end] + tolerance;
          if (isOutside && style[overflow] !== 'visible') {
            return 'is cut';
          }
          if (isOutside && element.matches('.panel')) {
            return 'leaves its card';
          }
        }
      }
      return null;
    }

    // One example stands for all texts of the same kind of element.
    const examples = new Map<string, string>();
    const range = document.createRange();
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    for (let text = walker.nextNode(); text !== null; text = walker.nextNode()) {
      const { data, parentElement: parent } = text;
      if (data.trim() === '' || !parent.checkVisibility({ opacityProperty: true, visibilityProperty: true })) {
        continue;
      }
      range.selectNode(text);
      const box = range.getBoundingClientRect();
      const problem = box.width > 0 ? problemOf(box, parent) : null;
      if (problem !== null) {
        const path = [parent.parentElement!, parent].map(({ localName, classList }) =>
          [localName, ...classList].join('.'),
        );
        examples.set(`${path.join(' > ')} ${problem}`, data.trim().slice(0, 60));
      }
    }
    return Array.from(examples, ([problem, example]) => `${problem}: "${example}"`);
  });
}
