import { expect, it, onTestFinished } from 'vitest';
import { openStore } from '#store/openStore.ts';
import { askAboutLargeTransactions, LARGE_ANSWERS } from '#test/kit/blocks/largeTransactions.ts';

it('keeps the keys and fields of large transactions up to the limits, and names a gap beyond them', async () => {
  const store = await openStore('sqlite::memory:');
  onTestFinished(() => store.close());
  expect(await askAboutLargeTransactions(store)).toEqual(LARGE_ANSWERS);
});
