import { expect, test } from 'vitest';
import { VirtualClock } from '#test/kit/gossip/virtualClock.ts';
import { RecentProblems } from './recentProblems.ts';

const REFUSED = 'refused a connection';

test("logs a persistent problem again only every ten minutes, even if the client's port changes", () => {
  let now = 0;
  const problems = new RecentProblems({ now: () => now });
  const isNew = (address: string, reason = 'unknown organisation') => problems.isNew(REFUSED, { address, reason });
  expect([isNew('10.0.0.1:4001'), isNew('10.0.0.1:4002'), isNew('10.0.0.1:4003')]).toEqual([true, false, false]);
  expect([isNew('10.0.0.2:4001'), isNew('10.0.0.1:4004', 'expired')]).toEqual([true, true]);
  now = 599_999;
  expect(isNew('10.0.0.1:4005')).toBe(false);
  now = 600_000;
  expect([isNew('10.0.0.1:4006'), isNew('10.0.0.1:4007')]).toEqual([true, false]);
});

test('distinguishes peers on the same host by their endpoints', () => {
  const problems = new RecentProblems(new VirtualClock());
  const isNew = (endpoint: string) => problems.isNew('cannot reach a peer', { endpoint, reason: 'closed' });
  expect([isNew('10.0.0.1:7051'), isNew('10.0.0.1:8051'), isNew('10.0.0.1:7051')]).toEqual([true, true, false]);
});
