import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runFtl } from '#test/kit/processes/ftlProcess.ts';
import { spawnServing } from '#test/kit/processes/servingFtl.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { accessibilityProblems } from './accessibility.ts';
import { openChromium } from './chromium.ts';
import { openPage } from './watchedPage.ts';

const TRANSFER = '71695a8e';
const MARKUP = '<img src=x> printed';

test("a transaction's page shows the nodes' log lines around it, until a mask is set", async () => {
  const folder = temporaryFolder();
  onTestFinished(folder.remove);
  const store = ['--store', `sqlite:${join(folder.path, 'ftl.db')}`];
  const extra = join(folder.path, 'extra.log');
  writeFileSync(extra, `2026-11-21 01:24:48.082 UTC 0001 INFO [some] fn -> ${MARKUP} password=adminpw\n`);
  const logs = ['peer0.org1', 'peer0.org2'].map((name) => vectorPath(`fabric-v3.1.5/logs/${name}.log.gz`));
  await runFtl(['import', ...store, extra, ...logs]);
  expect(existsSync(join(folder.path, 'ftl.db.lines'))).toBe(true);
  const ftl = spawnServing(['serve', ...store]);
  onTestFinished(async () => void (await ftl.end()));
  const url = await ftl.url;
  await using browser = await openChromium();
  await using watched = await openPage(browser, url);
  const { page, complaints } = watched;
  const open = () => page.getByText('Raw logs', { exact: true }).click();
  const lines = page.locator('.logs-line');

  await page.goto(`${url}/trace/${TRANSFER}`);
  await open();
  expect(await page.locator('.logs-by-id').first().innerText()).toContain(TRANSFER);
  expect(await lines.first().innerText()).toContain('time only');
  expect(await page.locator('.logs-writer').allInnerTexts()).toEqual(
    expect.arrayContaining(['peer0.org1', 'peer0.org2']),
  );
  const shown = await lines.count();
  await page.getByRole('button', { name: 'Earlier', exact: true }).click();
  await lines.nth(shown).waitFor();

  await page.getByPlaceholder('Search the lines').fill('<IMG');
  await page.keyboard.press('Enter');
  await lines.nth(1).waitFor({ state: 'detached' });
  expect(await lines.innerText()).toContain(`${MARKUP} password=(removed)`);
  expect(await lines.locator('mark').innerText()).toBe('<img');
  expect(await accessibilityProblems(page)).toEqual([]);
  await lines.getByRole('button').click();
  await lines.nth(1).waitFor();
  expect(await page.locator('.logs-moment + .logs-line').innerText()).toContain(MARKUP);

  await page.goto(`${url}/nodes/Org1MSP/peer0.org1.example.com`);
  await open();
  await lines.first().waitFor();
  expect(await page.locator('.logs-writer').allInnerTexts()).not.toContain('peer0.org2');

  await runFtl(['import', ...store, '--contents', 'basic', '--contents-mask', 'Owner', extra]);
  await page.reload();
  await open();
  await page.getByText('Raw logs are off').waitFor();
  // The browser itself reports the 404 of the API for the health of a node that is not monitored.
  expect(complaints.filter((text) => !text.includes('404'))).toEqual([]);
}, 180_000);
