import { expect, onTestFinished, test } from 'vitest';
import { startFtl } from '#test/kit/processes/startFtl.ts';
import { openChromium } from './chromium.ts';
import { openPage } from './watchedPage.ts';

test('shows how many refusals a row stands for, and its address on one line beside a long request', async () => {
  const [ftl, browser] = await Promise.all([
    startFtl({ imports: [], arguments: ['--sign-in', 'required'] }),
    openChromium(),
  ]);
  onTestFinished(() => ftl.stop());
  onTestFinished(() => browser.close());
  const { page } = await openPage(browser, ftl.url, { baseURL: ftl.url });
  const printedCode = () => /#first-account=(\S+)/.exec(ftl.printed())?.[1];
  await expect.poll(printedCode).toBeDefined();
  const data = { code: printedCode(), name: 'ann', password: 'kiwi garden lamp' };
  await page.request.post('/api/v1/first-account', { data, headers: { origin: ftl.url }, failOnStatusCode: true });

  // The server records the number of refusals only after a minute.
  const summary = {
    action: 'refused',
    subject: 'POST /api/v1/acknowledgements',
    detail: '14 more requests, this one last',
    about: { transaction: ['a', 'b', 'c'].map((digit) => digit.repeat(64)) },
  };
  await page.route(
    ({ pathname }) => pathname === '/api/v1/audit-trail',
    async (route) => {
      const answer = (await (await route.fetch()).json()) as { items: object[] };
      await route.fulfill({ json: { ...answer, items: [{ ...answer.items[0], ...summary }] } });
    },
  );
  await page.goto('/audit-trail');
  const row = page.getByRole('row', { name: /Refused/ });
  expect.soft(await row.innerText()).toContain('14 more refusals');
  const lines = await row.getByText('127.0.0.1').evaluate((cell: TextCell) => {
    const range = cell.ownerDocument.createRange();
    range.selectNodeContents(cell);
    return range.getClientRects().length;
  });
  expect(lines).toBe(1);
});

interface TextCell {
  readonly ownerDocument: {
    createRange(): { selectNodeContents(node: unknown): void; getClientRects(): { readonly length: number } };
  };
}
