import { randomBytes } from 'node:crypto';
import { expect, test } from 'vitest';
import { panelOf } from '../exposedMetrics.ts';
import { EVERY_NTH, ScrapeArchive } from './scrapeArchive.ts';

const scrapeAt = (second: number) => `# HELP frob_spins How often it spun.
# TYPE frob_spins counter
frob_spins{way="left"} ${2 * second}
${second >= 60 ? 'frob_spins{way="right"} 30' : ''}
# TYPE frob_spins_total gauge
frob_spins_total 7
# TYPE frob_time histogram
frob_time_bucket{le="+Inf"} ${4 * second}
frob_time_sum ${second}
frob_time_count ${4 * second}`;

function filled(): ScrapeArchive {
  const archive = new ScrapeArchive(5000, 3_600_000);
  for (let second = 0; second <= 60; second += 5) {
    archive.add(second * 1000, scrapeAt(second), Infinity);
  }
  return archive;
}

test('lists each metric with its declared type, and a histogram once', async () => {
  expect(await filled().exposed()).toEqual([
    { name: 'frob_spins', type: 'counter', help: 'How often it spun.', labels: ['way'] },
    { name: 'frob_spins_total', type: 'gauge', help: '', labels: [] },
    { name: 'frob_time', type: 'histogram', help: '', labels: [] },
  ]);
});

test.for([
  ['a counter as a rate, also one that has just appeared', 0, 'way', undefined, 'perSecond', { left: 2, right: 2 }],
  ['the sum of a counter’s series', 0, null, undefined, 'perSecond', { '': 2.5 }],
  ['a gauge as it is', 1, null, undefined, 'count', { '': 7 }],
  ['a histogram as its mean', 2, null, undefined, 'seconds', { '': 0.25 }],
  ['a histogram as the rate of its observations', 2, null, 'rate', 'perSecond', { '': 4 }],
] as const)('charts %s', async ([, index, by, statistic, unit, expected]) => {
  const archive = filled();
  const panel = panelOf((await archive.exposed())[index]!, by, statistic);
  const { lines } = await archive.lines(panel, { from: 55_000, to: 60_000, stepMs: 5000 });
  const values = Object.fromEntries(lines.map(({ name, points }) => [name, points.at(-1)![1]]));
  expect([panel.unit, values]).toEqual([unit, expected]);
});

test('keeps no more than its bytes and its time', () => {
  const [small, short] = [new ScrapeArchive(1000, 3_600_000), new ScrapeArchive(1000, 30_000)];
  for (let second = 0; second <= 100 * EVERY_NTH; second++) {
    small.add(second * 1000, randomBytes(1000).toString('hex'), 10_000);
    short.add(second * 1000, 'a 1', 10_000);
  }
  expect(small.bytes).toBeLessThanOrEqual(10_000);
  expect(small.since).toBeGreaterThan(250_000);
  expect(short.since).toBe(270_000);
});
