/**
 * A separate script that requests the first page's data while the browser is still loading the other scripts. It must not import React or
 * texts, because it would then wait for them.
 */
import { figuresInput } from './overview/figuresInput.ts';
import { addressOf, askEarly } from './shared/api/client.ts';
import { firstTrace } from './shared/api/inputs.ts';
import { requestEarly } from './shared/api/earlyResponses.ts';
import type { TraceConditions } from './shared/api/types.ts';
import { currentPath } from './shared/model/basePath.ts';
import { isComparisonShown, networkAddress } from './shared/fleet/networkAddress.ts';
import { NO_CHOICE, rangeOf, readRecorded } from './shared/range/pageRange.ts';

/** Null if there is no transaction, or if the server rejected the request. */
async function startOf(order: 'asc' | 'desc', conditions: TraceConditions): Promise<number | null> {
  const { items } = await askEarly('searchTraces', firstTrace(order, conditions));
  const startedAt = items?.[0]?.startedAt ?? null;
  return startedAt === null ? null : Date.parse(startedAt);
}

async function requestFigures(): Promise<void> {
  const recorded = await readRecorded(startOf, Date.now());
  // If the URL has parameters, the page may show another range, so nothing is prefetched.
  if (window.location.search === '' && recorded !== null) {
    await requestEarly(addressOf('getStatistics', figuresInput(rangeOf(NO_CHOICE, recorded, Date.now()))));
  }
}

if (!isComparisonShown() && currentPath().slice(networkAddress().length).length <= 1) {
  // Failures are reported when the page is rendered.
  void Promise.allSettled([
    requestFigures(),
    requestEarly(addressOf('getStatus', {})),
    import('./overview/overviewPage.tsx'),
  ]);
}
// Load the browser's time zones early. Their first use takes some 50 ms, which all pages would otherwise wait for.
new Intl.DateTimeFormat('en').resolvedOptions();
