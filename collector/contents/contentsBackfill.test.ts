import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pino } from 'pino';
import { Registry } from 'prom-client';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { encodeRecord } from '#fabric/blockFiles/blockRecord.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { StoreError } from '#store/errors.ts';
import { vendoredRecording } from '#test/kit/blocks/recordedBlocks.ts';
import { MemoryRecords } from '#test/kit/collector/memoryRecords.ts';
import { backfillPercent } from '#trace/checkpoints/contentsMarks.ts';
import { contentsOf, CONTENTS_POINT } from '#trace/contents/contentsRecord.ts';
import { decodeBlock } from '../blocks/blockSource.ts';
import { type CollectorOptions, startCollector } from '../collector.ts';
import { importAll } from '../importAll.ts';

const blocks = vendoredRecording('v3.1.5').blocks.slice(4, 12);
const contents = { chaincodes: ['basic'] };
const expected = blocks.flatMap(({ transactions }) => transactions.map(({ txId }) => txId)).toSorted();

let folder: string;
let store: MemoryRecords;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'ftl-backfill-'));
  store = new MemoryRecords();
});
afterEach(() => rmSync(folder, { recursive: true }));

const modules = () => ({ store, registry: new Registry(), logger: pino({ level: 'silent' }) });
const writeFiles = (some = blocks) =>
  some.forEach(({ number, bytes }) => writeFileSync(join(folder, `${number}.pb`), bytes));
const writeLedger = () =>
  writeFileSync(
    join(folder, 'blockfile_000000'),
    Buffer.concat(blocks.map(({ bytes }) => encodeRecord(BlockView.fromBytes(bytes)).record)),
  );

async function collect(options: Partial<CollectorOptions> = {}) {
  const running = await startCollector({ logs: [], blocks: [folder], discoverMs: 1, pollMs: 1, ...options }, modules());
  await running.untilCaughtUp();
  await running.stop();
  return running.status();
}

const stored = () => [...store.records.values()].flatMap(({ record }) => contentsOf(record)?.txId ?? []).toSorted();

test.each([
  ['block files', writeFiles],
  ['a ledger file', writeLedger],
])('reads %s again once when contents are switched on, and writes nothing but contents', async (_, write) => {
  write();
  await collect();
  expect(stored()).toEqual([]);
  // Delete the records, as retention would.
  store.records.clear();
  await collect({ contents });
  expect(stored()).toEqual(expected);
  expect(store.records.size).toBe(expected.length);
  expect(backfillPercent(store.saved)).toBeNull();
  expect(await collect({ contents })).toMatchObject({ added: 0, known: 0 });
});

test.each([
  ['block files', writeFiles],
  ['a ledger file', writeLedger],
])('saves its progress in %s, and resumes from there', async (_, write) => {
  write();
  await collect();
  const states: [Map<string, string>, MemoryRecords['records']][] = [];
  store.before = () => void states.push([new Map(store.saved), new Map(store.records)]);
  await collect({ contents, batchRecords: 1 });
  const [saved, records] = states.find(([one]) => (backfillPercent(one) ?? 0) > 50)!;
  store = new MemoryRecords();
  await store.append([...records.values()], saved);
  const before = stored().length;
  const { known } = await collect({ contents });
  expect(stored()).toEqual(expected);
  expect(known).toBeLessThan(before);
});

test('reads the blocks that arrived while contents were switched off', async () => {
  writeFiles(blocks.slice(0, 3));
  await collect({ contents });
  writeFiles(blocks.slice(3));
  await collect();
  await collect({ contents });
  expect(stored()).toEqual(expected);
});

test('reads all blocks again when a mask is added', async () => {
  writeFiles();
  await collect({ contents });
  expect((await collect({ contents: { ...contents, masks: ['Owner'] } })).added).toBe(expected.length);
});

test('does not store earlier contents that have expired', async () => {
  writeFiles();
  await collect();
  const options = { logs: [], blocks: [folder], discoverMs: 1, pollMs: 1, contents: { ...contents, keepMs: 1000 } };
  const running = await startCollector(options, { ...modules(), clock: () => Date.parse('2027-01-01') });
  await running.untilCaughtUp();
  await running.stop();
  expect([stored(), backfillPercent(store.saved)]).toEqual([[], null]);
});

test('keeps contents out of dead letters if the store refuses them, or a log has them', async () => {
  writeFiles(blocks.slice(0, 1));
  const forged = decodeBlock(blocks[0]!.bytes, { contents }).at(-1)?.record;
  expect(JSON.stringify(forged)).toContain('Tom');
  writeFileSync(join(folder, 'peer.log'), `${JSON.stringify(forged)}\n`);
  store.before = (records) => {
    const refused = records.find(({ record }) => record.ftl.point === CONTENTS_POINT);
    if (refused !== undefined) {
      throw new StoreError('invalid_record', `cannot index ${JSON.stringify(refused)}`);
    }
  };
  const path = join(folder, 'dead.ndjson');
  const paths = [join(folder, '4.pb'), join(folder, 'peer.log')];
  const { deadLetters } = await importAll({ paths, contents, deadLetters: { path } }, modules());
  expect(deadLetters).toBe(blocks[0]!.transactions.length + 1);
  expect(readFileSync(path, 'utf8')).not.toContain('Tom');
});
