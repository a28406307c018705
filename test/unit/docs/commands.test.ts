import { describe, expect, it } from 'vitest';
import { liveExamples, repeatableExamples } from '../../manual/transcripts.ts';
import { codeBlocks, commandsOf, inlineCode } from './codeBlocks.ts';
import { refusalOf } from './ftlCommands.ts';
import { PAGES, readPage } from './pages.ts';

/** Returns a command's arguments to `ftl`, however it is started; null for other programs. */
function ftlArguments([program, ...args]: readonly string[]): readonly string[] | null {
  if (program === 'ftl') {
    return args[0] === 'COMMAND' ? null : args;
  }
  if (program === 'npx') {
    return ftlArguments(args);
  }
  const inContainer = args.indexOf('/app/bin/ftl.js');
  return inContainer === -1 ? null : args.slice(inContainer + 1);
}

function refusals(script: string, lenient: boolean): string[] {
  return commandsOf(script).flatMap((words) => {
    const args = ftlArguments(words);
    const refusal = args === null ? null : refusalOf(args, lenient);
    return refusal === null ? [] : [`${words.join(' ')}: ${refusal}`];
  });
}

it('shell scripts are split as a shell splits them', () => {
  const script = `A=1 ftl start --logs '/x/*.log' \\\n  --port 0   # note\nftl traces --json | jq -r '[.a, .b] | @csv' > x; FTL=y\n`;
  expect(commandsOf(script)).toEqual([
    ['ftl', 'start', '--logs', '/x/*.log', '--port', '0'],
    ['ftl', 'traces', '--json'],
    ['jq', '-r', '[.a, .b] | @csv'],
  ]);
  expect([refusalOf(['traces', '--jsn'], false), refusalOf(['trace'], true)]).toEqual([
    expect.stringContaining('--jsn'),
    null,
  ]);
});

it('benchmarks take the options that the manual gives them', () => {
  const commands = PAGES.flatMap((page) => inlineCode(page)).filter((code) => code.startsWith('node test/perf/'));
  const unknown = commands.filter((code) => {
    const [, script = '', ...words] = code.split(' ');
    const flags = words.filter((word) => word.startsWith('--')).map((word) => word.slice(2));
    return flags.some((flag) => !new RegExp(`\\b'?${flag}'?: \\{ type`).test(readPage(script)));
  });
  expect(commands.length).toBeGreaterThan(5);
  expect(unknown).toEqual([]);
});

it.each(['README', 'docs/tutorial'])('%s has the same commands in Chinese as in English', (name) => {
  const [english, chinese] = ['md', 'zh-CN.md'].map((end) => codeBlocks(`${name}.${end}`).map(({ text }) => text));
  expect(chinese).toEqual(english);
});

describe('commands of the manual', () => {
  it.each(PAGES)('%s names only commands and options of ftl that exist', (page) => {
    // test/e2e/manual.test.ts runs the `sh` blocks. The `shell` blocks need the live network of test/manual/pictures.ts.
    const blocks = codeBlocks(page).filter(({ language }) => language === 'sh' || language === 'shell');
    expect(blocks.flatMap(({ text }) => refusals(text, false))).toEqual([]);
    const transcribed = [...repeatableExamples(readPage(page)), ...liveExamples(readPage(page))];
    expect(transcribed.flatMap(({ command }) => refusals(command.replace(/ < \S+/, ''), false))).toEqual([]);
    expect(inlineCode(page).flatMap((code) => refusals(code, true))).toEqual([]);
  });
});
