import { join } from 'node:path';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { DAY_MS, MINUTE_MS } from '#base/timeUnits.ts';
import { at, START, stored } from '#store/conformance/exampleRecords.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import { VisibleStore } from '#store/visible/visibleStore.ts';
import {
  ADMIN,
  type Done,
  doneRecords,
  HABITS,
  recordsOfAll,
  SURPRISES,
  TRADER,
} from '#test/kit/behaviour/habitRecords.ts';
import { downgradeStore, WITHOUT_SUMS } from '#test/kit/trace/olderStore.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { contentsOf, contentsRecord } from '#trace/contents/contentsRecord.ts';
import type { TraceReader } from '#trace/reader.ts';
import { type Profiled, Profiles } from './profiles.ts';

const folder = temporaryFolder();
afterAll(() => folder.remove());

const many = (length: number, done: Done) => Array.from({ length }, (_, n) => ({ ...done, ms: done.ms + n * 1000 }));
/** The first hour is busy enough for sums, and so are its day and its 30 days, which include the surprises. */
const ALL = recordsOfAll([
  ...HABITS,
  ...SURPRISES,
  ...many(200, { by: TRADER, ms: 12 * DAY_MS, name: 'UpdateAsset', key: 'busy', value: 210 }),
  ...many(12, { by: ADMIN, ms: 17 * DAY_MS + MINUTE_MS, name: 'CreateAsset', key: 'gone', value: null }),
]);
const KINDS = ['deletions', 'first_call', 'first_call', 'odd_hour', 'value'];

const kindsOf = ({ identities }: Profiled) =>
  identities!.flatMap(({ observations }) => observations.map(({ kind }) => kind)).toSorted();

async function open(path = ':memory:', readOnly = false) {
  const store = await openSqliteStore(path, { readOnly, clock: () => START + 100 * DAY_MS });
  onTestFinished(() => store.close());
  return store;
}

async function filled(path?: string) {
  const store = await open(path);
  await store.append(ALL);
  await store.refresh();
  return store;
}

/** Compares the result with one computed from the transactions alone. `loaded` is the number of transactions that were read. */
async function read(store: TraceReader, { profiles = new Profiles(), withValues = true } = {}) {
  let loaded = 0;
  const contents = withValues ? store.contents.bind(store) : null;
  const plain = {
    traces: store.traces.bind(store),
    changes: store.changes.bind(store),
    revision: store.revision.bind(store),
    keySets: store.keySets.bind(store),
  };
  const profiled = await profiles.read({
    contents,
    store: {
      ...plain,
      behaviourPeriods: store.behaviourPeriods!.bind(store),
      behaviourSums: store.behaviourSums!.bind(store),
      keySets: (keys) => {
        loaded += keys.length;
        return store.keySets(keys);
      },
    },
  });
  expect(profiled).toEqual(await new Profiles().read({ store: plain, contents }));
  return { kinds: kindsOf(profiled), loaded };
}

/** The number of transactions in the first days, whose period has too few transactions for sums. */
const UNSUMMED = 24;

it('reads the stored sums of a period instead of its transactions, and shows each account only its visible part', async () => {
  const store = await filled();
  expect(await read(store)).toEqual({ kinds: KINDS, loaded: UNSUMMED });
  expect((await read(store, { withValues: false })).kinds).toEqual(KINDS.slice(0, -1));
  const seenBy = (organizations: string[] | null, channels: string[] | null) =>
    read(new VisibleStore(store, { organizations, channels }, { shown: async () => [], check: async () => {} }));
  expect(await seenBy(['Org1MSP'], null)).toEqual({ kinds: KINDS.slice(0, -1), loaded: UNSUMMED / 2 });
  expect(await seenBy(['Org2MSP'], ['trade'])).toEqual({ kinds: ['value'], loaded: UNSUMMED / 2 });
  expect(await seenBy(null, ['other'])).toEqual({ kinds: [], loaded: 0 });
});

it('reflects a late transaction, a mask and retention, before and after the sums are rewritten', async () => {
  const store = await filled();
  const profiles = new Profiles();
  const expectKinds = async (kinds: readonly string[]) => {
    expect((await read(store, { profiles })).kinds).toEqual(kinds);
    await store.refresh();
    expect((await read(store, { profiles })).kinds).toEqual(kinds);
    expect(await store.behaviourPeriods!()).toHaveLength(1);
  };
  await read(store, { profiles });
  await store.append(doneRecords(900, { by: ADMIN, ms: 9 * DAY_MS + 5, name: 'TransferAsset', key: 'old', value: 1 }));
  await store.refresh();
  const rest = ['deletions', 'first_call', 'odd_hour'];
  expect((await read(store, { profiles })).kinds).toEqual([...rest, 'value']);

  const fortune = ALL.find((one) => JSON.stringify(contentsOf(one.record)?.writes ?? []).includes('987654'))!;
  await store.append([stored(contentsRecord({ ...contentsOf(fortune.record)!, writes: [] }))]);
  await expectKinds(rest);
  await store.append([fortune]);
  await expectKinds([...rest, 'value']);
  await store.dropContentsBefore(at(15 * DAY_MS));
  await expectKinds(rest);
  await store.dropBefore(at(10 * DAY_MS));
  await expectKinds([]);
});

it('reads a version 7 store, and adds sums to it once the store is writable', async () => {
  const path = join(folder.path, 'earlier.db');
  await (await filled(path)).close();
  downgradeStore(path, 7, `${WITHOUT_SUMS} DROP TABLE behaviour_sum; ALTER TABLE summary DROP COLUMN deletions`);
  expect((await read(await open(path, true))).kinds).toEqual(KINDS);
  const store = await open(path);
  await store.refresh();
  expect(await read(store)).toEqual({ kinds: KINDS, loaded: UNSUMMED });
});
