import { expect, test } from 'vitest';
import { drawingOrder } from './drawingOrder.ts';

test('draws a line before the labels that it crosses', () => {
  expect(drawingOrder([[], [0], [1], []])).toEqual([2, 1, 0, 3]);
});

test('lines that cross each other’s labels are all drawn', () => {
  expect(drawingOrder([[1], [0], [0]])).toEqual([2, 0, 1]);
  expect(drawingOrder([])).toEqual([]);
});
