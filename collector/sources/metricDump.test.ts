import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { pino } from 'pino';
import { Registry } from 'prom-client';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { IncidentReader } from '#diagnosis/incidents/reading/incidentReader.ts';
import { applyRetention } from '#store/applyRetention.ts';
import { openStore } from '#store/openStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { P02 } from '#test/kit/trace/exampleNetwork.ts';
import { on, recordsOf } from '#test/kit/trace/faultScenario.ts';
import { settle } from '#test/truth/incidents/incidentsOf.ts';
import { METRIC_PREFIX, readMetrics, unpack } from '#trace/checkpoints/metricHistory.ts';
import { seriesIn } from '#trace/metrics/metricSeries.ts';
import { importAll } from '../importAll.ts';

const START = 1_800_000_000;
const SERIES = 'gossip_membership_total_peers_known{instance="peer0:9443",job="fabric"}';
const lines = (length: number, line: (n: number) => string) =>
  Array.from({ length }, (_, n) => `${line(n)}\n`).join('');
const DUMP = `up{job="other"} 1 ${START}\n${lines(3, (n) => `${SERIES} ${n} ${START + 15 * n}.000`)}ledger_time_bucket{le="1"} 1 ${START}\ngo_goroutines{job="other"} 1 ${START}\n# EOF\n`;

let store: TraceStore;
beforeEach(async () => void (store = await openStore('sqlite::memory:')));
afterEach(() => store.close());

async function imported(content: string | Buffer) {
  using folder = temporaryFolder();
  writeFileSync(join(folder.path, 'dump'), content);
  return await importAll(
    { paths: [folder.path] },
    { store, registry: new Registry(), logger: pino({ level: 'silent' }) },
  );
}

const storedValues = async () =>
  Array.from(seriesIn((await readMetrics(store)).map(({ packed }) => unpack(packed))), ({ points }) =>
    points.map(({ value }) => value),
  );

test.for([
  ['plain', DUMP],
  ['gzip', gzipSync(DUMP)],
  ['CRLF and BOM', `\ufeff${DUMP.replaceAll('\n', '\r\n')}`],
  ['types and milliseconds', `# TYPE up gauge\n${DUMP.replaceAll('.000', '000')}`],
] as const)('stores only the series of Fabric from a dump (%s)', async ([, content]) => {
  expect((await imported(content)).reports).toMatchObject([
    { isRead: true, summary: 'metrics of 1 node, 2027-01-15 08:00:00 to 2027-01-15 08:00:30 UTC' },
  ]);
  expect(await storedValues()).toEqual([[0, 1, 2]]);
});

test('joins overlapping dumps, and counts malformed lines', async () => {
  await imported(DUMP);
  const { reports } = await imported(`${SERIES} 2 ${START + 30}\n${SERIES} 7 ${START + 45}\ngossip_{`);
  expect(reports[0]?.summary).toContain('Malformed lines: 1');
  expect(await storedValues()).toEqual([[0, 1, 2, 7]]);
});

test.for([
  ['no metrics of peers', `go_goroutines{job="other"} 1 ${START}\n`],
  ['label node or instance', `gossip_size 1 ${START}\n`],
  ['more than 10000 series', lines(10_001, (n) => `gossip_size{node="${n}"} 1 ${START}`)],
  ['incomplete or damaged', gzipSync(DUMP.repeat(500)).subarray(0, -10)],
] as const)('stores nothing and reports "%s"', async ([reason, content]) => {
  expect((await imported(content)).errors).toMatchObject([{ reason: expect.stringContaining(reason) }]);
  expect(await storedValues()).toEqual([]);
});

test('keeps the last six hours until retention deletes them', async () => {
  const { reports } = await imported(lines(9, (n) => `${SERIES} ${n} ${START + n * 3600}`));
  expect(reports[0]?.summary).toContain('only the last 6 hours');
  await imported(`${SERIES} 9 ${START + 9 * 3600}\n`);
  expect(await storedValues()).toEqual([[4, 5, 6, 7, 8, 9]]);
  await applyRetention(store, new Date((START + 9 * 3600) * 1000).toISOString());
  expect(await storedValues()).toEqual([[9]]);
  expect([...(await store.checkpoints(METRIC_PREFIX)).values()].filter(Boolean)).toHaveLength(2);
});

test('adds clues to a stored incident, and keeps them after a restart without their metrics', async () => {
  await store.append(recordsOf({ fault: () => ({ simulate: on(P02, 4) }) }));
  await settle(store);
  const reader = new IncidentReader(store);
  const { id, from, to, place } = (await reader.read()).incidents[0]!;
  expect(to).not.toBeNull();
  const series = `gossip_membership_total_peers_known{node="${place.nodes[0]}"}`;
  const dumpAt = (ms: number) => lines(20, (n) => `${series} ${n > 10 ? 0 : 3} ${ms + (n - 10) * 10_000}`);
  const expected = [{ id, clues: expect.arrayContaining([expect.objectContaining({ type: 'metric' })]) }];
  await imported(dumpAt(Date.parse(from)));
  expect((await reader.read()).incidents).toMatchObject(expected);
  await imported(dumpAt(Date.parse(from) + 6 * 3_600_000));
  expect((await new IncidentReader(store).read()).incidents).toMatchObject(expected);
});
