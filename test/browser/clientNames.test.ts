import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { unpackBlocks } from '#test/kit/blocks/packedBlocks.ts';
import { startFtl } from '#test/kit/processes/startFtl.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { tracePath } from '#trace/pagePaths.ts';
import { openChromium } from './chromium.ts';
import { openPage } from './watchedPage.ts';

test('shows the client IDs of a conflict as linked names, and the raw text after one click', async () => {
  using folder = temporaryFolder();
  const blocks = unpackBlocks(gunzipSync(readFileSync(vectorPath('fabric-applications', 'blocks.gz'))));
  blocks.slice(0, 61).forEach((block, number) => writeFileSync(join(folder.path, `${number}.block`), block));
  const [ftl, browser] = await Promise.all([startFtl({ imports: [folder.path], command: 'serve' }), openChromium()]);
  onTestFinished(() => ftl.stop());
  onTestFinished(() => browser.close());
  await using opened = await openPage(browser, ftl.url, { locale: 'en-GB' });
  const { page, complaints } = opened;

  await page.goto(new URL(tracePath('mychannel', 'e9cab5cc'), ftl.url).href);
  const header = page.locator('.trace-header');
  const link = header.getByRole('link', { name: 'dave (Org2MSP)' });
  expect(await link.getAttribute('href')).toBe('/identities/Org2MSP/dave');
  expect(await page.locator('body').innerText()).not.toContain('eDUwOTo6');
  await header.getByRole('button', { name: 'Client ID of dave (Org2MSP)' }).click();
  expect(atob(await header.getByText(/^eDUwOTo6/).innerText())).toMatch(/^x509::CN=dave,OU=client,/);
  expect(complaints).toEqual([]);
});
