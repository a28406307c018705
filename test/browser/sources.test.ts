import { readFileSync, writeFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { spawnServing } from '#test/kit/processes/servingFtl.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { openChromium } from './chromium.ts';
import { openEntry } from './navigation.ts';
import { openPage } from './watchedPage.ts';

const PEER = 'peer0.org1.example.com';
const LOG = new URL('../vectors/fabric-v2.5.9/logs/peer0.org1.log.gz', import.meta.url);

test('the sources page names an unreachable engine, and what is missing for a node whose log appears', async () => {
  const { path, remove } = temporaryFolder();
  onTestFinished(remove);
  const ftl = spawnServing(['start', '--docker', '--logs', `${path}/*.log`, '--store', `sqlite:${path}/ftl.db`], {
    environment: { DOCKER_HOST: `unix://${path}/no.sock`, DOCKER_CONFIG: path },
  });
  onTestFinished(async () => void (await ftl.end()));
  const url = await ftl.url;
  const browser = await openChromium();
  onTestFinished(() => browser.close());
  const { page } = await openPage(browser, url);
  const link = page.getByRole('link', { name: 'See what FTL reads' });
  await page.goto(url);
  await link.click();
  const problem = await page.locator('.bad-text').getByText('no.sock').textContent();
  await expect.poll(ftl.printed).toContain(problem);

  writeFileSync(`${path}/${PEER}.log`, gunzipSync(readFileSync(LOG)));
  await openEntry(page, 'Network', 'Members');
  await link.click();
  await expect
    .poll(() => page.getByRole('row', { name: PEER }).getByRole('cell').allTextContents())
    .toEqual([
      expect.stringContaining(PEER),
      expect.stringContaining('✔ read'),
      '✘ lacking',
      '✘ lacking',
      '–',
      expect.stringMatching(/--blocks.*--operations/),
    ]);
  expect(ftl.printed().match(/^.*no\.sock.*$/gm)).toHaveLength(1);
});
