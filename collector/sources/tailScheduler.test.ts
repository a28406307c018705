import { expect, it } from 'vitest';
import { Round } from '#base/round.ts';
import { until } from '#test/kit/until.ts';
import type { FollowedStream } from './followedStream.ts';
import { TailScheduler } from './tailScheduler.ts';

/** A closed stream that has changed at every check. `onLook` is called while its files are being checked. */
function changingStream(onLook: (stream: FollowedStream) => void) {
  const stream = {
    reads: 0,
    looks: 0,
    changedAt: -Infinity,
    isOpen: false,
    canClose: false,
    hasFailed: false,
    get watched() {
      this.looks++;
      onLook(stream as unknown as FollowedStream);
      return '';
    },
    judge: () => 'changed',
    read: async () => {
      stream.reads++;
      return false;
    },
    close: async () => undefined,
  };
  return stream;
}

it('does not read a stream again that was released while its files were being checked', async () => {
  const scheduler = new TailScheduler({ openFiles: 10, clock: Date.now });
  const released = changingStream((stream) => void scheduler.release(stream));
  const other = changingStream(() => undefined);
  const step = new Round(1).join('look', () => scheduler.look());
  try {
    scheduler.wake(released as unknown as FollowedStream);
    scheduler.wake(other as unknown as FollowedStream);
    await until(() => released.looks > 0 && other.reads > 5);
    expect(released).toMatchObject({ reads: 1, looks: 1 });
  } finally {
    step.cancel();
    await scheduler.stop();
  }
});
