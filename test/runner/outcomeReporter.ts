import { writeFileSync } from 'node:fs';
import { stripVTControlCharacters } from 'node:util';
import type { Reporter, SerializedError, TestModule } from 'vitest/node';
import type { FileOutcome, SuiteOutcome, UnhandledError } from './stageResult.ts';

/** Vitest truncates the values in an error's message, but includes them in full in its diff. */
export const textOf = (error: { message: string; diff?: string | undefined }): string =>
  stripVTControlCharacters(`${error.message} ${error.diff ?? ''}`);

function outcomeOf(module: TestModule): FileOutcome {
  const { prepareDuration, setupDuration, collectDuration, duration } = module.diagnostic();
  return {
    path: module.moduleId,
    ms: prepareDuration + setupDuration + collectDuration + duration,
    hasFailed: module.state() === 'failed',
    errors: [module, ...module.children.allSuites()].flatMap((suite) => suite.errors().map(textOf)),
    tests: Array.from(module.children.allTests(), (test) => ({
      name: test.fullName,
      state: test.result().state,
      skipReason: test.meta().skipReason,
      errors: test.result().errors?.map(textOf) ?? [],
    })),
  };
}

/** The stack says where the error comes from, which no test's name does. */
function unhandledOf(error: SerializedError): UnhandledError {
  const { VITEST_TEST_PATH: path } = error;
  const texts = [error, error.cause].flatMap((one) => one?.stack ?? one?.message ?? []);
  return { path: typeof path === 'string' ? path : undefined, text: stripVTControlCharacters(texts.join(' ')) };
}

/** Writes each file's outcome to the file that TEST_OUTCOMES names. Vitest's own JSON leaves the time of hooks out. */
export default class OutcomeReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[], unhandled: readonly SerializedError[]): void {
    const outcome: SuiteOutcome = { files: modules.map(outcomeOf), unhandled: unhandled.map(unhandledOf) };
    writeFileSync(process.env['TEST_OUTCOMES']!, JSON.stringify(outcome));
  }
}
