import { expect, test } from 'vitest';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import type { WithStore } from '../kit/ledger/reference/compare.ts';
import { compareLedgers } from '../kit/ledger/reference/compareLedgers.ts';
import { IS_LONG } from '../kit/setup/testRuns.ts';
import { simulationSeeds } from '../kit/simulation/seeds.ts';

const USUAL_LEDGERS = 200;
const KINDS = [
  'overview',
  'transfers',
  'holders',
  'statement',
  'flows',
  'patterns',
  'discrepancies',
  'state',
  'stateGroups',
  'writeSums',
  'eventSums',
  'events',
];
const OMISSIONS = [
  'blocks',
  'retention',
  'contents',
  'unvalidated',
  'hidden',
  'masked',
  'cut',
  'earlier_value',
  'undated',
  'repeated',
  'unknown_payer',
  'not_comparable',
];

const inMemory: WithStore = async (use) => {
  const store = await openSqliteStore(':memory:');
  try {
    return await use(store);
  } finally {
    await store.close();
  }
};

test('answers as a replay of the whole ledger does, or names an omission that applies', async () => {
  const seeds = simulationSeeds(USUAL_LEDGERS);
  const counts = await compareLedgers(inMemory, seeds, 500);
  if (IS_LONG) {
    process.stdout.write(
      Array.from(counts, ([name, count]) => `${name} ${count}\n`)
        .toSorted()
        .join(''),
    );
  }
  // The comparison proves nothing if omissions excuse every answer, or if the damage never shows. A replay of a few seeds may lack some.
  const wanted = [
    ...KINDS.flatMap((kind) => [`${kind} by block: exact`, `${kind} by date: exact`]),
    ...OMISSIONS.map((kind) => `omission ${kind}`),
  ];
  expect(seeds.length < USUAL_LEDGERS ? [] : wanted.filter((name) => !counts.has(name))).toEqual([]);
});

test('doubts a sum whose record was last written in a block that only the logs show', async () => {
  const counts = await compareLedgers(inMemory, [3347, 7205], 500);
  expect(counts.get('omission earlier_record')).toBeGreaterThan(0);
});
