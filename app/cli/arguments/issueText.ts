import { terminalText } from '#base/terminalText.ts';
import type { InputIssue } from '#server/http/parseInput.ts';

/** Describes invalid API parameters, using the names of the corresponding flags. */
export function issueText(
  issues: readonly Pick<InputIssue, 'path' | 'message'>[],
  label = 'error',
  nameOf = (path: string) => `${flagOf(path)}:`,
): string {
  return issues.map(({ path, message }) => terminalText(`${label}: ${nameOf(path)} ${message}`)).join('\n');
}

/** `not.code` is `--not code`. */
export const flagOf = (name: string): string =>
  name.startsWith('not.')
    ? `--not ${name.slice('not.'.length)}`
    : `--${name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
