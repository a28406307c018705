import type { Page } from 'playwright-core';

/**
 * Holds each API request of a page until `decide` resolves. `page.route` is not used because it disables the browser's cache, so each load
 * would fetch and compile all scripts again.
 */
export async function interceptApi(page: Page, decide: () => Promise<'continue' | 'fail'>): Promise<AsyncDisposable> {
  const session = await page.context().newCDPSession(page);
  session.on('Fetch.requestPaused', ({ requestId }) => {
    decide()
      .then((decision) =>
        decision === 'fail'
          ? session.send('Fetch.failRequest', { requestId, errorReason: 'Failed' })
          : session.send('Fetch.continueRequest', { requestId }),
      )
      // The page has cancelled the request meanwhile.
      .catch(() => {});
  });
  await session.send('Fetch.enable', { patterns: [{ urlPattern: '*/api/*' }] });
  return { [Symbol.asyncDispose]: () => session.detach() };
}
