import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { spawnServing } from '#test/kit/processes/servingFtl.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { openChromium } from './chromium.ts';
import { openPage } from './watchedPage.ts';

const BLOCKS = fileURLToPath(new URL('../vectors/fabric-v2.5.9/blocks', import.meta.url));

test('a misspelt mask is named in the terminal, and the page warns while FTL stays healthy', async () => {
  const folder = temporaryFolder();
  onTestFinished(folder.remove);
  const contents = ['--contents', 'basic', '--contents-mask', 'Owner，Colour'];
  const ftl = spawnServing(['start', '--store', `sqlite:${folder.path}/ftl.db`, '--blocks', BLOCKS, ...contents]);
  onTestFinished(async () => void (await ftl.end()));
  const url = await ftl.url;
  const browser = await openChromium();
  onTestFinished(() => browser.close());
  await expect
    .poll(async () => (await fetch(`${url}/healthz`)).json())
    .toMatchObject({ status: 'OK', failed_checks: [{ component: 'contents-mask' }] });
  const { page } = await openPage(browser, url);
  await page.goto(url);
  await page.getByRole('alert').getByText('A mask has not matched any field yet').waitFor();
  expect((await ftl.end()).stderr.match(/Owner|Colour/g)).toEqual(['Colour']);
});
