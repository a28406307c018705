import { basename } from 'node:path';
import { afterAll, afterEach } from 'vitest';
import { endProcessesWith } from '../processes/leftProcesses.ts';
import { separateCompileCaches } from './compileCaches.ts';
import { guardLoopback, withOption } from './loopbackGuard.ts';
import { addRefused, REPORT, takeRefused } from './refusedTargets.ts';

/**
 * Set up before every test file: the test fails in which anything tries to reach somebody beyond loopback, or to look a name up; and the
 * file fails that leaves a program running.
 */
const preload = new URL('./loopbackPreload.ts', import.meta.url);
preload.searchParams.set('report', REPORT);
const option = `--import=${preload.href}`;
guardLoopback(addRefused, option);
separateCompileCaches();
// For programs that are started synchronously.
process.env['NODE_OPTIONS'] = withOption(process.env['NODE_OPTIONS'], option);

/** For programs that are told to end and take their time. */
const GRACE_MS = 20_000;

function fail(): void {
  const targets = takeRefused();
  if (targets.length > 0) {
    throw new Error(`Tests speak to nobody beyond loopback; this tried: ${targets.join(', ')}`);
  }
}
afterEach(fail);
// For what tries in a hook, or after the last test.
afterAll(fail);
// All programs that tests start, and those that these start, have the report's name in their environment.
afterAll(async () => {
  const left = await endProcessesWith(basename(REPORT), GRACE_MS);
  const commands = left.map(({ command }) => command);
  if (left.length > 0) {
    throw new Error(`Tests end what they start; this was left running:\n${commands.join('\n')}`);
  }
});
