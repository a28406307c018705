import { ConfigError } from '#app/config/loadOptions.ts';
import { readText } from '#base/readText.ts';
import { parseInput } from '#server/http/parseInput.ts';
import { checkRule } from '#server/rules/ruleSearch.ts';
import { FileRule } from '#server/rules/fileRules.ts';
import { parseRuleYaml } from './ruleYaml.ts';

/**
 * Reads the list of rules in the file of `--rules`, optionally under the key `rules`.
 * @throws ConfigError for the first invalid rule
 */
export function readRuleFile(path: string): FileRule[] {
  const fail = (problem: string, cause?: unknown) =>
    new ConfigError(`--rules: ${path}: ${problem}`, { cause, file: path });
  let content: unknown;
  try {
    content = parseRuleYaml(readText(path)) ?? [];
  } catch (error) {
    throw fail((error as Error).message, error);
  }
  const entries = typeof content === 'object' && content !== null && 'rules' in content ? content.rules : content;
  if (!Array.isArray(entries)) {
    throw fail('expected a list of rules, each with name, search and severity');
  }
  const names = new Set<string>();
  return entries.map((entry: unknown, n) => {
    const read = parseInput(FileRule, typeof entry === 'object' && entry !== null ? entry : {});
    if ('issues' in read) {
      throw fail(`rule ${n + 1}: ${read.issues.map(({ path: key, message }) => `${key}: ${message}`).join('; ')}`);
    }
    if (names.size === names.add(read.data.name).size) {
      throw fail(`rule ${n + 1}: an earlier rule has the same name`);
    }
    try {
      checkRule(read.data);
    } catch (error) {
      throw fail(`rule ${n + 1}: ${(error as Error).message.replace(/ \(body\)$/, '')}`, error);
    }
    return read.data;
  });
}
