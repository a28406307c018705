import { globSync, readFileSync } from 'node:fs';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type StartedFtl, startFtl } from '#test/kit/processes/startFtl.ts';
import { IS_LONG, sampled } from '#test/kit/setup/testRuns.ts';
import { inCheckout } from '../kit/setup/vectorPath.ts';
import { accessibilityProblems } from './accessibility.ts';
import { interceptApi } from './apiRequests.ts';
import { openChromium } from './chromium.ts';
import { textProblems } from './readableText.ts';
import { withoutWaiting } from './settledPage.ts';
import { openPage } from './watchedPage.ts';

declare const document: {
  readonly documentElement: { readonly lang: string; readonly scrollWidth: number; readonly clientWidth: number };
};

const ROUTES = Array.from(
  readFileSync(inCheckout('web/src/app.tsx'), 'utf8').matchAll(/<Route\s+path="(?<path>[^"]+)"/g),
  ({ groups }) => groups?.['path'] ?? '',
);

/** The addresses of the routes that need parameters. Every other route is opened at its own path. */
const WITH_PARAMETERS: Readonly<Record<string, (example: Example) => string>> = {
  '/incidents/:id': ({ incident }) => `/incidents/${incident}`,
  '/reports/incidents/:id': ({ incident }) => `/reports/incidents/${incident}`,
  '/trace/:txId': ({ txId }) => `/trace/${txId}`,
  '/trace/:channel/:txId': ({ txId }) => `/trace/mychannel/${txId}?tab=rwset`,
  '/report/:channel/:txId': ({ txId }) => `/report/mychannel/${txId}`,
  '/reports/period': () => '/reports/period?range=all',
  '/reports/organizations/:msp': () => '/reports/organizations/Org1MSP?range=all',
  '/compare': ({ txId, otherTxId }) => `/compare?tx=${txId}&tx=${otherTxId}`,
  '/latency': () => '/latency?select=slowest',
  '/case': () => '/case?value=item22',
  '/keys/:channel/:namespace': () => '/keys/mychannel/basic?key=item22',
  '/reports/keys/:channel/:namespace': () => '/reports/keys/mychannel/basic?key=item22',
  '/provenance/:channel/:txId': ({ txId }) => `/provenance/mychannel/${txId}`,
  '/nodes/:msp/:name': () => '/nodes/Org1MSP/peer0.org1.example.com',
  '/blocks/:channel': () => '/blocks/mychannel',
  '/blocks/:channel/:number': () => '/blocks/mychannel/8',
  '/organizations/:msp': () => '/organizations/Org1MSP',
  '/identities/:msp/:name': () => '/identities/Org1MSP/User1@org1.example.com',
  '/channels/:channel': () => '/channels/mychannel',
  '/rules': () => '/rules?search=state:failed',
  '/runbooks/:name': () => '/runbooks/FtlPeerDown',
  '/assets/:channel/:chaincode': () => '/assets/mychannel/basic',
  '/assets/:channel/:chaincode/statement': () => '/assets/mychannel/basic/statement?account=Zoe',
  '/assets/:channel/:chaincode/flow': () => '/assets/mychannel/basic/flow?account=Zoe',
  '*': () => '/no/such/page',
};

/** An address for each route of the page. */
const ADDRESSES = Object.fromEntries(ROUTES.map((route) => [route, WITH_PARAMETERS[route] ?? (() => route)] as const));

/** Views that share a route with another page. */
const VIEWS = [
  '/state?chaincode=basic&groupBy=Owner&sum=AppraisedValue',
  '/state?view=changes&q=field:Owner elapsed>1',
  '/state?view=life-cycle',
  '/assets/mychannel/basic?view=mapping',
  '/reports/keys/mychannel/basic?key=item22&view=recall',
].map((path) => () => path);

/** Two transactions and an incident of the recording. */
interface Example {
  readonly txId: string;
  readonly otherTxId: string;
  readonly incident: string;
}

let ftl: StartedFtl;
let browser: Browser;
let example: Example;

beforeAll(async () => {
  const imports = [inCheckout('localnet/recording')];
  [ftl, browser] = await Promise.all([startFtl({ imports }), openChromium()]);
  // Transactions with problems have the longest texts.
  const answer = await fetch(`${ftl.url}/api/v1/traces?code=MVCC_READ_CONFLICT&limit=2`);
  const { items } = (await answer.json()) as { readonly items: readonly { readonly txId: string }[] };
  const incidents = (await (await fetch(`${ftl.url}/api/v1/incidents`)).json()) as { items: { id: string }[] };
  const incident = encodeURIComponent(incidents.items[0]?.id ?? 'none');
  example = { txId: items[0]?.txId ?? '', otherTxId: items[1]?.txId ?? '', incident };
});
afterAll(async () => {
  await browser?.close();
  await ftl?.stop();
});

