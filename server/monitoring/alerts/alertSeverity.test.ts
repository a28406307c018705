import { Registry } from 'prom-client';
import { describe, expect, test } from 'vitest';
import type { Incident } from '#diagnosis/basics/incident.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { PushWorld, statusOf } from '#test/kit/monitoring/pushWorld.ts';
import { reportOf, sampleIncident } from '#test/kit/server/sampleIncident.ts';
import { activeAlerts } from './activeAlerts.ts';
import { alertSeverityOf } from './alertSeverity.ts';
import { createIncidentGauge } from './incidentMetric.ts';

type Fields = Partial<Incident>;

const cost = (counts: Partial<Incident['transactions']>): Fields => ({
  transactions: { lost: 0, rejected: 0, invalid: 0, delayed: 0, ...counts },
});
const at = (party: Incident['place']['party']): Fields => ({
  area: party === 'ordering' ? 'ordering' : 'peers',
  place: { ...sampleIncident().place, party },
});
const SLOW: Fields = { kind: 'node_slow', hasUncountedHarm: true, ...cost({ delayed: 5 }) };
const FAILING: Fields = { ...SLOW, ...cost({ delayed: 5, rejected: 1 }) };

test.for<[string, Fields]>([
  ['a channel that stands still', { kind: 'quorum_lost', severity: 'critical', ...at('ordering') }],
  ['an orderer that equivocates', { kind: 'equivocation', ...at('ordering') }],
  ['an own peer that is down', at('own')],
  ['a peer of an unknown party that is down', at(null)],
  ['a failed orderer and a lost call', { ...at('ordering'), ...cost({ lost: 1 }) }],
  ['a failed orderer while calls are missing', { ...at('ordering'), hasUncountedHarm: true }],
  ['failed calls that have no trace', { kind: 'transactions_failing', ...at('other') }],
  ['a refused certificate', { kind: 'certificate_expired', ...at('ordering') }],
  ['invalid transactions', { kind: 'policy_changed', ...cost({ invalid: 1 }) }],
  ['slow calls of which one fails', FAILING],
  ['waiting calls of which none has finished', { ...SLOW, ...cost({}) }],
  ['a warning that fails two calls', { severity: 'warning', ...cost({ rejected: 2 }) }],
])('is critical for %s', ([, fields]) => {
  expect(alertSeverityOf(sampleIncident(fields))).toBe('critical');
});

test.for<[string, Fields]>([
  ['delayed calls', SLOW],
  ['delayed calls that conflict', { ...SLOW, ...cost({ delayed: 5, invalid: 9 }) }],
  ['conflicts on one key', { kind: 'conflict_storm', severity: 'warning', ...cost({ invalid: 99 }) }],
  ['conflicts on many keys', { kind: 'transactions_failing', subject: { type: 'conflict' }, ...cost({ invalid: 9 }) }],
  ['a failed orderer that harms no call', { kind: 'disk_full', ...at('ordering') }],
  ['another member’s failed peer that delays a call', { ...at('other'), ...cost({ delayed: 1 }) }],
  ['a warning with one failed call', { severity: 'warning', ...cost({ rejected: 1 }) }],
])('is a warning for %s', ([, fields]) => {
  expect(alertSeverityOf(sampleIncident(fields))).toBe('warning');
});

