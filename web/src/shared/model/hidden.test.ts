import { expect, test } from 'vitest';
import { calledText, hiddenNote, isHidden } from './hidden.ts';

test('distinguishes a hidden value from an unknown value', () => {
  const trace = { chaincode: 'basic', function: null };
  expect(calledText(trace)).toBe('basic');
  expect(calledText({ ...trace, hidden: ['function'] })).toBe('basic, function hidden');
  expect(isHidden({ hidden: ['creator'] }, 'function')).toBe(false);
  expect(hiddenNote({})).toBeNull();
  expect(hiddenNote({ hidden: ['creator', 'events'] })).toContain('Another organisation started');
  expect(hiddenNote({ hidden: ['events'] })).toContain('other organisations');
  expect(hiddenNote({ hidden: ['endorsementDifferences'] })).toContain('right to see contents');
});
