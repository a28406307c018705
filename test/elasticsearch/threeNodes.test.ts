import { globSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { readIncidents } from '#diagnosis/incidents/readIncidents.ts';
import { openStore } from '#store/openStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import type { ElasticsearchNode } from '../kit/elasticsearch/elasticsearch.ts';
import { startCluster } from '../kit/elasticsearch/elasticsearchCluster.ts';
import { Summarisers } from '../kit/elasticsearch/summarisers.ts';
import { needs } from '../kit/setup/needs.ts';
import { vectorPath } from '../kit/setup/vectorPath.ts';
import { askCluster } from './askCluster.ts';
import { contentsOf } from './contents.ts';
import { importInto } from './ownLogs.ts';
import { firstRowsAround } from './pageInOutage.ts';

/** Longer than FTL waits for a response. */
const FREEZE_MS = 40_000;

const stack = new AsyncDisposableStack();
let nodes: Map<string, ElasticsearchNode>;
let url: string;
let store: TraceStore;
let sqlite: TraceStore;

const ask = <T>(path: string, body?: object) =>
  askCluster<T>(body ? 'PUT' : 'GET', `${[...nodes.values()][0]!.url}/${path}`, body);

async function untilGreen(): Promise<void> {
  await expect
    .poll(() => ask('_cluster/health'), { interval: 1000 })
    .toMatchObject({ status: 'green', number_of_nodes: 3 });
}

const recordShards = () => ask<{ node: string; prirep: string }[]>('_cat/shards/ftl-records?format=json');

async function restart(node: ElasticsearchNode): Promise<void> {
  await node.kill();
  await node.restart();
  await untilGreen();
}

type Disturbance = (targets: Readonly<Record<'master' | 'primary' | 'replica', ElasticsearchNode>>) => Promise<void>;

const freezePrimary: Disturbance = async ({ primary }) => {
  primary.pause();
  await delay(FREEZE_MS);
  primary.resume();
};

const restartInTurn: Disturbance = async () => {
  for (const node of nodes.values()) {
    await restart(node);
  }
};

const loseReplica: Disturbance = async ({ replica }) => {
  await replica.kill();
  await replica.deleteData();
  await replica.restart();
};

describe('four processes on a cluster of three nodes, with two shards and a replica', needs('TEST_RUNS'), () => {
  beforeAll(async () => {
    nodes = await startCluster(stack);
    await ask('_component_template/ftl-custom', { template: { settings: { number_of_shards: 2 } } });
    url = `elasticsearch:${Array.from(nodes.values(), (node) => node.url).join()}`;
    store = stack.adopt(await openStore(url), (one) => one.close());
    sqlite = stack.adopt(await openStore('sqlite::memory:'), (one) => one.close());
    const others = stack.use(new Summarisers(url));
    await Promise.all([others.add(), others.add(), others.add()]);
  });
  afterAll(() => stack.disposeAsync());

  test.for<[string, string, Disturbance]>([
    ['the master is killed', 'blocks', ({ master }) => restart(master)],
    ['the node of a primary shard is frozen', 'logs/orderer*', freezePrimary],
    ['each node is killed and restarted in turn', 'logs/peer*org1*', restartInTurn],
    ['the node of a replica loses its disk', 'logs/peer*org[!1]*', loseReplica],
  ])('stores the same records and traces as SQLite while %s', async ([, files, disturb]) => {
    await untilGreen();
    const shards = await recordShards();
    expect(shards.map(({ prirep }) => prirep).toSorted()).toEqual(['p', 'p', 'r', 'r']);
    const holderOf = (role: string) => nodes.get(shards.find(({ prirep }) => prirep === role)!.node)!;
    const [master] = await ask<[{ node: string }]>('_cat/master?format=json');
    const targets = { master: nodes.get(master.node)!, primary: holderOf('p'), replica: holderOf('r') };

    let disturbed: Promise<void> | undefined;
    const append = store.append.bind(store);
    using _ = vi.spyOn(store, 'append').mockImplementation((records, checkpoints) => {
      const appending = append(records, checkpoints);
      disturbed ??= records.length > 0 ? disturb(targets) : undefined;
      return appending;
    });
    const paths = globSync(vectorPath('fabric-incidents', files)).toSorted();
    await importInto(sqlite, paths);
    try {
      await importInto(store, paths);
    } finally {
      await disturbed;
    }
    expect(disturbed).toBeDefined();
    await untilGreen();
    expect(await contentsOf(store)).toEqual(await contentsOf(sqlite));
  });

  test('a page reports that the master is killed and another node frozen, and keeps its rows', async () => {
    const [{ node }] = await ask<[{ node: string }]>('_cat/master?format=json');
    const master = nodes.get(node)!;
    const frozen = nodes.values().find((one) => one !== master)!;
    const [before, ...later] = await firstRowsAround(url, {
      begin: () => master.kill().then(() => frozen.pause()),
      async end() {
        frozen.resume();
        await master.restart();
        await untilGreen();
      },
    });
    expect(later).toEqual([before, before]);
  });

  test('derives the same incidents as SQLite afterwards', async () => {
    const { incidents } = await readIncidents(sqlite);
    expect(incidents.length).toBeGreaterThan(5);
    expect((await readIncidents(store)).incidents).toEqual(incidents);
  });
});
