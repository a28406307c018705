import { json } from 'node:stream/consumers';
import { pino } from 'pino';
import { Registry } from 'prom-client';
import { expect, onTestFinished, test, vi } from 'vitest';
import { AlertWebhook } from '#test/kit/monitoring/alertWebhook.ts';
import { RESOLVED } from '#test/kit/monitoring/receivers.ts';
import { tlsMaterial } from '#test/kit/organization/tlsMaterial.ts';
import { reportOf as liveReportOf, sampleIncident } from '#test/kit/server/sampleIncident.ts';
import { standIn } from '#test/kit/server/standIn.ts';
import { english } from '#trace/texts/render.ts';
import type { ReportWithLag } from '../alerts/notificationDelay.ts';
import { AlertPush, type AlertPushOptions } from './alertPush.ts';
import { messageOf } from './receivers/message.ts';

const OPEN = sampleIncident();
const ENDED = sampleIncident({ to: '2026-11-21T00:00:30.000000Z' });
/** A report in which the incidents are no longer pending. */
const reportOf = (incidents: readonly (typeof OPEN)[]) => ({ ...liveReportOf(incidents), at: '2026-11-21T00:02:00Z' });

/** Starts a webhook, and an `AlertPush` with a virtual clock that sends to it. */
async function pushing(options: Partial<AlertPushOptions>, tls?: Parameters<typeof standIn>[1]) {
  const received: { path: string | undefined; authorization: string | undefined; body: unknown }[] = [];
  const state = { status: 200, now: Date.parse(OPEN.from) + 40_000, report: reportOf([OPEN]) as ReportWithLag | null };
  const destination = await standIn((request, response) => {
    void json(request).then((body) => {
      received.push({ path: request.url, authorization: request.headers.authorization, body });
      return response.writeHead(state.status).end();
    });
  }, tls);
  onTestFinished(() => destination[Symbol.asyncDispose]());
  const succession = {
    isReplaced: false,
    isUndecided: false,
    lookForSigns: vi.fn<() => Promise<void>>(async () => {}),
  };
  const push = new AlertPush(
    { urls: [`${destination.url.href}secret`], format: 'webhook', network: null, pageUrl: '', ...options },
    {
      incidents: () => (state.report === null ? Promise.reject(new Error('gone')) : Promise.resolve(state.report)),
      succession,
      logger: pino({ level: 'silent' }),
      registry: new Registry(),
      now: () => state.now,
    },
  );
  /** Advances the clock, runs the next evaluation, and returns the requests that it sent. */
  const after = async (seconds: number) => {
    state.now += seconds * 1000;
    await push.look();
    return received.splice(0);
  };
  return { push, state, received, after, succession };
}

test('notifies a webhook when an incident opens, every hour, and when it ends', async () => {
  const { state, after } = await pushing({ network: 'trade', pageUrl: 'https://ftl', authorization: 'Bearer x' });
  const labels = { alertname: 'FtlIncident', incident: OPEN.id, kind: 'node_down', network: 'trade' };
  const alert = { labels, startsAt: '2026-11-21T00:00:00.000Z', generatorURL: `https://ftl/incidents/${OPEN.id}` };
  expect(await after(0)).toMatchObject([
    { path: '/secret', authorization: 'Bearer x', body: { version: '4', status: 'firing', alerts: [alert] } },
  ]);
  expect(await after(3599)).toEqual([]);
  expect(await after(1)).toMatchObject([{ body: { status: 'firing' } }]);
  state.report = reportOf([ENDED]);
  expect(await after(2)).toEqual([]);
  expect(await after(60)).toMatchObject([
    { body: { status: 'resolved', alerts: [{ ...alert, endsAt: '2026-11-21T00:00:30.000Z' }] } },
  ]);
  expect(await after(7200)).toEqual([]);
});

test('sends to a URL with an @ in its path, and masks the port in case it is the start of a password', async () => {
  const paths: unknown[] = [];
  await using hook = await standIn((request, response) => {
    paths.push(request.url);
    response.writeHead(503).end();
  });
  const { push } = await pushing({ urls: [`${hook.url.href}a@b`] });
  expect(await push.test('Ann')).toMatchObject([
    { address: 'http://127.0.0.1:***', problem: '127.0.0.1:*** returned status 503' },
  ]);
  expect(paths).toEqual(['/a@b']);
});

const LOSSES = { lost: 2, rejected: 0, invalid: 0, delayed: 0 };
const ENDED_UNSEEN = sampleIncident({ to: '2026-11-21T00:00:41.000000Z', transactions: LOSSES });

