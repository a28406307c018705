import { expect, test } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import type { ProbedNode } from '#trace/record/probe.ts';
import { ProbeJournal } from './probeJournal.ts';

/** @param second when the node was last asked; negative if it has failed since second 10 */
function nodeOf(id: string, second: number, fields: object = {}): ProbedNode {
  const at = Math.abs(second) * 1000;
  const answer = second < 0 ? { outcome: 'failed', since: 10_000 } : { outcome: 'ok', since: at };
  return stub({ id, kind: 'peer', hasResponded: true, answers: [{ question: 'respond', at, ...answer, ...fields }] });
}

// Each step is the time, and the latest answers of the nodes a and b.
test.for([
  ['waits for another node before it blames the first', '14 -13 8', ''],
  ['blames a node once another has responded', '14 -13 8, 17 -16 16, 18 -16 16', 'a began'],
  ['marks the silence of all nodes', '14 -13 8, 20 -16 -19', 'a began all, b began all'],
  [
    'does not blame the last node to be asked again',
    '20 -16 -19, 78 -70 77, 81 -70 77',
    'a began all, b began all, b ended, a lasts all',
  ],
  ['blames a node that stays silent', '20 -16 -19, 60 -55 59, 81 -77 75', 'a began all, b began all, b ended, a lasts'],
])('%s', ([, steps, expected]) => {
  const journal = new ProbeJournal(undefined);
  const records = `1 1 1, ${steps}`.split(', ').flatMap((step) => {
    const [now, a, b] = step.split(' ').map(Number);
    return journal.observe([nodeOf('a', a!), nodeOf('b', b!)], now! * 1000, true);
  });
  const told = records.map(
    ({ record: { ftl } }) => `${ftl.sender?.id} ${ftl.stage}${ftl.probe?.all_silent ? ' all' : ''}`,
  );
  expect(told.join(', ')).toBe(expected);
});

test('counts only the time between committed canaries as ordered', () => {
  const journal = new ProbeJournal(undefined);
  for (const second of [1, 61, -121, 181]) {
    journal.observe([nodeOf('a', second, { question: 'transaction', channel: 'c' })], Math.abs(second) * 1000, true);
  }
  expect(journal.ordered['c']).toEqual([[1000, 61_000]]);
});
