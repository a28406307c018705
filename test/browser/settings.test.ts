import { expect, onTestFinished, test } from 'vitest';
import { startFtl } from '#test/kit/processes/startFtl.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { openChromium } from './chromium.ts';
import { openPage } from './watchedPage.ts';

test('leads from a node to the setting in which it differs from its twins, and to the upgrade', async () => {
  const ftl = await startFtl({ imports: [vectorPath('fabric-3.1.6-upgrade', 'logs')], command: 'serve' });
  onTestFinished(() => ftl.stop());
  await using browser = await openChromium();
  await using opened = await openPage(browser, ftl.url);
  const { page } = opened;
  await page.goto(new URL('/nodes/Org2MSP/peer0.org2.example.com', ftl.url).href);
  await page.getByText('Release 3.1.6').waitFor();
  await page.getByRole('link', { name: /among its twins/ }).click();
  const row = page.getByRole('row', { name: /maxRWSetSize/ });
  await row.waitFor();
  expect((await row.getByRole('cell').allInnerTexts()).map((text) => text.trim())).toEqual([
    '65536 ◀',
    '104857600 assumed',
    '104857600 assumed',
  ]);
  await page.getByRole('button', { name: /are equal/ }).click();
  await page.getByRole('row', { name: /peer\.gossip\.pullInterval.*assumed/ }).waitFor();

  await page.goto(new URL('/changes', ftl.url).href);
  const upgrade = page.locator('.setting-changes > li', { hasText: '3.1.5 → 3.1.6' }).last();
  await upgrade.getByText('Values').click();
  await upgrade.getByText('General.Limits.Concurrency.BroadcastPreAuth').waitFor();
});
