import { expect, test } from 'vitest';
import { niceStep } from './niceStep.ts';

test('returns round steps', () => {
  expect([1, 3, 7, 120, 501].map(niceStep)).toEqual([1, 5, 10, 200, 1000]);
});
