import { mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import { UnreadMarker } from '../pipeline/unreadMarker.ts';
import { BlockFiles, type BlockSourceModules } from './blockFiles.ts';

test('marks a lag when block files that arrive after the start take ten seconds to read, and clears it afterwards', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'ftl-block-files-'));
  let now = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => now);
  const marks: unknown[] = [];
  const marker = new UnreadMarker({
    id: 'a',
    heartbeats: new Map(),
    isRelief: false,
    lags: () => files.lags(),
    hasOldBlocks: () => files.hasOldBlocks,
    clock: () => now,
    write: (source) => void marks.push(JSON.parse(source.checkpoint()![1] || '"cleared"')),
  });
  const pass = (ms: number) => {
    now += ms;
    marker.tick();
  };
  const saved: unknown[] = [];
  // A store that takes five seconds for each file, whatever it contains.
  const pipeline = { room: async () => pass(5000), addRecords: (records: unknown) => saved.push(records) };
  const modules = { pipeline, checkpoints: new Map() } as unknown as BlockSourceModules;
  const files = new BlockFiles({ patterns: [folder], pollMs: 1 }, modules);
  onTestFinished(async () => {
    await files.stop();
    clock.mockRestore();
    rmSync(folder, { recursive: true });
  });
  const untilRead = async (count: number) => {
    while (saved.length < count || !files.caughtUp) {
      await sleep(1);
    }
  };
  files.start();
  await untilRead(0);
  pass(60_000);
  expect(marks).toEqual([]);

  // Move all files in at once, so that a single scan finds them.
  const staged = mkdtempSync(`${folder}-`);
  for (const number of [1, 2, 3]) {
    writeFileSync(join(staged, `block${number}`), '');
  }
  renameSync(staged, join(folder, 'mychannel'));
  await untilRead(3);
  pass(1000);
  pass(1000);
  const behind = { behindSince: 60_000, bytes: 0 };
  expect(marks).toEqual([{ ...behind, at: 70_000 }, { ...behind, at: 75_000 }, 'cleared']);
});
