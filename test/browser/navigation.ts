import type { Page } from 'playwright-core';

/** Opens an entry of the navigation, and then one of its pages. */
export async function openEntry(page: Page, entry: string, subPage?: string): Promise<void> {
  await page.getByRole('navigation', { name: 'Pages', exact: true }).getByRole('link', { name: entry }).click();
  if (subPage !== undefined) {
    await page
      .getByRole('navigation', { name: `Pages of ${entry}` })
      .getByRole('link', { name: subPage })
      .click();
  }
}

export const timePicker = (page: Page) => page.getByRole('button', { name: /^Time range:/ });

/** @param range as the time picker names it: `1 hour` */
export async function pickRange(page: Page, range: string): Promise<void> {
  await timePicker(page).click();
  await page.getByRole('button', { name: range, exact: true }).click();
}

export const verdictOf = (page: Page) => page.getByRole('region', { name: 'Verdict' });

/** Opens the menu of a transaction's page, which has its reports and files. */
export async function openTraceMenu(page: Page): Promise<void> {
  await page.locator('.trace-menu > button').click();
}

/** Enters words in the search box at the top of every page. */
export async function searchFor(page: Page, words: string): Promise<void> {
  const box = page.getByRole('banner').getByRole('searchbox');
  await box.fill(words);
  await box.press('Enter');
  await page.waitForURL(({ searchParams }) => searchParams.get('q') === words);
}
