import { copyFileSync, mkdirSync, readdirSync, readFileSync, utimesSync, writeFileSync } from 'node:fs';
import { Readable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { gunzipSync, gzipSync } from 'node:zlib';
import { pino } from 'pino';
import { Registry } from 'prom-client';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { HEARTBEAT_PREFIX, readHeartbeats } from '#trace/checkpoints/heartbeats.ts';
import { joinReadMarks, READ_MARK_PREFIX } from '#trace/checkpoints/readMarks.ts';
import { StoreError } from '#store/errors.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import { startCollector } from './collector.ts';
import { importAll } from './importAll.ts';
import type { ImportOptions } from './options.ts';
import type { ImportProgress } from './sources/importFiles.ts';
import { CollectorRig, ownLine, ownLines, range } from '#test/kit/collector/collectorRig.ts';
import { MemoryRecords } from '#test/kit/collector/memoryRecords.ts';

const VECTORS = fileURLToPath(new URL('../test/vectors/', import.meta.url));
const BLOCKS = `${VECTORS}fabric-v2.5.9/blocks/`;
const PKI_IDS = `${VECTORS}pki-ids/v2.5.9.json`;

let rig: CollectorRig;
beforeEach(() => {
  rig = new CollectorRig();
});
afterEach(() => rig.remove());

function importInto(store: MemoryRecords, options: ImportOptions) {
  return importAll(options, { store, registry: new Registry(), logger: pino({ level: 'silent' }) });
}

describe('block files', () => {
  it('reads new block files as they appear, and not again after a restart', async () => {
    mkdirSync(rig.path('blocks'));
    copyFileSync(`${BLOCKS}mychannel_0.pb`, rig.path('blocks', 'mychannel_0.pb'));
    await rig.start({ blocks: [rig.path('blocks')] });
    const headers = () => [...rig.store.records.values()].filter(({ record }) => record.ftl.point === 'block.header');
    await rig.until(() => headers().length === 1);
    writeFileSync(rig.path('blocks', 'mychannel_1.pb.gz'), gzipSync(readFileSync(`${BLOCKS}mychannel_1.pb`)));
    await rig.until(() => headers().length === 2);
    await rig.collector.untilCaughtUp();
    await rig.stop();
    await rig.start({ blocks: [rig.path('blocks')] });
    await rig.collector.untilCaughtUp();
    expect(await rig.metric('ftl_collector_block_files_total')).toBe(0);
  });

  it('holds a lease from its start until the block files are stored, although the logs are read earlier', async () => {
    mkdirSync(rig.path('blocks'));
    copyFileSync(`${BLOCKS}mychannel_1.pb`, rig.path('blocks', 'mychannel_1.pb'));
    writeFileSync(rig.path('peer.log'), ownLines(0, 3));
    const hasLease = () => {
      const marks = [...rig.store.saved].filter(([key]) => key.startsWith(READ_MARK_PREFIX));
      return joinReadMarks(marks.map(([, text]) => text))?.backlogUntil !== undefined;
    };
    const leases: boolean[] = [];
    rig.store.before = (records) => {
      if (records.some(({ record }) => record.ftl.point === 'block.header')) {
        leases.push(hasLease());
      }
    };
    await rig.start({ blocks: [rig.path('blocks')] });
    await rig.collector.untilCaughtUp();
    expect([...leases, hasLease()]).toEqual([true, false]);
  });

  it('finds JSON and protobuf block files in subfolders', async () => {
    const cases = `${VECTORS}field-cases/blocks/`;
    mkdirSync(rig.path('blocks', 'cargo'), { recursive: true });
    copyFileSync(`${cases}cargo_8.json`, rig.path('blocks', 'cargo', 'cargo_8.json'));
    copyFileSync(`${cases}config_block.pb`, rig.path('blocks', 'config'));
    await rig.start({ blocks: [rig.path('blocks')] });
    await rig.collector.untilCaughtUp();
    const numbers = [...rig.store.records.values()].flatMap(({ record: { ftl } }) =>
      ftl.point === 'block.header' ? [ftl.block?.number] : [],
    );
    expect(new Set(numbers)).toEqual(new Set([0, 8]));
  });

  it('writes a damaged block file to the dead letters, and reads it once it is replaced', async () => {
    mkdirSync(rig.path('blocks'));
    const whole = readFileSync(`${BLOCKS}mychannel_1.pb`);
    writeFileSync(rig.path('blocks', '1.pb'), whole.subarray(0, whole.length / 2));
    writeFileSync(rig.path('blocks', 'README'), 'no block at all');
    await rig.start({ blocks: [rig.path('blocks', '*')] });
    await rig.until(() => rig.collector.status().deadLetters === 1);
    writeFileSync(rig.path('blocks', '1.pb'), whole);
    await rig.until(() => rig.store.records.size > 0);
    expect(rig.collector.status().deadLetters).toBe(1);
  });
});

describe('nodes.yaml', () => {
  it('attributes a log to its node in nodes.yaml, and writes an identity record', async () => {
    const line =
      '{"level":"info","ts":1767225600.123456,"name":"kvledger","caller":"a.go:1","msg":"[mychannel] Committed block [7] with 1 transaction(s) in 9ms (state_validation=1ms block_and_pvtdata_commit=5ms state_commit=2ms) commitHash=[ab]"}\n';
    writeFileSync(rig.path('node-a.log'), line);
    const node = { name: 'peer0.org1.example.com', msp: 'Org1MSP', kind: 'peer', addresses: ['peer0:7051'] };
    await rig.start({ nodes: [{ ...node, logs: [rig.path('node-a.log')] }] });
    await rig.until(() => rig.store.records.size === 2);
    const [identity, commit] = [...rig.store.records.values()].map(({ record }) => record);
    expect(identity?.ftl).toMatchObject({ point: 'node.identity', sender: { address: 'peer0:7051', msp: 'Org1MSP' } });
    expect(commit?.['service.node.name']).toBe('peer0.org1.example.com');
  });

  it('writes heartbeats if only nodes.yaml names the logs', async () => {
    writeFileSync(rig.path('node-a.log'), '');
    const node = { name: 'peer0.org1.example.com', msp: 'Org1MSP', kind: 'peer', logs: [rig.path('node-a.log')] };
    await rig.start({ logs: [], nodes: [node] });
    const beats = async () => readHeartbeats((await rig.store.checkpoints(HEARTBEAT_PREFIX)).values());
    await expect.poll(beats, { timeout: 30_000 }).toHaveLength(1);
  });

  it('fails to start with bad_nodes_file when nodes.yaml is invalid', async () => {
    await expect(rig.start({ nodes: [{ name: 'x' }] })).rejects.toMatchObject({ code: 'bad_nodes_file' });
  });
});

describe('standard input', () => {
  it('reads standard input to its end, including an unterminated last line', async () => {
    const text = ownLines(0, 500) + ownLine(500).trimEnd();
    const stdin = Readable.from([text.slice(0, 1000), Buffer.from(text.slice(1000))]);
    const store = new MemoryRecords();
    const collector = await startCollector(
      { logs: ['-'] },
      { store, registry: new Registry(), logger: pino({ level: 'silent' }), stdin },
    );
    await collector.ended;
    await collector.stop();
    expect(store.sequence).toEqual(range(0, 501));
  });
});

describe('paths and patterns that match nothing', () => {
  it('reports unmatched patterns with a reason at the start, and reads files that appear later', async () => {
    mkdirSync(rig.path('empty'));
    const logs = ['nothing/*.log', 'peer?.log', 'peer0.log', 'empty'].map((name) => rig.path(name));
    await rig.start({ logs, blocks: [rig.path('blocks')] });
    expect(rig.collector.unmatched).toEqual([
      { pattern: logs[0], reason: `the folder ${rig.path('nothing')} does not exist` },
      { pattern: logs[1], reason: 'no file matches' },
      { pattern: logs[2], reason: 'the file does not exist' },
      { pattern: logs[3], reason: 'the folder is empty' },
      { pattern: rig.path('blocks'), reason: 'the file does not exist' },
    ]);
    writeFileSync(rig.path('peer0.log'), ownLine(0));
    mkdirSync(rig.path('nothing'));
    writeFileSync(rig.path('nothing', 'peer1.log'), ownLine(1));
    await rig.untilSequence(2);
    await rig.stop();
    await rig.start({ logs: logs.slice(0, 3) });
    expect(rig.collector.unmatched).toEqual([]);
  });
});

describe('metrics', () => {
  it('counts lines, bytes, records and dead letters, and reports the lag of each file', async () => {
    const text = `${ownLines(0, 10)}{"ftl":broken\n`;
    writeFileSync(rig.path('peer0.log'), text);
    await rig.start();
    await rig.untilSequence(10);
    expect(await rig.metric('ftl_collector_lines_total')).toBe(11);
    expect(await rig.metric('ftl_collector_bytes_total')).toBe(text.length);
    expect(await rig.metric('ftl_collector_records_total')).toBe(10);
    const page = await rig.registry.metrics();
    expect(page).toContain('ftl_collector_dead_letters_total{code="bad_json"} 1');
    expect(page).toContain(`ftl_collector_lag_bytes{file="${rig.path('peer0.log')}"} 0`);
    expect(page).toContain(`ftl_collector_lag_seconds{file="${rig.path('peer0.log')}"} 0`);
    expect(page).toContain('ftl_collector_write_seconds_count');
  });
});

describe('importAll', () => {
  const recorded = [`${VECTORS}fabric-v2.5.9/logs`, BLOCKS, PKI_IDS.replace('v2.5.9.json', '')];

  it('reads folders of logs and blocks, and adds nothing the second time', async () => {
    const store = await openSqliteStore(rig.path('ftl.db'));
    const progress: ImportProgress[] = [];
    const modules = { store, logger: pino({ level: 'silent' }), registry: new Registry() };
    const first = await importAll({ paths: recorded, onProgress: (at) => progress.push(at) }, modules);
    const blocks = readdirSync(BLOCKS).filter((name) => name.endsWith('.pb')).length;
    expect(first).toMatchObject({ logs: 5, blocks, errors: [], known: 0 });
    expect(first.skipped).toContain(PKI_IDS);
    expect(first.added).toBeGreaterThan(400);
    const last = progress.at(-1);
    expect(last).toMatchObject({ files: 5 + blocks, filesTotal: 5 + blocks, bytes: last?.bytesTotal });
    expect(progress.map((at) => at.bytes)).toEqual(progress.map((at) => at.bytes).toSorted((a, b) => a - b));
    const { records } = await store.info();
    const second = await importAll({ paths: recorded }, modules);
    expect(second).toMatchObject({ added: 0, known: first.added });
    expect((await store.info()).records).toBe(records);
    await store.close();
  });

  it('recognises a debug log with binary bytes, and a log in a container runtime’s JSON format', async () => {
    mkdirSync(rig.path('logs'));
    // A 3.1 peer logged this line. Gossip prints its digests as raw bytes.
    const digest = Buffer.from('9f0954a2453a2cb78fbc7522928d0c0069668f8403672ed463f814c8daca74', 'hex');
    const debug = '2026-11-21 03:33:49.627 UTC 005b DEBU [gossip.pull] Add -> Added <';
    const commit =
      '2026-11-21 03:33:50.082 UTC 0061 INFO [kvledger] commit -> [c] Committed block [1] with 1 transaction(s) in 1ms () commitHash=[]';
    writeFileSync(
      rig.path('logs', 'a.log'),
      Buffer.concat([Buffer.from(debug), digest, Buffer.from(`t, total items: 1\n${commit}\n`)]),
    );
    writeFileSync(
      rig.path('logs', 'b-json.log'),
      `${JSON.stringify({ log: `${commit}\n`, stream: 'stderr', time: '2026-11-21T03:33:50.083Z' })}\n`,
    );
    const store = new MemoryRecords();
    expect(await importInto(store, { paths: [rig.path('logs')] })).toMatchObject({ logs: 2, skipped: [], added: 2 });
  });

  it('gives the same records as following the same lines', async () => {
    const imported = new MemoryRecords();
    await importInto(imported, { paths: [`${VECTORS}fabric-v2.5.9/logs`] });
    for (const name of readdirSync(`${VECTORS}fabric-v2.5.9/logs`)) {
      copyFileSync(`${VECTORS}fabric-v2.5.9/logs/${name}`, rig.path(name));
    }
    await rig.start({ logs: [rig.path('*.gz')] });
    await rig.collector.untilCaughtUp();
    expect([...rig.store.records.keys()].toSorted()).toEqual([...imported.records.keys()].toSorted());
  });

  it('gives a start-up dump the same IDs whether or not more lines follow it', async () => {
    const whole = gunzipSync(readFileSync(`${VECTORS}fabric-v2.5.9/logs/peer0.org1.log.gz`)).toString();
    const afterDump = whole.indexOf('\n', whole.indexOf('rootcert:')) + 1;
    const dumpEnd = whole.indexOf('\n', afterDump) + 1;
    const grown = new MemoryRecords();
    for (const end of [dumpEnd, whole.length]) {
      writeFileSync(rig.path('peer0.log'), whole.slice(0, end));
      await importInto(grown, { paths: [rig.path('peer0.log')] });
    }
    const once = new MemoryRecords();
    await importInto(once, { paths: [rig.path('peer0.log')] });
    expect([...grown.records.keys()].toSorted()).toEqual([...once.records.keys()].toSorted());
  });

  it('reads rotated files of a stream in the order in which they were written', async () => {
    writeFileSync(rig.path('peer0.log.2.gz'), gzipSync(ownLines(0, 5)));
    writeFileSync(rig.path('peer0.log.1'), ownLines(5, 8));
    writeFileSync(rig.path('peer0.log'), ownLines(8, 10).trimEnd());
    const result = await importInto(rig.store, { paths: [rig.folder] });
    expect(result).toMatchObject({ logs: 3, lines: 10, added: 10 });
    expect(rig.store.sequence).toEqual(range(0, 10));
  });

  it('reports a truncated gzip file and keeps its readable records', async () => {
    const whole = gzipSync(ownLines(0, 2000));
    writeFileSync(rig.path('peer0.log.gz'), whole.subarray(0, whole.length / 2));
    writeFileSync(rig.path('peer1.log'), ownLines(5000, 5010));
    const { errors } = await importInto(rig.store, { paths: [rig.path('peer0.log.gz'), rig.path('peer1.log')] });
    expect(errors).toMatchObject([{ file: rig.path('peer0.log.gz'), code: 'torn_gzip' }]);
    expect(rig.store.records.size).toBeGreaterThan(500);
    expect(rig.store.sequence).toContain(5009);
  });

  it('reads rotated files in the order of their numbers, regardless of modification times', async () => {
    writeFileSync(rig.path('peer0.log'), ownLines(8, 10));
    writeFileSync(rig.path('peer0.log.1'), ownLines(5, 8));
    writeFileSync(rig.path('peer0.log.2'), ownLines(0, 5));
    for (const [index, name] of ['peer0.log', 'peer0.log.1', 'peer0.log.2'].entries()) {
      utimesSync(rig.path(name), 1000 + index, 1000 + index);
    }
    await importInto(rig.store, { paths: [rig.folder] });
    expect(rig.store.sequence).toEqual(range(0, 10));
  });

  it('fails with a remedy when the store keeps refusing writes', async () => {
    writeFileSync(rig.path('peer0.log'), ownLines(0, 20_000));
    rig.store.before = () => {
      throw new StoreError('disk_full', 'ftl.db cannot grow: the disk is full.');
    };
    await expect(importInto(rig.store, { paths: [rig.path('peer0.log')], giveUpMs: 100 })).rejects.toMatchObject({
      code: 'store_failed',
      message: expect.stringMatching(/^The store refused all writes for .*the disk is full\. Free some disk space/),
    });
  });

  it('fails with no_such_file for a path that does not exist', async () => {
    await expect(importInto(rig.store, { paths: [rig.path('nothing.log')] })).rejects.toMatchObject({
      code: 'no_such_file',
    });
  });

  it('stops the import when its signal is aborted', async () => {
    writeFileSync(rig.path('peer0.log'), ownLines(0, 20_000));
    const abort = new AbortController();
    const paths = [rig.path('peer0.log')];
    const running = importInto(rig.store, {
      paths,
      readBytes: 4096,
      signal: abort.signal,
      onProgress: () => abort.abort(),
    });
    await expect(running).rejects.toMatchObject({ code: 'aborted' });
  });
});