test('covers every route of the app with a test address', () => {
  expect(ROUTES).toEqual(expect.arrayContaining(Object.keys(WITH_PARAMETERS)));
  expect(ROUTES.filter((route) => /[:*]/.test(route) && !(route in WITH_PARAMETERS))).toEqual([]);
});

/** Tables and charts take a new width a moment later, so a problem counts only if it stays. */
async function settledTextProblems(page: Page): Promise<string[]> {
  let problems = await textProblems(page);
  for (let tries = 0; tries < 20 && problems.length > 0; tries++) {
    // oxlint-disable-next-line no-restricted-properties -- Only a page with problems waits.
    await page.waitForTimeout(250);
    problems = await textProblems(page);
  }
  return problems;
}

test('the check of texts finds small, cut and overflowing text, and accepts text that scrolls down', async () => {
  await using opened = await openPage(browser, ftl.url);
  await opened.page.setContent(`
    <p style="font-size: 11px">small</p>
    <svg width="50" height="50" viewBox="0 0 100 100"><text y="50">scaled</text></svg>
    <p style="width: 20px; overflow: hidden; text-overflow: ellipsis">shortened</p>
    <div style="width: 20px; overflow: auto">sideways</div>
    <h2 style="height: 8px; overflow: hidden">halved</h2>
    <p class="panel" style="width: 20px">overflowing</p>
    <p class="panel" style="height: 20px; overflow: auto">first<br>second<br>third</p>`);
  expect(await textProblems(opened.page)).toEqual([
    'body > p has 11.0 px: "small"',
    'svg > text has 8.0 px: "scaled"',
    'body > p is cut: "shortened"',
    'body > div is cut: "sideways"',
    'body > h2 is cut: "halved"',
    'body > p.panel leaves its card: "overflowing"',
  ]);
});

test.concurrent.for([
  // Accessibility is checked at the last width. In the short form, each page is opened in only one of the two locales.
  { locale: 'en-GB', colorScheme: 'light', widths: [1920, 1280, 390], half: 0 },
  { locale: 'zh-CN', colorScheme: 'dark', widths: [1920, 390, 1280], half: 1 },
] as const)(
  'each page fits, is readable and is accessible in $locale, $colorScheme',
  { timeout: 600_000 },
  async ({ locale, colorScheme, widths, half }) => {
    await using opened = await openPage(browser, ftl.url, { locale, colorScheme });
    const { page, complaints } = opened;
    const problems: string[] = [];
    page.on('response', (response) => {
      if (response.status() >= 500) {
        problems.push(`${response.url()} is answered with ${response.status()}`);
      }
    });
    for (const address of sampled([...Object.values(ADDRESSES), ...VIEWS], 2, half)) {
      const path = address(example);
      await page.goto(new URL(path, ftl.url).href);
      await page.locator('main :is(h1, h2)').first().waitFor();
      expect(await page.locator('main .ant-skeleton').count(), path).toBe(0);
      expect(await page.evaluate(() => document.documentElement.lang)).toMatch(locale.slice(0, 2));
      for (const width of widths) {
        await page.setViewportSize({ width, height: 900 });
        // Charts take their new width a moment later.
        await page
          .waitForFunction(() => document.documentElement.scrollWidth <= document.documentElement.clientWidth, null, {
            timeout: 20_000,
          })
          .catch(() => problems.push(`${path} is wider than ${width} px`));
        if (width === 1280) {
          problems.push(...(await settledTextProblems(page)).map((problem) => `${path}: ${problem}`));
        }
      }
      problems.push(...(await accessibilityProblems(page)).map((problem) => `${path}: ${problem}`));
      // No element may have a positive tabindex, because it would come before the link that skips the menu.
      const early = page.locator('[tabindex]:not([tabindex="0"], [tabindex="-1"])').first();
      await early.waitFor({ state: 'detached', timeout: 20_000 }).catch(() => problems.push(`${path}: tab order`));
    }
    expect(problems).toEqual([]);
    // Two 404s are expected: for a missing page, and for the health of a node that is not monitored.
    const expected = 'Failed to load resource: the server responded with a status of 404 (Not Found)';
    expect(complaints.filter((text) => text !== expected)).toEqual([]);
  },
);

test('ends the columns of a trace together, leaves out empty panels, and prints all its sentences', async () => {
  await using opened = await openPage(browser, ftl.url, { viewport: { width: 1280, height: 800 } });
  const { page } = opened;
  await page.goto(`${ftl.url}/trace/be8ab01d`);
  await page.locator('.commit-table').waitFor();
  const bottomOf = async (selector: string) => {
    const { y, height } = (await page.locator(selector).last().boundingBox())!;
    return Math.round(y + height);
  };
  expect(await bottomOf('.trace-right > *')).toBeLessThanOrEqual(await bottomOf('.trace-left > *'));
  expect(await page.locator('.trace-right h2').allTextContents()).toEqual(['What happened']);
  // A browser gives no text for an element that it has not drawn.
  expect(await page.locator('.sentence').last().innerText()).not.toBe('');

  await page.emulateMedia({ media: 'print' });
  expect(await page.locator('.sentences').evaluate((list) => list.scrollHeight - list.clientHeight)).toBe(0);
});

