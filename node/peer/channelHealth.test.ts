import { afterEach, expect, it, vi } from 'vitest';
import { NodeProblems } from '#node/tracing/nodeProblems.ts';
import { ChannelHealth } from './channelHealth.ts';

afterEach(() => void vi.useRealTimers());

function peerHealth() {
  vi.useFakeTimers();
  const events: string[] = [];
  const problems = new NodeProblems({
    nodeEvent: ({ event, channelId }, stage, error = '') => void events.push(`${event} ${channelId} ${stage} ${error}`),
  });
  return { events, health: new ChannelHealth(problems) };
}

it('records channel_stopped for any failure, repeats it every minute, and ends it when the channel is open again', async () => {
  const { events, health } = peerHealth();
  const channel = { channelId: 'trade', failure: null as string | null };
  health.opened(channel);
  health.allOpen();
  channel.failure = 'plugin failed';
  health.failed('trade', new Error(channel.failure));
  await vi.advanceTimersByTimeAsync(61_000);
  health.opened({ channelId: 'trade', failure: null });
  await vi.advanceTimersByTimeAsync(61_000);
  expect(events).toEqual([
    'channel_stopped trade began plugin failed',
    'channel_stopped trade lasts plugin failed',
    'channel_stopped trade ended ',
  ]);
});

it('records a channel that does not open at the start, but not one that the peer failed to join', () => {
  const { events, health } = peerHealth();
  health.failed('trade', new Error('damaged'));
  health.allOpen();
  health.failed('other', new Error('bad snapshot'));
  expect(events).toEqual(['channel_stopped trade began damaged']);
  expect(health.check()).toEqual([{ component: 'channel trade', reason: 'damaged' }]);
});
