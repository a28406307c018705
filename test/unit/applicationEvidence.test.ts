// What FTL concludes from the calls that applications report. Times are seconds.
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { IncidentReader } from '#diagnosis/incidents/reading/incidentReader.ts';
import { findTransactions } from '#evidence/export/findTransactions.ts';
import { callFields } from '#test/kit/trace/callFields.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import { traceSeenBy } from '#store/visible/hideTrace.ts';
import { VisibleStore } from '#store/visible/visibleStore.ts';
import { OF_ORG1, Transactions } from '#test/kit/markers/markedTransactions.ts';
import { CHANNEL as channel, CLIENT, hex, P01, stored, T0 } from '#test/kit/trace/exampleNetwork.ts';
import { Scenario } from '#test/kit/trace/scenario.ts';
import type { ClientCall } from '#trace/record/clientCall.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { english } from '#trace/texts/render.ts';

vi.setSystemTime(T0 / 1000 + 3_600_000);
afterAll(() => vi.useRealTimers());

const calls = (seconds: readonly number[], call: Partial<ClientCall> = {}) =>
  seconds.map((second) =>
    stored(T0 + second * 1e6, null, {
      channel,
      ...callFields(hex(`call ${second}`), { gateway: P01.name, creator: CLIENT.id, ...call }),
    }),
  );

async function storeOf(...records: readonly (readonly StoredRecord[])[]) {
  const store = await openSqliteStore(':memory:');
  onTestFinished(() => store.close());
  await store.append(records.flat());
  await store.refresh();
  return store;
}

const incidentsOf = async (...records: readonly (readonly StoredRecord[])[]) =>
  (await new IncidentReader(await storeOf(...records)).read()).incidents;
const working = (until = 60) => new Scenario().blocks(0, until).records;

test('places unanswered calls before a working gateway, and blames nobody', async () => {
  const incidents = await incidentsOf(working(), calls([30, 35, 40]));
  expect(incidents).toMatchObject([
    {
      kind: 'gateway_unreachable',
      severity: 'error',
      to: null,
      nodes: [],
      place: { organization: null, nodes: [P01.full.id] },
      transactions: { rejected: 3 },
    },
  ]);
  expect(english(incidents[0]!.cause)).toContain('between the application and this peer');
});

test.each([
  ['two calls', calls([30, 35])],
  ['errors from the gateway', calls([30, 35, 40], { responded: true })],
  ['calls in the future', calls([7200, 7205, 7210])],
  ['cancelled calls', calls([30, 35, 40], { status: 'CANCELLED' })],
  ['submits, which may have been ordered', calls([30, 35, 40], { operation: 'submit' })],
])('opens no incident for %s', async (_, records) => {
  expect(await incidentsOf(working(), records)).toEqual([]);
});

test('claims no recovery when the reports merely stop', async () => {
  const [incident] = await incidentsOf(working(360), calls([30, 35, 40]));
  expect(Date.parse(incident!.to!)).toBe(T0 / 1000 + 40_000);
  expect(english(incident!.cause)).toContain('nothing proves a recovery');
});

test('leaves the incident of a crashed gateway as it is, and only warns', async () => {
  const { records } = new Scenario()
    .blocks(0, 20)
    .blocks(20, 90, { without: [P01] })
    .report(21, P01, 'panic', 'bad block');
  expect(await incidentsOf(records, calls([30, 35, 40]))).toEqual([
    ...(await incidentsOf(records)),
    expect.objectContaining({ kind: 'gateway_unreachable', severity: 'warning' }),
  ]);
});

/** Three unanswered calls to each of 40 invented gateways, which all begin before second 30. */
const invented = (channelOf: (n: number) => string) =>
  Array.from({ length: 120 }, (_, n) =>
    stored(T0 + (20 + n / 20) * 1e6, null, {
      channel: channelOf(n % 40),
      ...callFields(hex(`invented ${n}`), { address: `gateway${n % 40}:7051`, creator: 'Org9MSP/eve' }),
    }),
  );

test.each([
  ['one channel', () => channel, channel],
  ['a channel each', (n: number) => `channel${n}`, null],
])('combines all but ten invented gateways on %s, and keeps the incident of a real peer', async (_, channelOf, of) => {
  const incidents = await incidentsOf(working(), invented(channelOf), calls([30, 35, 40]));
  expect(incidents).toHaveLength(12);
  expect(incidents.filter(({ place }) => place.nodes.includes(P01.full.id!))).toHaveLength(1);
  expect(incidents.filter(({ title }) => english(title).includes('further calls'))).toMatchObject([
    { channel: of, to: null, transactions: { rejected: 90 } },
  ]);
});

test('names no gateway of a hidden channel in the combined incident', async () => {
  const store = await storeOf(
    working(),
    invented((n) => `channel${n}`),
  );
  const seenOn = async (visible: string) => {
    const decisions = { shown: async () => [], check: async () => {} };
    return (await new VisibleStore(store, { organizations: null, channels: [visible] }, decisions).incidents())
      .incidents;
  };
  const incidents = await seenOn('channel20');
  expect(incidents).toMatchObject([{ channel: null, transactions: { rejected: 3 } }]);
  expect(JSON.stringify(incidents)).not.toMatch(/gateway\d|channel\d|UNAVAILABLE/);
  expect(await seenOn(channel)).toEqual([]);
});

test('finds no evidence to export in reported calls', async () => {
  const store = await storeOf(calls([30]));
  await expect(findTransactions(store, { kind: 'period' }, 10)).rejects.toThrow('No transactions match');
  await expect(findTransactions(store, { kind: 'transaction', channel, txId: hex('call 30') }, 10)).rejects.toThrow(
    'not evidence',
  );
});

test.each([
  ['Org1MSP', 'Org1MSP', true],
  ['Org1MSP', 'Org2MSP', false],
  ['Org2MSP', 'Org2MSP', false],
])('shows %s a report of %s about a transaction of Org1MSP: %s', async (viewer, reporter, isShown) => {
  const all = new Transactions().next(OF_ORG1).commit();
  const store = await storeOf(all.after(0, null, callFields(all.id, { creator: `${reporter}/ann` })).records);
  const trace = await store.trace({ channel, txId: all.id });
  const seen = traceSeenBy({ organizations: [viewer], channels: null, orderers: [] }, trace!);
  expect('application' in seen!).toBe(isShown);
});
