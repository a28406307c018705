import { expect, test } from 'vitest';
import { english } from '#trace/texts/render.ts';
import { paragraph } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { explained } from '../signals/seen.ts';
import { orderedNothing } from '../reach/stalls.ts';
import { briefCause } from './briefCause.ts';

const [A, B, C, D] = ['a', 'b', 'c', 'd'].map((channel) => orderedNothing(channel, 1000)) as [Text, Text, Text, Text];
const QUOTE = explained(null, { node: 'peer0', message: 'One. Two. Three. Four.' });

test('keeps three sentences, and returns the others as details', () => {
  expect(briefCause(paragraph(paragraph(A, B), paragraph(C, D)))).toEqual({ cause: paragraph(A, B, C), details: [D] });
});

test('says nothing twice', () => {
  expect(briefCause(paragraph(A, paragraph(A)))).toEqual({ cause: A, details: [] });
});

test('does not count the sentences inside a quote', () => {
  expect(english(briefCause(paragraph(QUOTE, A, B)).cause)).toBe(english(paragraph(QUOTE, A, B)));
});

test('does not turn a quote into a detail, which every account could read', () => {
  expect(briefCause(paragraph(A, B, C, QUOTE, D)).details).toEqual([D]);
});
