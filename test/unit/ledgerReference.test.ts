import { expect, test } from 'vitest';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import type { WithStore } from '../kit/ledger/reference/compare.ts';
import { compareLedgers } from '../kit/ledger/reference/compareLedgers.ts';
import type { Family } from '../kit/ledger/reference/generator/scenario.ts';
import { SHAPES } from '../kit/ledger/reference/generator/supplyDesign.ts';
import { IS_LONG } from '../kit/setup/testRuns.ts';
import { lineageSeeds, simulationSeeds } from '../kit/simulation/seeds.ts';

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
const DAMAGE = ['blocks', 'retention', 'contents', 'unvalidated', 'hidden', 'masked', 'cut'];
const OMISSIONS = ['earlier_value', 'undated', 'repeated', 'unknown_payer', 'not_comparable'];

const inMemory: WithStore = async (use) => {
  const store = await openSqliteStore(':memory:');
  try {
    return await use(store);
  } finally {
    await store.close();
  }
};

/**
 * Compares the ledgers of a family. That proves nothing if omissions excuse every answer, or if the damage never shows, so it returns the
 * wanted counts that never occurred. A replay of a few seeds may lack some.
 */
async function lackingAfter(family: Family, usualLedgers: number, wanted: readonly string[]): Promise<string[]> {
  const seeds = (family === 'goods' ? lineageSeeds : simulationSeeds)(usualLedgers);
  const counts = await compareLedgers(inMemory, family, seeds, 500);
  if (IS_LONG) {
    process.stdout.write(
      Array.from(counts, ([name, count]) => `${family}: ${name} ${count}\n`)
        .toSorted()
        .join(''),
    );
  }
  return seeds.length < usualLedgers ? [] : wanted.filter((name) => !counts.has(name));
}

const exactly = (...kinds: string[]) => kinds.map((kind) => `${kind} by block: exact`);
const omissions = (...kinds: string[]) => kinds.map((kind) => `omission ${kind}`);

test('answers as a replay of the whole ledger does, or names an omission that applies', async () => {
  const wanted = [
    ...exactly(...KINDS, 'filteredState', 'changes', 'lifeCycle'),
    ...KINDS.map((kind) => `${kind} by date: exact`),
    ...omissions(...DAMAGE, ...OMISSIONS),
  ];
  expect(await lackingAfter('assets', 200, wanted)).toEqual([]);
});

test('follows payments to oneself, private balances and a fallback holder as a replay does', async () => {
  const wanted = [
    ...exactly('overview', 'transfers', 'holders', 'statement', 'patterns'),
    ...omissions('private_balances'),
  ];
  expect(await lackingAfter('holders', 60, wanted)).toEqual([]);
});

test('lists the changes and life cycles of a workflow as a replay does, or names an omission that applies', async () => {
  const wanted = [...exactly('changes', 'lifeCycle'), ...omissions(...DAMAGE, 'earlier_version')];
  expect(await lackingAfter('workflows', 60, wanted)).toEqual([]);
});

test('shows no false relative of goods and misses none silently, whatever their fields are called', async () => {
  const wanted = [
    ...exactly('lineage'),
    'lineage by block: undecided',
    ...SHAPES.map((shape) => `links of shape ${shape} followed`),
    'links of inputs deleted followed',
    'links of inputs reduced followed',
    ...omissions(...DAMAGE),
  ];
  expect(await lackingAfter('goods', 70, wanted)).toEqual([]);
});

test('doubts a sum whose record was last written in a block that only the logs show', async () => {
  const counts = await compareLedgers(inMemory, 'assets', [3347, 7205], 500);
  expect(counts.get('omission earlier_record')).toBeGreaterThan(0);
});

test('takes no order for goods if keys have no prefix, and names both the mask and the cut of a value', async () => {
  const counts = await compareLedgers(inMemory, 'goods', [1143, 1196, 1222], 500);
  expect(counts.get('omission cut')).toBeGreaterThan(0);
});

test('takes no wallet, setting or certificate for goods, and no input for an output, on short ledgers', async () => {
  const counts = await compareLedgers(
    inMemory,
    'goods',
    [1090, 1166, 1175, 1234, 417, 476, 697, 1453, 1914, 2672, 2832, 3296],
    500,
  );
  expect(counts.get('links followed')).toBeGreaterThan(0);
});

test('judges lineage rightly after merges, and after retention of the last block', async () => {
  const counts = await compareLedgers(
    inMemory,
    'goods',
    [730506, 730759, 730907, 2114, 1889, 2544, 4172, 840222, 840532],
    500,
  );
  expect(counts.get('omission retention')).toBeGreaterThan(0);
});
