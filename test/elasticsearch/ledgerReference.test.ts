import { expect, test } from 'vitest';
import { compareLedgers } from '../kit/ledger/reference/compareLedgers.ts';
import { lineageSeeds, simulationSeeds } from '../kit/simulation/seeds.ts';
import { inCluster } from './freshStore.ts';

const USUAL_LEDGERS = 12;
const USUAL_SUPPLY_CHAINS = 7;

test('answers as a replay of the whole ledger does, or names an omission that applies', async () => {
  const seeds = simulationSeeds(USUAL_LEDGERS);
  const counts = await compareLedgers(inCluster, 'assets', seeds, 30);
  const wanted = ['statement by block: exact', 'statement by date: exact', 'statement by date: excused'];
  expect(seeds.length < USUAL_LEDGERS ? [] : wanted.filter((name) => !counts.has(name))).toEqual([]);
});

test('traces goods as a replay of the whole ledger does, or says what it may miss', async () => {
  const seeds = lineageSeeds(USUAL_SUPPLY_CHAINS);
  const counts = await compareLedgers(inCluster, 'goods', seeds, 30);
  const wanted = ['lineage by block: exact', 'changes by block: exact'];
  expect(seeds.length < USUAL_SUPPLY_CHAINS ? [] : wanted.filter((name) => !counts.has(name))).toEqual([]);
});
