import { expect, test } from 'vitest';
import { serveBlocks, tablesControls } from './tablesPage.ts';
import { openPage } from './watchedPage.ts';

test('counts what a client signed, sums its payments, and lists the emitted events', async () => {
  const { url, browser } = await serveBlocks('fabric-applications', ['blocks']);
  await using opened = await openPage(browser, url, { locale: 'en-GB' });
  const { page, complaints } = opened;
  const { rows, differences } = tablesControls(page);
  const choose = async (name: string, field: string) => {
    await page.getByRole('combobox', { name }).fill(field);
    await page.keyboard.press('Enter');
  };

  await page.goto(new URL('/transactions?q=oscar', url).href);
  await page.getByRole('link', { name: 'signed by Org3MSP/oscar (21)' }).click();
  await page.getByText('21 transactions').waitFor();
  await page.getByRole('button', { name: 'Count by function and outcome' }).click();
  await page.getByRole('row', { name: 'Transfer VALID 19' }).waitFor();
  await page.getByRole('button', { name: 'Back to the list' }).click();
  await choose('Add columns', 'event.to');
  await page.locator('.field-cell').getByRole('link', { name: 'judy (Org3MSP)' }).first().waitFor();
  await choose('Sum of', 'event.value');
  await page.getByRole('link', { name: /“Transfer” events of token_erc20.*signer equals “Org3MSP\/oscar”/ }).waitFor();
  await page.goto(
    new URL('/transactions?q=event.from:oscar event:Transfer cc:token_erc20&groupBy=event.to&sum=event.value', url)
      .href,
  );
  await page.getByRole('row', { name: /judy \(Org3MSP\).* 31,322/ }).waitFor();
  expect(await differences.count()).toBe(0);
  await page.goto(new URL('/transactions?q=state:invalid event:Transfer cc:token_erc20&sum=event.value', url).href);
  await differences.getByText('These parts are not applied: state:invalid').waitFor();

  await page.goto(new URL('/events', url).href);
  const counts = page.locator('.former-offers li > span');
  await counts.first().waitFor();
  expect((await counts.allInnerTexts()).reduce((sum, count) => sum + Number.parseInt(count), 0)).toBe(280);
  expect(await differences.count()).toBe(0);
  await page.getByRole('link', { name: /“Approval” events of token_erc20/ }).click();
  await expect.poll(() => rows.count()).toBe(3);

  await page.goto(new URL('/rules', url).href);
  await page.getByRole('button', { name: 'New rule' }).click();
  await page.getByText('Above a sum').click();
  await page.getByLabel('More than').fill('84549.5');
  await page.getByRole('button', { name: 'Show past matches' }).click();
  expect(await page.getByRole('row', { name: 'Org1MSP/alice' }).innerText()).toContain('84,550');
  expect(complaints).toEqual([]);
});

test('shows both sums of rewritten records, finds the hash of a video, and cannot tell what protobuf contains', async () => {
  const { url, browser } = await serveBlocks('fabric-workflows', ['spice.blocks', 'bonds.blocks']);
  await using opened = await openPage(browser, url, { locale: 'en-GB' });
  const { page, complaints } = opened;

  await page.goto(
    new URL('/transactions?q=cc:spice since:2027-01-01&groupBy=write.farmerId&sum=write.totalPrice', url).href,
  );
  await page.getByRole('row', { name: 'farid 4 93,000' }).waitFor();
  await page.getByRole('row', { name: 'farid 2 46,500' }).waitFor();
  await page.getByRole('heading', { name: /block is at least \d+/ }).waitFor();
  await page.getByText('a raised amount counts in full again').waitFor();

  await page.goto(new URL('/transactions', url).href);
  const box = page.locator('.search-panel input').first();
  await box.fill('a14db4abb326443bd8e01e74c388720406cc3b67cdfc8ad539e4e523f8cda8d7  test video.mp4');
  await box.press('Enter');
  await page.getByRole('row', { name: /spice 6 VALID spice.testCardamom .* arg3, write.videoHash/ }).waitFor();
  await box.fill(`sha256:${'AB'.repeat(32)}`);
  await box.press('Enter');
  await page.getByText('Private data and encrypted values are not searched.').waitFor();

  await page.goto(new URL('/state?chaincode=bonds&q=owner:DuneFund&time=2027-01-04T00:00:00Z', url).href);
  await page.getByText('These parts are not applied: owner:dunefund').waitFor();
  await page.getByText(/Some values .* are binary/).waitFor();
  await page.getByRole('link', { name: /“CommercialPaper” records/ }).click();
  await page.getByText('Covers bonds up to block 8').waitFor();
  // The browser itself reports the 404 of the API for each hash that is not a transaction's ID.
  expect(complaints.filter((text) => !text.includes('404'))).toEqual([]);
});
