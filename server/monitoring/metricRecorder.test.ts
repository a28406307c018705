import { pino } from 'pino';
import { Registry } from 'prom-client';
import { expect, onTestFinished, test, vi } from 'vitest';
import { openStore } from '#store/openStore.ts';
import { readMetrics, unpack } from '#trace/checkpoints/metricHistory.ts';
import { seriesIn } from '#trace/metrics/metricSeries.ts';
import { MetricRecorder } from './metricRecorder.ts';

test('adds scrapes to the stored history across restarts, and writes nothing without a new scrape', async () => {
  const store = await openStore('sqlite::memory:');
  onTestFinished(() => store.close());
  using append = vi.spyOn(store, 'append');
  for (const second of [280, 290, 300]) {
    const recorder = new MetricRecorder({
      store,
      logger: pino({ level: 'silent' }),
      registry: new Registry(),
      targets: () => [],
      prometheus: null,
    });
    recorder.addScrape('A/p0', second * 1000, `go_threads 7\nendorser_proposals_received ${2 * second}\n`);
    await recorder.save(second * 1000);
    await recorder.save(second * 1000);
  }
  expect(append).toHaveBeenCalledTimes(3);
  expect([...seriesIn((await readMetrics(store)).map(({ packed }) => unpack(packed)))]).toMatchObject([
    { target: { node: 'A/p0' }, how: 'rate', points: [{ value: 2 }, { value: 2 }] },
  ]);
});

async function recording() {
  const store = await openStore('sqlite::memory:');
  onTestFinished(() => store.close());
  const logged: string[] = [];
  const logger = pino({ level: 'warn' }, { write: (line) => void logged.push(line) });
  const registry = new Registry();
  const recorder = new MetricRecorder({ store, logger, registry, targets: () => [], prometheus: null });
  return { store, recorder, registry, logged };
}

test('counts and reports the series beyond the limit, and drops the same series each time', async () => {
  const { store, recorder, registry, logged } = await recording();
  const many = Array.from({ length: 10_000 }, (_, n) => `gossip_size{channel="${n}"} 1\n`).join('');
  const scrapes = Object.entries({ 'A/p0': many, 'B/p0': 'gossip_size 1\ngossip_other 1\n' });
  for (const [at, order] of [
    [0, scrapes],
    [10_000, scrapes.toReversed()],
  ] as const) {
    order.forEach(([node, text]) => recorder.addScrape(node, at, text));
    await recorder.save(at);
  }
  expect(await readMetrics(store)).toMatchObject([{ nodes: 1 }]);
  expect(await registry.metrics()).toContain('ftl_server_stored_series_dropped_total 4');
  expect(logged).toEqual([expect.stringMatching(/"droppedSeries":2.*Monitor fewer nodes/)]);
  expect(recorder.warning?.reason).toMatch(/at most 10,?000 series/);
  recorder.addScrape('B/p0', 20_000, 'gossip_size 1\n');
  await recorder.save(20_000);
  expect(recorder.warning).toBeNull();
});

test('reports that it stores nothing while the store is full of later metrics', async () => {
  const { recorder } = await recording();
  for (let chunk = 72; chunk >= 0; chunk--) {
    expect(recorder.warning).toBeNull();
    recorder.addScrape('A/p0', chunk * 300_000, 'gossip_size 1\n');
    await recorder.save(chunk * 300_000);
  }
  expect(recorder.warning?.reason).toContain('dated later');
});

test('stores a limited number of unknown series of each node, with their declared types', async () => {
  const { store, recorder } = await recording();
  const many = Array.from({ length: 500 }, (_, n) => `frob_size{n="${n}"} 1\n`).join('');
  for (const second of [0, 10]) {
    const text = `# TYPE frob_spins counter\nfrob_spins ${second}\n${many}go_threads 7\ngossip_size 1\n`;
    recorder.addScrape('A/p0', second * 1000, text);
    await recorder.save(second * 1000);
  }
  const series = [...seriesIn((await readMetrics(store)).map(({ packed }) => unpack(packed)))];
  const counts = Map.groupBy(series, ({ name, how }) => `${name} ${how}`);
  expect(Array.from(counts, ([key, { length }]) => `${length} ${key}`)).toEqual([
    '99 frob_size gauge',
    '1 frob_spins rate',
    '1 gossip_size gauge',
  ]);
});
