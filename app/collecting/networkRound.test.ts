import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { pino } from 'pino';
import { expect, onTestFinished, test, vi } from 'vitest';
import { loadOptions } from '#app/config/loadOptions.ts';
import type { Step } from '#base/round.ts';
import { ROUND_MS, TICK_MS } from '#base/ticks.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { requestRound } from '../store/roundSocket.ts';
import { openRound } from './networkRound.ts';

const SOME_ROUNDS = { timeout: 5 * ROUND_MS };

function store(name = 'ftl.db') {
  const stack = new DisposableStack();
  onTestFinished(() => stack.dispose());
  const file = join(stack.use(temporaryFolder()).path, name);
  const { options } = loadOptions({ flags: {}, environment: { FTL_STORE: `sqlite:${file}` } });

  function start(roles = { collects: true, serves: true }) {
    const { round, close } = openRound(options, roles, pino({ enabled: false }));
    const read = vi.fn<Step>();
    stack.adopt(round.join('read', read), (step) => step.cancel());
    stack.defer(close);
    /** A recent round serves a request, so poll this. */
    async function isAskedBy(ask: () => Promise<void>): Promise<boolean> {
      await ask();
      return read.mock.calls.some(([isAsked]) => isAsked);
    }
    return { round, close, isAskedBy };
  }

  return { socket: `${file}.round`, start, command: () => requestRound(options) };
}

test('rounds are rare if a command can ask for one', async () => {
  const { start, command, socket } = store();
  const server = start();
  await expect.poll(() => server.round.everyMs, SOME_ROUNDS).toBe(ROUND_MS);
  await expect.poll(() => server.isAskedBy(command), SOME_ROUNDS).toBe(true);
  server.close();
  expect(existsSync(socket)).toBe(false);
});

test('a server that does not collect passes requests on', async () => {
  const { start } = store();
  const { round } = start({ collects: false, serves: true });
  const collector = start();
  await expect.poll(() => collector.isAskedBy(() => round.request()), SOME_ROUNDS).toBe(true);
});

test('rounds are quick if the path is too long for a socket', () => {
  expect(store(`${'long'.repeat(30)}.db`).start().round.everyMs).toBe(TICK_MS);
});

test.for(['earlier', 'later'] as const)(
  'commands reach the other of two servers after the %s one stops',
  async (stopped) => {
    const { start, command } = store();
    const earlier = start();
    await expect.poll(() => earlier.round.everyMs, SOME_ROUNDS).toBe(ROUND_MS);
    const later = start();
    // Nobody can ask the earlier server meanwhile.
    await expect.poll(() => earlier.round.everyMs, SOME_ROUNDS).toBe(TICK_MS);
    const [ended, remaining] = stopped === 'earlier' ? [earlier, later] : [later, earlier];
    ended.close();
    await expect.poll(() => remaining.isAskedBy(command), SOME_ROUNDS).toBe(true);
    await expect.poll(() => remaining.round.everyMs, SOME_ROUNDS).toBe(ROUND_MS);
  },
);

test('a socket that was deleted comes back', async () => {
  const { start, command, socket } = store();
  const server = start();
  await expect.poll(() => server.round.everyMs, SOME_ROUNDS).toBe(ROUND_MS);
  rmSync(socket);
  await expect.poll(() => server.isAskedBy(command), SOME_ROUNDS).toBe(true);
});
