import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type StartedFtl, startFtl } from '#test/kit/processes/startFtl.ts';
import { openChromium } from './chromium.ts';
import { downloadedBy } from './downloads.ts';
import { openPage } from './watchedPage.ts';

const RECORDING = fileURLToPath(new URL('../vectors/fabric-v2.5.9', import.meta.url));

let ftl: StartedFtl;
let browser: Browser;
beforeAll(async () => {
  [ftl, browser] = await Promise.all([startFtl({ imports: [RECORDING] }), openChromium()]);
});
afterAll(async () => {
  await browser?.close();
  await ftl?.stop();
});

test("stores the acknowledgement and the follow-up of a finding with the user's name", async () => {
  await using opened = await openPage(browser, ftl.url);
  const { page, complaints } = opened;
  await page.goto(new URL('/findings', ftl.url).href);
  const code =
    (await page.getByRole('article').filter({ hasText: 'Latest transactions' }).first().getAttribute('id')) ?? '';
  const kind = page.locator(`#${code}`);
  await kind.getByRole('link').filter({ hasText: '…' }).first().click();
  // Acknowledge the finding on the transaction's page, using only the keyboard.
  await page.locator('.finding-decisions').getByRole('button', { name: 'Acknowledge' }).first().press('Enter');
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Note').fill('Known: =1+1');
  await dialog.getByLabel('Your name').fill('Ann Meyer');
  await dialog.getByLabel('Your name').press('Enter');
  await page.getByText('Ann Meyer (name not verified)').first().waitFor();
  await page.getByRole('button', { name: 'Follow up' }).first().click();
  await dialog.getByLabel('Note').fill('=2+2');
  await dialog.getByRole('radiogroup').getByText('In progress').click();
  await dialog.getByRole('button', { name: 'Save' }).click();
  await page.getByRole('button', { name: 'Follow up In progress' }).waitFor();

  await page.goto(new URL('/findings', ftl.url).href);
  await kind.getByRole('button', { name: 'Acknowledge' }).click();
  await dialog.getByLabel('Note').fill('Seen by Ann');
  // Another user acknowledges the finding first.
  const subject = { type: 'finding_kind', code };
  await page.request.post(new URL('/api/v1/acknowledgements', ftl.url).href, {
    data: { subject, note: 'Seen by Bob', by: 'Bob' },
  });
  await dialog.getByRole('button', { name: 'Acknowledge' }).click();
  await dialog.getByText('Someone else has made a change in the meantime').waitFor();
  await dialog.getByText('Seen by Bob').waitFor();
  await dialog.getByRole('button', { name: 'Acknowledge' }).click();
  await page.locator(`#${code}[data-group="over"]`, { hasText: 'Seen by Ann' }).waitFor();

  await page.getByRole('combobox', { name: 'Show' }).click();
  await page.getByTitle('Follow-up list', { exact: true }).click();
  await page.getByText('=2+2').waitFor();
  const download = await downloadedBy(page.getByRole('link', { name: 'Export as CSV' }));
  expect(await readFile(download, 'utf8')).toContain(",'=2+2,");
  // The browser also reports the expected rejection.
  expect(complaints.filter((complaint) => !complaint.includes('409'))).toEqual([]);
});
