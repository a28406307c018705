import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { expect, it, onTestFinished } from 'vitest';
import { endProcessesWith, processesWith } from '../kit/processes/leftProcesses.ts';
import { needs } from '#test/kit/setup/needs.ts';

it('finds a leftover process by its environment, and ends it', needs('linux'), async () => {
  const mark = randomUUID();
  const child = spawn('sleep', ['600'], { env: { PATH: process.env['PATH'], MARK: mark }, stdio: 'ignore' });
  const ended = once(child, 'exit');
  await expect.poll(() => processesWith(mark)).toEqual([{ pid: child.pid, command: 'sleep 600' }]);
  expect(await endProcessesWith(mark, 100)).toEqual([{ pid: child.pid, command: 'sleep 600' }]);
  expect(await ended).toEqual([null, 'SIGKILL']);
  expect(await endProcessesWith(mark, 0)).toEqual([]);
});

it('ends a program in a session of its own when the run that started it is interrupted', needs('linux'), async () => {
  const mark = randomUUID();
  onTestFinished(async () => void (await endProcessesWith(mark, 0)));
  const script = `
    import { spawn } from 'node:child_process';
    import { guardRun } from '${new URL('../kit/processes/runGuard.ts', import.meta.url).href}';
    guardRun();
    spawn('sleep', ['600'], { detached: true, stdio: 'ignore' });`;
  const env = { PATH: process.env['PATH'], MARK: mark };
  const run = spawn(process.execPath, ['--input-type=module', '--eval', script], { env, stdio: 'ignore' });
  await expect.poll(() => processesWith(mark).map(({ command }) => command)).toContain('sleep 600');
  run.kill('SIGINT');
  await expect.poll(() => processesWith(mark)).toEqual([]);
});
