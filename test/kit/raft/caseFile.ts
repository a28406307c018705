import { readFileSync } from 'node:fs';

/** One command of a data-driven test file of etcd's Raft, with the output that it expects. */
export interface CaseCommand {
  /** Line number and text, for failures. */
  readonly where: string;
  readonly name: string;
  readonly words: readonly string[];
  /** `key=value` and `key=(a, b)`. */
  readonly options: ReadonlyMap<string, readonly string[]>;
  readonly input: string;
  readonly expected: string;
}

export function readCaseFile(path: string): readonly CaseCommand[] {
  const text = readFileSync(path, 'utf8');
  return [...text.matchAll(/^([a-z].*)\n((?:.+\n)*?)----\n((?:.+(?:\n|$))*)/gm)].map((match) => {
    const [, head = '', input = '', expected = ''] = match;
    const [name = '', ...parts] = head.replaceAll(', ', ',').split(' ');
    const pairs = parts.filter((part) => part.includes('=')).map((part) => part.split('='));
    return {
      where: `line ${text.slice(0, match.index).split('\n').length}: ${head}`,
      name,
      words: parts.filter((part) => !part.includes('=')),
      options: new Map(pairs.map(([key = '', value = '']) => [key, value.replaceAll(/[()]/g, '').split(',')])),
      input: input.trim(),
      expected: expected.trim(),
    };
  });
}
