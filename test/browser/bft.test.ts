import type { Browser, Locator } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { IncidentJson } from '#server/incidents/describeIncident.ts';
import { type StartedFtl, startFtl } from '#test/kit/processes/startFtl.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { accessibilityProblems } from './accessibility.ts';
import { openChromium } from './chromium.ts';
import { openPage } from './watchedPage.ts';

/** This transaction waited for the frozen leader `orderer0`, and is in block 3. */
const DELAYED_TX = 'f69b32365f60f3ea2ddfbbd3e3afb10d1d6bdda6a326fe2ab66eacc02051c629';

let ftl: StartedFtl;
let browser: Browser;

const at = (path: string) => new URL(path, ftl.url).href;
const phasesIn = (panel: Locator) => panel.locator('.bft-phases li > :first-child').allTextContents();

beforeAll(async () => {
  [ftl, browser] = await Promise.all([
    startFtl({ imports: [vectorPath('own-bft', 'lies')], command: 'serve' }),
    openChromium(),
  ]);
});
afterAll(async () => {
  await browser?.close();
  await ftl?.stop();
});

test('a BFT trace and its block name proposer, signers, view and the phases of ordering', async () => {
  await using opened = await openPage(browser, ftl.url);
  const { page, complaints } = opened;
  const panel = page.getByRole('region', { name: 'BFT ordering' });
  await page.goto(at(`/trace/mychannel/${DELAYED_TX}`));
  await panel.waitFor();
  expect(await panel.locator('dd').allTextContents()).toEqual(['orderer1', '1', 'orderer1, orderer2, orderer3']);
  expect(await phasesIn(panel)).toEqual([
    'waiting in the pool',
    'forwarded to the leader',
    'view change',
    'waiting in the pool',
    'prepare',
    'commit',
    'write',
  ]);
  await page.getByText('orderer2 complained that the leader orderer0 had not ordered this transaction').waitFor();

  await page.locator('main a[href$="/blocks/mychannel/3"]').first().click();
  await page.getByText(/Created by orderer1 at .* Signed by orderer1, orderer2, orderer3\./).waitFor();
  expect(await panel.locator('dd').allTextContents()).toEqual(['1']);
  expect(await phasesIn(panel)).toEqual(['prepare', 'commit', 'write']);
  expect(complaints).toEqual([]);
});

test('shows the proof of an equivocation, and reports censorship only as suspected, in Chinese', async () => {
  const { items } = (await (await fetch(at('/api/v1/incidents'))).json()) as { items: IncidentJson[] };
  const ofKind = (wanted: string) => items.find(({ kind }) => kind === wanted)!;
  const { id, accusation } = ofKind('equivocation');
  await using opened = await openPage(browser, ftl.url, { locale: 'zh-CN' });
  const { page, complaints } = opened;
  const proof = page.getByRole('region', { name: '证明', exact: true });
  const named = (part: string) => page.locator(`dt:text-is("${part}") + dd a`).allTextContents();

  await page.goto(at(`/incidents/${id}`));
  await proof.getByText('视图 3 中的区块 6，共两次').waitFor();
  expect(await proof.locator('pre').textContent()).toBe(accusation?.proof?.commands.join('\n'));
  expect([await named('故障节点'), await named('有嫌疑，未证实')]).toEqual([['orderer3.example.com'], []]);
  expect(await accessibilityProblems(page)).toEqual([]);

  await page.goto(at(`/incidents/${ofKind('transaction_censored').id}`));
  await page.getByText('报告者', { exact: true }).waitFor();
  expect([await named('故障节点'), await named('有嫌疑，未证实')]).toEqual([[], ['orderer1.example.com']]);
  expect(await proof.count()).toBe(0);
  expect(complaints).toEqual([]);
});
