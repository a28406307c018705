import { expect, onTestFinished, test } from 'vitest';
import { refreshAll } from '#store/conformance/readEverything.ts';
import { openStore } from '#store/openStore.ts';
import { startFtl } from '#test/kit/processes/startFtl.ts';
import { type LedgerTransaction, ledgerWithContents } from '#test/kit/server/ledgerWithContents.ts';
import { questionPath } from '#trace/pagePaths.ts';
import { accessibilityProblems } from './accessibility.ts';
import { openChromium } from './chromium.ts';
import { openPage } from './watchedPage.ts';

const FIRST = { writes: { 'order-1': { price: 900 }, 'order-2': { price: 'n/a' }, 'order-3': { price: 7 } } };
const COSTLY = {
  from: { channel: 'mychannel', chaincode: 'basic', of: 'records', name: 'order' },
  where: [{ column: 'price', is: 'above', value: 100 }],
};

test('saves a question on the server, and makes it a rule that finds a new row', async () => {
  const [ftl, browser] = await Promise.all([startFtl({ imports: [], command: 'start' }), openChromium()]);
  onTestFinished(() => ftl.stop());
  onTestFinished(() => browser.close());
  const append = async (...transactions: LedgerTransaction[]) => {
    const store = await openStore(ftl.store);
    await store.append(ledgerWithContents(transactions));
    await refreshAll(store);
    await store.close();
  };
  await append(FIRST);
  await using opened = await openPage(browser, ftl.url);
  const { page, complaints } = opened;
  const button = (name: string) => page.getByRole('button', { name, exact: true });

  await page.goto(new URL(questionPath({ ...COSTLY, block: 1 }), ftl.url).href);
  await button('Save').click();
  await button('Saved').waitFor();
  await button('Alert me').click();
  await page.getByText('The rule follows the current answer instead').waitFor();
  await page.getByLabel('Name of the rule').fill('Costly orders');
  await page.getByLabel('Your name').fill('Ann');
  await button('Save rule').click();
  const rule = page.getByRole('article', { name: 'Costly orders' });
  await rule.getByText('Rows that FTL could not judge: 1.').waitFor();
  await rule.getByText('No open findings, but FTL may have missed some').waitFor();

  await append(FIRST, { writes: { 'order-3': { price: 700 } } });
  await rule.getByRole('row', { name: /key: order-3/ }).waitFor();
  await rule.getByText('Rows in the answer: 2. Of these, from before the rule: 1.').waitFor();
  expect(await accessibilityProblems(page)).toEqual([]);
  await rule.getByRole('link', { name: 'The answer at that time' }).click();
  await expect.poll(() => page.locator('.answer-table tbody tr').count()).toBe(2);

  await page.evaluate('localStorage.clear()');
  await page.goto(new URL(questionPath(), ftl.url).href);
  const saved = page.locator('.saved-questions');
  await saved.getByRole('link', { name: /order.*price/ }).waitFor();
  await saved.getByRole('button', { name: 'Remove' }).click();
  await saved.waitFor({ state: 'detached' });
  expect(complaints).toEqual([]);
});
