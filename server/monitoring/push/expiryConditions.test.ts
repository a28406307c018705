import { expect, test } from 'vitest';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '#base/timeUnits.ts';
import { type ExpiryBatch, STAGES } from '#diagnosis/configuration/expiry/expiry.ts';
import { PushWorld, statusOf } from '#test/kit/monitoring/pushWorld.ts';
import { ALERTS } from '#test/kit/monitoring/ruleFiles.ts';
import { alertOf } from '../alerts/alerts.ts';
import { expiryAlert, withExpiryAlerts } from '../alerts/expiryAlerts.ts';
import { ExpiryWatch } from '../alerts/expiryWatch.ts';

function batchOf(times: Readonly<Record<string, number>>): ExpiryBatch {
  const certificates = Object.entries(times).map(([name, at]) => {
    const holder = `M/${name}`;
    return { holder, kind: 'node', use: 'tls', at, isExact: true, stages: STAGES, nodes: [holder] } as const;
  });
  return { at: certificates[0]!.at, certificates, withoutQuorum: ['trade'], withoutPeers: [] };
}

function worldWith(leftMs: number) {
  const world = new PushWorld();
  const at = world.now + leftMs;
  world.expiries = { batches: [batchOf({ o1: at, o2: at + MINUTE_MS })] };
  /** Jumps to a time before the expiry, and returns what the receiver gets in the next minutes. */
  const sentAt = async (beforeMs = at - world.now) => {
    const known = world.received.length;
    world.now = at - beforeMs;
    await world.run(130);
    return world.received.slice(known).map((alert) => {
      const status = 'withdrawn' in alert.annotations ? 'withdrawn' : statusOf(alert);
      return `${status} ${alert.labels['within']} ${alert.labels['severity']}`;
    });
  };
  return { world, at, sentAt, server: world.start() };
}

test('notifies once 30, 7 and 1 days ahead, and resolves all after the renewal', async () => {
  const { world, sentAt } = worldWith(31 * DAY_MS);
  const course = [];
  for (const days of [31, 30, 8, 7, 2, 1, 0.5]) {
    course.push((await sentAt(days * DAY_MS)).join());
  }
  expect(course).toEqual(['', 'firing 30d warning', '', 'firing 7d warning', '', 'firing 1d critical', '']);
  world.expiries = { batches: [] };
  expect(await sentAt()).toEqual(['resolved 30d warning', 'resolved 7d warning', 'resolved 1d critical']);
});

test('notifies only of the nearest stage if FTL starts two minutes ahead, and withdraws it a day after the expiry', async () => {
  const { world, sentAt } = worldWith(2 * MINUTE_MS);
  expect(await sentAt()).toEqual(['firing 1d critical']);
  expect(await sentAt(-HOUR_MS)).toEqual([]);
  world.expiries = { batches: [] };
  expect(await sentAt(-DAY_MS)).toEqual(['withdrawn 1d critical']);
});

test('neither repeats nor resolves when the batch changes, FTL restarts, or another server takes over', async () => {
  const { world, at, sentAt, server } = worldWith(5 * DAY_MS);
  expect(await sentAt()).toHaveLength(1);
  world.start();
  await world.stop(server);
  for (const times of [null, { p1: at - HOUR_MS, o1: at }, { o2: at + MINUTE_MS }]) {
    world.expiries = times && { batches: [batchOf(times)] };
    expect(await sentAt()).toEqual([]);
  }
});

test('notifies of each batch', async () => {
  const { world, at, sentAt } = worldWith(2 * DAY_MS);
  world.expiries = { batches: [batchOf({ o1: at }), batchOf({ o2: at + DAY_MS })] };
  expect(await sentAt()).toEqual(['firing 7d warning', 'firing 7d warning']);
});

test('notifies nobody of a past expiry, of imported history, or of what Alertmanager reports', async () => {
  const { world, sentAt } = worldWith(DAY_MS);
  world.report = { isLive: false };
  expect(await sentAt()).toEqual([]);
  world.report = {};
  const { batches } = world.expiries!;
  world.expiries = { batches, leftToRules: new Set(['M/o1', 'M/o2']) };
  expect(await sentAt()).toEqual([]);
  world.expiries = { batches };
  expect(await sentAt(-HOUR_MS)).toEqual([]);
});

test('has the name of a Prometheus rule that fires at each stage, and the severity of that stage’s rule', () => {
  for (const stage of STAGES) {
    const { labels } = expiryAlert(batchOf({ o1: 0 }), stage, 0);
    const rule = ALERTS.find(({ alert }) => alert === labels['alertname']);
    const ofStage = ALERTS.find(({ alert }) => alert === `FtlCertificateExpires${stage}d`);
    expect(ofStage?.labels?.['severity']).toBe(labels['severity']);
    expect(rule?.expr).toContain(`< ${Math.max(stage, 7)} * 86400`);
  }
});

const ofRule = (node: string) => alertOf({ alertname: 'FtlCertificateExpires7d', node }, {}, null, false);

test('lists a batch once, and not beside the alerts of Prometheus about all its nodes', () => {
  const batch = batchOf({ o1: DAY_MS, o2: DAY_MS });
  const copy = alertOf(expiryAlert(batch, 7, 0).labels, {}, null, true);
  expect(withExpiryAlerts([copy], [batch], 0)).toMatchObject([{ silenced: true, nodes: ['M/o1', 'M/o2'] }]);
  expect(withExpiryAlerts([ofRule('o1')], [batch], 0)).toHaveLength(2);
  expect(withExpiryAlerts([ofRule('o1'), ofRule('o2')], [batch], 0).map(({ node }) => node)).toEqual(['o1', 'o2']);
});

test('reads the store twice a minute, never waits for it, and knows nothing while it fails or hangs', async () => {
  const answers = [() => Promise.resolve(1), () => Promise.reject(new Error('gone')), () => Promise.resolve(2)];
  const watch = new ExpiryWatch(() => answers.shift()?.() ?? new Promise<number>(() => {}));
  expect(watch.current(0)).toBeNull();
  const known = [];
  for (const seconds of [0, 29, 30, 35]) {
    await watch.refresh(seconds * 1000);
    known.push(watch.current(seconds * 1000));
  }
  expect([...known, watch.current(70_000), watch.current(130_000)]).toEqual([1, 1, null, 2, 2, null]);
});
