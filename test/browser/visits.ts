import type { Page, Request } from 'playwright-core';

declare const history: { pushState(state: null, unused: string, url: string): void };
declare const dispatchEvent: (event: Event) => void;

const QUIET_MS = 500;

/** Shows a path, and resolves when its heading is there and no request has been running for a moment. */
type Visit = (path: string) => Promise<void>;

const heading = (page: Page) => page.locator('main :is(h1, h2)').first();

/** Loads the whole app for each path, as a pasted address does. */
export function byAddress(page: Page, url: string): Visit {
  return async (path) => {
    await page.goto(new URL(path, url).href);
    await heading(page).waitFor();
    await page.waitForLoadState('networkidle');
  };
}

/** Loads the app once and then uses its router, as Back and Forward do. That takes much less CPU time. */
export async function byRouter(page: Page, url: string): Promise<Visit> {
  const quiet = watchRequests(page);
  await byAddress(page, url)('/no/page');
  const notFound = await heading(page).innerText();
  const isNotFound = page.getByRole('heading', { name: notFound, exact: true });
  const go = (to: string) =>
    page.evaluate((path) => {
      history.pushState(null, '', path);
      dispatchEvent(new Event('popstate'));
    }, to);
  return async (path) => {
    // With this page in between, the heading of the previous path cannot be taken for the next one.
    await go('/no/page');
    await isNotFound.waitFor();
    await go(path);
    if (!path.startsWith('/no/')) {
      await isNotFound.waitFor({ state: 'detached' });
    }
    await heading(page).waitFor();
    await quiet();
  };
}

/** Playwright's `networkidle` happens only once for each load. */
function watchRequests(page: Page): () => Promise<void> {
  const running = new Set<Request>();
  let started = 0;
  page.on('request', (request) => {
    if (request.resourceType() !== 'eventsource') {
      running.add(request);
      started += 1;
    }
  });
  page.on('requestfinished', (request) => running.delete(request));
  page.on('requestfailed', (request) => running.delete(request));
  return async () => {
    for (let seen = -1; seen !== started || running.size > 0; await page.waitForTimeout(QUIET_MS)) {
      seen = running.size === 0 ? started : -1;
    }
  };
}

/** Makes requests to the API fail. `page.route` would also switch off the browser's cache of scripts and their compiled code. */
export async function blockApi(page: Page): Promise<void> {
  const session = await page.context().newCDPSession(page);
  await session.send('Network.enable');
  await session.send('Network.setBlockedURLs', { urls: ['*/api/*'] });
}

/** Holds requests to the API back until the returned function is called, and leaves the cache on too. */
export async function holdApi(page: Page): Promise<() => Promise<void>> {
  const session = await page.context().newCDPSession(page);
  await session.send('Fetch.enable', { patterns: [{ urlPattern: '*/api/*' }] });
  return async () => {
    await session.send('Fetch.disable');
    await session.detach();
  };
}
