import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pino } from 'pino';
import { Registry } from 'prom-client';
import { expect, inject, onTestFinished, test } from 'vitest';
import { type RunningCollector, startCollector } from '#collector/collector.ts';
import { sourceCompliance } from '#collector/source.compliance.ts';
import type { Inbox } from '#store/inbox.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { events as shipped } from '../kit/collector/beatsRig.ts';
import { chainedLines, eventsOf } from '../kit/collector/chainedLines.ts';
import { runFtl } from '../kit/processes/ftlProcess.ts';
import { spawnServing } from '../kit/processes/servingFtl.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';
import { newPlace, type StorePlace } from './freshStore.ts';
import { importInto } from './ownLogs.ts';

/** The inbox in a real cluster, filled as Logstash fills it. test/logstash has the real Logstash. */

const RECORDS = join(import.meta.dirname, '../vectors/elk/records.ndjson');

async function ask<T>(method: string, path: string, body?: string): Promise<T> {
  const type = path.includes('_bulk') ? 'application/x-ndjson' : 'application/json';
  const response = await fetch(`${inject('elasticsearchUrl')}${path}`, {
    method,
    ...(body !== undefined && { body, headers: { 'content-type': type } }),
  });
  if (!response.ok) {
    throw new Error(`${path}: ${await response.text()}`);
  }
  return (await response.json()) as T;
}

async function bulk(index: string, lines: string): Promise<void> {
  expect(await ask('POST', `/${index}/_bulk?refresh=true&filter_path=errors`, lines)).toEqual({ errors: false });
}

function write({ prefix }: StorePlace, events: readonly object[]): Promise<void> {
  return bulk(`${prefix}-inbox`, events.map((event) => `{"create":{}}\n${JSON.stringify(event)}\n`).join(''));
}

async function untilEmpty({ prefix }: StorePlace): Promise<void> {
  await expect.poll(() => ask('GET', `/${prefix}-inbox/_count?filter_path=count`)).toEqual({ count: 0 });
}

async function collect(store: TraceStore, inbox: Inbox = store.inbox!()): Promise<RunningCollector> {
  return startCollector(
    { logs: [], pollMs: 20 },
    { store, inbox, registry: new Registry(), logger: pino({ level: 'silent' }) },
  );
}

async function findingsOf(store: TraceStore): Promise<string[]> {
  while ((await store.refresh()).remaining > 0) {}
  const { items } = await store.traces({});
  expect(items.length).toBeGreaterThan(0);
  return [...new Set(items.flatMap(({ findings }) => findings.map(({ code }) => code)))];
}

sourceCompliance('the inbox in Elasticsearch', async (rig) => {
  const place = newPlace();
  const store = await place.open();
  rig.modules = {
    // Each start gets a new inbox reader.
    get inbox() {
      return store.inbox!();
    },
  };
  return { offer: (from, to) => write(place, shipped(from, to)) };
});

test('`ftl start --inbox` stores lines in their order, and finds removed and altered records', async () => {
  const place = newPlace();
  using folder = temporaryFolder();
  const ftl = spawnServing(['start', '--store', place.url, '--inbox'], { cwd: folder.path });
  onTestFinished(async () => void (await ftl.end()));
  const url = await ftl.url;
  const lines = chainedLines(100).toSpliced(50, 10);
  lines[30] = lines[30]!.replace('tx30', 'txX');
  // The mapping must accept events of any shape.
  await write(place, [{ host: 'text', '': 1, 'a.': { _id: 2 } }, ...eventsOf(lines)]);
  await untilEmpty(place);
  const nodes = async () => ((await (await fetch(`${url}/api/v1/nodes`)).json()) as { items: object[] }).items;
  await expect.poll(nodes).toMatchObject([
    {
      streamBreaks: [
        { kind: 'altered', from: 30, to: 30 },
        { kind: 'missing', from: 50, to: 59 },
      ],
    },
  ]);
  expect(await ftl.end()).toMatchObject({ status: 0 });
});

