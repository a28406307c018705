import { afterAll, expect, test } from 'vitest';
import { endEngine } from '../kit/ledger/questions/askTables.ts';
import { compareAnswers } from '../kit/ledger/questions/compareAnswers.ts';
import { simulationSeeds } from '../kit/simulation/seeds.ts';
import { inCluster } from './freshStore.ts';

const USUAL_LEDGERS = 9;

afterAll(() => endEngine());

test('answers questions about tables as plain loops over the true ledger do, or says what it cannot tell', {
  timeout: 600_000,
}, async () => {
  const seeds = simulationSeeds(USUAL_LEDGERS);
  const { counts, faults } = await compareAnswers(inCluster, seeds);
  expect(faults).toEqual([]);
  const wanted = ['exact', 'damaged rows', 'damaged totals', 'incomplete ledger'];
  expect(seeds.length < USUAL_LEDGERS ? [] : wanted.filter((name) => !(name in counts))).toEqual([]);
});
