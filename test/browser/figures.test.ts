import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { getOrMake } from '#base/getOrMake.ts';
import { type StartedFtl, startFtl } from '#test/kit/processes/startFtl.ts';
import { VECTORS } from '#test/kit/setup/vectorPath.ts';
import { openChromium } from './chromium.ts';
import { expectFigure, listed } from './listed.ts';
import { openPage } from './watchedPage.ts';

interface Anchor {
  readonly textContent: string;
  getAttribute(name: string): string | null;
}

const APP = readFileSync(new URL('../../web/src/app.tsx', import.meta.url), 'utf8');
const ROUTES = Array.from(APP.matchAll(/<Route\s+path="(\/[^"]*)"/g), ([, path]) => path!);
const patternOf = (route: string) => new RegExp(`^${route.replaceAll(/:\w+/g, '[^/]+')}$`);
/** A number on its own, and not part of a name such as `peer0` or of a duration. */
const COUNT = /(?<![^\s(])\d[\d,]*(?=$|[\s+)])(?!\s(?:[µm]?s|min|h)\b)/;
/** These pages must have figures, so that the test cannot pass by finding none. */
const WITH_FIGURES = [
  '/',
  '/?by=organization',
  '/incidents?state=all',
  '/reports/period?range=all&appendix=true',
  '/dashboard',
  '/findings',
  '/channels',
  '/organizations',
  '/network',
];
const TABS = 3;

let browser: Browser;
/** This server has rejected and lost transactions of unknown creators, and a revoked user. */
let troubled: StartedFtl;
let twoChannels: StartedFtl;

const serve = (name: string) =>
  startFtl({ imports: ['logs', 'blocks'].map((part) => join(VECTORS, name, part)), command: 'serve' });

beforeAll(async () => {
  [troubled, twoChannels, browser] = await Promise.all([
    serve('fabric-incidents'),
    serve('field-two-channels'),
    openChromium(),
  ]);
});
afterAll(async () => {
  await browser?.close();
  await Promise.all([troubled?.stop(), twoChannels?.stop()]);
});

const ask = async <T>({ url }: StartedFtl, path: string) => (await (await fetch(`${url}/api/v1/${path}`)).json()) as T;

const linksOf = (page: Page) =>
  page.locator('main a[href^="/"]').evaluateAll((links: Anchor[]) =>
    links.map((link) => ({
      href: link.getAttribute('href')!,
      text: link.textContent || (link.getAttribute('title') === null ? '' : 'a bar'),
      figure: link.getAttribute('data-figure'),
    })),
  );

/** Compares the figures of these pages with their lists. For each route in `sought`, it also follows the first link there. */
async function compareFigures(ftl: StartedFtl, paths: readonly string[], sought = new Set<string>()) {
  const problems: string[] = [];
  const lists = new Map<string, ReturnType<typeof listed>>();
  const left = [...new Set(paths)];
  const visit = async (page: Page, path: string) => {
    await page.goto(ftl.url + path);
    await page
      .locator(WITH_FIGURES.includes(path) ? '[data-figure]' : 'main :is(h1, h2)')
      .first()
      .waitFor({ state: 'attached' });
    expect(await page.locator('main .ant-skeleton').count(), path).toBe(0);
    for (const { href, text, figure } of await linksOf(page)) {
      const { pathname, searchParams } = new URL(href, ftl.url);
      const search = searchParams.get('q') ?? '';
      if (figure !== null) {
        const count = (await getOrMake(lists, search, () => listed(ftl, search))).total?.count;
        const shown = text.includes('%') ? figure : (COUNT.exec(text)?.[0].replaceAll(',', '') ?? figure);
        if (count !== Number(figure) || shown !== figure || text === '') {
          problems.push(`${path}: "${text}" counts ${figure}, but ${search} lists ${count}`);
        }
      } else if (pathname === '/transactions' && COUNT.test(text)) {
        problems.push(`${path}: "${text}" links to a list, but is not a <Figure>`);
      } else if (ROUTES.some((route) => patternOf(route).test(pathname) && sought.delete(route))) {
        left.push(href);
      }
    }
  };
  const tab = async () => {
    await using opened = await openPage(browser, ftl.url);
    for (let path = left.shift(); path !== undefined; path = left.shift()) {
      await visit(opened.page, path);
    }
  };
  await Promise.all(Array.from({ length: TABS }, tab));
  return problems;
}

