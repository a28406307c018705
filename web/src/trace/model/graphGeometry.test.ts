import { afterEach, expect, test } from 'vitest';
import { IS_LONG, sampled } from '../../../../test/kit/setup/testRuns.ts';
import { consortiumRecords } from '../../../../test/kit/web/consortium.ts';
import { fixtures, mvccConflict } from '../../../../test/kit/web/fixtures.ts';
import { gossipTrace } from '../../../../test/kit/web/gossipTrace.ts';
import { RECORDINGS, recordedTraces } from '../../../../test/kit/web/recordedTraces.ts';
import { measure } from '../../../../test/kit/web/textMeasure.ts';
import { traceAll } from '../../../../test/unit/assembleRecorded.ts';
import type { Trace } from '../../shared/api/types.ts';
import { setLanguage } from '../../shared/i18n/i18n.ts';
import type { Area, Shape } from '../picture/shapes.ts';
import { foldTrace } from './foldTrace.ts';
import { type Drawing, layOut, PAPER_WIDTH } from './graphLayout.ts';
import { graphModelOf } from './graphModel.ts';
import type { Point } from '../../shared/graph/roundedPath.ts';

/** The drawing's width in a window of 1280 px. */
const LAPTOP_WIDTH = 1200;

afterEach(() => setLanguage('en'));

const overlap = (a: Area, b: Area) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
const contains = (a: Area, b: Area) =>
  a.x <= b.x && a.y <= b.y && a.x + a.width >= b.x + b.width && a.y + a.height >= b.y + b.height;
const between = (a: Point, b: Point): Area => ({
  x: Math.min(a[0], b[0]),
  y: Math.min(a[1], b[1]),
  width: Math.abs(a[0] - b[0]),
  height: Math.abs(a[1] - b[1]),
});
const textsOf = (shapes: readonly Shape[]) => shapes.filter((shape) => 'text' in shape);
const letters = (texts: readonly string[]) => texts.join('').replaceAll(/\s/g, '');
/** Whether two stretches of lines would look like one. */
const merge = (a: Area, b: Area) =>
  (a.height + b.height === 0 && overlap({ ...a, y: a.y - 2, height: 4 }, b)) ||
  (a.width + b.width === 0 && overlap({ ...a, x: a.x - 2, width: 4 }, b));

function* clashes<T>(all: readonly T[], clash: (a: T, b: T) => boolean, nameOf: (one: T) => string) {
  for (const [index, a] of all.entries()) {
    const b = all.find((other, at) => at > index && clash(a, other));
    if (b !== undefined) {
      yield `${nameOf(a)} covers ${nameOf(b)}`;
    }
  }
}

function* faultsOf({ backdrop, nodes, edges, width, height }: Drawing): Generator<string> {
  const whole = { x: 0, y: 0, width, height };
  const frameOf = (id: string) => nodes.find((node) => node.id === id)!.frame;
  const written = [
    ...nodes.map(({ frame, shapes, name, caption }) => ({ frame, shapes, words: [name, caption] })),
    ...edges.map(({ to, shapes, edge, label }) => ({ frame: frameOf(to), shapes, words: [`${edge.seq}`, label] })),
  ];
  for (const { frame, shapes, words } of written) {
    if (letters(textsOf(shapes).map(({ text }) => text)) !== letters(words)) {
      yield `${words.join()} is cut`;
    }
    if (!shapes.every((shape) => contains(frame, shape))) {
      yield `${words.join()} leaves its card`;
    }
  }
  const texts = textsOf([...backdrop, ...written.flatMap(({ shapes }) => shapes)]);
  const solid = [...textsOf(backdrop), ...nodes.map(({ id, frame }) => ({ ...frame, text: id }))];
  yield* texts.filter(({ size }) => size < 12).map(({ text }) => `${text} is too small`);
  yield* solid.filter((one) => !contains(whole, one)).map(({ text }) => `${text} leaves the picture`);
  yield* clashes(texts, overlap, ({ text }) => text);
  yield* clashes(solid, overlap, ({ text }) => text);

  const stretches = edges.flatMap(({ id, from, points }) =>
    points.slice(1).map((point, index) => ({ id, from, area: between(points[index]!, point) })),
  );
  for (const { id, area } of stretches) {
    yield* solid.filter((one) => overlap(one, area)).map(({ text }) => `${id} passes through ${text}`);
    if (!contains(whole, area)) {
      yield `${id} leaves the picture`;
    }
  }
  yield* clashes(
    stretches,
    (a, b) => a.from !== b.from && merge(a.area, b.area),
    ({ id }) => id,
  );
  for (const { id, from, to, points } of edges.filter((edge) => edge.points.length > 0)) {
    const touches = (node: string | null, at: Point) => node === null || contains(frameOf(node), between(at, at));
    if (!touches(from, points[0]!) || !touches(to, points.at(-1)!)) {
      yield `${id} does not join its caller and callee`;
    }
  }
}

/** Draws each trace folded and unfolded, for the screen and for paper, in both languages. */
function faultsOfAll(traces: readonly Trace[]): string[] {
  expect(traces).not.toHaveLength(0);
  return (['en', 'zh'] as const).flatMap((language) => {
    setLanguage(language);
    return traces.flatMap((trace) =>
      [graphModelOf(trace), graphModelOf(trace, foldTrace(trace))].flatMap((model) =>
        [LAPTOP_WIDTH, PAPER_WIDTH].flatMap((width) =>
          Array.from(faultsOf(layOut(model, width, measure)), (fault) => `${trace.txId} at ${width}: ${fault}`),
        ),
      ),
    );
  });
}

test.for(RECORDINGS)('draws the traces of %s without covered, cut or small parts', async (name) => {
  expect(faultsOfAll(await recordedTraces(name, IS_LONG ? Infinity : 4))).toEqual([]);
});

test.for([1, 2, 3, ...sampled([4, 5, 6, 7, 8, 9, 10, 11, 12], 4)])(
  'draws %i organisations without covered, cut or small parts',
  (count) => {
    const { traces } = traceAll(consortiumRecords(count));
    expect(faultsOfAll(traces.map(({ trace }) => trace))).toEqual([]);
  },
);

test('draws missing peers, chains of gossip and very long names without covered, cut or small parts', () => {
  const long = JSON.stringify(mvccConflict).replaceAll(/peer0|orderer1|Org2|User1/g, (name) => name.repeat(12));
  expect(faultsOfAll([...fixtures, gossipTrace, JSON.parse(long) as Trace])).toEqual([]);
});

test('detects a line through a card, and labels that overlap', () => {
  const drawing = layOut(graphModelOf(mvccConflict), LAPTOP_WIDTH, measure);
  const edge = drawing.edges[0]!;
  const points = [0, LAPTOP_WIDTH].map((x): Point => [x, edge.frame.y]);
  const faults = [...faultsOf({ ...drawing, edges: [...drawing.edges, { ...edge, points }] })];
  expect(faults).toEqual(expect.arrayContaining([`edge-1 passes through ${edge.to}`, '1 covers 1']));
});
