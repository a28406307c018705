import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { MINUTE_MS } from '#base/timeUnits.ts';
import { PeriodReport } from '#diagnosis/report/periodReport.ts';
import { at, blockRecords, record, START, txIdOf, unloggedBlock } from '#store/conformance/exampleRecords.ts';
import type { UserStore } from '#store/traceStore.ts';
import { VisibleStore } from '#store/visible/visibleStore.ts';
import { replacing, type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { reportOf, sampleIncident } from '#test/kit/server/sampleIncident.ts';
import { callFields } from '#test/kit/trace/callFields.ts';
import { RETENTION_MARK } from '#trace/checkpoints/retentionMark.ts';
import { Journal } from '../journal/journal.ts';
import { visibleDecisions } from '../visibility/visibleDecisions.ts';
import { REPORT_EXAMPLE } from './example.ts';
import { readReport } from './readReport.ts';
import { reportHtml } from './reportHtml.ts';

const minute = (n: number) => at(n * MINUTE_MS);
const HALF_HOUR = { from: minute(0), to: minute(30) };
/** For minutes 12 and 16, there are only blocks and no logs. */
const RECORDS = [0, 4, 8, 12, 16, 20, 24, 28, 32].flatMap((n) =>
  (n === 12 || n === 16 ? unloggedBlock : blockRecords)({
    number: n / 4 + 1,
    ms: n * MINUTE_MS,
    txs: { [txIdOf(`${n}`)]: 'VALID' },
  }),
);

let server: TestServer;
beforeAll(async () => {
  server = await testServer({}, RECORDS);
});
afterAll(() => server.stop());

const OTHER_SOURCES = { ruleStates: async () => [], readDashboard: async () => REPORT_EXAMPLE.dashboard, version: '1' };
const read = (store: UserStore) =>
  readReport({ store, journal: new Journal(store), ...OTHER_SOURCES }, HALF_HOUR, START * 2);

test('counts the transactions of blocks without logs, and reports the time without logs as unseen', async () => {
  const { period, before } = await read(server.store);
  expect(period.states).toEqual({ valid: 8 });
  expect(period.availability).toMatchObject({ result: 'unknown', unavailableMs: 0 });
  expect(period.availability.unseenMs / MINUTE_MS).toBeCloseTo(12, 1);
  expect(before.availability).toMatchObject({ percent: null, unseenMs: 30 * MINUTE_MS });
});

test('ignores a channel that only an application names', async () => {
  const other = await testServer({}, [...RECORDS, record({ channel: 'typo', ...callFields(txIdOf('typo')) })]);
  onTestFinished(() => other.stop());
  expect(await other.store.channels()).toHaveLength(2);
  expect(await read(other.store)).toEqual(await read(server.store));
});

test('counts only the part of an incident that falls within the period', async () => {
  const incident = sampleIncident({ severity: 'critical', from: minute(27), to: minute(33) });
  const ties = ['28', '32'].map((n) => ({ channel: 'mychannel', txId: txIdOf(n), effect: 'delayed' as const }));
  const incidents = async () => ({ ...reportOf([incident]), affected: new Map([[incident.id, ties]]) });
  const report = await read(replacing({ incidents })(server.store));
  expect(report.incidents).toMatchObject([{ unavailableMs: 3 * MINUTE_MS, transactions: { delayed: 1 } }]);
  expect(report.period.availability.result).toBe('missed');
});

test('computes the length of an incident from the whole seconds that the pages show', async () => {
  const incident = sampleIncident({ severity: 'critical', from: at(1100), to: at(80_900) });
  const incidents = async () => reportOf([incident]);
  const html = reportHtml(await read(replacing({ incidents })(server.store)));
  expect(html).toContain('1 min 19 s unavailable');
  expect(html).not.toContain('1 min 20 s');
});

const checkpoints = async (key?: string) => new Map(key === RETENTION_MARK ? [[key, minute(2)]] : []);

test('reports retention deletions to a limited account, but only for its channels', async () => {
  const visibility = { organizations: null, channels: ['other'] };
  const whole = replacing({ checkpoints })(server.store);
  const report = await read(new VisibleStore(whole, visibility, visibleDecisions(visibility)));
  expect(report.unseen.map(({ reason, ms }) => `${reason} ${ms / MINUTE_MS}`)).toEqual([
    'nothing_logged 28',
    'deleted 2',
  ]);
  expect(report).toMatchObject({ limitedTo: ['other'], organizations: [], ledgers: [], period: { isComplete: false } });
});

test('names the missing and altered records of the period, and nodes without logs', async () => {
  const [node] = await server.store.nodes();
  const gap = { kind: 'altered', stream: 's', from: 4, to: 5, told: false, fault: null, record: '0' } as const;
  const streamBreaks = [-9, 5].map((n) => Object.assign({ since: minute(n), until: minute(n + 1) }, gap));
  const nodes = async () => [{ ...node!, observed: false, streamBreaks }];
  const report = await read(replacing({ nodes })(server.store));
  expect(report).toMatchObject({ recordGaps: [{ from: minute(5), isMissing: false }], nodesWithoutLogs: [node!.id] });
  expect(reportHtml(report)).toContain('Records are missing or altered.');
});

test('reports on a quarter in a given time zone, and compares it with the previous quarter', async () => {
  const response = await server.get('/api/v1/report?quarter=2026-Q2&timeZone=Asia/Shanghai&appendix=true');
  expect(PeriodReport.parse(await response.json())).toMatchObject({
    period: { from: '2026-03-31T16:00:00.000Z', to: '2026-06-30T16:00:00.000Z' },
    before: { from: '2025-12-31T16:00:00.000Z' },
    appendix: { codes: [{ code: 'VALID', count: 9 }] },
  });
});

test.for(['from=1970-01-01&to=2199-01-01', 'from=2026-05-01T12:00:00.001Z&to=2026-05-01T12:00:00.002Z'])(
  'writes a file for the extreme period %s',
  async (query) => {
    const response = await server.get(`/api/v1/report.html?${query}`);
    expect(await response.text()).not.toMatch(/NaN|undefined|href=|invalid_request/);
    expect(response.status).toBe(200);
  },
);

test.for([
  'month=2026-13',
  'month=2026-05&quarter=2026-Q2',
  'from=2026-02-30',
  'from=2026-05-02&to=2026-05-01',
  'target=101',
  'timeZone=Mars',
  'channel=mychanel',
  'organization=Nobody',
])('refuses %s, and names the parameter', async (query) => {
  const response = await server.get(`/api/v1/report?${query}`);
  expect(await response.json()).toMatchObject({ status: 400, issues: [{ path: query.split('=')[0] }] });
});

test.for([
  ['target=99,9', 'such as 99.9'],
  ['to=2026-05-01', 'is required'],
] as const)('says how to correct %s', async ([query, advice]) => {
  expect(await (await server.get(`/api/v1/report?${query}`)).text()).toContain(advice);
});

test('escapes names in the HTML file', () => {
  const html = reportHtml({ ...REPORT_EXAMPLE, channel: '<img src=x>\u202e' });
  expect(html).toContain('&lt;img src=x&gt;');
  expect(html).not.toMatch(/<img|\u202e/);
});
