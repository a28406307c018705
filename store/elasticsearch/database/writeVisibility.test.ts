import { expect, test, vi } from 'vitest';
import { WriteVisibility } from './writeVisibility.ts';

test('refreshes only the indices with invisible writes, and each of them once', async () => {
  const send = vi.fn<(indices: readonly string[]) => Promise<void>>().mockResolvedValue();
  const visibility = new WriteVisibility(send);
  visibility.noteWrite('a');
  await Promise.all([visibility.makeVisible(['a', 'b']), visibility.makeVisible(['a'])]);
  expect(send.mock.calls).toEqual([[['a']]]);
});

test('refreshes an index again if the refresh that it waited for has failed', async () => {
  const send = vi.fn<(indices: readonly string[]) => Promise<void>>().mockResolvedValue();
  send.mockRejectedValueOnce(new Error('busy'));
  const visibility = new WriteVisibility(send);
  visibility.noteWrite('a');
  const results = await Promise.allSettled([visibility.refresh(['a']), visibility.makeVisible(['a'])]);
  expect(results).toMatchObject([{ status: 'rejected' }, { status: 'fulfilled' }]);
  expect(send.mock.calls).toEqual([[['a']], [['a']]]);
});
