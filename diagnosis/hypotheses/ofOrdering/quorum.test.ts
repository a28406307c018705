import { expect, test } from 'vitest';
import type { Hypothesis } from '../hypothesis.ts';
import type { Timeline } from '../../signals/timeline.ts';
import { acrossChannels, quorumLost } from './quorum.ts';

const lost = (channel: string, more: object = {}) =>
  ({
    ...quorumLost(channel, { from: 0, to: 60_000 }),
    nodes: ['x', 'y'],
    evidence: [],
    ...more,
  }) as unknown as Hypothesis;
const channelsOf = (channels: string[], more?: object) =>
  acrossChannels({ channels, at: 200_000 } as Timeline, [lost('a'), lost('b', more)]).map(({ channel }) => channel);

test('merges lost quorums only if no channel kept working', () => {
  expect(channelsOf(['a', 'b'], { to: 90_000 })).toEqual([null]);
  expect(channelsOf(['a', 'b', 'c'])).toEqual(['a', 'b']);
});

test.for([{ to: 91_000 }, { from: 31_000 }, { nodes: ['x', 'z'] }, { severity: 'error' }])(
  'keeps faults apart that differ in %j',
  (more) => {
    expect(channelsOf(['a', 'b'], more)).toEqual(['a', 'b']);
  },
);
