import type { Browser, BrowserContextOptions, Page } from 'playwright-core';
import { waitWhileBusy } from './settledPage.ts';

declare const document: {
  addEventListener(type: string, told: (event: { violatedDirective: string; blockedURI: string }) => void): void;
};

/** A page in its own browser context, which collects the errors that the browser reports. */
export interface WatchedPage extends AsyncDisposable {
  readonly page: Page;
  /** Script errors, warnings, violations of the content security policy, requests to other hosts. */
  readonly complaints: string[];
}

/**
 * Opens a page whose reads and clicks wait while it is busy (`settledPage.ts`).
 * @param url the URL of the only server that the page may contact
 */
export async function openPage(
  browser: Browser,
  url: string,
  options: BrowserContextOptions = {},
): Promise<WatchedPage> {
  const complaints: string[] = [];
  const viewport = { width: 1440, height: 900 };
  // Turn animations off, because without a GPU an animated placeholder takes a third of a core.
  const reducedMotion = 'reduce';
  const context = await browser.newContext({ viewport, reducedMotion, timezoneId: 'UTC', locale: 'en-GB', ...options });
  // Use the same timeout as `expect.poll`.
  context.setDefaultTimeout(60_000);
  const page = await context.newPage();
  waitWhileBusy(page);
  page.on('console', (message) => {
    if (message.type() === 'error' || message.type() === 'warning') {
      complaints.push(message.text());
    }
  });
  page.on('pageerror', (error) => complaints.push(String(error.stack ?? error)));
  page.on('request', (request) => {
    if (!request.url().startsWith(url) && !/^(?:data|blob):/.test(request.url())) {
      complaints.push(request.url());
    }
  });
  await page.addInitScript(() => {
    document.addEventListener('securitypolicyviolation', (event) => {
      console.error(`CSP violation: ${event.violatedDirective} ${event.blockedURI}`);
    });
  });
  return { page, complaints, [Symbol.asyncDispose]: () => context.close() };
}
