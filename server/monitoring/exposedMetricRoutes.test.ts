import { expect, onTestFinished, test } from 'vitest';
import { expectProblem } from '#test/kit/server/answers.ts';
import { MonitoredServers, until } from '#test/kit/server/monitoredServers.ts';
import { targetAt } from '#test/kit/server/nodeTargets.ts';
import { answers, standIn } from '#test/kit/server/standIn.ts';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { visibleMonitoring } from '../visibility/visibleMonitoring.ts';
import { panelOf } from './exposedMetrics.ts';
import { nodeRefOf } from './metricsSource.ts';
import { Scraper } from './scraping/scraper.ts';
import { Registry } from 'prom-client';

const PATH = '/api/v1/nodes/Org1MSP/b/exposed-metrics';
const metricsOf = (size: number) =>
  `# TYPE frob_size gauge\nfrob_size{channel="open"} ${size}\nfrob_size{channel="secret"} 100\nfrob_db{database="secret_cc"} 1\nfrob_age 3\n`;

/** The range ends in the future, so that a step follows the first scrapes. */
const range = () =>
  `?from=${new Date(Date.now() - 5000).toISOString()}&to=${new Date(Date.now() + 5000).toISOString()}`;

interface Chart {
  readonly nodes?: readonly { node: string; lines: { name: string; points: [number, number | null][] }[] }[];
}

test('charts a metric that FTL does not know, beside the other nodes of its kind', async () => {
  const stack = new AsyncDisposableStack();
  onTestFinished(() => stack.disposeAsync());
  const nodeAt = async (name: string, size: number, kind?: 'orderer') =>
    targetAt(stack.use(await standIn(answers({ '/metrics': metricsOf(size) }))).url, name, kind);
  const targets = [await nodeAt('a', 1), await nodeAt('b', 2), await nodeAt('o', 3, 'orderer')];
  const server = await stack.use(new MonitoredServers()).serve({ targets: () => targets, scraper: { intervalMs: 20 } });
  const latest = async (query: string) => {
    const { nodes = [] } = (await (await server.get(`${PATH}/frob_size${query}`)).json()) as Chart;
    return nodes.flatMap(({ node, lines }) =>
      lines.map(({ name, points }) => `${node} ${name} ${points.findLast(([, value]) => value !== null)![1]}`),
    );
  };
  const lines = await until(
    () => latest(range()),
    ({ length }) => length === 4,
  );
  expect(lines).toEqual(['Org1MSP/b open 2', 'Org1MSP/b secret 100', 'Org1MSP/a open 1', 'Org1MSP/a secret 100']);
  expect(await latest(`${range()}&by=-`)).toEqual(['Org1MSP/b  102', 'Org1MSP/a  101']);
  await expectProblem(await server.get(`${PATH}/frob_none`), 404, 'metric_not_found');
  await expectProblem(await server.get(`${PATH}/frob_size?by=pool`), 404, 'metric_not_found');
  await expectProblem(await server.get(`${PATH}/up%7Bjob=%22x%22%7D`), 400, 'invalid_request');
});

test('shows an account that is limited to channels no other label, and no sum over the channels', async () => {
  const node = nodeRefOf('Org1MSP/a', 'peer');
  const modules = { client: stub({ metrics: async () => metricsOf(1) }), registry: new Registry(), now: () => 0 };
  const scraper = new Scraper({}, { ...modules, targets: () => [targetAt(new URL('http://127.0.0.1'), 'a')] } as never);
  await scraper.scrapeAll();
  const visibility = { channels: ['open'], organizations: ['Org1MSP'] };
  const { source } = visibleMonitoring(stub({ source: scraper, alerts: {} }), stub({ visibility }));
  expect((await source.exposed(node)).map(({ name }) => name)).toEqual(['frob_age', 'frob_size']);
  const [age, db, size] = await scraper.exposed(node);
  const namesOf = async (...panel: Parameters<typeof panelOf>) =>
    (await source.lines(node, panelOf(...panel), { from: 0, to: 1, stepMs: 5000 })).lines.map(({ name }) => name);
  expect(
    await Promise.all([namesOf(size!, 'channel'), namesOf(size!, null), namesOf(db!, 'database'), namesOf(age!, null)]),
  ).toEqual([['open'], [], [], ['']]);
  await expect(source.exposed(nodeRefOf('Org2MSP/a', 'peer'))).rejects.toMatchObject({ code: 'node_not_found' });
});
