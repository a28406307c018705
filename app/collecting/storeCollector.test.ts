import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import pino from 'pino';
import { Registry } from 'prom-client';
import { afterAll, expect, test } from 'vitest';
import { SIGN_IN_CHECKPOINT } from '#trace/checkpoints/signInMark.ts';
import { replacing } from '#test/kit/server/runningServer.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import { StoreCollector } from './storeCollector.ts';

const folder = temporaryFolder();
afterAll(folder.remove);

test('copies its checkpoints to a new store, even if that store already has the sign-in checkpoint', async () => {
  const log = join(folder.path, 'peer0.log');
  writeFileSync(log, '');
  const [first, second] = await Promise.all([openSqliteStore(':memory:'), openSqliteStore(':memory:')]);
  await first.append([], new Map([['file:earlier.log', '{"offset":7}']]));
  await second.append([], new Map([[SIGN_IN_CHECKPOINT, 'on']]));
  let current = first;
  const store = replacing({
    append: (...values) => current.append(...values),
    checkpoints: (prefix) => current.checkpoints(prefix),
  })(first);
  const modules = { store, logger: pino({ level: 'silent' }), registry: new Registry() };
  const collector = await StoreCollector.start({ logs: [log], start: 'end' }, modules);
  current = second;
  collector.restart();
  await collector.untilCaughtUp();
  await collector.stop();
  const carried = await second.checkpoints();
  await Promise.all([first.close(), second.close()]);
  expect(carried.get('file:earlier.log')).toBe('{"offset":7}');
});
