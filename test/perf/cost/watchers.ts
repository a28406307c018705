import type { Browser } from 'playwright-core';
import { openChromium } from '../../browser/chromium.ts';
import { AlertWebhook } from '../../kit/monitoring/alertWebhook.ts';
import { treeCpuMs, treeResidentMb } from '../processUse.ts';
import type { SteadyNetwork } from './steadyNetwork.ts';

/** An `ftl start` as operators run it: with logs, blocks, the nodes' operations services and a receiver of alerts. */
export interface Watcher {
  readonly checkout: string;
  readonly hasOverview: boolean;
  readonly cpuMs: () => number;
  readonly megabytes: () => number;
  /** Whether each incident that it knows is still open. */
  readonly incidents: () => Promise<boolean[]>;
}

/** Starts a watcher for each checkout. With `withOverview`, each checkout gets a second one, whose overview is open in a browser. */
export async function startWatchers(
  steady: SteadyNetwork,
  checkouts: readonly (readonly [name: string, folder: string])[],
  withOverview: boolean,
  stack: AsyncDisposableStack,
): Promise<Watcher[]> {
  const { deliver, prometheusTargets } = steady.network.context.folder;
  const start = async (checkout: string, folder: string, browser: Browser | null): Promise<Watcher> => {
    const { url: receiver } = stack.use(await AlertWebhook.start());
    const sources = ['--deliver', deliver, '--operations', prometheusTargets];
    const ftl = await steady.follow(folder, [...sources, '--alert-push', receiver, '--alert-push-format', 'webhook']);
    const url = await ftl.url;
    const page = await browser?.newPage();
    await page?.goto(url, { waitUntil: 'commit' });
    // A checkout whose page is not built would otherwise be measured with an empty window.
    await page?.getByRole('navigation').first().waitFor({ timeout: 180_000 });
    return {
      checkout,
      hasOverview: page !== undefined,
      cpuMs: () => treeCpuMs(ftl.pid),
      megabytes: () => treeResidentMb(ftl.pid),
      async incidents() {
        const { items } = (await (await fetch(`${url}/api/v1/incidents`)).json()) as { items: { to: unknown }[] };
        return items.map(({ to }) => to === null);
      },
    };
  };
  const browsers = withOverview ? [null, stack.use(await openChromium())] : [null];
  return Promise.all(browsers.flatMap((browser) => checkouts.map(([name, folder]) => start(name, folder, browser))));
}
