import { once } from 'node:events';
import type { RequestListener, ServerResponse } from 'node:http';
import { Gauge, Registry } from 'prom-client';
import { afterAll, afterEach, describe, expect, it } from 'vitest';
import { recordedBody } from '#test/kit/monitoring/operationsBodies.ts';
import { operationsService } from '#test/kit/monitoring/operationsService.ts';
import { tlsMaterial } from '#test/kit/organization/tlsMaterial.ts';
import { NEVER_STARVED } from '#test/kit/monitoring/starvation.ts';
import { targetAt } from '#test/kit/server/nodeTargets.ts';
import { answers, standIn } from '#test/kit/server/standIn.ts';
import { NodeClient } from '../nodes/nodeClient.ts';
import type { NodeTarget } from '../nodes/nodeTarget.ts';
import { panelsOf } from '#diagnosis/metricPanels.ts';
import { Scraper, type ScraperOptions } from './scraper.ts';

const stack = new AsyncDisposableStack();
afterAll(() => stack.disposeAsync());
const open: Scraper[] = [];
afterEach(async () => {
  for (const scraper of open.splice(0)) {
    await scraper.close();
  }
});

const tls = tlsMaterial();
const START = Date.parse('2026-11-21T00:00:00Z');
const TURN = 5000;

interface Watch {
  readonly scraper: Scraper;
  /** Runs one round of scrapes, five seconds after the previous round. */
  readonly round: () => Promise<void>;
  /** Lines of a panel at the last round: name and value. */
  readonly lines: (target: NodeTarget, panel: string) => Promise<[string, number | null][]>;
  /** Returns the number of scrapes with this result. */
  readonly counted: (name: string) => Promise<Record<string, number>>;
}

function watch(targets: () => readonly NodeTarget[], options: Partial<ScraperOptions> = {}, timeoutMs = 20_000): Watch {
  let now = START;
  const registry = new Registry();
  const client = new NodeClient({ tls: { ca: tls.ca, ...tls.client }, timeoutMs, watchStarvation: NEVER_STARVED });
  const scraper = new Scraper(options, { targets, client, registry, now: () => now });
  open.push(scraper);
  return {
    scraper,
    async round() {
      now += TURN;
      await scraper.scrapeAll();
    },
    async lines(target, id) {
      const { panels } = await scraper.range(target, { from: now, to: now, stepMs: TURN });
      const panel = panels.find((one) => one.panel.id === id);
      return (panel?.lines ?? []).map(({ name, points }) => [name, points.at(-1)?.[1] ?? null]);
    },
    async counted(name) {
      const metric = (await registry.getMetricsAsJSON()).find((one) => one.name === name);
      return Object.fromEntries(
        (metric?.values ?? []).map(({ labels, value }) => [(labels as { result?: string }).result ?? '', value]),
      );
    },
  };
}

const body = (height: number): string => `# TYPE ledger_blockchain_height gauge
ledger_blockchain_height{channel="mychannel"} ${height}
`;
/** A fake node that reports its height, unless the test replaces its response. */
async function node(answer: () => number | RequestListener, name?: string): Promise<NodeTarget> {
  const { url } = stack.use(
    await standIn(
      answers({
        '/metrics': (request, response) => {
          const now = answer();
          if (typeof now === 'number') {
            response.end(body(now));
          } else {
            now(request, response);
          }
        },
      }),
    ),
  );
  return targetAt(url, name);
}