describe.for(['all', 'critical'] as const)('a receiver of %s alerts', (filter) => {
  const heard = (...sent: string[]) => sent.filter((one) => filter === 'all' || one.endsWith(filter));

  async function watching() {
    const world = new PushWorld({ accepts: ({ severity }) => filter === 'all' || severity === filter });
    const server = world.start();
    await world.run(10);
    const run = async (seconds: number) => {
      const known = world.received.length;
      await world.run(seconds);
      return world.received.slice(known).map((alert) => `${statusOf(alert)} ${alert.labels['severity']}`);
    };
    return { world, server, run };
  }

  test('hears at once when delayed calls begin to fail, and never of a lower severity', async () => {
    const { world, server, run } = await watching();
    world.set('a', SLOW);
    expect(await run(2)).toEqual(heard('firing warning'));
    world.set('a', FAILING);
    expect(await run(2)).toEqual(['firing critical']);
    await world.stop(server);
    world.start();
    world.set('a', SLOW);
    expect(await run(200)).toEqual([]);
    world.set('a', { kind: 'link_slow' });
    expect(await run(2)).toEqual(['firing critical']);
  });

  test('hears once of a failed orderer whose first failed call shows later', async () => {
    const { world, run } = await watching();
    world.set('a', { kind: 'disk_full', ...at('ordering') });
    expect(await run(30)).toEqual([]);
    world.set('a', cost({ lost: 1 }));
    expect([await run(2), await run(200)]).toEqual([['firing critical'], []]);
  });

  test('gets a warning after a minute if a failed orderer harms no call', async () => {
    const { world, run } = await watching();
    world.set('a', { kind: 'disk_full', ...at('ordering') });
    expect([await run(58), await run(2)]).toEqual([[], heard('firing warning')]);
  });

  test.for([10, 90])('hears once of failed calls that are found %i s after the end of a warning', async (seconds) => {
    const { world, run } = await watching();
    world.set('a', SLOW);
    await run(10);
    world.end('a');
    await run(seconds);
    world.set('a', FAILING);
    expect(await run(2)).toEqual(['firing critical']);
    expect((await run(400)).filter((one) => one !== 'resolved warning')).toEqual(['resolved critical']);
  });

  test('hears of a recurrence that fails calls', async () => {
    const { world, run } = await watching();
    const nodes = ['Org1MSP/p'];
    world.set('a', { ...SLOW, nodes });
    await run(10);
    world.end('a');
    await run(10);
    world.set('b', { ...FAILING, nodes });
    expect(await run(200)).toEqual(['firing critical']);
  });

  test.for([
    ['down', { kind: 'node_down', ...at('own'), ...cost({ delayed: 1 }) }, []],
    ['slow', SLOW, ['firing critical']],
  ] as const)(
    'hears of one critical alert if applications cannot reach a gateway that is %s',
    async ([, fault, sent]) => {
      const { world, run } = await watching();
      world.set('a', fault);
      await run(10);
      const place = { ...sampleIncident().place, party: null, nodes: ['Org1MSP/a'] };
      world.set('b', { kind: 'gateway_unreachable', severity: 'warning', nodes: [], place, ...cost({ rejected: 3 }) });
      expect(await run(200)).toEqual(sent);
    },
  );

  test('hears of no warning beside the critical alert that an earlier release sent for the same incident', async () => {
    const { world, server, run } = await watching();
    // Earlier releases sent each error as critical, and saved what this release saves for failed calls.
    world.set('a', FAILING);
    await run(10);
    await world.stop(server);
    world.set('a', SLOW);
    world.start();
    expect(await run(200)).toEqual([]);
    world.end('a');
    expect(await run(70)).toEqual(['resolved critical']);
  });
});

test('the list of alerts and the metric raise a severity but never lower it, and the incident’s series stays the same', async () => {
  let incident = sampleIncident();
  const read = async () => reportOf([incident]);
  const registry = new Registry();
  createIncidentGauge(registry, read);
  const modules = {
    monitoring: { alerts: { kind: 'own', active: async () => [] } as const, targets: () => [] },
    store: { incidents: read } as unknown as TraceStore,
  };
  const seen = [];
  for (const fields of [SLOW, FAILING, SLOW]) {
    incident = sampleIncident(fields);
    const [metrics, { alerts }] = [await registry.metrics(), await activeAlerts(modules)];
    expect(metrics).toContain(
      `ftl_incident_open{incident="${incident.id}",kind="node_slow",severity="error",node="peer0.org1",msp="Org1MSP"} 1`,
    );
    seen.push(`${alerts[0]?.name} ${/^ftl_incident_critical\S+ (\d)/m.exec(metrics)?.[1]}`);
  }
  expect(seen).toEqual(['FtlIncidentWarning 0', 'FtlIncident 1', 'FtlIncident 1']);
});
