import { expect, onTestFinished, test } from 'vitest';
import { refreshAll } from '#store/conformance/readEverything.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { importedRecording } from '#test/kit/collector/importedRecording.ts';

async function countsOf(store: TraceStore) {
  const { states, findings } = await store.statistics({});
  return { states, findings };
}

test('the stored counts of lost and rejected transactions stay the same while retention deletes parts of their incidents', async () => {
  const store = await importedRecording('fabric-incidents');
  onTestFinished(() => store.close());
  const expected = await countsOf(store);
  expect(expected.states).toMatchObject({ lost: 17, rejected: 60 });
  for (const time of ['22:12:30', '22:13:10', '22:13:30', '22:15:10', '23:00:00']) {
    await store.dropBefore(`2026-12-25T${time}Z`, '2026-01-01T00:00:00Z');
    await refreshAll(store);
    expect(await countsOf(store)).toEqual(expected);
  }
  expect(await store.countTraces({}, 1)).toBe(0);
});