test("fires one alert for a minute if an incident's lost transactions are found after it has ended", async () => {
  const { state, after } = await pushing({});
  state.report = reportOf([]);
  await after(0);
  state.report = reportOf([{ ...ENDED_UNSEEN, transactions: { ...LOSSES, lost: 0 } }]);
  expect(await after(2)).toEqual([]);
  state.report = reportOf([ENDED_UNSEEN]);
  expect(await after(2)).toMatchObject([{ body: { status: 'firing' } }]);
  expect([await after(0), await after(59)]).toEqual([[], []]);
  expect(await after(1)).toMatchObject([{ body: { status: 'resolved' } }]);
  expect(await after(2)).toEqual([]);
});

test('does not fire for an ended incident that has already fired, or that ended before FTL started', async () => {
  const { state, after } = await pushing({});
  await after(0);
  state.report = reportOf([ENDED_UNSEEN, { ...ENDED, id: 'earlier', transactions: LOSSES }]);
  expect(await after(2)).toEqual([]);
  expect(await after(60)).toMatchObject([{ body: { status: 'resolved' } }]);
  expect(await after(2)).toEqual([]);
});

test('resolves an alert with the texts of the ended incident', async () => {
  const { state, after } = await pushing({});
  await after(0);
  state.report = reportOf([{ ...ENDED, title: ENDED.remedy }]);
  await after(2);
  expect(await after(60)).toMatchObject([{ body: { commonAnnotations: { summary: english(ENDED.remedy) } } }]);
});

test('repeats an alert to Alertmanager before it expires, also while the store cannot be read', async () => {
  const { state, after } = await pushing({ format: 'alertmanager' });
  expect(await after(0)).toMatchObject([
    { path: '/secret/api/v2/alerts', body: [{ endsAt: '2026-11-21T00:04:40.000Z' }] },
  ]);
  state.report = null;
  expect(await after(60)).toMatchObject([{ body: [{ endsAt: '2026-11-21T00:05:40.000Z' }] }]);
});

test('retries with growing delays, and delivers an incident that has ended meanwhile', async () => {
  const { push, state, after } = await pushing({});
  state.status = 503;
  const attempts = [await after(0), await after(1), await after(1), await after(3), await after(1)];
  expect(attempts.map(({ length }) => length)).toEqual([1, 0, 1, 0, 1]);
  expect(push.states()).toMatchObject([{ problem: expect.stringContaining('status 503'), lastSentAt: null }]);
  expect(JSON.stringify(push.states())).not.toContain('secret');
  Object.assign(state, { status: 200, report: reportOf([ENDED]) });
  expect(await after(8)).toMatchObject([{ body: { status: 'firing' } }]);
  expect(await after(60)).toMatchObject([{ body: { status: 'resolved' } }]);
  expect(push.states()).toMatchObject([{ problem: null }]);
});

test('resolves a superseded incident with a note about new evidence, and fires its replacement', async () => {
  const { state, after } = await pushing({});
  await after(0);
  state.report = reportOf([sampleIncident({ id: 'other' })]);
  expect(await after(2)).toMatchObject([{ body: { status: 'firing', commonLabels: { incident: 'other' } } }]);
  expect(await after(60)).toMatchObject([
    { body: { status: 'resolved', commonAnnotations: { description: expect.stringContaining('New evidence') } } },
  ]);
});

test('tells receivers that a superseded incident is withdrawn, not resolved', async () => {
  const { state, after } = await pushing({});
  await after(0);
  state.report = reportOf([]);
  await after(2);
  const { commonAnnotations } = (await after(60))[0]!.body as { commonAnnotations: Record<string, string> };
  const sending = { format: 'slack', url: '', pageUrl: '', now: state.now, signal: AbortSignal.abort() } as const;
  expect(messageOf({ ...RESOLVED, annotations: commonAnnotations }, sending, 3000).title).toContain('Withdrawn: ');
});

test('sends no alerts for old logs, and resolves none when the collector stops', async () => {
  const { state, after } = await pushing({});
  const old = { ...reportOf([OPEN]), isLive: false, at: '2026-11-20T00:00:00.000000Z' };
  state.report = old;
  expect(await after(0)).toEqual([]);
  state.report = reportOf([OPEN]);
  expect(await after(2)).toHaveLength(1);
  state.report = old;
  expect([await after(2), await after(60)]).toEqual([[], []]);
});

test('sends a test alert with TLS, or names the option that is missing', async () => {
  const { ca, server, client } = tlsMaterial();
  const tls = { ...server, ca, requestCert: true };
  const untrusting = await pushing({}, tls);
  expect(await untrusting.push.test('Ann')).toMatchObject([{ problem: expect.stringContaining('--alert-push-ca') }]);
  const { push, received } = await pushing({ tls: { ca, ...client } }, tls);
  expect(await push.test('Ann')).toMatchObject([{ problem: null }]);
  expect(received).toMatchObject([
    { body: { status: 'firing', commonLabels: { alertname: 'FtlTestAlert' } } },
    { body: { status: 'resolved' } },
  ]);
});

