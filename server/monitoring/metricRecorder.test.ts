import { pino } from 'pino';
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
