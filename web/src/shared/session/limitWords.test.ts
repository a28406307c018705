import { expect, test } from 'vitest';
import { limitWords, networkLimits } from './limitWords.ts';

const ALL = { organizations: null, channels: null, networks: null };

test.each([
  [ALL, 'everything'],
  [{ ...ALL, organizations: ['Org2MSP'], channels: ['trade'] }, 'Org2MSP, channel trade'],
  [{ ...ALL, channels: ['trade', 'food'], networks: [null, 'a'] }, 'channel trade, food, network unnamed, a'],
  [{ ...ALL, organizations: [] }, 'nothing'],
])('describes the limits %j', (limits, words) => {
  expect(limitWords(limits)).toBe(words);
});

test('describes the limits within a network only if the account has any', () => {
  expect(networkLimits(ALL)).toBeNull();
  expect(networkLimits({ ...ALL, organizations: ['Org2MSP'] })).toBe('Org2MSP');
});
