import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { RULES } from './fabricLog/rules/table.ts';
import { loggingSpecPage } from '../../build/loggingSpecPage.ts';
import { LOGGING_SPECS, loggingSpecText } from './loggingSpec.ts';

describe('the logging specification', () => {
  it('names only loggers whose lines become records', () => {
    const loggers = LOGGING_SPECS.flatMap(({ loggers: { peer, orderer } }) => [...peer, ...orderer]);
    expect(loggers.filter(({ logger }) => !RULES.has(logger))).toEqual([]);
    expect(loggers.length).toBeGreaterThan(5);
  });

  it("follows Fabric's syntax: the default level first, then levels by logger, separated by colons", () => {
    for (const { peer, orderer } of LOGGING_SPECS) {
      for (const spec of [peer, orderer]) {
        expect(spec).toMatch(/^info(:[a-z.A-Z]+=debug)*$/);
      }
    }
  });

  it('matches the reference page', () => {
    const page = readFileSync(new URL('../../docs/reference/logging-spec.md', import.meta.url), 'utf8');
    expect(page).toBe(loggingSpecPage());
  });

  it('prints each level with what it adds and costs', () => {
    for (const { peer, title } of LOGGING_SPECS) {
      expect(loggingSpecText()).toContain(title);
      expect(loggingSpecText()).toContain(`FABRIC_LOGGING_SPEC=${peer}\n`);
    }
  });

  it('wraps its lines at 100 characters', () => {
    const lines = loggingSpecText().split('\n');
    const isOff = (line: string, next = ''): boolean =>
      line.length > 100 ||
      (isText(next) && !/^ *(?:Costs|Adds):/.test(next) && `${line} ${next.trim().split(' ')[0]}`.length <= 100);
    expect(lines.filter(isText).length).toBeGreaterThan(8);
    expect(lines.filter((line, at) => isText(line) && isOff(line, lines[at + 1]))).toEqual([]);
  });
});

/** Whether a line is prose, and not a setting, a logger or a heading. */
function isText(line: string): boolean {
  return line !== '' && !/=|^ {4}|:$/.test(line);
}