describe('the scraper', () => {
  it.each([
    ['HTTP', undefined],
    ['HTTPS with a client certificate', tls],
  ])('reads an FTL node over %s', async (_, material) => {
    const { url, operations } = stack.use(await operationsService({}, material));
    const height = new Gauge({
      name: 'ledger_blockchain_height',
      help: 'h',
      labelNames: ['channel'],
      registers: [operations.registry],
    });
    const target = targetAt(url);
    const { round, lines, scraper } = watch(() => [target]);
    height.set({ channel: 'mychannel' }, 7);
    await round();
    height.set({ channel: 'mychannel' }, 9);
    await round();
    expect(await lines(target, 'height')).toEqual([['mychannel', 9]]);
    const [[, memory] = []] = await lines(target, 'memory');
    expect(memory).toBeGreaterThan(1024 * 1024);
    const [[, cores] = []] = await lines(target, 'cpu');
    expect(cores).toBeGreaterThan(0);
    expect(scraper.nodes).toMatchObject([{ target, failure: null }]);
  });

  it.each(['peer', 'orderer'] as const)('fills the panels of a recorded Go %s', async (kind) => {
    let factor = 1;
    const grown = (text: string): string =>
      text.replaceAll(/^([a-z_]+(?:_total|_sum|_count)(?:\{.*\})?) (\S+)$/gm, (_, name: string, value: string) => {
        return `${name} ${Number(value) * factor}`;
      });
    const { url } = stack.use(
      await standIn(answers({ '/metrics': (_, response) => void response.end(grown(recordedBody(kind))) })),
    );
    const target = targetAt(url, 'go', kind);
    const { round, scraper } = watch(() => [target]);
    await round();
    factor = 1.5;
    await round();
    const now = START + 2 * TURN;
    const { panels, since } = await scraper.range(target, { from: now, to: now, stepMs: TURN });
    expect(since).toBe(START + TURN);
    const empty = panels.filter(({ lines }) => lines.length === 0).map(({ panel }) => panel.metric);
    // A Go peer exposes this metric only after the first overflow.
    expect(empty).toEqual(kind === 'peer' ? ['gossip_comm_overflow_count'] : []);
    for (const { lines } of panels) {
      for (const { points } of lines) {
        for (const [, value] of points) {
          expect(value).not.toBeLessThan(0);
        }
      }
    }
  });

  it('keeps the samples of a node whose scrapes fail, and reports the error and its start time', async () => {
    let answer: number | RequestListener = 5;
    const target = await node(() => answer);
    const { scraper, round, lines, counted } = watch(() => [target], {}, 200);
    await round();
    answer = () => {};
    await round();
    const failure = {
      since: START + 2 * TURN,
      code: 'timeout',
      message: `${target.node} did not respond within 200 ms`,
    };
    expect(scraper.nodes).toMatchObject([{ failure }]);
    expect(await lines(target, 'height')).toEqual([['mychannel', 5]]);
    await round();
    expect(scraper.nodes).toMatchObject([{ failure }]);
    answer = (_, response) => void response.writeHead(500).end();
    await round();
    expect(scraper.nodes).toMatchObject([{ failure: { since: failure.since, code: 'bad_answer' } }]);
    answer = 6;
    await round();
    expect(scraper.nodes).toMatchObject([{ failure: null }]);
    expect(await lines(target, 'height')).toEqual([['mychannel', 6]]);
    expect(await counted('ftl_server_scrapes_total')).toEqual({ ok: 2, timeout: 2, bad_answer: 1 });
  });

  it.each([
    ['is not in the Prometheus text format', (_request, response) => void response.end('<html>'), 'bad_answer'],
    [
      'is cut off',
      (_request, response) =>
        void response.writeHead(200, { 'Content-Length': 99 }).write('# TYPE', () => response.destroy()),
      'unreachable',
    ],
    [
      'never ends',
      (_request, response) => void setInterval(() => response.write('x'.repeat(1 << 20)), 1).unref(),
      'too_large',
    ],
    ['is a redirect', (_request, response) => void response.writeHead(302, { Location: '/' }).end(), 'bad_answer'],
    ['has status 401', (_request, response) => void response.writeHead(401).end(), 'unauthorized'],
  ] satisfies [string, RequestListener, string][])(
    'stores no samples from a response that %s',
    async (_, answer, code) => {
      const target = await node(() => answer);
      const { scraper, round, counted } = watch(() => [target]);
      await round();
      expect(scraper.nodes).toMatchObject([{ failure: { code }, history: { size: 0, since: null } }]);
      expect(await counted('ftl_server_scrapes_total')).toEqual({ [code]: 1 });
    },
  );

  it('drops and counts a sample with a label of several megabytes', async () => {
    const text = `# TYPE x gauge\nledger_blockchain_height{channel="${String.raw`x\\`.repeat(1 << 21)}"} 1\n`;
    const target = await node(() => (_, response) => void response.end(text));
    const { scraper, round, lines, counted } = watch(() => [target]);
    await round();
    await round();
    expect(scraper.nodes[0]?.history.size).toBe(0);
    expect(await lines(target, 'height')).toEqual([]);
    expect(await counted('ftl_server_scraped_samples_cut_total')).toEqual({ '': 2 });
  });

  it('keeps at most maxSeries series, and counts the dropped ones', async () => {
    const lines = Array.from({ length: 300 }, (_, index) => `ledger_blockchain_height{channel="c${index}"} 1`);
    const target = await node(() => (_, response) => void response.end(`# TYPE x gauge\n${lines.join('\n')}\n`));
    const few = watch(() => [target], { maxSeries: 10 });
    expect(few.scraper.warning).toBeNull();
    await few.round();
    expect(few.scraper.warning?.reason).toContain('and 10 in all');
    expect(await few.counted('ftl_server_scraped_samples_cut_total')).toEqual({ '': 290 });
    expect(await few.lines(target, 'height')).toHaveLength(10);
  });

  it('starts scraping an added target, and forgets a removed one', async () => {
    const [one, other] = [await node(() => 1, 'one'), await node(() => 2, 'other')];
    let targets: readonly NodeTarget[] = [one];
    const { scraper, round, lines } = watch(() => targets, { maxSeries: 2 });
    await round();
    expect(scraper.nodes.map(({ target }) => target.node)).toEqual(['one']);
    targets = [one, other];
    await round();
    expect(await lines(other, 'height')).toEqual([['mychannel', 2]]);
    // After a rename, the samples under the old name are dropped, which frees their budget.
    const renamed = targetAt(one.url, 'renamed');
    targets = [renamed, other];
    await round();
    expect(scraper.nodes.map(({ target }) => target.node).toSorted()).toEqual(['other', 'renamed']);
    expect(await lines(one, 'height')).toEqual([]);
    expect(await lines(renamed, 'height')).toEqual([['mychannel', 1]]);
    targets = [];
    await round();
    expect(scraper.nodes).toEqual([]);
  });

  it('keeps a node apart from one of the same name in another organisation', async () => {
    const [one, other] = [await node(() => 1), await node(() => 2)];
    const second = { ...other, id: `Org2MSP/${other.node}`, msp: 'Org2MSP' };
    const { round, lines } = watch(() => [one, second]);
    await round();
    expect([await lines(one, 'height'), await lines(second, 'height')]).toEqual([
      [['mychannel', 1]],
      [['mychannel', 2]],
    ]);
  });

  it('keeps scraping responsive nodes while others hang', async () => {
    let scrapes = 0;
    const { promise: enough, resolve } = Promise.withResolvers<void>();
    const well = await node(() => {
      if (++scrapes === 10) {
        resolve();
      }
      return 1;
    }, 'well');
    const silent = stack.use(await standIn(() => {}));
    const others = Array.from({ length: 40 }, (_, index) => targetAt(silent.url, `silent${index}`));
    // Waiting for the hanging nodes would delay each round by 20 s.
    const { scraper } = watch(() => [well, ...others], { intervalMs: 1 });
    scraper.start();
    await enough;
    expect(scraper.nodes.find(({ target }) => target.node === 'well')).toMatchObject({ failure: null });
  });

  it('scrapes repeatedly, and aborts a pending scrape on close without counting a failure', async () => {
    const waiting: ServerResponse[] = [];
    const { promise: asked, resolve } = Promise.withResolvers<void>();
    let answered = 0;
    const target = await node(() => (_, response) => {
      if (answered++ < 3) {
        response.end(body(answered));
        return;
      }
      waiting.push(response);
      resolve();
    });
    const { scraper, counted } = watch(() => [target], { intervalMs: 1 });
    scraper.start();
    await asked;
    const closed = once(waiting[0]!, 'close');
    await scraper.close();
    await closed;
    // An aborted scrape does not count as a failure.
    expect(await counted('ftl_server_scrapes_total')).toEqual({ ok: 3 });
    expect(scraper.nodes).toMatchObject([{ failure: null }]);
  });
});

