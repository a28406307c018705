import { expect, inject, it, onTestFinished } from 'vitest';
import { openStore } from '#store/openStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { readMarkKey, writeReadMark } from '#trace/checkpoints/readMarks.ts';
import { BLOCK_SIZE, generatedTxId, generateRecords, RECORDS_PER_BLOCK } from '../perf/generateRecords.ts';
import { askCluster } from './askCluster.ts';
import { newPlace } from './freshStore.ts';
import { watchedCluster } from './watchedCluster.ts';

const BLOCKS = [...generateRecords(4 * RECORDS_PER_BLOCK, RECORDS_PER_BLOCK)];
const checkpointsAt = (until: number) =>
  new Map([
    ['position', String(until)],
    [readMarkKey('collector'), writeReadMark({ until, hasLiveBlocks: true })],
  ]);

const answersOf = async (store: TraceStore) => ({
  channels: await store.channelSummaries(),
  nodes: await store.nodes(),
  summaries: (await store.traces({ limit: 100 })).items,
  trace: await store.trace({ channel: 'mychannel', txId: generatedTxId(2, 0) }, { withoutPolicyLookups: true }),
});

/** A store that has summarised the first block, and the requests that it has sent since. Only requests refresh its index of state. */
async function watchedStore() {
  const place = newPlace();
  const cluster = await watchedCluster(inject('elasticsearchUrl'));
  const store = await openStore(`elasticsearch:${cluster.url}/${place.prefix}`);
  onTestFinished(async () => {
    await store.close();
    cluster.close();
  });
  await askCluster('PUT', `${place.prefix}-state/_settings`, { refresh_interval: -1 });
  await store.append(BLOCKS[0]!, checkpointsAt(0));
  await store.refresh({ limit: 500 });
  const requests: string[] = [];
  cluster.disturb((request) => {
    requests.push(request);
    return null;
  });
  return { place, store, requests };
}

it('does not refresh the index of state while one process works alone, and gives all readers the same answers', async () => {
  const { place, store, requests } = await watchedStore();
  for (const [n, block] of BLOCKS.slice(1).entries()) {
    await store.append(block, checkpointsAt(n + 1));
    await store.refresh({ limit: 500 });
  }
  const reader = await openStore(place.url, { readOnly: true });
  onTestFinished(async () => reader.close());
  const answers = await Promise.all([store, reader].map(answersOf));
  expect(requests.filter((request) => /-state.*\/_refresh/.test(request))).toEqual([]);

  const atOnce = await newPlace().open();
  await atOnce.append(BLOCKS.flat(), checkpointsAt(BLOCKS.length - 1));
  await atOnce.refresh();
  const expected = await answersOf(atOnce);
  expect(expected.summaries).toHaveLength(BLOCKS.length * BLOCK_SIZE);
  expect(answers).toEqual([expected, expected]);
});

it('searches the summaries for due work only after a process has changed them', async () => {
  const { place, store, requests } = await watchedStore();
  const searches = () => requests.splice(0).filter((request) => /-traces\/_search|_msearch/.test(request)).length;
  await store.refresh({ limit: 500 });
  expect(searches()).toBe(0);

  const other = await place.open();
  await other.append(BLOCKS[1]!);
  await other.refresh();
  expect(await store.refresh({ limit: 500 })).toMatchObject({ refreshed: 0, remaining: 0 });
  expect(searches()).toBe(1);
});