test('each count on each page equals the length of the list that it links to', { timeout: 600_000 }, async () => {
  const sought = new Set(ROUTES.filter((route) => route.includes(':')));
  const paths = [...WITH_FIGURES, ...ROUTES.filter((route) => !sought.has(route)), '/organizations/Org2MSP'];
  expect(await compareFigures(troubled, paths, sought)).toEqual([]);
});

test('counts equal the lengths of their linked lists in a network with two channels', async () => {
  expect(await compareFigures(twoChannels, ['/', '/channels', '/organizations', '/network'])).toEqual([]);
});

test('the page of a revoked user shows its incident, and the failures whose creator is not recorded', async () => {
  await using opened = await openPage(browser, troubled.url);
  await opened.page.goto(`${troubled.url}/identities/Org1MSP/User2@org1.example.com`);
  await opened.page.getByRole('link', { name: /The revoked certificate of .*User2/ }).waitFor();
  expect(await opened.page.getByRole('link', { name: /with an unknown creator/ }).textContent()).toBe('77');
});

test('the trace of a lost transaction has no green step, and shows the finding of a rule that matches it', async () => {
  for (const state of ['lost', 'invalid']) {
    const rule = { name: `All ${state}`, search: `state:${state}`, severity: 'error', includesPast: true, by: 'Ann' };
    const headers = { 'content-type': 'application/json' };
    const saved = await fetch(`${troubled.url}/api/v1/rules`, { method: 'POST', headers, body: JSON.stringify(rule) });
    expect(saved.status).toBe(200);
  }
  await using opened = await openPage(browser, troubled.url);
  const { page } = opened;
  await page.goto(`${troubled.url}/trace/${(await listed(troubled, 'state:lost')).items[0]!.txId}`);
  await expect.poll(() => page.locator('.findings a[href^="/rules"]').allTextContents()).toEqual(['All lost']);
  // The stage carries the mark, because the orderer that accepted the transaction is not known to be at fault.
  await expect
    .poll(() => page.evaluate('JSON.stringify(window.__ftlGraph?.getNodeData() ?? [])'))
    .toContain('stopped here: lost');
  await page.locator('.timeline .bar').first().waitFor({ state: 'attached' });
  expect(await page.locator('.sentence.good, .bar.good').count()).toBe(0);
});

test('evidence files include their blocks after an import, even without --blocks', async () => {
  const { txId } = (await listed(troubled, 'state:valid')).items[0]!;
  expect(await ask(troubled, `evidence/missing?txId=${txId}`)).toEqual({ items: [] });
});

test('the counts of open findings and of a block link to exactly their transactions', async () => {
  const code = 'never_ordered';
  const { items, total } = await listed(troubled, `finding:${code}`);
  await using opened = await openPage(browser, troubled.url);
  const { page } = opened;
  const subject = { type: 'finding', code, channel: items[0]!.channel, txId: items[0]!.txId };
  await page.request.post(`${troubled.url}/api/v1/acknowledgements`, { data: { subject, by: 'Ann' } });
  await page.goto(`${troubled.url}/findings`);
  const open = page.getByRole('link', { name: /\d not acknowledged$/ });
  expect(await open.textContent()).toBe(`${total!.count - 1} not acknowledged`);
  await expectFigure(open);
  const { channel, block } = (await listed(troubled, 'state:invalid')).items[0]!;
  await page.goto(`${troubled.url}/blocks/${channel}/${block!.number}`);
  await expectFigure(page.locator('.block-header [data-figure]'));
});
