import { afterEach, describe, expect, test, vi } from 'vitest';
import { CHANNEL, type ExampleNode, type Fields, O1, P11, stored, T0 } from '#test/kit/trace/exampleNetwork.ts';
import { Scenario, secondOf } from '#test/kit/trace/scenario.ts';
import { incidentsOf } from '#test/truth/incidents/incidentsOf.ts';
import type { NodeEventKind } from '#trace/record/nodeEvents.ts';

const REFUSED = 'connection refused';
/** The second at which the incidents are derived. The network has been idle since the fault. */
const NOW = 100;

afterEach(() => {
  vi.useRealTimers();
});

const eventAt = (second: number, writer: ExampleNode | null, fields: Partial<Fields>) =>
  stored(T0 + Math.round(second * 1e6), writer, { point: 'node.event', ...fields });

/** An orderer is killed and starts again. A peer subscribes to its blocks, and FTL's probe gets a response. */
const RESTART = [
  eventAt(30, null, { event: 'not_answering', stage: 'began', error: REFUSED, sender: O1.full }),
  stored(T0 + 36e6, O1, { point: 'node.start', sender: O1.full }),
  stored(T0 + 36.5e6, P11, { point: 'deliver.subscribe', sender: O1.full, receiver: P11.full }),
  eventAt(37, null, { event: 'not_answering', stage: 'ended', sender: O1.full }),
];

/** One of FTL's peers confirms a failure at second 38, and its next attempt succeeds at once. */
function withdrawn(event: NodeEventKind, other: ExampleNode | null, gapUs: number) {
  const common = { event, sender: P11.full, ...(other && { receiver: other.full, channel: CHANNEL }) };
  return [
    eventAt(38, P11, { ...common, stage: 'began', error: REFUSED }),
    eventAt(38 + gapUs / 1e6, P11, { ...common, stage: 'ended' }),
  ];
}

async function endsOfIncidents(...records: Scenario['records']) {
  const until = T0 / 1000 + NOW * 1000;
  vi.useFakeTimers({ toFake: ['Date'], now: until });
  const { incidents } = await incidentsOf([...new Scenario().blocks(0, 20).records, ...records], { since: 0, until });
  return incidents.map(({ nodes, to }) => ({ nodes, to: secondOf(to) }));
}

describe.for([1, 999, 2500])('a report that its peer ends %i microseconds later', (gapUs) => {
  test('does not keep the outage of a restarted orderer open', async () => {
    expect(await endsOfIncidents(...RESTART, ...withdrawn('orderer_unreachable', O1, gapUs))).toEqual([
      { nodes: [O1.id], to: 38 },
    ]);
  });

  test('opens no incident about its state database', async () => {
    expect(await endsOfIncidents(...withdrawn('state_database_unreachable', null, gapUs))).toEqual([]);
  });
});
