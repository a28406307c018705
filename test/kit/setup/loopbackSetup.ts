import { basename } from 'node:path';
import { afterAll, afterEach } from 'vitest';
import { endProcessesWith } from '../processes/leftProcesses.ts';
import { separateCompileCaches } from './compileCaches.ts';
import { guardLoopback, withOption } from './loopbackGuard.ts';
import { addRefused, REPORT, takeRefused } from './refusedTargets.ts';

/**
 * Runs before every test file. It fails a test in which anything tries to connect beyond loopback or to look up a name, and it fails a file
 * that leaves a program running.
 */
const preload = new URL('./loopbackPreload.ts', import.meta.url);
preload.searchParams.set('report', REPORT);
const option = `--import=${preload.href}`;
guardLoopback(addRefused, option);
separateCompileCaches();
// Pass the guard on through the environment too, for programs that are started synchronously.
process.env['NODE_OPTIONS'] = withOption(process.env['NODE_OPTIONS'], option);

/** How long to wait for programs that were asked to stop and are slow to exit. */
const GRACE_MS = 20_000;

function fail(): void {
  const targets = takeRefused();
  if (targets.length > 0) {
    throw new Error(`Tests speak to nobody beyond loopback; this tried: ${targets.join(', ')}`);
  }
}
afterEach(fail);
// Also catch attempts in hooks and after the last test.
afterAll(fail);
// All programs that tests start, and their children, have the report's name in their environment.
afterAll(async () => {
  const left = await endProcessesWith(basename(REPORT), GRACE_MS);
  const commands = left.map(({ command }) => command);
  if (left.length > 0) {
    throw new Error(`Tests end what they start; this was left running:\n${commands.join('\n')}`);
  }
});
