import { openChromium } from '../browser/chromium.ts';
import { openPage } from '../browser/watchedPage.ts';
import { spawnServing } from '../kit/processes/servingFtl.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';

/**
 * Opens the list of transactions of a real `ftl serve`, and waits until it reports an outage, and until it recovers by itself.
 * @returns the first row before, during and after the outage
 */
export async function firstRowsAround(
  store: string,
  outage: Record<'begin' | 'end', () => unknown>,
): Promise<string[]> {
  await using stack = new AsyncDisposableStack();
  const folder = stack.adopt(temporaryFolder(), ({ remove }) => remove());
  const ftl = stack.adopt(
    spawnServing(['serve', '--store', store], { cwd: folder.path }),
    async (one) => void (await one.end()),
  );
  const browser = stack.use(await openChromium());
  const { page } = stack.use(await openPage(browser, await ftl.url));
  const stream = page.waitForResponse(/\/live\?/);
  await page.goto(`${await ftl.url}/transactions`);
  const rows = page.locator('main a[href*="/trace/"]');
  await Promise.all([stream, rows.first().waitFor()]);
  const notice = page
    .getByRole('alert')
    .filter({ hasText: /store is slow or does not respond|cannot read its store|FTL is unhealthy/ });
  await notice.waitFor({ state: 'detached' });
  const seen = [await rows.first().innerText()];

  await outage.begin();
  try {
    const began = performance.now();
    await notice.waitFor();
    console.log(`The page reported the outage after ${Math.round(performance.now() - began)} ms.`);
    seen.push(await rows.first().innerText());
  } finally {
    await outage.end();
  }
  await notice.waitFor({ state: 'detached', timeout: 180_000 });
  return [...seen, await rows.first().innerText()];
}
