import { expect, test } from 'vitest';
import { paragraph } from '#trace/texts/templates.ts';
import { briefParts } from './briefCause.ts';
import { explained } from './hypothesis.ts';

const ONE = explained(null, { node: 'peer0.org1', message: 'It failed. Retrying' });

test('keeps the parts that fit into three sentences, and counts a quote as one', () => {
  expect(briefParts(ONE, null, ONE, ONE, ONE)).toHaveLength(3);
});

test('keeps the first part however long it is', () => {
  expect(briefParts(paragraph(ONE, ONE, ONE, ONE), ONE)).toHaveLength(1);
});
