import { expect, test } from 'vitest';
import { beyondAxis } from './beyondAxis.ts';

const axis = { period: { start: 8e6, end: 12e6 }, origin: 10e6 };

test('shows the start or end time of a span that extends beyond the axis', () => {
  expect(beyondAxis({ start: 8e6, end: 12e6 }, axis)).toEqual({ before: null, after: null });
  expect(beyondAxis({ start: 7e6, end: 11e6 }, axis)).toEqual({ before: '◂ −3 s', after: null });
  expect(beyondAxis({ start: 3609e6, end: 3610e6 }, axis)).toEqual({ before: null, after: '+1 h ▸' });
});
