import { expect, test } from 'vitest';
import { callOf, stub, summaryOf, timelineOf } from '#test/kit/trace/exampleHarm.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { findHarms } from './findHarms.ts';

const CALLS: Readonly<Record<string, TraceSummary>> = {
  '.': summaryOf(500),
  q: summaryOf(20, { state: 'query' }),
  S: summaryOf(4000),
  s: summaryOf(2800),
  Q: summaryOf(1100, { state: 'query' }),
  T: summaryOf(10_000),
  F: summaryOf(20, { state: 'rejected' }),
  L: summaryOf(20, { state: 'lost' }),
  C: summaryOf(500, { state: 'invalid', code: 'MVCC_READ_CONFLICT' }),
  D: summaryOf(500, { state: 'invalid', code: 'MVCC_READ_CONFLICT', function: 'Dispense' }),
  E: summaryOf(500, { findings: [stub({ code: 'rejected_by_orderer', severity: 'warning' })] }),
};

/** @param letters one key of `CALLS` for each call */
function harmsOf(letters: string, seconds: number, consensus?: string) {
  const calls = letters.split('').map((letter, index) => callOf(index * seconds * 1000, CALLS[letter]));
  return findHarms(timelineOf(calls, consensus), calls);
}
const wordsOf = (...args: Parameters<typeof harmsOf>) =>
  harmsOf(...args)
    .map(({ transactions, effect, isBrief }) => `${transactions.length} ${effect}${isBrief ? ' briefly' : ''}`)
    .join();

test.for([
  ['.....SSSS', '4 slow'],
  ['.....FFFF', '4 rejected'],
  ['.....EEEE', '4 rejected'],
  ['..........SqSSS', '4 slow'],
  ['.....FSSL', '2 slow'],
  ['.....SSSSSSSSSSSS', '12 slow'],
  ['qqqqqQQQQ', '4 slow'],
  ['.....SSS', ''],
  ['.....SS.SS', ''],
  ['...SSSS', ''],
  ['.F..F...F.FFFF', ''],
] as const)('finds in the calls %s, two minutes apart: "%s"', ([letters, words]) => {
  expect(wordsOf(letters, 120)).toBe(words);
});

test('does not join failures that are more than a quarter of an hour apart', () => {
  expect([900, 901].map((seconds) => wordsOf('.....FFFF', seconds))).toEqual(['4 rejected', '']);
});

test('ends a streak after three unharmed calls', () => {
  expect(['.', '...'].map((end) => harmsOf(`.....SSSS${end}`, 60)[0]!.to)).toEqual([null, 484_000]);
});

test('allows for the batch timeout with Raft, but not with BFT', () => {
  expect(['etcdraft', 'BFT'].map((consensus) => wordsOf('.....ssss', 60, consensus))).toEqual(['', '4 slow']);
});

test.for([
  ['FFF', ''],
  ['FFFF', '4 rejected briefly'],
  ['F.F.F.F', '4 rejected'],
  ['LLLL', '4 lost'],
  ['SSSS', '4 slow briefly'],
  ['TTTT', '4 slow'],
  ['CCCCCCCCC', '9 invalid briefly'],
  ['CCCCCCCCCC', '10 invalid'],
  [`LLLL${'.'.repeat(15)}LLLL`, '8 lost'],
  [`LLLL${'.'.repeat(26)}LLLL`, '4 lost,4 lost'],
] as const)('finds in the calls %s, a second apart: "%s"', ([letters, words]) => {
  expect(wordsOf(`${'.'.repeat(200)}${letters}${'.'.repeat(10)}`, 1)).toBe(words);
});

test('separates sparse faults that have healthy calls between them', () => {
  expect(wordsOf(`${'.'.repeat(60)}TTTT......TTTT`, 15)).toBe('4 slow,4 slow');
});

test('ignores a delay of a second in dense traffic', () => {
  expect(wordsOf(`${'q'.repeat(100)}${'Q'.repeat(20)}`, 1)).toBe('');
});

test('finds the failures of one function among those that the application has all the time', () => {
  const usual = 'C.........'.repeat(20);
  expect(['D', 'C'].map((letter) => wordsOf(`${usual}${`C..${letter}......`.repeat(15)}${usual}`, 1))).toEqual([
    '15 invalid',
    '',
  ]);
});

const harmsAmong = (letter: string) => wordsOf(`${'.'.repeat(60)}${`${letter}....`.repeat(8)}`, 1);

test('asks more evidence of conflicts than of other failures', () => {
  expect(['F', 'C'].map(harmsAmong)).toEqual(['8 rejected', '']);
});
