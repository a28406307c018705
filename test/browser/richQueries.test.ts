import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { startFtl } from '#test/kit/processes/startFtl.ts';
import { OWNER_INDEX_FILE, QUERY_TX, queryRecords } from '#test/kit/queries/queryRecords.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { openChromium } from './chromium.ts';
import { openPage } from './watchedPage.ts';

test('the advice gives the index file for a rich query, and its transaction lists the queries', async () => {
  using folder = temporaryFolder();
  const file = join(folder.path, 'records.ndjson');
  writeFileSync(
    file,
    queryRecords().reduce((text, { record }) => `${text}${JSON.stringify(record)}\n`, ''),
  );
  const own = await startFtl({ imports: [file], command: 'serve' });
  onTestFinished(() => own.stop());
  const browser = await openChromium();
  onTestFinished(() => browser.close());
  await using opened = await openPage(browser, own.url);
  const { page, complaints } = opened;
  await page.goto(`${own.url}/advice`);
  const advice = page.getByRole('article', { name: 'Add a CouchDB index on owner' });
  expect(await advice.textContent()).toContain(`${OWNER_INDEX_FILE.content} Save it as ${OWNER_INDEX_FILE.path}`);
  expect(await advice.textContent()).toContain('Documents examined: 5,000, returned: 3');
  await advice.locator(`a[href*="${QUERY_TX}"]`).click();
  await page.getByRole('tab', { name: 'rich queries (3)' }).click();
  const row = page.getByRole('row', { name: /basic\/prices/ });
  await row.waitFor();
  expect((await row.getByRole('cell').allTextContents()).slice(1)).toEqual(['no index', '5,000', '3', '12 ms']);
  expect(complaints).toEqual([]);
}, 180_000);
