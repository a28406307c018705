import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pino } from 'pino';
import { Registry } from 'prom-client';
import { afterAll, expect, it, onTestFinished, vi } from 'vitest';
import { startCollector } from '#collector/collector.ts';
import { importAll } from '#collector/importAll.ts';
import { loadOptions } from '#app/config/loadOptions.ts';
import { vendoredRecording } from '#test/kit/blocks/recordedBlocks.ts';
import { MemoryRecords } from '#test/kit/collector/memoryRecords.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { maskMark } from '#trace/checkpoints/maskMarks.ts';
import { commonCollectorOptions } from './collectorOptions.ts';
import { watchMasks } from './maskWarnings.ts';

const { path: folder, remove } = temporaryFolder();
afterAll(remove);
const blocks = vendoredRecording('v3.1.5')
  .blocks.slice(0, 8)
  .map(({ number, bytes }) => {
    const path = join(folder, `${number}.pb`);
    writeFileSync(path, bytes);
    return path;
  });

const modules = (store: MemoryRecords) => ({ store, registry: new Registry(), logger: pino({ level: 'silent' }) });

function optionsWith(masks: string) {
  const configFile = join(folder, 'ftl.yaml');
  writeFileSync(configFile, `store: sqlite:${folder}/ftl.db\ncontents: '*'\ncontentsMask: ${masks}\n`);
  return loadOptions({ flags: {}, environment: {}, configFile }).options;
}

async function imported(masks: string, { paths = blocks, store = new MemoryRecords() } = {}) {
  const { unmatchedMasks } = await importAll({ ...commonCollectorOptions(optionsWith(masks)), paths }, modules(store));
  return { unmatchedMasks, hasColour: /Color\\":\\"\w/.test(JSON.stringify([...store.records.values()])) };
}

it.each(['Owner, Color', '[Owner，Color]', '[basic：Color]'])(
  'stores no colour with contentsMask: %s',
  async (masks) => {
    expect(await imported(masks)).toEqual({ unmatchedMasks: [], hasColour: false });
  },
);

it.each(['Colour', 'basci:Color', 'Owner Color'])(
  'reports that the mask %s matched nothing in an import',
  async (mask) => {
    expect(await imported(mask)).toEqual({ unmatchedMasks: [mask], hasColour: true });
  },
);

it('reports no unmatched mask before any contents are collected', async () => {
  expect((await imported('Colour', { paths: blocks.slice(0, 1) })).unmatchedMasks).toEqual([]);
});

it('records a mask in the store even if no contents are collected', async () => {
  const store = new MemoryRecords();
  await importAll(
    { ...commonCollectorOptions({ ...optionsWith('Owner'), contents: [] }), paths: blocks },
    modules(store),
  );
  expect([...(await store.checkpoints('mask:')).keys()]).toEqual([maskMark('set', 'Owner')]);
});

it('does not report a mask that matched in an earlier run', async () => {
  const store = new MemoryRecords();
  store.saved.set(maskMark('matched', 'Rare'), 'true');
  expect((await imported('Rare', { store })).unmatchedMasks).toEqual([]);
});

it('logs an unmatched mask once, and shows a warning without its name until it matches', async () => {
  const [store, options] = [new MemoryRecords(), optionsWith('Owner, Colour')];
  const running = await startCollector(
    { ...commonCollectorOptions(options), logs: [], blocks, pollMs: 1 },
    modules(store),
  );
  onTestFinished(() => running.stop());
  await expect.poll(() => store.saved.has(maskMark('missed', 'Colour')), { timeout: 30_000 }).toBe(true);
  await running.stop();

  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const log: unknown[] = [];
  const watch = watchMasks(
    options,
    store,
    pino({ level: 'warn' }, { write: (line) => void log.push(JSON.parse(line)) }),
  );
  await vi.advanceTimersByTimeAsync(10_000);
  expect(log).toMatchObject([{ mask: 'Colour' }]);
  expect(watch.warnings()).toMatchObject([{ component: 'contents-mask' }]);
  expect(JSON.stringify(watch.warnings())).not.toContain('Colour');
  store.saved.set(maskMark('matched', 'Colour'), 'true');
  await vi.advanceTimersByTimeAsync(10_000);
  expect(watch.warnings()).toEqual([]);
  expect(vi.getTimerCount(), 'polls although every mask has matched').toBe(0);
  watch.stop();
});
