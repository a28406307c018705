import { expect, test } from 'vitest';
import { callOf, stub, timelineOf } from '#test/kit/trace/exampleHarm.ts';
import { CHANNEL, P01, stored } from '#test/kit/trace/exampleNetwork.ts';
import { changesOf } from './changes.ts';
import { buildNetwork } from '#trace/topology/buildNetwork.ts';
import { type Sketch, stubTimeline } from '#test/kit/trace/stubTimeline.ts';
import { isoOf } from './time.ts';
import { effectsOn } from '../harm/changeEffects.ts';

test('compares the settings of a peer across a change of its MSP ID', () => {
  const dumps = ['Org1MSP', 'Org9MSP'].map((msp, n) =>
    stored(n * 1e8, P01, {
      point: 'node.identity',
      sender: { kind: 'peer', name: P01.name, msp },
      settings: [`peer.localmspid=${msp}`],
    }),
  );
  const timeline = timelineOf();
  const network = buildNetwork(dumps);
  Object.assign(timeline.evidence, { network, ledgerChanges: [] });
  expect(changesOf(timeline).at(-1)).toMatchObject({ node: P01.id, names: ['peer.localMspId'] });
});

function effectOf(chaincode: string, undoneAt: number) {
  const timeline = timelineOf();
  const ledgerChanges = [0, undoneAt].map((at) => ({
    at,
    channel: CHANNEL,
    block: 1,
    chaincode,
    element: 'x/approval',
    words: [],
  }));
  Object.assign(timeline.evidence, { ledgerChanges });
  const transactions = [0, 15_000, 30_000].map((at) => callOf(at));
  const place = { nodes: [], stage: 'endorse', chaincode: 'prices' };
  return effectsOn(
    timeline,
    stub({ from: 0, to: 30_000, channel: CHANNEL, place, transactions, involved: new Set() }),
  )[0]!;
}

test('relates a change to a chaincode that is called through another one', () => {
  expect(['prices', 'other'].map((name) => effectOf(name, 40_000).isAtPlace)).toEqual([true, false]);
});

test('lets a harm of rare calls end up to two pauses before the next change', () => {
  expect([50_000, 51_000].map((at) => effectOf('prices', at).endedWithNext)).toEqual([true, false]);
});

/** Each statement has a time, a node, and the fields of a record. */
function changesIn(statements: [number, string, object][], sketch: Sketch = {}) {
  const facts = statements.map(([at, node, ftl]) => ({
    record: { '@timestamp': isoOf(at), 'service.node.name': node, ftl },
  }));
  const timeline = stubTimeline({
    ...sketch,
    network: { factsAt: (point: string) => (point === 'node.identity' ? facts : []) },
  });
  Object.assign(timeline.names, { ofWriter: (record: Record<string, string>) => record['service.node.name'] });
  return changesOf(timeline);
}
const levels = (of: string, value: string) => ({ trait: { name: 'logging', of, value } });

test.for([
  [3_600_000, 'b', 'a', [true, true]],
  [3_600_001, 'b', 'a', [true, false]],
  [5, 'b', 'c', [false, false]],
  [5, 'c', 'a', [false, false]],
] as const)('judges whether a change at %i from %s to %s undoes one from a to b', ([at, before, after, expected]) => {
  const [first, second] = changesIn([
    [1, 'p', levels('a', 'b')],
    [at, 'p', levels(before, after)],
  ]);
  expect([first!.isUndone, second!.isUndoing]).toEqual(expected);
});

test('groups the changes that nodes make within a minute, but not their starts', () => {
  const nodesAt = (at: number) =>
    changesIn([
      [0, 'q', levels('a', 'b')],
      [at, 'p', levels('a', 'b')],
    ])[0]!.nodes;
  expect([59_999, 60_000].map(nodesAt)).toEqual([['p', 'q'], ['q']]);
  expect(changesIn([], { starts: { p: [0], q: [0] } })[0]!.nodes).toEqual(['p']);
});

test.for([
  [1001, '1', 1],
  [1000, '1', 0],
  [1001, '2', 0],
] as const)('counts a height only if the node had that block before (%#)', ([at, value, count]) => {
  const trait = { name: 'height', of: 'c', value };
  expect(changesIn([[at, 'p', { trait }]], { blocks: [[0], [0, { p: 0 }]] })).toHaveLength(count);
});

test.for([
  ['p', 1],
  ['q', 0],
] as const)('takes a new identity of %s in the log of p as %i changes', ([name, count]) => {
  expect(changesIn([0, 1].map((at) => [at, 'p', { sender: { name, pki_id: `${at}` } }]))).toHaveLength(count);
});

test.for([
  [1000, 13_000, 13_000],
  [1000, 13_001, 3000],
  [4000, 20_000, 4000],
] as const)('dates an update by its neighbours if its block was held up (%#)', ([previous, seen, at]) => {
  const evidence = { ledgerChanges: [{ at: 0, channel: 'c', block: 1 }] };
  const changes = changesIn([], {
    evidence,
    blocks: [[previous], [seen], [seen, {}, { work: { requestedAt: 3000 } }]],
  });
  expect(changes).toMatchObject([{ at, requestedAt: 0 }]);
});
