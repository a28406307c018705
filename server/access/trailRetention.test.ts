import { join } from 'node:path';
import { pino } from 'pino';
import { expect, onTestFinished, test, vi } from 'vitest';
import { DAY_MS } from '#base/timeUnits.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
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

test('deletes expired entries of the audit trail at the start, and again each day', async () => {
  const folder = temporaryFolder();
  const file = new AccountsFile(join(folder.path, 'accounts.db'));
  vi.useFakeTimers();
  const now = Date.now();
  file.write((db) => [1000, now].forEach((time) => appendToTrail(db, time, EVENT)));
  file.close();
  const access = new Access({ file: file.path, trailKeptMs: 360_000 }, pino({ level: 'silent' }));
  onTestFinished(async () => {
    await access.close();
    vi.useRealTimers();
    folder.remove();
  });
  await access.start();
  await vi.advanceTimersByTimeAsync(1000);
  const times = async () =>
    (await Array.fromAsync(access.trail.pages({}))).flat().map((line) => Date.parse(JSON.parse(line).at));
  expect([await access.trail.list({ to: 2000, limit: 1 }), await times()]).toEqual([[], [now, now]]);
  await vi.advanceTimersByTimeAsync(DAY_MS);
  expect(await times()).toEqual([now + DAY_MS]);
});
