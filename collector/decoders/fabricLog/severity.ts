import { type LocatedConsole, levelOffset } from './consoleLine.ts';

/** These functions test for level warning or above without parsing the line, because they run on every line that no rule matches. */

const LEVEL = /WARN|ERRO|DPAN|PANI|FATA/y;

export function isWarningConsole(line: string, located: LocatedConsole): boolean {
  LEVEL.lastIndex = levelOffset(line, located);
  return LEVEL.test(line);
}

export const isWarningJson = (line: string): boolean => /^\{"level":"(?:warn|error|d?panic|fatal)"/.test(line);

export const isWarningLogfmt = (line: string): boolean =>
  /^(?:ts=\S{1,60} )?level=(?:warn|error|d?panic|fatal) /.test(line);
