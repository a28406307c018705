import { expect, test } from 'vitest';
import { bftProposer, readViewMetadata } from './bftProposer.ts';

test('reads the view, the decisions and the packed blacklist', () => {
  expect(readViewMetadata(Buffer.from('08021009180722030182012a0100', 'hex'))).toEqual({
    view: 2,
    decisions: 7,
    blacklist: [1, 130],
  });
});

test('determines the proposer from the view and, with rotation, from the decision count and the previous blacklist', () => {
  const metadata = { view: 1, decisions: 7, blacklist: [] };
  const consenters = [9, 2, 5, 1];
  expect(bftProposer(metadata, consenters, null, null)).toBe(2);
  expect(bftProposer(metadata, consenters, 3, [])).toBe(9);
  expect(bftProposer(metadata, consenters, 3, [9])).toBe(1);
  expect(bftProposer(metadata, consenters, 3, null)).toBeNull();
  expect(bftProposer(metadata, [], null, [])).toBeNull();
});
