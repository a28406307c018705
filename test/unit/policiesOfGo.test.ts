import { expect, it } from 'vitest';
import { importedVectors } from '../kit/collector/importedRecording.ts';
import { comparePolicies } from '../kit/policies/policyComparison.ts';
import { type Cut, randomCuts } from '../kit/policies/randomCuts.ts';
import { readRun, writeBlocks } from '../kit/policies/recordedRun.ts';
import { sampled } from '../kit/setup/testRuns.ts';
import { vectorPath } from '../kit/setup/vectorPath.ts';
import { simulationSeeds } from '../kit/simulation/seeds.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';

const run = readRun();
const SEED = simulationSeeds(1)[0]!;

async function compareImported(file: string, has?: Cut) {
  const store = await importedVectors([file]);
  const examined = has ? { ...run, transactions: sampled(run.transactions, 5), states: sampled(run.states, 8) } : run;
  try {
    return await comparePolicies(store, examined, has);
  } finally {
    await store.close();
  }
}

it('concludes as a Go peer did under random policies, and calls no needed endorsement spare', async () => {
  const { faults, unknown, spares } = await compareImported(vectorPath('policies', 'blocks.gz'));
  expect(faults).toEqual([]);
  expect(unknown).toEqual([]);
  expect(spares).toBe(run.transactions.flatMap(({ twins }) => twins).filter(({ length }) => length === 1).length);
});

it.for(sampled(Object.entries(randomCuts(SEED, run)), 2))(
  `never contradicts the Go peer without %s (TEST_SEED=${SEED})`,
  async ([, has]) => {
    using folder = temporaryFolder();
    const blocks = run.blocks.filter(({ number }) => has(number));
    const { faults, agreements } = await compareImported(writeBlocks(folder.path, blocks), has);
    expect(faults).toEqual([]);
    expect(agreements).toBeGreaterThan(0);
  },
);
