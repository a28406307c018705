import { expect, test } from 'vitest';
import { endorsementFailed, fixtures, mvccConflict } from '../../../../test/kit/web/fixtures.ts';
import type { Palette } from '../../shared/theme.ts';
import { graphModelOf } from '../model/graphModel.ts';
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
  hulls: ['#eeeeee'],
} as unknown as Palette;

const textsOf = (svg: string) => [...svg.matchAll(/<text [^>]*>([^<]*)<\/text>/g)].map(([, text]) => text);

test.each(fixtures)('$txId: every participant, step and caption is in the document as text', (trace) => {
  const model = graphModelOf(trace);
  const { svg, width, height } = pictureSvg(model, ['Transaction', 'when'], palette);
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
  const edges = model.edges.map((one) =>
    one.edge.error === undefined ? one : { ...one, edge: { ...one.edge, error } },
  );
  const { svg, height } = pictureSvg({ ...model, edges }, ['Transaction'], palette);
  expect(textsOf(svg).join(' ')).toContain(`: ${error} Transaction`);
  expect(height).toBeGreaterThan(pictureSvg(model, ['Transaction'], palette).height);
});

test('escapes text from users', () => {
  const name = '</text><script>alert("1 & 2")</script>\u0000\uD800';
  const { svg } = pictureSvg(graphModelOf(mvccConflict), [name], palette);
  expect(svg).not.toContain('<script');
  expect(textsOf(svg).at(-1)).toBe(
    '&lt;/text&gt;&lt;script&gt;alert(&quot;1 &amp; 2&quot;)&lt;/script&gt;\uFFFD\uFFFD',
  );
});

test('a trace without participants gives a picture with its caption', () => {
  const { svg } = pictureSvg({ nodes: [], edges: [], hulls: [], width: 0, height: 0 }, ['nothing'], palette);
  expect(textsOf(svg)).toEqual(['nothing']);
  expect(svg).not.toMatch(/NaN|Infinity/);
});
