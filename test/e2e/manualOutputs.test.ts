import { afterAll, beforeAll, expect, test } from 'vitest';
import { requireProgram } from '#test/kit/setup/needs.ts';
import { ExampleTerminal } from '../manual/exampleTerminal.ts';
import { repeatableExamples, isShownAs } from '../manual/transcripts.ts';
import { PAGES, readPage } from '../unit/docs/pages.ts';

const terminal = new ExampleTerminal();
beforeAll(() => void requireProgram('script'));
afterAll(() => terminal[Symbol.dispose]());

test.each([
  ['a\nb 12 c\nd', 'a\nb … c\n…', true],
  ['a\nb\nc', 'a\nb', false],
  ['a\nb', '…\nc', false],
])('compares the output %j with %j', (printed, shown, expected) => {
  expect(isShownAs(printed, shown)).toBe(expected);
});

test.concurrent.each(PAGES.filter((page) => repeatableExamples(readPage(page)).length > 0))(
  '%s shows what its commands print (`node test/manual/outputs.ts` writes it)',
  async (page) => {
    const examples = repeatableExamples(readPage(page));
    const outputs = await terminal.outputsOf(examples);
    const printed = examples.map(({ output }, n) => (isShownAs(outputs[n]!, output) ? output : outputs[n]));
    expect(printed).toEqual(examples.map(({ output }) => output));
  },
);
