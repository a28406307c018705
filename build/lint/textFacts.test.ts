import { expect, it } from 'vitest';
import { textComparisonProblem, textImportProblem, textMemberProblem } from './textFacts.ts';

it.each([
  ['seen.text', 'id'],
  ['incident.texts.title', 'id'],
  ['one.evidence[0]!.text', 'values'],
  ["PROBE_TEXTS.own_link({ nodes: '' })", 'id'],
  ['english(title)', 'includes'],
])('refuses %s.%s', (object, member) => {
  expect(textMemberProblem(object, member)).toContain('typed field');
});

it.each([
  ['cause', 'id'],
  ['context', 'id'],
  ['text', 'length'],
  ['network.resolve(sender)', 'id'],
])('accepts %s.%s', (object, member) => {
  expect(textMemberProblem(object, member)).toBeNull();
});

it('refuses to compare rendered texts, but not to join them', () => {
  expect(textComparisonProblem('===', 'step', 'english(a.title)')).toContain('typed field');
  expect(textComparisonProblem('+', 'step', 'english(a.title)')).toBeNull();
});

it('refuses the functions that take a text apart, but not the one that maps its values', () => {
  expect(['valuesIn', 'isText', 'mapValues'].map((name) => textImportProblem(name) !== null)).toEqual([
    true,
    true,
    false,
  ]);
});
