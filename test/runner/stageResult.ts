import { relative } from 'node:path';

export interface Timed {
  readonly name: string;
  readonly ms: number;
}

/** The result of one stage of a run, which is a check or a suite. */
export interface StageResult {
  readonly passed: number;
  readonly failures: readonly string[];
  readonly skips: readonly string[];
  readonly files: readonly Timed[];
}

export const NOTHING: StageResult = { passed: 0, failures: [], skips: [], files: [] };

export interface TestOutcome {
  readonly name: string;
  readonly state: 'passed' | 'failed' | 'skipped' | 'pending';
  readonly skipReason?: string | undefined;
  readonly errors?: readonly string[];
}

export interface FileOutcome {
  readonly path: string;
  /** The file's duration, including its imports and hooks. */
  readonly ms: number;
  readonly hasFailed: boolean;
  /** Errors from loading the file and from its hooks. */
  readonly errors?: readonly string[];
  readonly tests: readonly TestOutcome[];
}

/** An exception or a rejection that no test or hook received. */
export interface UnhandledError {
  /** The file that was running. It is unknown if the error is Vitest's own, as when a worker dies. */
  readonly path?: string | undefined;
  readonly text: string;
}

export interface SuiteOutcome {
  readonly files: readonly FileOutcome[];
  readonly unhandled: readonly UnhandledError[];
}

const CAUSE_LENGTH = 600;

/** CI may keep only the end of its output, so the summary repeats why something failed. */
export function cause([first]: readonly string[] = []): string {
  return first === undefined ? '' : `\n    ${first.replaceAll(/\s+/g, ' ').slice(0, CAUSE_LENGTH)}`;
}

/**
 * A test that was skipped without a reason from `needs` has failed, unless the caller chose tests by their titles or a failed hook
 * explains it.
 */
export function suiteResult(root: string, { files, unhandled }: SuiteOutcome, choosesTests: boolean): StageResult {
  let passed = 0;
  const failures = unhandled.map(
    ({ path, text }) => `${path === undefined ? 'Vitest' : relative(root, path)}: unhandled error${cause([text])}`,
  );
  const skips: string[] = [];
  for (const { path, hasFailed, errors: ofFile, tests } of files) {
    const file = relative(root, path);
    if (hasFailed && !tests.some(({ state }) => state === 'failed')) {
      failures.push(`${file}: failed to load, or in a hook${cause(ofFile)}`);
    }
    for (const { name, state, skipReason, errors } of tests) {
      if (state === 'passed') {
        passed += 1;
      } else if (state === 'failed') {
        failures.push(`${file} > ${name}${cause(errors)}`);
      } else if (skipReason !== undefined) {
        skips.push(`${file} > ${name}: ${skipReason}`);
      } else if (!hasFailed && !choosesTests) {
        failures.push(`${file} > ${name}: did not run. Only \`needs\` of test/kit/setup/needs.ts may skip a test`);
      }
    }
  }
  if (passed + failures.length + skips.length === 0) {
    failures.push('no test ran');
  }
  return { passed, failures, skips, files: files.map(({ path, ms }) => ({ name: relative(root, path), ms })) };
}
