import { DefaultReporter, type TestModule, type TestSpecification } from 'vitest/node';
import { textOf } from './outcomeReporter.ts';
import { cause } from './stageResult.ts';

const EVERY_MS = 10_000;

/**
 * Prints how far a suite is, and each failure as soon as its file ends. A line for each of a thousand files that pass would hide both.
 * In a terminal, Vitest also shows the files that are running.
 */
export default class ProgressReporter extends DefaultReporter {
  #files = 0;
  #done = 0;
  #failed = 0;
  #timer: NodeJS.Timeout | undefined;

  override onTestRunStart(specifications: readonly TestSpecification[]): void {
    super.onTestRunStart(specifications);
    this.#files = specifications.length;
    this.#timer = setInterval(() => this.log(this.#progress()), EVERY_MS).unref();
  }

  override onTestModuleEnd(module: TestModule): void {
    this.#done += 1;
    this.#failed += module.state() === 'failed' ? 1 : 0;
    super.onTestModuleEnd(module);
  }

  override onTestRunEnd(...results: Parameters<DefaultReporter['onTestRunEnd']>): void {
    clearInterval(this.#timer);
    super.onTestRunEnd(...results);
  }

  protected override printTestModule(module: TestModule): void {
    const failures = [
      ...[module, ...module.children.allSuites()].map((suite) => ({
        name: 'loading, or a hook',
        errors: suite.errors(),
      })),
      ...Array.from(module.children.allTests('failed'), (test) => ({ name: test.fullName, ...test.result() })),
    ];
    for (const { name, errors: [first] = [] } of failures) {
      if (first !== undefined) {
        this.log(`failed: ${module.relativeModuleId} > ${name}${cause([textOf(first)])}`);
      }
    }
  }

  #progress(): string {
    const seconds = ((performance.now() - this.start) / 1000).toFixed(0);
    return `${seconds.padStart(6)} s  ${this.#done} of ${this.#files} files, ${this.#failed} failed`;
  }
}
