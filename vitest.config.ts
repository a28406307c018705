import { sep } from 'node:path';
import { defineConfig, type TestProjectInlineConfiguration } from 'vitest/config';
import { BACKEND_FOLDERS } from './build/lint/architecture.ts';
import { LongFilesFirst } from './test/kit/setup/longFilesFirst.ts';
import { type Suite, SUITES } from './test/runner/suites.ts';

/**
 * Node loads the product's modules itself, as it does for users. Vite would transform them, load them again for each file without Node's
 * cache of compiled code, and make each use of an import a call.
 */
const PRODUCT = new RegExp(
  `^${RegExp.escape(import.meta.dirname.replaceAll(sep, '/'))}/(?:${BACKEND_FOLDERS.join('|')})/(?!.*\\b(?:test|compliance|conformance)[./]).*\\.ts$`,
);

/** Vitest maps V8's counts onto the code that Vite has transformed. For a module that Node has loaded, it would mark the wrong lines. */
const MEASURES_COVERAGE = process.argv.some((argument) => argument.startsWith('--coverage'));

function projectOf(suite: Suite, index: number): TestProjectInlineConfiguration {
  const { name, include, exclude = [], timeoutMs, sharesServer, sharesProcesses, workers = 2 } = suite;
  return {
    test: {
      name,
      include: [...include],
      exclude: ['**/node_modules/**', ...exclude],
      setupFiles: ['folders', 'loopback', 'seed', 'ports'].map((one) => `test/kit/setup/${one}Setup.ts`),
      globalSetup: [
        // The other suites start the real command, which users run from its bundle.
        ...(sharesProcesses ? [] : ['test/kit/setup/bundleSetup.ts']),
        ...(sharesServer ? [`test/${name}/globalSetup.ts`] : []),
      ],
      testTimeout: timeoutMs,
      hookTimeout: timeoutMs,
      // A busy machine may take a while for what a quiet one does at once. A poll ends before its test, to show its last value.
      expect: { poll: { timeout: timeoutMs / 2 } },
      isolate: sharesProcesses !== true,
      server: { deps: { external: MEASURES_COVERAGE ? [] : [PRODUCT] } },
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
    coverage: {
      include: [`{${BACKEND_FOLDERS.join(',')},web/src}/**/*.{ts,tsx}`],
      exclude: ['**/*.{test,d}.ts', '**/{test,compliance,conformance}/**'],
      reporter: ['text-summary', 'html', 'json'],
      reportOnFailure: true,
    },
    projects: SUITES.map(projectOf),
  },
});
