import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { testServer } from '#test/kit/server/runningServer.ts';
import { inCheckout } from '#test/kit/setup/vectorPath.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { openChromium } from './chromium.ts';
import { openPage } from './watchedPage.ts';

test('opens a link with its fragment once the page is built', async () => {
  const checkout = temporaryFolder();
  onTestFinished(checkout.remove);
  const folder = join(checkout.path, 'web');
  const access = { file: join(checkout.path, 'accounts.db'), signIn: 'required' } as const;
  const server = await testServer({ pageBuild: { folder, start: () => true }, access }, []);
  onTestFinished(() => server.stop());
  await using browser = await openChromium();
  await using opened = await openPage(browser, server.url);
  const { page } = opened;
  const link = server.firstAccountUrl!.replace('#', '?tz=UTC#');

  await page.goto(link);
  await page.getByRole('heading', { name: 'FTL is building the web page' }).waitFor();
  // The page loads itself again and again, as long as the build runs.
  await page.waitForEvent('load');
  symlinkSync(inCheckout('dist/web'), folder, 'junction');

  await page.getByLabel('Name', { exact: true }).fill('ann');
  await page.getByLabel('Password', { exact: true }).fill('kiwi garden lamp');
  await page.getByRole('button', { name: 'Create account' }).click();
  expect(await page.getByRole('button', { name: 'Signed in as ann Administrator' }).count()).toBe(1);
});
