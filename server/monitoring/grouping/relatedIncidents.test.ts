import { Registry } from 'prom-client';
import { describe, expect, test } from 'vitest';
import type { Incident } from '#diagnosis/basics/incident.ts';
import { PushWorld } from '#test/kit/monitoring/pushWorld.ts';
import { reportOf, sampleIncident } from '#test/kit/server/sampleIncident.ts';
import { createIncidentGauge } from '../alerts/incidentMetric.ts';

const LOSS = { lost: 1, rejected: 0, invalid: 0, delayed: 0 };
const NOWHERE = { stage: null, party: null, organization: null, nodes: [], chaincode: null };

/** An incident of the ordering service that notifies at once. */
const ordering = (kind: Incident['kind'], names: readonly string[], more: Partial<Incident> = {}) => ({
  kind,
  area: 'ordering' as const,
  nodes: names.map((name) => (name.includes('/') ? name : `OrdererMSP/${name}`)),
  transactions: LOSS,
  ...more,
});
const DOWN = ordering('node_down', ['o1']);
const EXPIRED = ordering('certificate_expired', ['o1', 'o2', 'o3'], {
  severity: 'critical',
  standstills: [{ channel: 'a', state: 'leaderless' }],
});
const QUORUM = ordering('quorum_lost', ['o1', 'o2'], { severity: 'critical' });
const LEADERLESS = ordering('no_leader', [], { severity: 'critical' });

/** Returns a world in which the incident `first` was notified 10 s ago. */
async function notifiedOf(first: Partial<Incident>, world = new PushWorld()): Promise<PushWorld> {
  world.start();
  await world.run(10);
  world.set('first', first);
  expect(await world.run(10)).toEqual(['firing first']);
  return world;
}

describe('overlapping incidents of one ordering service', () => {
  test('share one alert, which is resolved only after the last of them', async () => {
    const world = await notifiedOf(DOWN);
    world.set('leader', LEADERLESS);
    world.end('first');
    expect(await world.run(90)).toEqual([]);
    world.end('leader');
    expect(await world.run(600)).toEqual(['resolved first']);
  });

  test('keep the start of the alert, and state the cost of all of them at its end', async () => {
    const world = await notifiedOf(DOWN);
    const { startsAt } = world.received[0]!;
    world.set('leader', { ...LEADERLESS, transactions: { ...LOSS, lost: 500 } });
    world.end('first');
    await world.run(90);
    world.end('leader');
    expect(await world.run(600)).toEqual(['resolved first']);
    expect(world.received.at(-1)).toMatchObject({
      startsAt,
      annotations: {
        cost: 'Transactions: 1 lost. Transactions of related incidents without an alert of their own: 500 lost.',
      },
    });
  });

  test('notify again if a wider outage still lasts two minutes after the first notification', async () => {
    const world = await notifiedOf(DOWN);
    world.set('leader', LEADERLESS);
    expect([await world.run(108), await world.run(4)]).toEqual([[], ['firing leader']]);
  });

  test('notify at once, and only once, if a further orderer costs the quorum', async () => {
    const world = await notifiedOf(DOWN);
    world.set('quorum', QUORUM);
    expect(await world.run(2)).toEqual(['firing quorum']);
    world.set('leader', LEADERLESS);
    expect(await world.run(600)).toEqual([]);
  });

  test.for<Partial<Incident>>([QUORUM, LEADERLESS, { kind: 'node_cut_off', transactions: LOSS }])(
    'notify of $kind while an incident stays critical although its channel works again',
    async (second) => {
      const standstills = [{ channel: 'a', state: 'was_leaderless', ms: 12_000 }] as const;
      const world = await notifiedOf({ ...EXPIRED, standstills });
      await world.run(600);
      world.set('second', second);
      expect(await world.run(2)).toEqual(['firing second']);
    },
  );

  test('notify at once if the first incident has been open for long', async () => {
    const world = await notifiedOf(DOWN);
    await world.run(3600);
    world.set('slow', ordering('transactions_slow', []));
    expect(await world.run(2)).toEqual(['firing slow']);
  });

  test('never notify of the consequences of a standstill, unless they outlast it by two minutes', async () => {
    const world = await notifiedOf(EXPIRED);
    await world.run(600);
    world.set('quorum', QUORUM);
    world.set('leader', ordering('no_leader', [], { severity: 'critical', channel: 'cargo' }));
    expect(await world.run(600)).toEqual([]);
    world.end('first');
    world.end('quorum');
    expect([await world.run(118), await world.run(64)]).toEqual([[], ['firing leader', 'resolved first']]);
  });

  test('notify of a second cause during a standstill', async () => {
    const world = await notifiedOf(EXPIRED);
    world.set('disk', ordering('disk_full', ['o2']));
    expect(await world.run(120)).toEqual(['firing disk']);
  });

  test('notify the cause if it is due together with its consequence', async () => {
    const world = new PushWorld();
    world.start();
    await world.run(10);
    world.set('quorum', QUORUM);
    world.set('expired', EXPIRED);
    expect(await world.run(600)).toEqual(['firing expired']);
  });

  test('send nothing for a peer that reconnects late, and whose failed calls are found only then', async () => {
    const world = await notifiedOf(EXPIRED);
    const from = world.time();
    await world.run(30);
    world.end('first');
    expect(await world.run(116)).toEqual(['resolved first']);
    world.set('cut', { kind: 'node_cut_off', transactions: LOSS, from, to: world.time() });
    expect(await world.run(600)).toEqual([]);
  });

  test.for<[string, Partial<Incident>, Partial<Incident>]>([
    ['the first was a warning', { ...ordering('node_slow', ['o1']), severity: 'warning' }, QUORUM],
    [
      'they have no channel and no orderer in common',
      { ...DOWN, channel: 'a' },
      ordering('node_down', ['x'], { channel: 'b' }),
    ],
    [
      'two ordering services lose their quorum',
      QUORUM,
      ordering('quorum_lost', ['x1', 'x2'], { severity: 'critical', channel: 'b' }),
    ],
    [
      'a peer is cut off on another channel',
      { ...QUORUM, channel: 'a' },
      { kind: 'node_cut_off', channel: 'b', transactions: LOSS },
    ],
    ['the second is a peer’s', EXPIRED, { kind: 'node_down', transactions: LOSS }],
    [
      'the second accuses an orderer',
      EXPIRED,
      ordering('equivocation', ['o1'], {
        accusation: { basis: 'proved', suspect: 'OrdererMSP/o1', reporters: [], toleratedFaults: 1, proof: null },
      }),
    ],
  ])('do not share an alert if %s', async ([, first, second]) => {
    const world = await notifiedOf(first);
    world.set('second', second);
    expect(await world.run(2)).toEqual(['firing second']);
  });

  test.for<[string, Partial<Incident>]>([
    ['organisation', ordering('node_down', ['OtherMSP/o4'], { channel: 'a' })],
    ['channel', ordering('no_leader', ['o1'], { channel: 'b' })],
  ])('notify after two minutes of a consequence in another %s, which may have other recipients', async ([, second]) => {
    const world = await notifiedOf({ ...EXPIRED, channel: 'a' });
    world.set('second', second);
    expect([await world.run(100), await world.run(20)]).toEqual([[], ['firing second']]);
  });

  test('do not share a silenced alert', async () => {
    const world = new PushWorld();
    world.isSilenced = ({ incident }) => incident === 'first';
    world.start();
    world.set('first', DOWN);
    expect(await world.run(20)).toEqual([]);
    world.set('quorum', QUORUM);
    expect(await world.run(2)).toEqual(['firing quorum']);
  });

  test('do not share an alert about a channel that the receiver does not want', async () => {
    const world = new PushWorld({ accepts: ({ channel = 'b' }) => channel === 'b' });
    world.start();
    world.set('first', { ...EXPIRED, channel: 'a' });
    expect(await world.run(20)).toEqual([]);
    world.set('quorum', { ...QUORUM, channel: 'b' });
    expect(await world.run(2)).toEqual(['firing quorum']);
    world.set('first', { channel: null });
    expect(await world.run(2)).toEqual(['firing first']);
  });

  test('keep sharing their alert after a restart of FTL', async () => {
    const world = await notifiedOf(EXPIRED);
    world.set('quorum', QUORUM);
    await world.run(4);
    await world.stop([...world.servers][0]!);
    world.start();
    expect(await world.run(600)).toEqual([]);
  });

  test('are one alert in Prometheus', async () => {
    const registry = new Registry();
    const incidents = [sampleIncident({ id: 'quorum', ...QUORUM }), sampleIncident({ id: 'expired', ...EXPIRED })];
    createIncidentGauge(registry, async () => reportOf(incidents));
    expect((await registry.metrics()).match(/^ftl_incident_pending.*/gm)).toEqual([
      'ftl_incident_pending{incident="quorum"} 1',
    ]);
  });
});

