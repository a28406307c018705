import { expect, test } from 'vitest';
import { type ExampleNode, O1, ORDERERS, PEERS, T0 } from '#test/kit/trace/exampleNetwork.ts';
import { Scenario } from '#test/kit/trace/scenario.ts';
import { replay } from '#test/perf/faults/score/replay.ts';

const NODES = [...ORDERERS, ...PEERS];
const LAST = PEERS.at(-1)!;
const STOP = 60;
/** The network starts again after an hour. */
const START = 3660;

interface Restart {
  /** Who writes the records: Go's nodes or FTL's own. */
  readonly source?: 'log' | undefined;
  /** Adds records about the stop. */
  readonly atStop?: (scenario: Scenario) => void;
  /** A node that does not run after the pause. */
  readonly missing?: ExampleNode;
  /** When the collector starts, if not with the nodes. */
  readonly collector?: number;
  readonly start?: number;
}

const event = (name: string, fields: object = {}) =>
  ({ point: 'node.event', event: name, stage: 'began', source: undefined, ...fields }) as Parameters<
    Scenario['add']
  >[2];

/** Stops all nodes, starts them one after the other, and returns the incidents and the pages of a collector that starts with them. */
async function restart({ source, atStop, missing, start = START, collector = start }: Restart) {
  const scenario = new Scenario().blocks(0, STOP - 2);
  atStop?.(scenario);
  for (const [n, node] of NODES.entries()) {
    scenario.add(STOP + n / 2, node, event('stopped', { source }));
    if (node !== missing) {
      scenario.start(start + 10 + n, node);
    }
  }
  scenario.blocks(start + 24, start + 120, { without: missing ? [missing] : [] });
  const since = T0 / 1000 + collector * 1000;
  const [titles, pages] = [new Set<string>(), [] as unknown[]];
  const times = { since, from: since, to: Infinity, stepMs: 4000 };
  for await (const step of replay({ records: scenario.records, metrics: [] }, times)) {
    step.diagnoses.forEach(({ kind, nodes }) => titles.add(`${kind} ${nodes.join()}`));
    pages.push(...step.pages);
  }
  return { incidents: [...titles], pages: pages.length };
}

const NOTHING = { incidents: [], pages: 0 };
/** A record of the new process is read before the record of its start. */
const earlyRecord = (scenario: Scenario) => scenario.add(START + 2, O1, { point: 'node.identity' });

test.for<[string, Restart['atStop']]>([
  ['the start of the first node is read late', earlyRecord],
  ['a peer lacks the last block', (scenario) => scenario.blocks(STOP - 1, STOP, { without: [LAST] })],
  [
    'a chaincode stops before its peer',
    (scenario) => {
      const receiver = { kind: 'chaincode', name: 'basic' };
      scenario.add(STOP - 0.5, LAST, event('chaincode_unavailable', { receiver, error: 'the stream ended' }));
    },
  ],
  [
    'an orderer misses the first one to stop',
    (scenario) => {
      const receiver = { kind: 'orderer', name: O1.name };
      scenario.add(STOP + 0.2, ORDERERS[2]!, event('consenter_unreachable', { receiver, error: 'connection refused' }));
    },
  ],
])('reports nothing about an orderly stop of the whole network if %s', async ([, atStop]) => {
  expect(await restart({ ...(atStop && { atStop }) })).toEqual(NOTHING);
});

test('does not take a stopped Go node as a witness that the network kept running', async () => {
  expect(await restart({ source: 'log', atStop: earlyRecord })).toEqual(NOTHING);
});

test('pages once for a peer that does not start again', async () => {
  const { incidents, pages } = await restart({ missing: LAST });
  expect([incidents, pages]).toEqual([[`node_down ${LAST.name}`], 1]);
});

test.for([
  ['pages once if it lasts ten minutes', STOP + 640, 1],
  ['pages nobody if it is shorter', STOP + 100, 0],
] as const)('reports a stop of the whole network that a collector follows, and %s', async ([, start, pages]) => {
  const incidents = [expect.stringMatching(/^network_stopped /)];
  expect(await restart({ start, collector: STOP - 10 })).toEqual({ incidents, pages });
});

test('reports a crash during the stop', async () => {
  const atStop = (scenario: Scenario) => scenario.add(STOP, LAST, event('panic', { error: 'out of range' }));
  expect((await restart({ atStop })).incidents).toEqual([expect.stringContaining(LAST.name)]);
});
