import type { Page } from 'playwright-core';

/**
 * Lets each request of a page to the API wait for a decision, until this is disposed. `page.route` would also switch off the browser's
 * cache, and each load would fetch and compile all scripts again.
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
