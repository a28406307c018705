// What the users of a `NodeClient` make of a timeout during which FTL itself could not run.
import { Registry } from 'prom-client';
import { expect, onTestFinished, test, vi } from 'vitest';
import { starvedIf } from '#test/kit/monitoring/starvation.ts';
import { targetAt } from '#test/kit/server/nodeTargets.ts';
import { standIn } from '#test/kit/server/standIn.ts';
import { english } from '#trace/texts/render.ts';
import { OwnAlerts } from '../alerts/ownAlerts.ts';
import { StarvedError } from '../monitoringError.ts';
import { Scraper } from '../scraping/scraper.ts';
import { firstContact } from './firstContact.ts';
import { NodeClient } from './nodeClient.ts';
import { NodeStates } from './nodeStates.ts';

const TOO_BUSY = /^FTL’s own machine was too busy to tell the state of p1\. Check the load/;

async function hungNode() {
  const node = await standIn(() => {});
  onTestFinished(() => node[Symbol.asyncDispose]());
  const ftl = { isStarved: true, now: 0 };
  const client = new NodeClient({ timeoutMs: 10, watchStarvation: starvedIf(() => ftl.isStarved) });
  return { ftl, client, target: targetAt(node.url, 'p1') };
}

test('keeps a refused connection as evidence', async () => {
  const gone = await standIn(() => {});
  await gone[Symbol.asyncDispose]();
  const client = new NodeClient({ timeoutMs: 20_000, watchStarvation: starvedIf(() => true) });
  await expect(client.health(targetAt(gone.url))).rejects.toThrow('connection refused');
});

test('does not advise to publish the port of a discovered node', async () => {
  const { client, target } = await hungNode();
  expect(english((await firstContact(target, client))!)).toMatch(TOO_BUSY);
});

test('neither begins nor ends the alert about an unreachable node', async () => {
  const { ftl, client, target } = await hungNode();
  const now = () => ftl.now;
  const scraper = new Scraper({}, { targets: () => [target], client, registry: new Registry(), now });
  const states = { ofEach: () => Promise.resolve([]), last: () => [] };
  const alerts = new OwnAlerts({}, { scraped: () => scraper.nodes, states, now });
  const firing: number[] = [];
  for (const isStarved of [true, true, false, false, true]) {
    Object.assign(ftl, { isStarved, now: ftl.now + 60_000 });
    await scraper.scrapeAll();
    await alerts.evaluate();
    firing.push((await alerts.active()).length);
  }
  expect(firing).toEqual([0, 0, 0, 1, 1]);
});

test('keeps the last health of a node with its time, and says why it is old', async () => {
  const { ftl, client, target } = await hungNode();
  vi.spyOn(client, 'health').mockResolvedValueOnce([]).mockRejectedValue(new StarvedError('p1'));
  const states = new NodeStates(
    client,
    () => [target],
    () => ftl.now,
  );
  await states.of(target);
  ftl.now = 60_000;
  expect(await states.of(target)).toMatchObject({
    health: 'ok',
    checkedAt: 0,
    problem: expect.stringMatching(TOO_BUSY),
  });
});
