import { expect, test } from 'vitest';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import type { WithStore } from '../kit/ledger/reference/compare.ts';
import { type JudgedRecall, judgeRecalls } from '../kit/ledger/reference/judgeRecall.ts';
import { IS_LONG } from '../kit/setup/testRuns.ts';
import { lineageSeeds } from '../kit/simulation/seeds.ts';

const USUAL_LEDGERS = 40;

const inMemory: WithStore = async (use) => {
  const store = await openSqliteStore(':memory:');
  try {
    return await use(store);
  } finally {
    await store.close();
  }
};

function summary(name: string, recalls: readonly JudgedRecall[]): string {
  const findings = Map.groupBy(
    recalls.flatMap(({ descendants }) => descendants),
    ([, finding]) => finding,
  );
  const groups = recalls.map(({ firstGroups }) => firstGroups).toSorted((a, b) => a - b);
  const counts = Array.from(findings, ([finding, { length }]) => `${finding} ${length}`).toSorted();
  return `${name}: ${recalls.length} recalls; descendants: ${counts.join(', ')}; groups at first: median ${groups[groups.length >> 1]}, at most ${groups.at(-1)}\n`;
}

test('shows every true descendant in one of the two tiers of a recall, or names an omission that applies', async () => {
  const seeds = lineageSeeds(USUAL_LEDGERS);
  const recalls = (await Array.fromAsync(seeds, (seed) => judgeRecalls(inMemory, seed))).flat();
  const whole = recalls.filter(({ isDamaged }) => !isDamaged);
  if (IS_LONG) {
    process.stdout.write(summary('all', recalls) + summary('whole evidence', whole));
  }
  const missed = recalls.flatMap(({ seed, key, descendants }) =>
    descendants.flatMap(([other, finding]) =>
      finding === 'missed' ? `TEST_SEED=${seed}: ${key} went into ${other}` : [],
    ),
  );
  expect(missed).toEqual([]);
  // The run proves nothing unless some descendants needed the second tier. A replay of a few seeds may have none.
  const needsGroups = whole.some(({ descendants }) => descendants.some(([, finding]) => finding === 'step 1'));
  expect(needsGroups || seeds.length < USUAL_LEDGERS).toBe(true);
});
