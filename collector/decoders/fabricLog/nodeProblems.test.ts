import { describe, expect, it } from 'vitest';
import { reportProblem, reportRecovery } from './nodeProblems.ts';
import { FabricState } from './state.ts';

const START = Date.parse('2026-11-21T00:20:00Z');
const problem = { event: 'no_leader', channel: 'c' } as const;

describe('a problem that a node logs repeatedly', () => {
  /** Each case lists seconds and log lines, each followed by the event that is expected. */
  it.each([
    ['once a minute', '0 down began, 59.999 down, 60 down lasts, 119.999 down, 120 down lasts'],
    ['as ended only once', '0 down began, 5 up ended, 6 up'],
    ['again when it returns after 10 seconds', '0 down began, 5 up ended, 15 down began, 16 up ended'],
    [
      'that returns within 10 seconds only if it persists',
      '0 down began, 5 up ended, 5 down, 14.999 down, 15 down began, 16 down, 17 up ended',
    ],
    [
      'no more than once while it flaps',
      '0 down began, 5 up ended, 14 down, 14.5 up, 14.9 down, 14.95 up, 16 down began',
    ],
    ['again in an older file', '50 down began, 20 down began, 30 down'],
    ['again in an older file after it has ended', '50 down began, 51 up ended, 45 down began'],
    ['as ended only by a line that is not older than the problem', '50 down began, 49.999 up, 50 up ended'],
    ['as ended only if it began', '0 up, 1 down began'],
  ])('reports a problem %s', (_, lines) => {
    const state = new FabricState({ fallbackName: 'node' });
    const told = lines.split(', ').map((text) => {
      const [seconds, line] = text.split(' ');
      const entry = { time: new Date(START + Number(seconds) * 1000).toISOString(), level: 'warn', logger: 'x' };
      const record = (line === 'down' ? reportProblem : reportRecovery)(entry, state, problem);
      return `${seconds} ${line} ${record?.ftl.stage ?? ''}`.trimEnd();
    });
    expect(told.join(', ')).toBe(lines);
  });
});
