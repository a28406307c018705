import { expect, test } from 'vitest';
import { eventTime, eventWords, newestFirst } from './nodeEvents.ts';

const [from, to] = ['2026-11-21T10:02:01.250000Z', '2026-11-21T10:07:30.000000Z'];
const now = Date.parse('2026-11-21T12:00:00Z');
const clock = (iso: string) => new Date(iso).toTimeString().slice(0, 8);

test.each([
  [{ from, to, ended: true }, `from ${clock(from)} to ${clock(to)}`],
  [{ from, to, ended: false }, `from ${clock(from)}, last logged at ${clock(to)}`],
  [{ from, to: from, ended: false }, `at ${clock(from)}`],
])('%o', (event, words) => {
  expect(eventTime(event, now)).toBe(words);
});

test('gives events a display name, and lists the newest first', () => {
  expect(eventWords('no_leader')).toBe('no consensus leader');
  const rest = { node: 'a', channel: null, other: null, ended: true, message: '', records: [] };
  const old = { ...rest, kind: 'no_leader', from, to: from } as const;
  const young = { ...rest, kind: 'panic', from, to } as const;
  expect(newestFirst([old, young])).toEqual([young, old]);
});
