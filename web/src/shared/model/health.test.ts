import { expect, test } from 'vitest';
import { countWords } from './countWords.ts';
import { healthLook, reasonsOf } from './health.ts';

test('gives each health state a word, a symbol and a tone', () => {
  expect(healthLook(undefined)).toMatchObject({ state: 'unwatched', word: 'not monitored', tone: 'unknown' });
  expect(healthLook('unreachable')).toMatchObject({ word: 'unreachable', tone: 'bad' });
  expect(new Set((['ok', 'failing', 'unreachable', null] as const).map((one) => healthLook(one).symbol)).size).toBe(4);
  expect(reasonsOf({ failedChecks: [{ component: 'ledger', reason: 'the disk is full' }], problem: null })).toBe(
    'ledger: the disk is full',
  );
  expect(countWords(['healthy', 'unreachable', 'healthy'])).toBe('2 healthy, 1 unreachable');
});
