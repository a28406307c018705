import { expect, onTestFinished, test, vi } from 'vitest';
import { DAY_MS } from '#base/timeUnits.ts';
import { Profiles } from '#server/behaviour/profiles.ts';
import { at, exampleRecords, P1, peer, record, START, stored } from '#store/conformance/exampleRecords.ts';
import { parseElasticsearchUrl } from '#store/elasticsearch/database/address.ts';
import { Connection } from '#store/elasticsearch/database/connection.ts';
import { openElasticsearchStore } from '#store/elasticsearch/elasticsearchStore.ts';
import { Parts } from '#store/elasticsearch/parts.ts';
import { documentsOf, summariesIn } from '#store/elasticsearch/sums/period.ts';
import { SumIndex } from '#store/elasticsearch/sums/sumIndex.ts';
import { SumWriter } from '#store/elasticsearch/sums/sumWriter.ts';
import { openStore } from '#store/openStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { VisibleStore } from '#store/visible/visibleStore.ts';
import { ADMIN, doneRecords, HABITS, idOfBlock, recordsOfAll, SURPRISES } from '#test/kit/behaviour/habitRecords.ts';
import { contentsOf, contentsRecord } from '#trace/contents/contentsRecord.ts';
import type { TraceReader } from '#trace/reader.ts';
import type { Visibility } from '#trace/visibility.ts';
import { newPlace } from './freshStore.ts';

const RECORDS = [...exampleRecords(), ...recordsOfAll([...HABITS, ...SURPRISES])];
const NOW = 100 * DAY_MS;
const LATE = doneRecords(900, { by: ADMIN, ms: 9 * DAY_MS + 5, name: 'TransferAsset', key: 'old', value: 1 });
const request = (block: number, ms: number) =>
  record({ point: 'endorse.request', channel: 'trade', tx_id: idOfBlock(block), node: P1, receiver: peer(P1), ms });

const answersOf = async (store: TraceReader) => ({
  all: await store.statistics({ bucketUs: 7000 * DAY_MS, by: ['function', 'organization', 'finding', 'node'] }),
  some: await store.statistics({ channel: 'trade', from: at(3 * DAY_MS + 1), bucketUs: 1e15 }),
  states: await store.countStates({ to: at(16 * DAY_MS + 1) }),
  activity: await store.activity(),
  channels: await store.channelSummaries(),
  profiles: await new Profiles().read({ store, contents: store.contents.bind(store) }),
});

const limited = (store: TraceStore, visibility?: Visibility) =>
  visibility ? new VisibleStore(store, visibility, { shown: async () => [], check: async () => {} }) : store;

/** Also stores the same records in SQLite, where they are too few for precomputed sums. */
async function setUp() {
  const time = { ms: NOW };
  const clock = () => START + time.ms;
  const place = newPlace();
  const connection = new Connection(parseElasticsearchUrl(place.url));
  const store = await openElasticsearchStore(connection, { clock, tracesPerPeriod: 4 });
  const sqlite = await openStore('sqlite::memory:', { clock });
  const parts = new Parts(connection, clock);
  onTestFinished(async () => {
    vi.restoreAllMocks();
    await Promise.all([store.close(), sqlite.close()]);
  });
  const inBoth = async (change: (one: TraceStore) => Promise<unknown>) => {
    for (const one of [store, sqlite]) {
      await change(one);
      await one.refresh();
    }
  };
  await inBoth(async (one) => one.append(RECORDS));
  const expectSame = async (visibility?: Visibility) =>
    expect(await answersOf(limited(store, visibility))).toEqual(await answersOf(limited(sqlite, visibility)));
  return { time, store, parts, inBoth, expectSame };
}

/** Checks that there are no stray sums, and returns the number of summaries that the sums cover. */
async function expectNoGarbage({ cluster, sumIndex }: Parts): Promise<number> {
  const { roots } = (await sumIndex.directory()).directory;
  const periods = [];
  for (let level = roots; level.length > 0; level = await sumIndex.partsOf(level)) {
    periods.push(...level);
  }
  await cluster.refresh(cluster.names.sums);
  const hits = await cluster.all(cluster.names.sums, { _source: false });
  expect(new Set(hits.map(({ id }) => id))).toEqual(new Set(['directory', ...periods.flatMap(documentsOf)]));
  return summariesIn(roots);
}

test('answers each account from sums like SQLite, even after changes that the sums do not include yet', async () => {
  const { time, store, parts, inBoth, expectSame } = await setUp();
  const keySets = vi.spyOn(store, 'keySets');
  await expectSame();
  await expectSame({ organizations: ['Org1MSP'], channels: null });
  await expectSame({ organizations: ['Org2MSP'], channels: ['trade'] });
  await expectSame({ organizations: null, channels: ['mychannel'] });
  expect(keySets).not.toHaveBeenCalled();

  const fortune = RECORDS.find((one) => JSON.stringify(contentsOf(one.record)?.writes ?? []).includes('987654'))!;
  const masked = stored(contentsRecord({ ...contentsOf(fortune.record)!, writes: [] }));
  const [earlierStart, unsettled] = [request(50, 10 * DAY_MS), [request(901, 5 * DAY_MS), request(901, NOW)]];
  for (const change of [
    async (one: TraceStore) => one.append([...LATE, masked, earlierStart, ...unsettled]),
    async (one: TraceStore) => {
      time.ms = NOW + DAY_MS;
      await one.dropContentsBefore(at(15 * DAY_MS));
      await one.dropBefore(at(2 * DAY_MS));
    },
  ]) {
    const step = vi.spyOn(SumWriter.prototype, 'step').mockResolvedValue(false);
    await inBoth(change);
    await expectSame();
    step.mockRestore();
    await store.refresh();
    await expectSame();
  }
  await store.dropBefore(at(2 * NOW));
  expect(await expectNoGarbage(parts)).toBe(0);
});

test('leaves no stray sums after a crash or a faster writer, and writes them again after their index was deleted', async () => {
  const { store, parts, inBoth, expectSame } = await setUp();
  const summed = await expectNoGarbage(parts);
  const write = parts.sumIndex.write.bind(parts.sumIndex);
  const writing = vi.spyOn(SumIndex.prototype, 'write');
  writing.mockImplementationOnce(async (documents) => {
    await write(documents);
    throw new Error('killed');
  });
  await store.append(LATE);
  await expect(store.refresh()).rejects.toThrow('killed');
  writing.mockImplementationOnce(async (documents) => {
    await new SumWriter(parts, 4).step();
    await write(documents);
  });
  await inBoth(async (one) => one.append(LATE));
  expect(await expectNoGarbage(parts)).toBe(summed + 1);
  await expectSame();

  await parts.cluster.send({ method: 'DELETE', path: `/${parts.cluster.names.sums}` });
  await store.refresh();
  expect(await expectNoGarbage(parts)).toBe(summed + 1);
});
