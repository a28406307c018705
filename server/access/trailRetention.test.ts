import { join } from 'node:path';
import { pino } from 'pino';
import { expect, onTestFinished, test, vi } from 'vitest';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { english } from '#trace/texts/render.ts';
import { Access } from './access.ts';
import { AccountsFile } from './accountsFile.ts';
import { appendToTrail } from './auditTrail.ts';

const EVENT = {
  action: 'trail_shortened',
  by: null,
  via: 'retention',
  client: null,
  subject: null,
  detail: null,
} as const;

test.each([true, false])(
  'delays deleting most audit entries by an hour only if the retention 6m may mean months: %s',
  (inDoubt) => {
    const folder = temporaryFolder();
    const file = new AccountsFile(join(folder.path, 'accounts.db'));
    file.write((db) => appendToTrail(db, 1000, EVENT));
    file.close();
    vi.useFakeTimers();
    const access = new Access(
      { file: file.path, trailKeptMs: 360_000, isTrailKeptInDoubt: inDoubt },
      pino({ level: 'silent' }),
    );
    onTestFinished(() => {
      access.close();
      vi.useRealTimers();
      folder.remove();
    });
    const state = () => [access.trail.count(2000), ...access.notices.map(({ text }) => english(text))];
    vi.advanceTimersByTime(3_599_000);
    expect(state().join()).toMatch(inDoubt ? /^1,auditTrailRetention is 6m.*1 of 1/ : /^0$/);
    vi.advanceTimersByTime(1000);
    expect(state()).toEqual([0]);
  },
);