test.for([
  ['/keys/mychannel/basic?key=item22', '.key-history'],
  ['/keys?chaincode=basic', '.key-list'],
  ['/conflicts', '.analysis-table table'],
] as const)('wraps a long key or name in %s instead of widening its table', async ([path, selector]) => {
  await using opened = await openPage(browser, ftl.url, { viewport: { width: 1280, height: 800 } });
  await opened.page.goto(ftl.url + path);
  const table = opened.page.locator(selector).first();
  await table
    .locator('td :is(bdi, .node-link[title]:not(.mono))')
    .first()
    .evaluate((name) => name.append('0123456789'.repeat(30)));
  expect((await table.boundingBox())!.width).toBeLessThan(1280);
});

/** These pages do not need the server. */
const WITHOUT_SERVER = new Set(['/trace-file', '/runbooks/:name', '/sign-in', '*']);

/** Opens all pages, several at a time, because they mostly wait. In the short form, each of the three tests opens another third. */
async function visitAll(
  url: string,
  third: 0 | 1 | 2,
  visit: (page: Page, path: string, route: string) => Promise<void>,
): Promise<void> {
  const left = sampled(Object.entries(ADDRESSES), 3, third);
  const tab = async (): Promise<void> => {
    await using opened = await openPage(browser, url);
    for (let next = left.pop(); next !== undefined; next = left.pop()) {
      const [route, address] = next;
      await visit(opened.page, address(example), route);
    }
  };
  await Promise.all(Array.from({ length: IS_LONG ? 4 : 2 }, tab));
}

const crashed = (page: Page): Promise<number> =>
  page.getByRole('heading', { name: 'This page failed to load' }).count();

test('each page says that the server does not respond', { timeout: 300_000 }, async () => {
  const problems: string[] = [];
  await visitAll(ftl.url, 1, async (page, path, route) => {
    await using _ = await interceptApi(page, async () => 'fail');
    await page.goto(new URL(path, ftl.url).href);
    const said = page.getByRole(WITHOUT_SERVER.has(route) ? 'heading' : 'alert');
    await said
      .first()
      .waitFor({ timeout: 60_000 })
      .catch(() => problems.push(`${path} says nothing`));
    if ((await crashed(page)) > 0) {
      problems.push(`${path} fails`);
    }
  });
  expect(problems).toEqual([]);
});

test('renders every page with an empty store', { timeout: 300_000 }, async () => {
  const empty = await startFtl({ imports: [] });
  try {
    const problems: string[] = [];
    await visitAll(empty.url, 0, async (page, path) => {
      await page.goto(new URL(path, empty.url).href);
      await page.locator('main :is(h1, h2)').first().waitFor();
      expect(await page.locator('main .ant-skeleton').count(), path).toBe(0);
      if ((await crashed(page)) > 0) {
        problems.push(`${path} fails`);
      }
    });
    expect(problems).toEqual([]);
  } finally {
    await empty.stop();
  }
});

/** These pages show their whole content without the API's data. */
const WITHOUT_DATA = new Set([...WITHOUT_SERVER, '/account', '/accounts', '/audit-trail']);

test('shows a placeholder on every page while the server is slow, then renders the data of a single log', {
  timeout: 300_000,
}, async () => {
  const partial = await startFtl({ imports: globSync(inCheckout('localnet/recording/logs/peer0.org1.*')) });
  try {
    const problems: string[] = [];
    await visitAll(partial.url, 2, async (page, path, route) => {
      const slow = Promise.withResolvers<'continue'>();
      await using stack = new AsyncDisposableStack();
      stack.use(await interceptApi(page, () => slow.promise));
      await page.goto(new URL(path, partial.url).href);
      const placeholder = page.locator('main .ant-skeleton').first();
      if (!WITHOUT_DATA.has(route)) {
        using _ = withoutWaiting(page);
        await placeholder.waitFor({ timeout: 60_000 }).catch(() => problems.push(`${path} shows no placeholder`));
      }
      slow.resolve('continue');
      await page.locator('main :is(h1, h2)').first().waitFor();
      await placeholder.waitFor({ state: 'detached' });
      if ((await crashed(page)) > 0) {
        problems.push(`${path} fails`);
      }
    });
    expect(problems).toEqual([]);
  } finally {
    await partial.stop();
  }
});
