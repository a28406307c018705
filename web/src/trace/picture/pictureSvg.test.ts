import { expect, test } from 'vitest';
import { endorsementFailed, fixtures, mvccConflict } from '../../../../test/kit/web/fixtures.ts';
import { measure } from '../../../../test/kit/web/textMeasure.ts';
import type { Palette } from '../../shared/theme.ts';
import { layOut, PAPER_WIDTH } from '../model/graphLayout.ts';
import { errorsOf, type GraphModel, graphModelOf } from '../model/graphModel.ts';
import { pictureSvg } from './pictureSvg.ts';

const colour = '#000000';
const palette = {
  panel: '#ffffff',
  text: colour,
  muted: colour,
  line: colour,
  good: '#00ff00',
  bad: '#ff0000',
  unknown: colour,
  accent: colour,
  warn: colour,
} as unknown as Palette;

const draw = (model: GraphModel, caption: string[], errors: string[] = []) =>
  pictureSvg(layOut(model, PAPER_WIDTH, measure), { errors, caption }, palette, measure);
const textsOf = (svg: string) => [...svg.matchAll(/<text [^>]*>([^<]*)<\/text>/g)].map(([, text]) => text);

test.each(fixtures)('$txId: every participant, step and caption is in the document as text', (trace) => {
  const model = graphModelOf(trace);
  const { svg, width, height } = draw(model, ['Transaction', 'when']);
  const texts = textsOf(svg);
  for (const { seq } of model.edges.map(({ edge }) => edge)) {
    expect(texts).toContain(String(seq));
  }
  expect(svg.match(/<g><title>/g)).toHaveLength(model.nodes.length);
  expect(texts.slice(-2)).toEqual(['Transaction', 'when']);
  expect(svg).not.toMatch(/NaN|Infinity|undefined/);
  expect([width, height].every((side) => side > 100 && side < 10_000)).toBe(true);
});

test('shows an error that is too long for the graph in full below it', () => {
  const error = `${'the chaincode refused the asset because '.repeat(8)}its owner is unknown`;
  const model = graphModelOf(endorsementFailed);
  const edges = endorsementFailed.edges.map((edge) => (edge.error === undefined ? edge : { ...edge, error }));
  const { svg, height } = draw(model, ['Transaction'], errorsOf({ ...endorsementFailed, edges }));
  expect(textsOf(svg).join(' ')).toContain(`: ${error} Transaction`);
  expect(height).toBeGreaterThan(draw(model, ['Transaction']).height);
});

test('escapes text from users', () => {
  const name = '</text><script>alert("1 & 2")</script>\u0000\uD800';
  const { svg } = draw(graphModelOf(mvccConflict), [name]);
  expect(svg).not.toContain('<script');
  expect(textsOf(svg).at(-1)).toBe(
    '&lt;/text&gt;&lt;script&gt;alert(&quot;1 &amp; 2&quot;)&lt;/script&gt;\uFFFD\uFFFD',
  );
});

test('a trace without participants gives a picture with its caption', () => {
  const { svg } = draw({ ...graphModelOf(mvccConflict), nodes: [], edges: [] }, ['nothing']);
  expect(textsOf(svg).at(-1)).toBe('nothing');
  expect(svg).not.toMatch(/NaN|Infinity/);
});
