import { expect, test } from 'vitest';
import { arbitraryHistory } from '../conformance/arbitraryHistory.ts';
import { arbitraryYears } from '../conformance/arbitraryYears.ts';
import { compareReadingOrders } from '../conformance/readingOrders.ts';
import { compareAnswers, TEST_OPTIONS } from '../conformance/sameAnswers.ts';
import { sqlitePlace } from '../conformance/sqlitePlace.ts';
import { openSqliteStore } from './sqliteStore.ts';

test(
  'gives the same answers as an oldest-first read when block ranges are read in any order and the process is killed',
  TEST_OPTIONS,
  async () => {
    expect.hasAssertions();
    await compareReadingOrders(4, sqlitePlace);
  },
);

test.each([
  ['a minute', arbitraryHistory],
  ['years', arbitraryYears],
])('gives the same answers when random records of %s arrive in another order', TEST_OPTIONS, async (_time, history) => {
  expect.hasAssertions();
  await compareAnswers(
    5,
    async (clock) => {
      const store = await openSqliteStore(':memory:', { clock });
      return { store, close: async () => store.close() };
    },
    history,
  );
});
