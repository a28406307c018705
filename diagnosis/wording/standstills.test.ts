import { expect, test } from 'vitest';
import { english } from '#trace/texts/render.ts';
import { paragraph } from '#trace/texts/templates.ts';
import { standstillMs } from '../basics/standstill.ts';
import { standstillText } from './standstills.ts';

test.for([
  ['never_led', 'The channel has never had a leader, so nothing can be ordered.'],
  ['leaderless', 'The channel c has no leader, so nothing can be ordered.'],
  ['alone', 'It is the only orderer of c, so nothing can be ordered without it.'],
  ['all_away', 'No orderer of c could order at that time.'],
] as const)('words the state %s without a duration', ([state, words]) => {
  const standstill = { channel: 'c', state };
  expect([english(standstillText(standstill)), standstillMs({ standstills: [standstill] })]).toEqual([words, null]);
});

test('adds up the durations of past standstills', () => {
  const standstills = [
    { channel: 'c', state: 'was_leaderless', ms: 12_000 },
    { channel: 'c', state: 'ordered_nothing', ms: 3000 },
  ] as const;
  expect(english(paragraph(...standstills.map(standstillText)))).toBe(
    'The channel c had no leader for 12 s. The channel c ordered no transactions for 3 s.',
  );
  expect(standstillMs({ standstills })).toBe(15_000);
});