test('`--inbox` with SQLite is refused', async () => {
  using folder = temporaryFolder();
  const { status, stderr } = await runFtl(['collect', '--store', 'sqlite::memory:', '--inbox'], { cwd: folder.path });
  expect(status).not.toBe(0);
  expect(stderr).toContain('--inbox needs a store in Elasticsearch');
});

test('collectors that take turns continue from the checkpoints, and report no gap', async () => {
  const place = newPlace();
  const events = eventsOf(chainedLines(90));
  const [store, otherStore] = [await place.open(), await place.open()];
  const inbox = store.inbox!();
  let isStalled = false;
  const first = await collect(store, {
    prepare: () => inbox.prepare(),
    release: () => inbox.release(),
    take: async (limit, consume) => (isStalled ? { taken: 0, waiting: 0 } : inbox.take(limit, consume)),
  });
  await write(place, events.slice(0, 30));
  await untilEmpty(place);
  await first.untilCaughtUp();
  // The stalled collector keeps its lease, as a frozen process does.
  isStalled = true;
  const second = await collect(otherStore);
  await write(place, events.slice(30, 60));
  await untilEmpty(place);
  await second.stop();
  isStalled = false;
  await write(place, events.slice(60));
  await untilEmpty(place);
  await first.stop();
  expect([first.status().added, second.status().added]).toEqual([60, 30]);
  expect((await store.nodes()).flatMap(({ streamBreaks }) => streamBreaks)).toEqual([]);
});

test('gives a page to one reader at a time, and keeps it until it is consumed', async () => {
  const place = newPlace();
  const [one, other] = [(await place.open()).inbox!(), (await place.open()).inbox!()];
  await one.prepare();
  await write(place, [{ n: 1 }, { n: 2 }, { n: 3 }]);
  const pages: (readonly string[])[] = [];
  const consume =
    (isDone: boolean) =>
    async ({ events }: { events: readonly string[] }) =>
      pages.push(events) > 0 && isDone;
  const progress = await one.take(2, async (page) => {
    expect(await other.take(2, consume(true))).toEqual({ taken: 0, waiting: 3 });
    return consume(false)(page);
  });
  expect(progress).toEqual({ taken: 0, waiting: 3 });
  await one.release();
  expect(await other.take(2, consume(true))).toEqual({ taken: 2, waiting: 1 });
  expect(pages).toEqual([
    ['{"n":1}', '{"n":2}'],
    ['{"n":1}', '{"n":2}'],
  ]);
});

test('an inbox that was deleted is created again, and one with several shards is refused', async () => {
  const place = newPlace();
  const store = await place.open();
  const index = `/${place.prefix}-inbox`;
  await ask('PUT', index, '{"settings":{"number_of_shards":2}}');
  await expect(collect(store)).rejects.toThrow(/must be an index with one shard/);
  await ask('DELETE', index);
  const collector = await collect(store);
  await ask('DELETE', index);
  await untilEmpty(place);
  await collector.stop();
});

test('reports records_unchecked for records that an earlier Logstash pipeline wrote', async () => {
  const [old, imported] = [newPlace(), newPlace()];
  const store = await old.open();
  // The bulk request of an earlier release's pipeline in Logstash 9.5, for the lines of records.ndjson.
  const request = readFileSync(join(import.meta.dirname, '../vectors/elk/written-by-logstash.ndjson'), 'utf8');
  await bulk(`${old.prefix}-records`, request.replaceAll('"_index":"ftl-', `"_index":"${old.prefix}-`));
  await findingsOf(store);
  const { items } = await store.traces({});
  expect((await store.traces({ finding: 'records_unchecked' })).items).toEqual(items);
  expect((await store.trace(items[0]!))?.findings).toContainEqual(
    expect.objectContaining({
      code: 'records_unchecked',
      message: expect.stringContaining('a log shipper rewrote') as string,
    }),
  );

  const checked = await imported.open();
  await importInto(checked, [RECORDS]);
  expect(await findingsOf(checked)).not.toContain('records_unchecked');
});
