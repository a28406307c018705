import type { Locator, Page } from 'playwright-core';

declare const document: { querySelector(selector: string): object | null };

/** Whatever looks at the page, or picks an element of it. Keys do not wait, because users do not either. */
const WAITING = {
  page: ['content', 'evaluate', 'pdf', 'screenshot', 'title'],
  locator: [
    // `all` calls `count`.
    ...(['count', 'allInnerTexts', 'allTextContents', 'evaluate', 'evaluateAll', 'ariaSnapshot', 'waitFor'] as const),
    ...(['innerText', 'innerHTML', 'textContent', 'getAttribute', 'inputValue', 'boundingBox', 'screenshot'] as const),
    ...(['isVisible', 'isHidden', 'isEnabled', 'isDisabled', 'isChecked', 'isEditable'] as const),
    ...(['click', 'dblclick', 'hover', 'check', 'uncheck', 'fill', 'focus', 'setInputFiles'] as const),
  ],
} as const satisfies { page: (keyof Page)[]; locator: (keyof Locator)[] };

const waitingPages = new WeakSet<Page>();
const patched = new WeakSet<object>();

/**
 * Waits until the page has drawn the answer to the last action (`web/src/shared/busy/`). A test needs to call it only before it looks at
 * something else, such as `page.url()` or the requests that were sent.
 */
export async function settled(page: Page): Promise<void> {
  try {
    await page.waitForFunction(() => document.querySelector('#root[data-busy]') === null);
  } catch (cause) {
    throw new Error(`${page.url()} stays busy. If the test holds a request back, use withoutWaiting.`, { cause });
  }
}

/** From now on, the page and its locators wait for `settled` by themselves, so that no test can read the answer before the current one. */
export function waitWhileBusy(page: Page): void {
  waitingPages.add(page);
  waitBefore(page, WAITING.page, () => page);
  // Playwright has no hook for this, and all locators share one prototype.
  waitBefore(Object.getPrototypeOf(page.locator('html')) as Locator, WAITING.locator, (locator) => locator.page());
}

/** Lets a test look at the page while it is busy, until the result is disposed. */
export function withoutWaiting(page: Page): Disposable {
  waitingPages.delete(page);
  return { [Symbol.dispose]: () => void waitingPages.add(page) };
}

function waitBefore<T extends object>(target: T, names: readonly (keyof T)[], pageOf: (self: T) => Page): void {
  if (patched.has(target)) {
    return;
  }
  patched.add(target);
  for (const name of names) {
    const method = target[name] as (this: T, ...values: unknown[]) => Promise<unknown>;
    target[name] = async function (this: T, ...values: unknown[]) {
      const page = pageOf(this);
      if (waitingPages.has(page)) {
        await settled(page);
      }
      return method.apply(this, values);
    } as T[keyof T];
  }
}
