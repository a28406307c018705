import type { Page } from 'playwright-core';

declare const document: { querySelector(selector: string): object | null };
declare const MutationObserver: new (
  changed: () => void,
) => { observe(target: object, options: object): void; disconnect(): void };
declare function requestAnimationFrame(next: () => void): void;

/**
 * Waits until the browser has drawn the first frame that contains an element. Playwright's own waiting soon looks only every 500 ms, which
 * would be counted as time of the page.
 *
 * @returns milliseconds since the page began to load
 */
export function untilShown(page: Page, selector: string): Promise<number> {
  return page.evaluate(async (wanted) => {
    await new Promise<void>((resolve, reject) => {
      const look = () => {
        if (document.querySelector(wanted) !== null) {
          observer.disconnect();
          // A task that a frame's callback starts runs after the frame was drawn.
          requestAnimationFrame(() => setTimeout(resolve));
        }
      };
      const observer = new MutationObserver(look);
      observer.observe(document, { subtree: true, childList: true, attributes: true });
      setTimeout(() => reject(new Error(`the page did not show ${wanted} within 2 minutes`)), 120_000);
      look();
    });
    return performance.now();
  }, selector);
}
