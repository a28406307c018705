import { expect, test } from 'vitest';
import { stub, summaryOf, times } from '#test/kit/trace/exampleHarm.ts';
import type { TraceQuery } from '#trace/search/traceQuery.ts';
import { isoOf } from '../../signals/time.ts';
import { Successes } from './successes.ts';

test.for([
  ['not_committed_by', 'warning', 'new', 1000],
  ['not_committed_by', 'warning', 'asked', 9000],
  ['slow_stage', 'warning', 'new', 9000],
  ['slow_stage', 'info', 'asked', 1000],
] as const)('after a call with %s (%s) of the %s peer, finds a success at %i', async ([code, severity, peer, at]) => {
  const first = summaryOf(100, { startedAt: isoOf(1000), findings: [{ code, severity, identities: [peer] }] });
  const traces = ({ hasProblem }: TraceQuery) =>
    Promise.resolve({
      items: [hasProblem === false ? summaryOf(100, { startedAt: isoOf(9000) }) : first],
      next: 'more',
    });
  const successes = new Successes(stub({ traces }));
  const question = { after: 0, participant: 'asked' };
  expect(successes.first(question)).toBeNull();
  expect(await successes.ask()).toBe(true);
  expect(successes.first(question)).toBe(at);
});

const callAt = (second: number) => summaryOf(1, { startedAt: isoOf(second * 1000) });

/** A store with a call every third second for five minutes, to which the node `p` responds from a given second. */
function respondingFrom(second: number): Successes {
  const calls = times(100, (n) => callAt(3 * n));
  const traces = ({ from = '', order }: TraceQuery) => {
    const items = calls.filter(({ startedAt }) => startedAt! >= from);
    return { items: order === 'desc' ? items.toReversed() : items, next: null };
  };
  const trace = ({ startedAt = '' }) => ({
    edges: [
      { to: 'q', point: 'endorse', status: 200 },
      { to: 'p', point: 'deliver', status: 200 },
      { to: 'p', point: 'endorse', status: null },
      { to: 'p', point: 'broadcast', status: startedAt < isoOf(second * 1000) ? 503 : 200 },
    ],
  });
  return new Successes(stub({ traces, trace }));
}

test.for([3, 51, 150, 297, 300])('finds the first response of a node that is back at second %i', async (second) => {
  const successes = respondingFrom(second);
  const question = { after: 0, participant: 'p', hasResponded: true } as const;
  successes.first(question);
  expect([await successes.ask(), successes.first(question)]).toEqual(
    second < 300 ? [true, second * 1000] : [false, null],
  );
  expect(await successes.ask()).toBe(false);
});

test.for([
  [3, null],
  [4, 3000],
] as const)('after a change at second %i, remembers the success at %s', async ([second, at]) => {
  const successes = respondingFrom(0);
  successes.first({ after: 1 });
  await successes.ask();
  successes.update([callAt(second), callAt(9)]);
  expect(successes.first({ after: 1 })).toBe(at);
});
