import { defineConfig, type TestProjectInlineConfiguration } from 'vitest/config';
import { LongFilesFirst } from './test/kit/setup/longFilesFirst.ts';
import { type Suite, SUITES, UNIT } from './test/runner/suites.ts';

function projectOf(suite: Suite, index: number): TestProjectInlineConfiguration {
  const { name, include, exclude = [], timeoutMs, sharesServer, workers = 2 } = suite;
  return {
    test: {
      name,
      include: [...include],
      exclude: ['**/node_modules/**', ...exclude],
      setupFiles: ['test/kit/setup/loopbackSetup.ts', 'test/kit/setup/seedSetup.ts', 'test/kit/setup/portsSetup.ts'],
      globalSetup: sharesServer ? [`test/${name}/globalSetup.ts`] : [],
      testTimeout: timeoutMs,
      hookTimeout: Math.max(timeoutMs, 60_000),
      // A busy machine may take a while for what a quiet one does at once.
      expect: { poll: { timeout: suite === UNIT ? 25_000 : 60_000 } },
      // Loading the modules again for each file takes longer than the unit tests.
      isolate: suite !== UNIT,
      maxWorkers: workers,
      sequence: { groupOrder: index },
    },
  };
}

/** One project for each suite. `test/run.ts` runs them, and decides which are skipped. */
export default defineConfig({
  test: {
    globalSetup: ['test/kit/setup/runSetup.ts'],
    sequence: { sequencer: LongFilesFirst },
    projects: SUITES.map(projectOf),
  },
});
