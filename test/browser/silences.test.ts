import { globSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { startFtl } from '#test/kit/processes/startFtl.ts';
import { accessibilityProblems } from './accessibility.ts';
import { openChromium } from './chromium.ts';
import { openPage } from './watchedPage.ts';

const LOGS = globSync(join(import.meta.dirname, '../vectors/broken-networks/raft-log-lost/*.log'));

test('an operator silences an incident, plans a maintenance window in the zone of the page, and ends the silence', async () => {
  const [ftl, browser] = await Promise.all([startFtl({ imports: LOGS }), openChromium()]);
  onTestFinished(async () => void (await Promise.all([browser.close(), ftl.stop()])));
  await using opened = await openPage(browser, ftl.url);
  const { page, complaints } = opened;
  const dialog = page.getByRole('dialog');
  const list = page.getByRole('region', { name: 'Silences and maintenance windows' });
  const submit = dialog.locator('[type=submit]');
  const mark = page.getByRole('button', { name: /^Silenced until/ });
  await page.goto(`${ftl.url}/incidents?tz=Asia/Shanghai`);
  await page.getByRole('button', { name: 'Silence', exact: true }).click();
  await dialog.getByText(/it has no receivers/).waitFor();
  await dialog.getByLabel('Note').fill('New <disk>');
  await dialog.getByLabel('Your name').fill('Ann Meyer');
  await submit.click();
  await page.locator('[data-group=handled]').filter({ has: mark }).waitFor();
  await list.getByText(/New <disk>/).waitFor();

  const day = new Date(Date.now() + 2 * 86_400_000).toISOString().slice(0, 10);
  await list.getByRole('button', { name: 'New silence' }).click();
  expect(await submit.isDisabled()).toBe(true);
  await dialog.getByRole('combobox', { name: 'Nodes' }).click();
  await page.locator('.ant-select-item-option', { hasText: 'orderer1' }).click();
  await dialog.getByLabel(/^Start/).fill(`${day}T20:00`);
  await submit.click();
  await list.getByText(`${day} 20:00 to ${day} 22:00`).waitFor();
  await dialog.waitFor({ state: 'detached' });
  expect(await accessibilityProblems(page)).toEqual([]);

  await mark.click();
  await submit.click();
  await mark.waitFor({ state: 'detached' });
  expect(await (await fetch(`${ftl.url}/api/v1/silences`)).json()).toMatchObject({
    items: [
      { state: 'scheduled', from: `${day}T12:00:00.000Z`, match: { node: ['orderer1.harbour.example'] } },
      { state: 'ended', ended: { by: 'Ann Meyer' } },
    ],
  });
  expect(complaints).toEqual([]);
});
