import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Edge, Trace } from '../../shared/api/types.ts';
import { runs } from '../../../../test/kit/setup/testRuns.ts';
import { endorsementFailed, fixtures, mvccConflict, validMissingPeer } from '../../../../test/kit/web/fixtures.ts';
import { measure } from '../../../../test/kit/web/textMeasure.ts';
import { foldTrace } from './foldTrace.ts';
import { layOut, PAPER_WIDTH } from './graphLayout.ts';
import { errorsOf, graphModelOf } from './graphModel.ts';
import { edgesOfRecord, nextEdgeOfRecord, selectedEdge } from './selection.ts';
import { sentencesOf, conclusionOf } from './sentences.ts';
import { timelineOf } from './timeline.ts';

test.each(fixtures)('$txId: shows every participant, and has one edge per call', (trace) => {
  const model = graphModelOf(trace);
  const ids = [...trace.participants.map((one) => one.id), ...trace.missing, ...trace.unobserved];
  expect(new Set(model.nodes.flatMap((node) => node.members))).toEqual(new Set(ids));
  expect(model.edges.map((edge) => edge.id)).toEqual(trace.edges.map((edge) => `edge-${edge.seq}`));
});

test('labels nodes and edges with words that repeat the meaning of colours and dashes', () => {
  const model = graphModelOf(validMissingPeer);
  expect(model.nodes.map((node) => [node.name, node.caption].join(': ')).toSorted()).toEqual([
    'User1@org1: ',
    'orderer1: ',
    'peer0.org1: gateway',
    'peer0.org1: ✔ valid +2.1 ms',
    'peer0.org2: ✔ valid +35 ms',
    'peer0.org3: ✘ no block',
    'peer1.org1: ✔ valid',
    'peer1.org2: ',
    'peer1.org2: ✔ valid +3.9 ms',
    'peer1.org3: ? no log',
  ]);
  expect(model.edges.map(({ label }) => label)).toEqual([
    'endorse 96.4 ms',
    'endorse 44.4 ms',
    'broadcast 3.8 ms',
    'deliver 5.4 ms',
    'deliver',
    'gossip 1.2 ms',
    'gossip 6.6 ms',
    'commit',
    'commit',
    'commit',
    'commit',
  ]);
  const failed = graphModelOf(endorsementFailed);
  expect(failed.edges[1]?.label).toBe('✘ endorse (500) 18.1 ms');
  expect(errorsOf(endorsementFailed).join()).toContain(endorsementFailed.edges[1]?.error);
});

test('an edge is selected by its number in the URL, and by the records that show it', () => {
  expect(selectedEdge(mvccConflict, '4')).toBe(4);
  for (const wrong of [null, '', '99', '-1', '4.0', '1e1', 'x'.repeat(1000)]) {
    expect(selectedEdge(mvccConflict, wrong)).toBeNull();
  }
  const shared = {
    edges: mvccConflict.edges.map((edge) => Object.assign({}, edge, { records: edge.seq < 4 ? ['r'] : [] })),
  };
  expect(edgesOfRecord(shared, 'r')).toEqual([1, 2, 3]);
  expect([null, 1, 2, 3].map((selected) => nextEdgeOfRecord(shared, 'r', selected))).toEqual([1, 2, 3, 1]);
  expect(nextEdgeOfRecord(shared, 'none', null)).toBeNull();
});

const id = fc.oneof(fc.constantFrom('A/a', 'A/b', 'B/a', 'a', 'client'), fc.string({ maxLength: 12 }));
const time = fc.option(fc.integer({ min: 0, max: 3e7 }).map((ms) => new Date(1.7e12 + ms).toISOString()));
const edges = fc.array(
  fc.record({
    point: fc.constantFrom<Edge['point'][]>('gateway', 'endorse', 'broadcast', 'deliver', 'gossip', 'commit'),
    from: fc.option(id),
    to: id,
    at: time,
    respondedAt: time,
    status: fc.option(fc.oneof(fc.integer(), fc.string())),
    source: fc.constantFrom<Edge['source'][]>('record', 'block', 'derived'),
  }),
  { maxLength: 14 },
);

test('gives every call a route, a sentence and, if its time is known, a bar, for any evidence', () => {
  fc.assert(
    fc.property(edges, fc.array(id, { maxLength: 5 }), time, (list, missing, startedAt) => {
      const trace: Trace = {
        ...mvccConflict,
        startedAt,
        participants: [],
        missing,
        edges: list.map((edge, index) => ({ ...edge, seq: index + 1, durationUs: null, block: null, records: [] })),
      };
      const model = graphModelOf(trace);
      expect(model.edges).toHaveLength(list.length);
      for (const shown of [model, graphModelOf(trace, foldTrace(trace))]) {
        const drawing = layOut(shown, PAPER_WIDTH, measure);
        expect(new Set(drawing.nodes.map(({ frame }) => `${frame.x} ${frame.y}`)).size).toBe(shown.nodes.length);
        expect(drawing.edges.flatMap(({ points }) => points.flat()).every(Number.isFinite)).toBe(true);
      }
      expect(sentencesOf(trace).filter((sentence) => sentence.seq !== null)).toHaveLength(list.length);
      expect(conclusionOf(trace)).not.toBe('');
      const { rows, untimed } = timelineOf(trace);
      expect(rows.flatMap((row) => row.bars).length + untimed.length).toBe(list.length);
    }),
    { numRuns: runs(300) },
  );
});

test('lays out three hundred calls', () => {
  const [first] = mvccConflict.edges;
  if (first === undefined) {
    throw new Error('the fixture has edges');
  }
  const many = Array.from({ length: 300 }, (_, index) => ({
    ...first,
    seq: index + 1,
    point: 'gossip' as const,
    from: `Org${index % 7}MSP/p${index % 50}`,
    to: `Org${(index * 3) % 7}MSP/q${index % 60}`,
  }));
  expect(layOut(graphModelOf({ ...mvccConflict, edges: many }), PAPER_WIDTH, measure).edges).toHaveLength(300);
});

test('shows a gateway’s error on the client’s call, without a duration of zero', () => {
  const edge = { ...mvccConflict.edges[0]!, status: null, durationUs: 0 };
  const message = 'It failed: “no asset”. Remedy: Check the arguments.';
  const trace: Trace = {
    ...endorsementFailed,
    edges: [edge],
    findings: [{ code: 'endorsement_failed', severity: 'error', message, records: [], identities: [edge.to] }],
  };
  expect(graphModelOf(trace).edges).toMatchObject([{ tone: 'bad', label: '✘ returned an error' }]);
  expect(errorsOf(trace)).toEqual(['✘ It failed: “no asset”']);
});

test('does not blame the orderer that accepted a lost transaction', () => {
  const trace: Trace = { ...validMissingPeer, state: 'lost', edges: validMissingPeer.edges.slice(0, 3) };
  expect(graphModelOf(trace).edges[2]).toMatchObject({ tone: 'unknown', label: 'accepted the transaction' });
});
