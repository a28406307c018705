/**
 * Runs the commands in the manual's `console` blocks, and writes their output below them:
 *
 *     node test/manual/outputs.ts [PAGE…]
 */
import { PAGES, readPage } from '../unit/docs/pages.ts';
import { ExampleTerminal } from './exampleTerminal.ts';
import { repeatableExamples } from './transcripts.ts';
import { writeOutputs } from './writeOutputs.ts';

using terminal = new ExampleTerminal();
for (const path of process.argv.length > 2 ? process.argv.slice(2) : PAGES) {
  const examples = repeatableExamples(readPage(path));
  writeOutputs(path, examples, await terminal.outputsOf(examples));
}
