import { expect, test } from 'vitest';
import { pointWords } from './callWords.ts';

test('trace points of a newer server keep their names', () => {
  expect(pointWords(['endorse', 'teleport'])).toBe('endorse, teleport');
});
