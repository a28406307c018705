import { simulationRuns } from '../setup/testRuns.ts';

/** Returns the seeds to run. `TEST_SEED` is the first seed, and `TEST_RUNS` decides the number of seeds. */
export function simulationSeeds(defaultRuns: number): readonly number[] {
  const given = process.env['TEST_SEED'] ?? '1';
  const first = given === 'random' ? Math.floor(Math.random() * 2 ** 31) : Number(given);
  return Array.from({ length: simulationRuns(defaultRuns) }, (_, run) => first + run);
}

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