describe('a fault that returns as a new incident', () => {
  const STORM = { kind: 'conflict_storm', severity: 'warning', nodes: [], place: NOWHERE, transactions: LOSS } as const;

  test('continues its alert, which is resolved with the last end and the whole cost', async () => {
    const world = await notifiedOf(STORM);
    world.end('first');
    for (const id of ['second', 'third', 'fourth', 'fifth']) {
      expect(await world.run(40)).toEqual([]);
      world.set(id, STORM);
      expect(await world.run(20)).toEqual([]);
      world.end(id);
    }
    const endsAt = world.now;
    expect(await world.run(600)).toEqual(['resolved first']);
    expect(world.received.at(-1)).toMatchObject({ endsAt, annotations: { cost: 'Transactions: 5 lost.' } });
  });

  test('notifies again after a minute without the fault', async () => {
    const world = await notifiedOf(STORM);
    world.end('first');
    expect(await world.run(70)).toEqual(['resolved first']);
    world.set('second', STORM);
    expect(await world.run(2)).toEqual(['firing second']);
  });

  test.for<[string, Partial<Incident>, atOnce: string[], later: string[]]>([
    ['it is down again', {}, [], []],
    ['it stays unreachable', { kind: 'node_unreachable' }, [], ['firing second', 'resolved first']],
    ['it has another cause', { kind: 'disk_full' }, ['firing second'], ['resolved first']],
    ['another node is down', { nodes: ['Org1MSP/other'] }, ['firing second'], ['resolved first']],
  ])('just after the outage of a node, notifies as expected if %s', async ([, second, atOnce, later]) => {
    const down = { kind: 'node_down', nodes: ['Org1MSP/peer0'], transactions: LOSS } as const;
    const world = await notifiedOf(down);
    world.end('first');
    await world.run(20);
    world.set('second', { ...down, ...second });
    expect([await world.run(2), await world.run(600)]).toEqual([atOnce, later]);
  });
});

const failing = (node: string) =>
  ({
    kind: 'chaincode_unavailable',
    nodes: [node],
    place: { ...NOWHERE, chaincode: 'fees' },
    transactions: LOSS,
  }) as const;

test('a chaincode that fails on one peer after another notifies once', async () => {
  const world = await notifiedOf(failing('Org1MSP/peer0'));
  world.set('second', failing('Org2MSP/peer0'));
  expect(await world.run(30)).toEqual([]);
  world.end('first');
  world.end('second');
  expect(await world.run(600)).toEqual(['resolved first']);
});
