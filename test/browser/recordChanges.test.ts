import { expect, test } from 'vitest';
import { ledgerWithContents } from '#test/kit/server/ledgerWithContents.ts';
import { serveBlocks, startWithBrowser, tablesControls } from './tablesPage.ts';
import { openPage } from './watchedPage.ts';

test('leads from a rare transition and from an edited field to the change and its signer', async () => {
  const { url, browser } = await serveBlocks('fabric-workflows', ['spice.blocks', 'paper.blocks']);
  await using opened = await openPage(browser, url, { locale: 'en-GB' });
  const { page, complaints } = opened;
  const { step, csv, rows, differences } = tablesControls(page);

  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto(new URL('/state?chaincode=spice&kind=lot', url).href);
  await page.getByRole('link', { name: 'Life cycle' }).click();
  const arrow = page.getByTitle('REJECTED to APPROVED: once');
  expect(await arrow.innerText()).toContain('rare');
  const drawing = (await page.locator('.life-cycle').boundingBox())!;
  expect(drawing.x + drawing.width).toBeLessThan(390);
  const waiting = await page.getByRole('region', { name: 'Waiting longest' }).locator('tbody').innerText();
  expect(waiting.match(/L\d/g)!.toSorted()).toEqual(['L5', 'L6']);
  const alert = page.getByRole('row', { name: /REJECTED → APPROVED/ }).getByRole('link', { name: 'Alert on this' });
  expect(Object.fromEntries(new URL((await alert.getAttribute('href'))!, url).searchParams)).toEqual({
    changes: 'spice',
    channel: 'spice',
    search: 'key.type:lot field:status before:REJECTED after:APPROVED',
  });
  await arrow.click();
  await expect.poll(() => rows.allTextContents()).toEqual([expect.stringMatching(/L3.*lena.*REJECTED → APPROVED/s)]);
  expect(await differences.count()).toBe(0);

  await page.setViewportSize({ width: 1280, height: 800 });
  await page.goto(new URL('/state?chaincode=paper&view=changes', url).href);
  await step('Only changes of').getByRole('button', { name: 'faceValue' }).click();
  await expect.poll(() => rows.allTextContents()).toEqual([expect.stringMatching(/Birch.*abel.*1200000 → 120000/s)]);
  await page.getByRole('button', { name: 'Alert me' }).waitFor();
  expect((await csv()).slice(1)).toEqual([expect.stringContaining(',120000,')]);

  await page.goto(new URL('/state?chaincode=spice&view=changes&q=key.type:lot field:status elapsed<60', url).href);
  await differences.getByText('These parts are not applied: elapsed').waitFor();
  // The sentence shows that these were read as plain texts.
  await page.goto(new URL('/state?chaincode=spice&kind=lot&q=owner!=farmerId owner:ra*', url).href);
  await page.getByRole('heading', { name: 'owner differs from “farmerid” and owner equals “ra*”' }).waitFor();

  for (const name of ['L3', 'L1-PKT-99']) {
    await page.goto(new URL(`/transactions?q=${name}`, url).href);
    await page.getByRole('link', { name: new RegExp(`^history of the key (lot|packet) / ${name} `) }).waitFor();
  }
  expect(complaints).toEqual([]);
});

const lot = (id: string, status: string) => ({ id, status, kg: 5 });

test('opens the write behind a transition that moved its record to another key', async () => {
  const { ftl, browser, append } = await startWithBrowser();
  await append(
    ledgerWithContents([
      { writes: { 'lot:OPEN:a1': lot('a1', 'OPEN'), 'lot:OPEN:a2': lot('a2', 'OPEN') } },
      { writes: { 'lot:OPEN:a1': null, 'lot:SOLD:a1': lot('a1', 'SOLD') } },
    ]),
  );
  await using opened = await openPage(browser, ftl.url);
  const { page, complaints } = opened;
  const { column, differences } = tablesControls(page);
  await page.goto(new URL('/state?view=life-cycle&field=status', ftl.url).href);
  await page.getByTitle('OPEN to SOLD: once').click();
  await expect.poll(() => column(2)).toEqual(['lot:SOLD:a1']);
  expect([await differences.count(), complaints]).toEqual([0, []]);
});
