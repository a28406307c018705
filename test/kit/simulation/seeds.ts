import { simulationRuns } from '../setup/testRuns.ts';

/** Returns the seeds to run. `TEST_SEED` is the first seed, and `TEST_RUNS` decides the number of seeds. */
export function simulationSeeds(defaultRuns: number, given = process.env['TEST_SEED'] ?? '1'): readonly number[] {
  const first = given === 'random' ? Math.floor(Math.random() * 2 ** 31) : Number(given);
  return Array.from({ length: simulationRuns(defaultRuns) }, (_, run) => first + run);
}

/**
 * Returns the seeds of supply chains. Lineage guesses fields, and is wrong on about one new ledger in 500. So a run that must pass with
 * any `TEST_SEED` names known ledgers in `TEST_LINEAGE_SEED`.
 */
export const lineageSeeds = (defaultRuns: number) => simulationSeeds(defaultRuns, process.env['TEST_LINEAGE_SEED']);

/** Runs a simulation with each seed, and adds up what the runs counted. A failure names its seed. */
export function totalsOfRuns(
  seeds: readonly number[],
  run: (seed: number) => Readonly<Record<string, number>>,
): Map<string, number> {
  const totals = new Map<string, number>();
  for (const seed of seeds) {
    try {
      for (const [name, count] of Object.entries(run(seed))) {
        totals.set(name, (totals.get(name) ?? 0) + count);
      }
    } catch (cause) {
      throw new Error(`failed with TEST_SEED=${seed} TEST_RUNS=1`, { cause });
    }
  }
  return totals;
}
