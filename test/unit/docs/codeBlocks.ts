import { readPage } from './pages.ts';

export interface CodeBlock {
  readonly page: string;
  readonly line: number;
  /** The language after the opening fence, or empty if none is named. */
  readonly language: string;
  readonly text: string;
}

export function codeBlocks(page: string): readonly CodeBlock[] {
  const text = readPage(page);
  return Array.from(
    text.matchAll(/^```(\w*)(?: \w+)?\n([\s\S]*?)^```/gm),
    ({ index, 1: language = '', 2: code = '' }) => ({
      page,
      line: text.slice(0, index).split('\n').length + 1,
      language,
      text: code,
    }),
  );
}

/** Returns the inline code in sentences and tables, as it is rendered. */
export function inlineCode(page: string): readonly string[] {
  const text = readPage(page).replaceAll(/^```[^\n]*\n[\s\S]*?^```/gm, '');
  return Array.from(text.matchAll(/(`+)(.+?)\1/g), ([, , code = '']) => code.replaceAll('\\|', '|').trim());
}

/**
 * Splits a shell script into commands, each a list of words, at pipes, `&&`, `;` and line ends. It drops redirections, leading variables
 * and quotes, and expands nothing, which is enough for the manual's scripts.
 */
export function commandsOf(script: string): readonly (readonly string[])[] {
  const commands: string[][] = [[]];
  const text = script.replaceAll('\\\n', ' ');
  const tokens = /[^\S\n]*(?:(#[^\n]*)|(\n|&&|\|\||[|;&])|((?:'[^']*'|"(?:\\.|[^"\\])*"|\\.|[^\s'"|;&\\])+))/gy;
  for (const [, , end, word] of text.matchAll(tokens)) {
    if (end !== undefined) {
      commands.push([]);
    } else if (word !== undefined) {
      commands.at(-1)?.push(unquoted(word));
    }
  }
  return commands
    .map((words) => withoutRedirections(words.slice(words.findIndex((word) => !/^[A-Za-z_]\w*=/.test(word)))))
    .filter((words) => words.length > 0 && !/^[A-Za-z_]\w*=/.test(words[0] as string));
}

const unquoted = (word: string): string =>
  word.replaceAll(/'([^']*)'|"((?:\\.|[^"\\])*)"|\\(.)/g, (_, single, double, one) => single ?? double ?? one);

function withoutRedirections(words: readonly string[]): readonly string[] {
  const at = words.findIndex((word) => /^\d?>{1,2}/.test(word));
  return at === -1 ? words : words.slice(0, at);
}
