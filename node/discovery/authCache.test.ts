import { expect, it } from 'vitest';
import { AuthCache, type AuthCacheOptions } from './authCache.ts';

const signed = (text: string) => ({
  data: Buffer.from(text),
  identity: Buffer.from('client'),
  signature: Buffer.from('signature'),
});

/** Creates a cache, and records the requests that it had to check. Requests that contain an x are denied. */
function rig(options: Partial<AuthCacheOptions> = {}) {
  const cache = new AuthCache({ enabled: true, maxSize: 4, purgeRetentionRatio: 0.75, ...options });
  const checked: string[] = [];
  const ask = (text: string, sequence = 0, channel = 'a'): Promise<boolean> =>
    cache.isAllowed({ channel, sequence }, signed(text), () => {
      checked.push(text);
      return Promise.resolve(!text.includes('x'));
    });
  return { ask, checked };
}

it('caches allowed and denied requests separately for each channel', async () => {
  const { ask, checked } = rig();
  expect([await ask('1'), await ask('1'), await ask('x'), await ask('x')]).toEqual([true, true, false, false]);
  expect(await ask('1', 0, 'b')).toBe(true);
  expect(checked).toEqual(['1', 'x', '1']);
});

it('checks again after a change of the configuration', async () => {
  const { ask, checked } = rig();
  await ask('1', 0);
  await ask('1', 1);
  await ask('1', 1);
  expect(checked).toEqual(['1', '1']);
});

it('drops the oldest entries when it is full', async () => {
  const { ask, checked } = rig();
  for (const text of ['1', '2', '3', '4', '5', '2', '1']) {
    await ask(text);
  }
  expect(checked).toEqual(['1', '2', '3', '4', '5', '1']);
  const keepsAll = rig({ maxSize: 1, purgeRetentionRatio: 1 });
  for (const text of ['1', '2', '2', '1']) {
    await keepsAll.ask(text);
  }
  expect(keepsAll.checked).toEqual(['1', '2', '1']);
});

it('checks every request when it is disabled', async () => {
  const { ask, checked } = rig({ enabled: false });
  await ask('1');
  await ask('1');
  expect(checked).toHaveLength(2);
});
