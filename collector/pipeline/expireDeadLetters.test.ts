import { readdirSync, readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { pino } from 'pino';
import { Registry } from 'prom-client';
import { expect, onTestFinished, test } from 'vitest';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { createCollectorMetrics } from '../metrics.ts';
import { DeadLetters } from './deadLetters.ts';
import { expireDeadLetters } from './expireDeadLetters.ts';

function letterFile(maxBytes = 1e9) {
  const folder = temporaryFolder();
  onTestFinished(folder.remove);
  const path = join(folder.path, 'dead.ndjson');
  let now = 0;
  const metrics = createCollectorMetrics(new Registry(), { queued: () => 0, lags: () => [] });
  const letters = new DeadLetters({ path, maxBytes, keep: 5 }, { metrics, logger: pino(), clock: () => now });
  const names = () => readdirSync(folder.path).toSorted().toReversed();
  return {
    path,
    names,
    write(time: number, ...lines: readonly string[]): Promise<void> {
      now = time;
      lines.forEach((line) => letters.add({ origin: { file: 'peer0.log' }, code: 'bad_json', reason: '', line }));
      return letters.flush();
    },
    lines: (): string[] =>
      names()
        .flatMap((name) => readFileSync(join(folder.path, name), 'utf8').split('\n').slice(0, -1))
        .map((letter) => JSON.parse(letter).line),
  };
}

test('deletes exactly the expired letters from the current and the rotated files', async () => {
  const file = letterFile(350);
  for (let time = 1; time <= 8; time++) {
    await file.write(time, `账户 ${time}`);
  }
  expect(file.names()).toHaveLength(3);
  await expireDeadLetters(file.path, 5);
  expect(file.lines()).toEqual(['账户 5', '账户 6', '账户 7', '账户 8']);
  await expireDeadLetters(file.path, 9);
  await file.write(9, 'later');
  expect(file.lines()).toEqual(['later']);
});

test('loses no letter that is written while the file is rewritten', async () => {
  const file = letterFile();
  const kept = Array.from({ length: 3000 }, (_, n) => `kept ${n} ${'é'.repeat(100)}`);
  await file.write(1, 'expired');
  await file.write(2, ...kept);
  const state = { isDone: false };
  const expiry = expireDeadLetters(file.path, 2).finally(() => (state.isDone = true));
  while (!state.isDone) {
    kept.push(`new ${kept.length}`);
    void file.write(3, kept.at(-1)!);
    await setImmediate();
  }
  await Promise.all([expiry, file.write(3)]);
  expect([...new Set(file.lines())]).toEqual(kept);
});

test('deletes expired letters that follow a letter from a clock that was ahead', async () => {
  const file = letterFile();
  await file.write(Date.now() + 1e9, 'ahead');
  await file.write(1, 'expired');
  await expireDeadLetters(file.path, 2);
  expect(file.lines()).toEqual(['ahead']);
});

test('keeps the mode of the file, leaves other files alone, and removes what a killed process left', async () => {
  const file = letterFile();
  const old = '{"time":"1970-01-01T00:00:00.001Z","line":"cut of';
  for (const ending of ['', '.saved', '.1.rewritten-7']) {
    writeFileSync(file.path + ending, old, { mode: 0o600 });
    utimesSync(file.path + ending, 1, 1);
  }
  const { mode } = statSync(file.path);
  await expireDeadLetters(file.path, 2);
  expect(file.names()).toEqual(['dead.ndjson.saved', 'dead.ndjson']);
  expect(statSync(file.path)).toMatchObject({ size: 0, mode });
  expect(readFileSync(`${file.path}.saved`, 'utf8')).toBe(old);
});
