import { pino } from 'pino';
import { Registry } from 'prom-client';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Incident } from '#diagnosis/basics/incident.ts';
import { statusOf } from '#test/kit/monitoring/pushWorld.ts';
import { reportOf, sampleIncident } from '#test/kit/server/sampleIncident.ts';
import type { ReportWithLag } from '../alerts/notificationDelay.ts';
import { AlertPush } from './alertPush.ts';
import { DELIVERED } from './receivers/receiver.ts';

const DOWN = sampleIncident();
const START = Date.parse(DOWN.from);
/** A dead peer that has harmed no call, and that another node has reported. */
const REPORTED = { ...DOWN, evidence: [{ at: DOWN.from, node: 'Org2MSP/peer0', text: DOWN.cause, records: ['a'] }] };
const READING = { reading: { bytes: 1, seconds: 40 }, summarising: null };
const SUMMARISING = { reading: null, summarising: { transactions: 900, seconds: 40 } };

beforeEach(() => void vi.useFakeTimers({ now: START }));
afterEach(() => void vi.useRealTimers());

const after = <T>(seconds: number, value: () => T): Promise<T> =>
  new Promise((resolve) => void setTimeout(() => resolve(value()), seconds * 1000));

/** Runs a server for ten minutes. Returns the seconds at which its receiver got an alert as firing and as resolved. */
async function timesOf(report: () => ReportWithLag, seconds = { incidents: 0, checkpoint: 0 }) {
  const checkpoints = new Map<string, string>();
  const times: Record<string, number> = {};
  const push = new AlertPush(
    { urls: [], format: 'webhook', network: null, pageUrl: '' },
    {
      incidents() {
        const read = report();
        return after(seconds.incidents, () => read);
      },
      store: {
        checkpoints: () => after(seconds.checkpoint, () => new Map(checkpoints)),
        append: (_records, written) =>
          after(seconds.checkpoint, () => {
            written?.forEach((value, key) => checkpoints.set(key, value));
            return { added: 0, known: 0 };
          }),
      },
      receivers: [
        {
          key: 'receiver',
          destination: 'receiver',
          address: '',
          format: 'webhook',
          mustRepeat: false,
          repeatMs: null,
          batchSize: 1,
          minPauseMs: 0,
          accepts: ({ incident }) => incident !== undefined,
          async send([alert]) {
            times[statusOf(alert!)] ??= (Date.now() - START) / 1000;
            return DELIVERED;
          },
        },
      ],
      logger: pino({ level: 'silent' }),
      registry: new Registry(),
    },
  );
  push.start();
  await vi.advanceTimersByTimeAsync(600_000);
  await Promise.all([push.close(), vi.advanceTimersByTimeAsync(120_000)]);
  return times;
}

/** The report of a store that shows nothing after the fifth second of an incident. */
const stuck = (incident: Incident, more: Partial<ReportWithLag>) => () => ({
  ...reportOf([incident]),
  at: new Date(START + 5000).toISOString(),
  ...more,
});

test.for<[string, Partial<ReportWithLag>]>([
  ['its time stands still', {}],
  ['its summaries wait', { lag: SUMMARISING }],
  ['its collector seems to have stopped with unread logs', { isLive: false, lag: READING }],
])('notifies of a dead peer by the clock if the store lags and %s', async ([, more]) => {
  const { firing } = await timesOf(stuck(REPORTED, more));
  expect(firing).toBeGreaterThanOrEqual(60);
  expect(firing).toBeLessThanOrEqual(96);
});

test('does not notify by the clock of an incident that the lag itself may explain', async () => {
  expect(await timesOf(stuck(DOWN, { lag: SUMMARISING }))).toEqual({});
});

test('does not notify by the clock of an incident in old logs that are still being read', async () => {
  expect(await timesOf(stuck(REPORTED, { isLive: false, lag: READING, at: '2026-01-01T00:00:00Z' }))).toEqual({});
});

test.for([
  { incidents: 20, checkpoint: 0 },
  { incidents: 13, checkpoint: 3 },
  { incidents: 31, checkpoint: 4.5 },
  { incidents: 40, checkpoint: 7 },
])(
  'fires and resolves an alert although incidents take $incidents s and each checkpoint $checkpoint s',
  async (seconds) => {
    const to = new Date(START + 240_000).toISOString();
    const report = () => reportOf([{ ...REPORTED, to: Date.now() < Date.parse(to) ? null : to }]);
    const { firing, resolved } = await timesOf(report, seconds);
    // A report is as old as its read, and the next read begins only afterwards.
    const slack = 2 * seconds.incidents + 4 * seconds.checkpoint + 10;
    expect(firing).toBeLessThanOrEqual(60 + slack);
    expect(resolved).toBeLessThanOrEqual(240 + 60 + slack);
  },
);
