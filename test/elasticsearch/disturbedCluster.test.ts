import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { exampleRecords } from '#store/conformance/exampleRecords.ts';
import { refreshAll } from '#store/conformance/readEverything.ts';
import { StoreError } from '#store/errors.ts';
import { openStore } from '#store/openStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { needs } from '#test/kit/setup/needs.ts';
import { ElasticsearchNode } from '../kit/elasticsearch/elasticsearch.ts';
import { askCluster } from './askCluster.ts';
import { contentsOf } from './contents.ts';
import { expectedContents, importInto, writeOwnLogs } from './ownLogs.ts';
import { firstRowsAround } from './pageInOutage.ts';

const KILLS = 2;
let folder: string;
let node: ElasticsearchNode;

/** Watermarks for free disk space. Every disk satisfies `ROOMY`, and no disk satisfies `FULL`. */
const ROOMY = '1b';
const FULL = '900tb';

function watermarks(free: string): Record<string, string> {
  return Object.fromEntries(
    ['low', 'high', 'flood_stage'].map((name) => [`cluster.routing.allocation.disk.watermark.${name}`, free]),
  );
}

const ask = <T>(path: string, body?: object) => askCluster<T>(body ? 'PUT' : 'GET', node.url + path, body);

/** Whether the flood stage has made the records' index read-only. */
async function isBlocked(prefix: string): Promise<boolean> {
  const settings = await ask<Record<string, { settings: { index: { blocks?: { read_only_allow_delete?: string } } } }>>(
    `/${prefix}-records/_settings`,
  );
  return Object.values(settings).some(({ settings: { index } }) => index.blocks?.read_only_allow_delete === 'true');
}

async function fillDisk(): Promise<void> {
  await ask('/_cluster/settings', { persistent: watermarks(FULL) });
  while (!(await isBlocked('full'))) {
    await delay(200);
  }
}

/** Wraps a store so that an action runs while its n-th batch is in flight, and collects the codes of all errors. */
function observed(
  store: TraceStore,
  during: ReadonlyMap<number, () => Promise<void>>,
  onError: (code: string) => void,
) {
  let batches = 0;
  return new Proxy(store, {
    get(target, name: keyof TraceStore) {
      const method = target[name] as (...values: unknown[]) => unknown;
      if (name !== 'append') {
        return method.bind(target);
      }
      return async (...values: Parameters<TraceStore['append']>) => {
        const [result] = await Promise.allSettled([target.append(...values), during.get(++batches)?.()]);
        if (result.status === 'fulfilled') {
          return result.value;
        }
        if (result.reason instanceof StoreError) {
          onError(result.reason.code);
        }
        throw result.reason;
      };
    },
  });
}

const nothing = () => undefined;

describe('an Elasticsearch node with faults', needs('TEST_RUNS'), () => {
  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'ftl-disturbed-'));
    node = await ElasticsearchNode.start({
      settings: {
        // With such a small queue, concurrent writes are refused with 429.
        'thread_pool.write.size': 1,
        'thread_pool.write.queue_size': 1,
        // The interval of disk checks. Elasticsearch allows no shorter interval.
        'cluster.info.update.interval': '10s',
        'cluster.routing.allocation.disk.threshold_enabled': true,
        ...watermarks(ROOMY),
      },
    });
  });
  afterAll(async () => {
    await node.stop();
    rmSync(folder, { recursive: true, force: true });
  });

  test('loses and duplicates no record when Elasticsearch is killed during an import', async () => {
    // At least two batches of 5,000 for each kill.
    const logs = writeOwnLogs(join(folder, 'killed'), 8000 * KILLS);
    let killed = 0;
    const kill = async () => {
      await delay(killed * 15);
      await node.kill();
      killed++;
      await node.restart();
    };
    const store = await openStore(`elasticsearch:${node.url}/killed`, { elasticsearch: { retryMs: 1000 } });
    const during = new Map(Array.from({ length: KILLS }, (_, n) => [2 + 2 * n, kill]));
    await importInto(observed(store, during, nothing), logs);
    expect(killed).toBe(KILLS);
    expect(await contentsOf(store)).toEqual(await expectedContents(logs));
    await store.close();
  });

  test('fails with disk_full on a full disk, and resumes without loss when space is freed', async () => {
    // The disk fills during the second batch, so there must be a third.
    const logs = writeOwnLogs(join(folder, 'full'), 10_500);
    const store = await openStore(`elasticsearch:${node.url}/full`);
    const codes: string[] = [];
    let freed: Promise<unknown> | undefined;
    const onError = (code: string) => {
      codes.push(code);
      freed ??= ask('/_cluster/settings', { persistent: watermarks(ROOMY) });
    };
    await importInto(observed(store, new Map([[2, fillDisk]]), onError), logs);
    await freed;
    expect(new Set(codes)).toEqual(new Set(['disk_full']));
    expect(await contentsOf(store)).toEqual(await expectedContents(logs));
    await store.close();
  });

  test('completes concurrent imports when the cluster rejects writes with 429', async () => {
    const logs = writeOwnLogs(join(folder, 'busy'), 6000);
    const store = await openStore(`elasticsearch:${node.url}/busy`);
    // Write from several stores at once. Each must see what the others have written.
    await Promise.all(
      Array.from({ length: 4 }, async () => {
        const own = await openStore(`elasticsearch:${node.url}/busy`);
        await importInto(own, logs);
        await own.close();
      }),
    );
    const { nodes } = await ask<{ nodes: Record<string, { thread_pool: { write: { rejected: number } } }> }>(
      '/_nodes/stats/thread_pool',
    );
    expect(Object.values(nodes)[0]?.thread_pool.write.rejected).toBeGreaterThan(0);
    expect(await contentsOf(store)).toEqual(await expectedContents(logs));
    await store.close();
  });

  test('a page reports a frozen cluster, keeps its rows, and recovers', async () => {
    const url = `elasticsearch:${node.url}/page`;
    const store = await openStore(url);
    await store.append(exampleRecords());
    await refreshAll(store);
    await store.close();
    const [before, ...later] = await firstRowsAround(url, { begin: () => node.pause(), end: () => node.resume() });
    expect(later).toEqual([before, before]);
  });
});
