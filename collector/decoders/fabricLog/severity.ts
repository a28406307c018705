import type { LocatedConsole } from './consoleLine.ts';

/** These functions test for level warning or above without parsing the line, because they run on every line that no rule matches. */

const ESC = String.fromCharCode(0x1b);
const LEVEL = /WARN|ERRO|DPAN|PANI|FATA/y;

export function isWarningConsole(line: string, { bracket, arrow, moduleFirst }: LocatedConsole): boolean {
  // There may be a colour code between level and logger.
  const end = line[bracket - 1] === 'm' ? line.lastIndexOf(ESC, bracket) : bracket;
  LEVEL.lastIndex = moduleFirst ? arrow + 4 : line.lastIndexOf(' ', end - 1) + 1;
  return LEVEL.test(line);
}

export const isWarningJson = (line: string): boolean => /^\{"level":"(?:warn|error|d?panic|fatal)"/.test(line);

export const isWarningLogfmt = (line: string): boolean =>
  /^(?:ts=\S{1,60} )?level=(?:warn|error|d?panic|fatal) /.test(line);
