import { expect, test } from 'vitest';
import { stub, summaryOf } from '#test/kit/trace/exampleHarm.ts';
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