it('bases each panel on a metric of the right type in recorded Go nodes', () => {
  for (const kind of ['peer', 'orderer'] as const) {
    const types = new Map(
      [...recordedBody(kind).matchAll(/^# TYPE (\S+) (\S+)$/gm)].map(([, name, type]) => [name!, type!]),
    );
    const expected = { gauge: 'gauge', rate: 'counter', mean: 'histogram' };
    for (const { metric, how } of panelsOf(kind).filter((one) => one.metric !== 'gossip_comm_overflow_count')) {
      expect([metric, types.get(metric)]).toEqual([metric, expected[how]]);
    }
  }
});

const proposals = (success: boolean, count: number) =>
  count === 0 ? '' : `endorser_proposal_duration_count{chaincode="basic",channel="c",success="${success}"} ${count}\n`;

it('counts proposals including a counter’s first value, and across a restart of the peer', async () => {
  let failures = 0;
  const target = await node(
    () => (_request, response) => response.end(body(1) + proposals(false, failures) + proposals(true, 90)),
  );
  const { scraper, round } = watch(() => [target]);
  for (failures of [0, 6, 2]) {
    await round();
  }
  const since = async (ms: number) => (await scraper.proposals([target], ms)).get(target.id);
  expect(await since(0)).toEqual([
    { chaincode: 'basic', isEndorsed: true, total: 90, recent: 0 },
    { chaincode: 'basic', isEndorsed: false, total: 2, recent: 8 },
  ]);
  expect(await since(START + 2 * TURN)).toMatchObject([{ recent: 0 }, { recent: 2 }]);
});
