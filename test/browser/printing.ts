import type { Locator } from 'playwright-core';

/** Clicks a button, waits until the page asks to be printed, and returns it as PDF. A browser without a window has no dialog for printing. */
export async function printedBy(button: Locator): Promise<Buffer> {
  const page = button.page();
  await page.evaluate('window.printing = new Promise((resolve) => { window.print = resolve; }); null');
  await button.click();
  await page.evaluate('window.printing');
  return page.pdf();
}
