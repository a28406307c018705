import { expect, test } from 'vitest';
import { TraceList } from '#server/traces/schemas.ts';
import { spawnServing } from '../kit/processes/servingFtl.ts';

test('start --recording plays back the recorded network as if it were running now', async () => {
  const ftl = spawnServing(['start', '--recording']);
  try {
    const url = await ftl.url;
    const newest = async () =>
      TraceList.parse(await (await fetch(`${url}/api/v1/traces?sort=startedAt&order=desc&limit=1000`)).json()).items;
    await expect.poll(async () => (await newest()).length).toBeGreaterThan(20);
    const first = await newest();
    const age = Date.now() - Date.parse(first[0]?.startedAt ?? '');
    expect(age).toBeLessThan(60_000);
    // Playback continues: more transactions appear, and blocks add their outcomes.
    await expect.poll(async () => (await newest()).length).toBeGreaterThan(first.length);
    const outcomes = async () =>
      (await newest()).filter((trace) => trace.code === 'VALID' && trace.creator !== null).length;
    await expect.poll(outcomes).toBeGreaterThan(20);
    // The demonstration records contents by default.
    const owned = async () => TraceList.parse(await (await fetch(`${url}/api/v1/traces?field=Owner:Tom`)).json()).items;
    await expect.poll(owned).not.toEqual([]);
  } finally {
    await ftl.end('SIGINT');
  }
  expect((await ftl.end('SIGINT')).status).toBe(0);
});
