import { expect, test } from 'vitest';
import { pointWords } from './callWords.ts';

test('shows unknown trace points from a newer server under their own names', () => {
  expect(pointWords(['endorse', 'teleport'])).toBe('endorse, teleport');
});