test('sends nothing about an incident that ends while it is pending', async () => {
  const { state, after } = await pushing({});
  state.report = { ...reportOf([OPEN]), at: OPEN.from };
  expect(await after(0)).toEqual([]);
  state.report = reportOf([ENDED]);
  expect(await after(2)).toEqual([]);
});

test('notifies again when an incident becomes urgent, but not when its cause or further nodes are found', async () => {
  const { state, after } = await pushing({});
  state.report = reportOf([
    { ...OPEN, severity: 'warning', kind: 'transactions_slow', certainty: 'unknown', nodes: [] },
  ]);
  expect(await after(0)).toHaveLength(1);
  state.report = reportOf([{ ...OPEN, severity: 'warning' }]);
  expect(await after(2)).toEqual([]);
  state.report = reportOf([OPEN]);
  expect((await after(2)).at(-1)).toMatchObject({ body: { status: 'firing', commonLabels: { severity: 'critical' } } });
});

test('continues the alert of a merged incident until its successor ends', async () => {
  const { state, after } = await pushing({});
  await after(0);
  const retired = new Map([[OPEN.id, { incident: OPEN, affected: [], successor: 'loop' }]]);
  state.report = { ...reportOf([{ ...OPEN, id: 'loop', kind: 'node_crashing' }]), retired };
  expect([await after(2), await after(2)]).toEqual([[], []]);
  state.report = { ...reportOf([{ ...ENDED, id: 'loop' }]), retired };
  await after(2);
  expect(await after(60)).toMatchObject([
    { body: { status: 'resolved', alerts: [{ labels: { incident: OPEN.id }, endsAt: '2026-11-21T00:00:30.000Z' }] } },
  ]);
});

const MORE_NODES = { severity: 'critical', nodes: [...OPEN.nodes, 'OrdererMSP/other'] } as const;

test.for<[string, number, Partial<typeof OPEN>, Partial<typeof OPEN>]>([
  ['a stated cause is corrected', 120, { kind: 'link_slow' }, { kind: 'node_slow' }],
  ['a fault spreads and stops the channel', 120, { kind: 'node_cut_off' }, { kind: 'node_cut_off', ...MORE_NODES }],
  ['a further orderer costs the quorum', 1, { kind: 'node_unreachable' }, { kind: 'quorum_lost', ...MORE_NODES }],
])('notifies again when %s, after %i s', async ([, seconds, first, second]) => {
  const { state, after } = await pushing({});
  state.report = reportOf([{ ...OPEN, ...first }]);
  await after(0);
  state.report = reportOf([{ ...OPEN, ...second }]);
  // A longer step would count as a suspension of the process.
  expect(seconds > 1 ? [...(await after(60)), ...(await after(seconds - 61))] : []).toEqual([]);
  expect((await after(1)).at(-1)).toMatchObject({ body: { status: 'firing', commonLabels: { kind: second.kind } } });
  expect(await after(600)).toEqual([]);
});

test('holds back new alerts while the network may have been created again', async () => {
  const { after, succession } = await pushing({});
  succession.lookForSigns.mockImplementationOnce(async () => void (succession.isUndecided = true));
  expect(await after(0)).toEqual([]);
  succession.isUndecided = false;
  expect(await after(2)).toMatchObject([{ body: { status: 'firing' } }]);
});

test('checks whether the network was created again only when an incident is new', async () => {
  const { after, state, succession } = await pushing({});
  await after(0);
  await after(2);
  expect(succession.lookForSigns).toHaveBeenCalledTimes(1);
  state.report = reportOf([OPEN, { ...OPEN, id: 'another' }]);
  await after(2);
  expect(succession.lookForSigns).toHaveBeenCalledTimes(2);
});

test.each([true, false])('resolves its alerts at shutdown only if the network was replaced: %s', async (isReplaced) => {
  const { push, after, received, succession } = await pushing({});
  await after(0);
  succession.isReplaced = isReplaced;
  await push.close();
  expect(received).toMatchObject(isReplaced ? [{ body: { status: 'resolved' } }] : []);
});

test('posts a heartbeat with the name of its network', async () => {
  await using deadMansSwitch = await AlertWebhook.start();
  const { after } = await pushing({ network: 'trade', heartbeat: { format: 'webhook', url: deadMansSwitch.url } });
  await after(0);
  expect(deadMansSwitch.told).toMatchObject([{ labels: { alertname: 'FtlHeartbeat', network: 'trade' } }]);
});
