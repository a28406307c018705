import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { Page } from 'playwright-core';
import { onTestFinished } from 'vitest';
import { refreshAll } from '#store/conformance/readEverything.ts';
import { openStore } from '#store/openStore.ts';
import { unpackBlocks } from '#test/kit/blocks/packedBlocks.ts';
import { runFtl } from '#test/kit/processes/ftlProcess.ts';
import { storeIn } from '#test/kit/processes/importedStore.ts';
import { spawnServing } from '#test/kit/processes/servingFtl.ts';
import { startFtl } from '#test/kit/processes/startFtl.ts';
import type { ledgerWithContents } from '#test/kit/server/ledgerWithContents.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { openChromium } from './chromium.ts';

/** A server with an empty store, and a browser. Both end with the test. */
export async function startWithBrowser() {
  const [ftl, browser] = await Promise.all([startFtl({ imports: [], command: 'start' }), openChromium()]);
  onTestFinished(() => ftl.stop());
  onTestFinished(() => browser.close());
  const append = async (ledger: ReturnType<typeof ledgerWithContents>) => {
    const store = await openStore(ftl.store);
    await store.append(ledger);
    await refreshAll(store);
    await store.close();
  };
  return { ftl, browser, append };
}

/** A server with recorded blocks and all their contents, and a browser. Both end with the test. */
export async function serveBlocks(vector: string, files: readonly string[]) {
  using blocks = temporaryFolder();
  const folder = temporaryFolder();
  onTestFinished(folder.remove);
  for (const file of files) {
    mkdirSync(join(blocks.path, file));
    const packed = gunzipSync(readFileSync(vectorPath(vector, `${file}.gz`)));
    unpackBlocks(packed).forEach((block, number) => writeFileSync(join(blocks.path, file, `${number}.block`), block));
  }
  const store = ['--store', storeIn(folder.path)];
  await runFtl(['import', blocks.path, '--contents', '*', ...store]);
  const ftl = spawnServing(['serve', ...store]);
  onTestFinished(async () => void (await ftl.end()));
  const [url, browser] = await Promise.all([ftl.url, openChromium()]);
  onTestFinished(() => browser.close());
  return { url, browser };
}

/** Operates the page Tables as a user does. */
export function tablesControls(page: Page) {
  const step = (name: string) => page.getByRole('group', { name, exact: true });
  const boxOf = (title: string, name: string, position: number) =>
    step(title).getByRole('combobox', { name, exact: true }).nth(position);
  const choose = async (title: string, name: string, chosen: string, position = -1) => {
    const box = boxOf(title, name, position);
    await box.click();
    // A long list draws only its first options.
    if (await box.isEditable()) {
      await box.fill(chosen);
    }
    const list = page.locator(`[id="${await box.getAttribute('aria-controls')}"]`);
    await page.locator('.ant-select-dropdown', { has: list }).getByTitle(chosen, { exact: true }).click();
  };
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  const enter = async (title: string, value: string) => {
    const box = boxOf(title, 'Value', -1);
    await box.fill(value);
    await box.blur();
  };
  const column = (n: number) => page.locator(`.answer-table td:nth-child(${n})`).allTextContents();
  const fromHeading = async (heading: string, name: string) => {
    await page.getByRole('columnheader').getByRole('button', { name: heading }).first().click();
    await page.getByRole('menuitem', { name, exact: true }).click();
  };
  const csv = async (name = 'Export CSV') => {
    const file = await page.getByRole('link', { name }).getAttribute('href');
    return (await (await page.request.get(new URL(file!, page.url()).href)).text()).trim().split('\r\n');
  };
  const rows = page.locator('.answer-table tbody tr');
  /** The notice that a question differs from the address that led to it. */
  const differences = page.locator('.former-differences');
  return { step, choose, press, enter, column, fromHeading, csv, rows, differences };
}
