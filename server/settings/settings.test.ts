import { describe, expect, it, onTestFinished } from 'vitest';
import { DAY_MS } from '#base/timeUnits.ts';
import { applyRetention } from '#store/applyRetention.ts';
import { at, P1, P2, P3, peer, record } from '#store/conformance/exampleRecords.ts';
import { openStore } from '#store/openStore.ts';
import type { UserStore } from '#store/traceStore.ts';
import { VisibleStore } from '#store/visible/visibleStore.ts';
import { importedRecording } from '#test/kit/collector/importedRecording.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { readSettingChanges } from './readChanges.ts';
import { readTable } from './readTable.ts';
import { SettingChangeList, SettingsTable } from './schemas.ts';

const LIMIT = 'ledger.state.totalQueryLimit';

/** The records of one start of a Go peer. */
function started(node: string, ms: number, release: string, settings?: Record<string, number | string>) {
  const own = { node, sender: peer(node), source: 'log' } as const;
  const lines = Object.entries({ 'peer.id': node, ...settings }).map(
    ([name, value]) => `${name.toLowerCase()}=${value}`,
  );
  return [
    record({ ...own, ms, point: 'node.start', node_version: release }),
    ...(settings ? [record({ ...own, ms: ms + 5, point: 'node.identity', settings: lines, settings_rules: 2 })] : []),
  ];
}

async function storeWith(records: readonly StoredRecord[]) {
  const store = await openStore('sqlite::memory:');
  onTestFinished(() => store.close());
  await store.append(records);
  return store;
}

const tableOf = async (store: UserStore, query: Parameters<typeof readTable>[1] = {}) =>
  SettingsTable.parse(await readTable(store, query));
const valuesOf = ({ groups }: SettingsTable) =>
  groups.flatMap(({ rows }) => rows.map(({ name, cells }) => [name, ...cells.map((one) => one.value ?? one.origin)]));

describe('on a recorded upgrade to Fabric 3.1.6', () => {
  it('shows the one difference of the peers, the old release, and the upgrade as one change without edits', async () => {
    const store = await importedRecording('fabric-3.1.6-upgrade');
    onTestFinished(() => store.close());
    const table = await tableOf(store, { at: '2027-01-08T14:03:00Z', node: 'peer1' });
    expect(valuesOf(table)).toEqual([[LIMIT, '5', '100000', '100000']]);
    expect(table.groups[0]!.rows[0]!.cells.map(({ isOdd }) => isOdd)).toEqual([true, undefined, undefined]);
    expect(table.groups[0]!.columns.map(({ release, warnings }) => [release, warnings.length])).toEqual([
      ['3.1.5', 1],
      ['3.1.6', 0],
      ['3.1.6', 0],
    ]);
    const named = await tableOf(store, {
      at: '2027-01-08T14:13:00Z',
      name: 'ORDERER_GENERAL_LIMITS_CONCURRENCY_BROADCASTPRE',
    });
    expect(valuesOf(named)).toEqual([['General.Limits.Concurrency.BroadcastPreAuth', '2', '2', '2']]);

    const { items } = SettingChangeList.parse(await readSettingChanges(store, {}));
    const upgrade = items.at(-1)!;
    expect([upgrade.kind, upgrade.nodes.length, upgrade.edits]).toEqual(['release', 5, []]);
    expect(upgrade.message).toMatch(/: 3\.1\.5 → 3\.1\.6, with \d+ new defaults$/);
    expect(items.at(-2)!.message).toMatch(
      /orderer3\.example\.com: General\.Limits\.Concurrency\.DeliverService 100 → 1$/,
    );

    const first = await readSettingChanges(store, { limit: 2 });
    const rest = await readSettingChanges(store, { cursor: first.next! });
    expect([...first.items, ...rest.items]).toEqual(items);
  }, 120_000);
});

it('tells an assumed default from an unknown value, and lists the nodes of which nothing is known', async () => {
  const store = await storeWith([
    ...started(P1, 0, '3.1.6', { [LIMIT]: 5 }),
    ...started(P2, 0, '3.1.6'),
    ...started(P3, 9000, '3.1.6', {}),
  ]);
  const table = await tableOf(store, { name: 'maxRWSetSize', at: at(1000) });
  expect(table.groups[0]!.rows[0]!.cells).toEqual([
    { value: '104857600', origin: 'default' },
    { value: null, origin: 'unknown' },
  ]);
  expect(table.unknownNodes).toEqual([peer(P3).id]);
});

it('counts a setting that only one twin has as a difference', async () => {
  const store = await storeWith([...started(P1, 0, '3.1.6', { 'peer.rare': 7 }), ...started(P2, 0, '3.1.6', {})]);
  expect(valuesOf(await tableOf(store))).toEqual([['peer.rare', '7', 'unset']]);
});

it('gives many equal twins one column, and a chosen node its own', async () => {
  const names = Array.from({ length: 10 }, (_, n) => `peer${n}.org1.example.com`);
  const store = await storeWith(names.flatMap((name, n) => started(name, 0, '3.1.6', { [LIMIT]: n === 7 ? 5 : 100 })));
  const table = await tableOf(store, { node: 'peer3' });
  expect(table.groups[0]!.columns.map(({ nodes }) => nodes.length)).toEqual([1, 8, 1]);
  expect(valuesOf(table)).toEqual([[LIMIT, '100', '100', '5']]);
  expect(valuesOf(await tableOf(store, { name: 'peer.id' }))).toEqual([['peer.id', 'varies', names[7]]]);
});

it('keeps the settings of a node whose start is older than the retention period', async () => {
  const store = await storeWith([...started(P1, 0, '3.1.5', { [LIMIT]: 5 }), ...started(P1, DAY_MS, '3.1.5')]);
  await applyRetention(store, at(100 * DAY_MS));
  expect(valuesOf(await tableOf(store, { name: LIMIT }))).toEqual([[LIMIT, '5']]);
});

it('shows a start that arrives after the table was read', async () => {
  const store = await storeWith(started(P1, 0, '3.1.6', { [LIMIT]: 5 }));
  await tableOf(store);
  await store.append(started(P1, DAY_MS, '3.1.6', { [LIMIT]: 6 }));
  expect(valuesOf(await tableOf(store, { name: LIMIT }))).toEqual([[LIMIT, '6']]);
});

it('shows a limited account only its own nodes, also within a change of several organisations', async () => {
  const both = (ms: number, value: number) =>
    [P1, P2].flatMap((node) => started(node, ms, '3.1.6', { [LIMIT]: value }));
  const store = await storeWith([...both(0, 5), ...both(DAY_MS, 6)]);
  const decisions = { shown: () => Promise.resolve([]), check: () => Promise.resolve() };
  const limited = new VisibleStore(store, { organizations: ['Org1MSP'], channels: null }, decisions);
  const table = await tableOf(limited, { name: LIMIT });
  expect([valuesOf(table), table.hiddenNodes]).toEqual([[[LIMIT, '6']], [peer(P2).id]]);
  expect((await readSettingChanges(store, {})).items.map(({ nodes }) => nodes.length)).toEqual([2]);
  expect((await readSettingChanges(limited, {})).items.map(({ message }) => message)).toEqual([
    `${P1}: ${LIMIT} 5 → 6`,
  ]);
});
