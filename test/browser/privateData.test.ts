import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { unpackBlocks } from '#test/kit/blocks/packedBlocks.ts';
import { startFtl } from '#test/kit/processes/startFtl.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { openChromium } from './chromium.ts';
import { openPage } from './watchedPage.ts';

const VALUE = '{"assetID":"customer19","appraisedValue":5}';

test('finds a private key by its plain name and checks a value, and sends neither to the server', async () => {
  using folder = temporaryFolder();
  const packed = gunzipSync(readFileSync(vectorPath('fabric-applications', 'blocks.gz')));
  unpackBlocks(packed).forEach((block, number) => writeFileSync(join(folder.path, `${number}.block`), block));
  const [ftl, browser] = await Promise.all([startFtl({ imports: [folder.path], command: 'serve' }), openChromium()]);
  onTestFinished(() => ftl.stop());
  onTestFinished(() => browser.close());
  await using opened = await openPage(browser, ftl.url, { locale: 'en-GB' });
  const { page, complaints } = opened;
  const sent: string[] = [];
  page.on('request', (request) => sent.push(`${request.url()} ${request.postData()}`));
  page.on('framenavigated', (frame) => sent.push(frame.url()));
  // A page that is served over plain HTTP lacks this API.
  await page.addInitScript('delete Crypto.prototype.subtle');

  await page.goto(new URL('/keys?namespace=private', ftl.url).href);
  const finder = page.getByRole('region', { name: 'Private data' });
  await finder.getByLabel('Private key or its hash').fill('customer17');
  await page.keyboard.press('Enter');
  await finder.getByRole('row', { name: /assetCollection.*Now: purged in block/ }).waitFor();
  await finder.getByLabel('Private key or its hash').fill('customer19');
  await page.keyboard.press('Enter');
  await finder
    .getByRole('row', { name: /Org1MSPPrivateCollection.*expired with block 158/ })
    .getByRole('link')
    .first()
    .click();
  await page.locator('.key-state').getByText('expired with block 158, written in block 154').waitFor();
  expect(await page.locator('.key-members').innerText()).toBe('Members of the collection: Org1MSP');

  await page.getByLabel('Private value').fill(VALUE);
  await page.getByRole('button', { name: 'Check this text' }).click();
  await page.getByText('matches the last known write of the key, by transaction 2a242235').waitFor();
  const file = { name: 'value.json', mimeType: 'application/json', buffer: Buffer.from(`${VALUE}\n`) };
  await page.getByLabel('or check a file').setInputFiles(file);
  await page.getByText(/matches no version.*Without its trailing newline/).waitFor();

  expect(sent.filter((one) => /customer19|appraisedValue/.test(one))).toEqual([]);
  expect(await page.evaluate('JSON.stringify([localStorage, sessionStorage])')).not.toContain('customer19');
  expect(complaints).toEqual([]);
});
