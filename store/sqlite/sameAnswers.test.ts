import { expect, test } from 'vitest';
import { compareAnswers } from '../conformance/sameAnswers.ts';
import { openSqliteStore } from './sqliteStore.ts';

test('gives the same answers when random records arrive in another order', async () => {
  expect.hasAssertions();
  await compareAnswers(5, async (clock) => {
    const store = await openSqliteStore(':memory:', { clock });
    return { store, close: async () => store.close() };
  });
});
