import {
  appendFileSync,
  copyFileSync,
  mkdirSync,
  renameSync,
  rmSync,
  truncateSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { readFile } from 'node:fs/promises';
import { setImmediate } from 'node:timers/promises';
import { gzipSync, zstdCompressSync } from 'node:zlib';
import { pino } from 'pino';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { until } from '#test/kit/until.ts';
import { CollectorRig, ownLine, ownLines, range } from '#test/kit/collector/collectorRig.ts';

let rig: CollectorRig;
beforeEach(() => {
  rig = new CollectorRig();
});
afterEach(() => rig.remove());

/** The tests run with the file kept open, as for a few logs, and with it closed when idle, as for thousands. */
const WAYS = [
  { name: 'kept open', openFiles: 2000 },
  { name: 'closed at each rest', openFiles: 0 },
];

const MAX_TURNS = 20_000;

const log = () => rig.path('peer0.log');
const utf16 = (text: string) => Buffer.from(text, 'utf16le');
const bigEndian = (text: string) => utf16(text).swap16();

function writeAt(path: string, text: string | Buffer, seconds: number): void {
  writeFileSync(path, text);
  utimesSync(path, seconds, seconds);
}

/** The messages of the warnings that the collector logs from its next start on. */
function warnings(): string[] {
  const messages: string[] = [];
  const write = (line: string) => messages.push((JSON.parse(line) as { msg: string }).msg);
  rig.modules = { logger: pino({ level: 'warn' }, { write }) };
  return messages;
}

describe('a log that grows between being found and its first read', () => {
  it('reads the log after all 90 rotated files that the pattern matches', async () => {
    for (const day of range(0, 90)) {
      writeAt(rig.path(`peer0.log.${90 - day}.gz`), gzipSync(ownLines(day, day + 1)), 1000 + day);
    }
    writeAt(log(), ownLines(90, 91), 2000);
    await rig.start({ logs: [rig.path('peer0.log*')] });
    appendFileSync(log(), ownLines(91, 92));
    await rig.untilSequence(92);
    expect(rig.store.sequence).toEqual(range(0, 92));
  });

  it('reads the log although a rotated file beside it is unreadable', async () => {
    mkdirSync(rig.path('peer0.log.1'));
    writeAt(log(), ownLines(0, 5), 200);
    await rig.start();
    appendFileSync(log(), ownLines(5, 6));
    await rig.untilSequence(6);
    expect(rig.store.sequence).toEqual(range(0, 6));
  });
});

describe.each(WAYS)('a followed file, $name', ({ openFiles }) => {
  beforeEach(() => {
    rig.options = { openFiles };
  });

  it('reads a file from its beginning, and then as it grows', async () => {
    writeFileSync(log(), ownLines(0, 10));
    await rig.start();
    expect(await rig.untilSequence(10)).toEqual(range(0, 10));
    appendFileSync(log(), ownLines(10, 20));
    expect(await rig.untilSequence(20)).toEqual(range(0, 20));
  });

  it('counts as caught up only after reading the lines written since the last check', async () => {
    writeFileSync(log(), ownLines(0, 5));
    await rig.start({ pollMs: 3_600_000 });
    await rig.untilSequence(5);
    appendFileSync(log(), ownLines(5, 9));
    await rig.collector.untilCaughtUp();
    expect(rig.store.sequence).toEqual(range(0, 9));
  });

  it('reaches the end of a log that grows in every turn of the event loop, as when FTL lacks CPU time', async () => {
    writeFileSync(log(), ownLine(0));
    await rig.start();
    let lines = 1;
    do {
      appendFileSync(log(), ownLine(lines++));
      await setImmediate();
    } while (!rig.collector.status().isRead && lines < MAX_TURNS);
    expect(lines).toBeLessThan(MAX_TURNS);
    expect(await rig.untilSequence(lines)).toEqual(range(0, lines));
  });

  it('reads a file that appears later', async () => {
    await rig.start({ start: 'end' });
    mkdirSync(rig.path('deeper'));
    writeFileSync(log(), ownLines(0, 3));
    expect(await rig.untilSequence(3)).toEqual([0, 1, 2]);
  });

  it('reads an incomplete last line only once it is complete', async () => {
    const line = ownLine(1);
    writeFileSync(log(), ownLine(0) + line.slice(0, 50));
    await rig.start();
    expect(await rig.untilSequence(1)).toEqual([0]);
    appendFileSync(log(), line.slice(50, 60));
    await rig.collector.untilCaughtUp();
    expect(rig.store.sequence).toEqual([0]);
    appendFileSync(log(), line.slice(60));
    expect(await rig.untilSequence(2)).toEqual([0, 1]);
    expect(await rig.metric('ftl_collector_dead_letters_total')).toBe(0);
  });

  it('keeps an incomplete line across a restart', async () => {
    const line = ownLine(1);
    writeFileSync(log(), ownLine(0) + line.slice(0, 50));
    await rig.start();
    await rig.untilSequence(1);
    await rig.stop();
    appendFileSync(log(), line.slice(50) + ownLine(2));
    await rig.start();
    expect(await rig.untilSequence(3)).toEqual([0, 1, 2]);
    expect(await rig.metric('ftl_collector_lines_total')).toBe(2);
  });

  it('starts at the end of the file on request, but not in the middle of a line', async () => {
    writeFileSync(log(), ownLines(0, 5) + ownLine(5).slice(0, 20));
    await rig.start({ start: 'end' });
    await rig.collector.untilCaughtUp();
    appendFileSync(log(), ownLine(5).slice(20) + ownLine(6));
    expect(await rig.untilSequence(2)).toEqual([5, 6]);
  });

  it('remembers that it started at the end of the file', async () => {
    writeFileSync(log(), ownLines(0, 5));
    await rig.start({ start: 'end' });
    await rig.stop();
    appendFileSync(log(), ownLine(5));
    await rig.start({ start: 'end' });
    expect(await rig.untilSequence(1)).toEqual([5]);
  });

  it('resumes a UTF-16 file in the middle of a character', async () => {
    const whole = Buffer.concat([utf16(`\ufeff${ownLine(0)}`), utf16(ownLine(1)), utf16(ownLine(2))]);
    const middle = 2 + 2 * ownLine(0).length + 101;
    writeFileSync(log(), whole.subarray(0, middle));
    await rig.start();
    await rig.untilSequence(1);
    await rig.stop();
    appendFileSync(log(), whole.subarray(middle, middle + 50));
    await rig.start();
    await rig.collector.untilCaughtUp();
    appendFileSync(log(), whole.subarray(middle + 50));
    expect(await rig.untilSequence(3)).toEqual([0, 1, 2]);
    expect(await rig.metric('ftl_collector_lines_total')).toBe(2);
    expect(await rig.metric('ftl_collector_dead_letters_total')).toBe(0);
  });

  it('starts at the end of a UTF-16 file on request', async () => {
    writeFileSync(
      log(),
      Buffer.concat([bigEndian(`\ufeff${ownLines(0, 400)}`), bigEndian(ownLine(400)).subarray(0, 33)]),
    );
    await rig.start({ start: 'end' });
    await rig.collector.untilCaughtUp();
    appendFileSync(log(), Buffer.concat([bigEndian(ownLine(400)).subarray(33), bigEndian(ownLine(401))]));
    expect(await rig.untilSequence(2)).toEqual([400, 401]);
  });

  it('gives the same records with and without a byte-order mark', async () => {
    writeFileSync(log(), ownLines(0, 3));
    await rig.start();
    await rig.untilSequence(3);
    await rig.stop();
    writeFileSync(rig.path('notepad.log'), `\ufeff${ownLines(0, 3).replaceAll('\n', '\r\n')}`);
    writeFileSync(rig.path('powershell.log'), Buffer.from(`\ufeff${ownLines(0, 3)}`, 'utf16le'));
    await rig.start();
    await rig.collector.untilCaughtUp();
    expect(await rig.metric('ftl_collector_records_known_total')).toBe(6);
    expect(rig.store.sequence).toEqual([0, 1, 2]);
  });

  it('skips the hole, with a warning, if the writer keeps its old offset after a truncation', async () => {
    const warned = warnings();
    writeFileSync(log(), ownLines(0, 30));
    await rig.start();
    await rig.untilSequence(30);
    const { length } = ownLines(0, 30);
    writeFileSync(log(), Buffer.concat([Buffer.alloc(length), Buffer.from(ownLine(30))]));
    expect(await rig.untilSequence(31)).toEqual(range(0, 31));
    expect(warned).toContainEqual(expect.stringContaining('its writer does not append'));
  });

  it('reads lines of several megabytes, turns a line above the limit into a dead letter, and continues', async () => {
    const limit = 2 * 1024 * 1024;
    const deadLetters = { path: rig.path('dead.ndjson') };
    writeFileSync(log(), ownLine(0) + ownLine(1, limit - 1000) + ownLine(2, limit + 5) + ownLine(3));
    await rig.start({ maxLineBytes: limit, readBytes: 64 * 1024, deadLetters });
    expect(await rig.untilSequence(3)).toEqual([0, 1, 3]);
    await rig.stop();
    const [letter] = (await readFile(deadLetters.path, 'utf8'))
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
    expect(letter).toMatchObject({ code: 'too_long', file: log(), line_number: 3 });
    expect(letter.offset).toBe(ownLine(0).length + ownLine(1, limit - 1000).length);
    expect(letter.line).toHaveLength(64 * 1024);
  });

  it('tolerates binary data in a log', async () => {
    const bad = Buffer.concat([Buffer.from('{"ftl":'), Buffer.from([0xff, 0xfe, 0x00, 0xc3, 0x28]), Buffer.from('\n')]);
    const umlaut = Buffer.from(ownLine(1).replace('"message":""', '"message":"Zürich"'));
    writeFileSync(log(), Buffer.concat([Buffer.from(ownLine(0)), bad, umlaut]));
    await rig.start();
    expect(await rig.untilSequence(2)).toEqual([0, 1]);
    expect([...rig.store.records.values()][1]?.record.message).toBe('Zürich');
    expect(await rig.metric('ftl_collector_dead_letters_total')).toBe(1);
  });

  it('does not follow its own dead letters', async () => {
    writeFileSync(log(), `{"ftl":broken\n${ownLine(0)}`);
    await rig.start({ logs: [rig.path('*')], deadLetters: { path: rig.path('dead.ndjson') } });
    await rig.untilSequence(1);
    await rig.until(() => rig.collector.status().deadLetters > 0);
    await rig.collector.untilCaughtUp();
    expect(rig.collector.status().files.map((file) => file.file)).toEqual([log()]);
  });
});

describe.each(WAYS)('rotation, $name', ({ openFiles }) => {
  beforeEach(() => {
    rig.options = { openFiles };
  });

  it('after a rename, reads the old file to its end and then the new file', async () => {
    writeFileSync(log(), ownLines(0, 5));
    await rig.start();
    await rig.untilSequence(5);
    renameSync(log(), rig.path('peer0.log.1'));
    // The writer keeps appending to the renamed file, which it still has open.
    appendFileSync(rig.path('peer0.log.1'), ownLines(5, 8));
    writeFileSync(log(), '');
    appendFileSync(rig.path('peer0.log.1'), ownLines(8, 10));
    writeFileSync(log(), ownLines(10, 15));
    expect(await rig.untilSequence(15)).toEqual(range(0, 15));
  });

  it.each(['runs', 'is stopped'])(
    'reads the copy first if an empty file is written, copied and truncated while the collector %s',
    async (state) => {
      writeFileSync(log(), '');
      await rig.start();
      await rig.collector.untilCaughtUp();
      if (state === 'is stopped') {
        await rig.stop();
      }
      appendFileSync(log(), ownLines(0, 6));
      copyFileSync(log(), rig.path('peer0.log.1'));
      writeFileSync(log(), ownLines(6, 9));
      if (state === 'is stopped') {
        await rig.start();
      }
      await rig.until(() => rig.store.sequence.includes(8));
      expect(rig.store.sequence).toEqual(range(0, 9));
    },
  );

  it('reads a copy that is older than the empty file which the checkpoint names', async () => {
    writeAt(log(), ownLines(0, 5), 100);
    await rig.start({ pollMs: 3_600_000 });
    await rig.untilSequence(5);
    renameSync(log(), rig.path('peer0.log.2'));
    // Write less than a line, with the time of a truncation just after the search for rotated files.
    writeAt(log(), ownLine(9).slice(0, 10), 300);
    await rig.collector.untilCaughtUp();
    await rig.stop();
    writeAt(rig.path('peer0.log.1'), ownLines(5, 9), 200);
    writeFileSync(log(), ownLines(9, 12));
    await rig.start();
    await rig.collector.untilCaughtUp();
    expect(rig.store.sequence).toEqual(range(0, 12));
  });

  it.each([
    ['renaming', renameSync],
    ['copying and truncating', copyFileSync],
  ])('handles a rotation by %s between finding the file and first reading it', async (_how, rotate) => {
    writeAt(rig.path('peer0.log.2'), ownLines(100, 105), 100);
    writeAt(log(), ownLines(0, 5), 200);
    await rig.start();
    rotate(log(), rig.path('peer0.log.1'));
    writeFileSync(log(), ownLines(5, 9));
    await rig.collector.untilCaughtUp();
    expect(rig.store.sequence).toEqual(range(0, 9));
  });

  it('handles two rotations while the collector is down, if the older file was compressed last', async () => {
    writeAt(log(), ownLines(0, 5), 100);
    await rig.start();
    await rig.untilSequence(5);
    await rig.stop();
    rmSync(log());
    writeAt(rig.path('peer0.log.20260101-120000.gz'), gzipSync(ownLines(0, 7)), 201);
    writeAt(rig.path('peer0.log.20260101-130000'), ownLines(7, 10), 200);
    writeFileSync(log(), ownLines(10, 12));
    await rig.start();
    await rig.collector.untilCaughtUp();
    expect(rig.store.sequence).toEqual(range(0, 12));
  });

  it('does not delay new lines when an empty log is rotated into compressed files', async () => {
    writeAt(log(), ownLines(0, 5), 100);
    await rig.start();
    await rig.untilSequence(5);
    await rig.stop();
    rmSync(log());
    writeAt(rig.path('peer0.log.4.gz'), gzipSync(ownLines(0, 5)), 100);
    writeAt(rig.path('peer0.log.3.gz'), gzipSync(''), 200);
    writeAt(rig.path('peer0.log.2.gz'), gzipSync(ownLines(5, 7)), 300);
    writeAt(rig.path('peer0.log.1.gz'), gzipSync(''), 400);
    writeFileSync(log(), ownLines(7, 9));
    await rig.start();
    expect(await rig.untilSequence(9)).toEqual(range(0, 9));
    expect(rig.collector.status().deadLetters).toBe(0);
  });

  it('reports an unreadable compressed file once, and reads the next lines', async () => {
    writeAt(log(), ownLines(0, 5), 100);
    await rig.start();
    await rig.untilSequence(5);
    await rig.stop();
    renameSync(log(), rig.path('peer0.log.2'));
    writeAt(rig.path('peer0.log.1.gz'), gzipSync(ownLines(5, 7)).subarray(0, 12), 200);
    writeFileSync(log(), ownLines(7, 9));
    await rig.start();
    await rig.until(() => rig.store.sequence.includes(8));
    await rig.collector.untilCaughtUp();
    expect(rig.store.sequence).toEqual([...range(0, 5), 7, 8]);
    expect(rig.collector.status().deadLetters).toBe(1);
  });

  it("warns of a rotation that puts a number before the extension, because such a name may be a node's", async () => {
    const warned = warnings();
    for (const [n, name] of ['peer0.log', 'peer0.1.log', 'orderer.1.log'].entries()) {
      writeFileSync(rig.path(name), ownLine(n));
    }
    await rig.start();
    await rig.untilSequence(3);
    expect(warned).toEqual([expect.stringContaining("logrotate's `extension`")]);
  });

  it('handles two rotations between two polls', async () => {
    writeFileSync(log(), ownLines(0, 5));
    await rig.start({ pollMs: 200 });
    await rig.untilSequence(5);
    appendFileSync(log(), ownLines(5, 6));
    for (const [from, to] of [
      [6, 9],
      [9, 12],
      [12, 15],
    ] as const) {
      for (const number of [3, 2, 1, 0]) {
        const name = number === 0 ? log() : rig.path(`peer0.log.${number}`);
        try {
          renameSync(name, rig.path(`peer0.log.${number + 1}`));
        } catch {
          // This rotated file does not exist yet.
        }
      }
      writeFileSync(log(), ownLines(from, to));
    }
    expect(await rig.untilSequence(15)).toEqual(range(0, 15));
  });

  it('handles several rotations while the collector is down, with the oldest file compressed', async () => {
    writeFileSync(log(), ownLines(0, 5));
    await rig.start();
    await rig.untilSequence(5);
    await rig.stop();
    writeFileSync(rig.path('peer0.log.2.gz'), gzipSync(ownLines(0, 8)));
    rmSync(log());
    writeFileSync(rig.path('peer0.log.1'), ownLines(8, 12));
    writeFileSync(log(), ownLines(12, 14));
    await rig.start();
    expect(await rig.untilSequence(14)).toEqual(range(0, 14));
    expect(await rig.metric('ftl_collector_lines_total')).toBe(9);
    expect(await rig.metric('ftl_collector_missed_files_total')).toBe(0);
  });

  it('after copytruncate, reads the unread lines from the copy', async () => {
    writeFileSync(log(), ownLines(0, 5));
    await rig.start({ pollMs: 200 });
    await rig.untilSequence(5);
    appendFileSync(log(), ownLines(5, 8));
    copyFileSync(log(), rig.path('peer0.log.1'));
    truncateSync(log(), 0);
    appendFileSync(log(), ownLines(8, 30));
    expect(await rig.untilSequence(30)).toEqual(range(0, 30));
  });

  it('handles copytruncate while the collector is down', async () => {
    writeFileSync(log(), ownLines(0, 5));
    await rig.start();
    await rig.untilSequence(5);
    await rig.stop();
    appendFileSync(log(), ownLines(5, 8));
    copyFileSync(log(), rig.path('peer0.log.1'));
    truncateSync(log(), 0);
    appendFileSync(log(), ownLines(8, 30));
    renameSync(rig.path('peer0.log.1'), rig.path('peer0.log.2'));
    copyFileSync(log(), rig.path('peer0.log.1'));
    truncateSync(log(), 0);
    appendFileSync(log(), ownLines(30, 32));
    await rig.start();
    expect(await rig.untilSequence(32)).toEqual(range(0, 32));
  });

  it('keeps the lines that were read before a plain truncation', async () => {
    writeFileSync(log(), ownLines(0, 5));
    await rig.start();
    await rig.untilSequence(5);
    truncateSync(log(), 0);
    appendFileSync(log(), ownLines(5, 7));
    expect(await rig.untilSequence(7)).toEqual(range(0, 7));
    expect(await rig.metric('ftl_collector_rotations_total')).toBe(1);
  });

  it('detects a new file with the same inode by its content', async () => {
    writeFileSync(log(), ownLines(0, 3));
    await rig.start();
    await rig.untilSequence(3);
    await rig.stop();
    // Same inode, longer than before, other content.
    writeFileSync(log(), ownLines(3, 20));
    await rig.start();
    expect(await rig.untilSequence(20)).toEqual(range(0, 20));
  });

  it('does not treat rotated files that match the pattern as separate logs', async () => {
    writeFileSync(log(), ownLines(0, 5));
    await rig.start({ logs: [rig.path('peer0.log*')] });
    await rig.untilSequence(5);
    renameSync(log(), rig.path('peer0.log.1'));
    writeFileSync(log(), ownLines(5, 10));
    expect(await rig.untilSequence(10)).toEqual(range(0, 10));
    writeFileSync(rig.path('peer0.log.2.gz'), gzipSync(ownLines(0, 5)));
    rmSync(rig.path('peer0.log.1'));
    appendFileSync(log(), ownLines(10, 11));
    await rig.untilSequence(11);
    await rig.stop();
    await rig.start({ logs: [rig.path('peer0.log*')] });
    await rig.collector.untilCaughtUp();
    expect(rig.collector.status().files).toHaveLength(1);
    expect(rig.store.sequence).toEqual(range(0, 11));
    expect(await rig.metric('ftl_collector_lines_total')).toBe(0);
  });

  it('at the first start, reads the rotated files that the pattern matches first, oldest first', async () => {
    writeFileSync(rig.path('peer0.log.3.zst'), zstdCompressSync(ownLines(0, 1)));
    writeFileSync(rig.path('peer0.log.2.gz'), Buffer.concat([gzipSync(ownLines(1, 3)), gzipSync(ownLines(3, 5))]));
    writeFileSync(rig.path('peer0.log.1'), ownLines(5, 8));
    writeFileSync(log(), ownLines(8, 10));
    await rig.start({ logs: [rig.path('peer0.log*')] });
    expect(await rig.untilSequence(10)).toEqual(range(0, 10));
  });

  it('at the first start, begins with the oldest file although a rotation has renamed it since the search', async () => {
    writeAt(rig.path('peer0.log.1'), ownLines(0, 3), 100);
    writeAt(log(), ownLines(3, 6), 200);
    await rig.start({ logs: [rig.path('peer0.log*')], discoverMs: 3_600_000 });
    renameSync(rig.path('peer0.log.1'), rig.path('peer0.log.2'));
    renameSync(log(), rig.path('peer0.log.1'));
    writeFileSync(log(), ownLines(6, 9));
    await rig.collector.untilCaughtUp();
    expect(rig.store.sequence).toEqual(range(0, 9));
  });

  it('at the first start, begins with the first file of a log that is rotated just as it is found', async () => {
    writeAt(log(), ownLines(0, 3), 100);
    const write = (line: string) => {
      if (line.includes('following file')) {
        renameSync(log(), rig.path('peer0.log.1'));
        writeFileSync(log(), ownLines(3, 6));
      }
    };
    rig.modules = { logger: pino({}, { write }) };
    await rig.start({ logs: [rig.path('peer0.log*')], discoverMs: 3_600_000 });
    await rig.collector.untilCaughtUp();
    expect(rig.store.sequence).toEqual(range(0, 6));
  });

  it('at the first start, ignores rotated files that the pattern does not match', async () => {
    writeFileSync(rig.path('peer0.log.1'), ownLines(0, 5));
    writeFileSync(log(), ownLines(5, 8));
    await rig.start();
    expect(await rig.untilSequence(3)).toEqual([5, 6, 7]);
  });

  it('ends a deleted file and begins a new one of the same name', async () => {
    writeFileSync(log(), ownLines(0, 3));
    await rig.start();
    await rig.untilSequence(3);
    rmSync(log());
    await rig.collector.untilCaughtUp();
    writeFileSync(log(), ownLines(3, 5));
    expect(await rig.untilSequence(5)).toEqual(range(0, 5));
  });

  it('forgets a file that has been gone for a while, to make room for others', async () => {
    await rig.start({ goneMs: 20, maxLogs: 1 });
    const followed = () => rig.collector.status().files.map(({ file }) => file);
    for (let container = 0; container < 2; container++) {
      const path = rig.path(`peer0-${container}.log`);
      writeFileSync(path, ownLines(container * 3, container * 3 + 3));
      await rig.untilSequence(container * 3 + 3);
      expect(followed()).toContain(path);
      rmSync(path);
      await until(() => !followed().includes(path));
    }
    // A file that reappears is resumed at its earlier position.
    writeFileSync(rig.path('peer0-1.log'), ownLines(3, 6) + ownLines(6, 8));
    expect(await rig.untilSequence(8)).toEqual(range(0, 8));
    expect(followed()).toEqual([rig.path('peer0-1.log')]);
  });
});

describe.each(WAYS)('compressed files, $name', ({ openFiles }) => {
  beforeEach(() => {
    rig.options = { openFiles };
  });

  it('reports a truncated compressed file once, and keeps its readable lines', async () => {
    const whole = gzipSync(ownLines(0, 2000));
    const deadLetters = { path: rig.path('dead.ndjson') };
    writeFileSync(rig.path('peer0.log.gz'), whole.subarray(0, whole.length / 2));
    await rig.start({ logs: [rig.path('*.gz')], deadLetters });
    await rig.until(() => rig.collector.status().deadLetters > 0);
    await rig.collector.untilCaughtUp();
    const kept = rig.store.sequence;
    expect(kept.length).toBeGreaterThan(500);
    expect(kept).toEqual(range(0, kept.length));
    // The file was not damaged, only still being written.
    writeFileSync(rig.path('peer0.log.gz'), whole);
    expect(await rig.untilSequence(2000)).toEqual(range(0, 2000));
    await rig.stop();
    const letters = (await readFile(deadLetters.path, 'utf8'))
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
    expect(letters.map((letter) => letter.code)).toEqual(['torn_gzip']);
    expect(letters[0].reason).toContain(rig.path('peer0.log.gz'));
  });

  it('reports an unsupported compressed file once, with the command that unpacks it', async () => {
    const deadLetters = { path: rig.path('dead.ndjson') };
    const path = rig.path('peer0.log.1.xz');
    writeFileSync(path, Buffer.from('fd377a585a0000ff12d941020021011c0a0a0a', 'hex'));
    await rig.start({ logs: [rig.path('*.xz')], deadLetters });
    await rig.until(() => rig.collector.status().deadLetters > 0);
    await rig.collector.untilCaughtUp();
    await rig.stop();
    const letters = (await readFile(deadLetters.path, 'utf8')).trimEnd().split('\n');
    expect(letters.map((letter) => JSON.parse(letter))).toEqual([
      expect.objectContaining({ code: 'packed_file', reason: expect.stringContaining(`xz -dk ${path}`) }),
    ]);
    await rig.start({ logs: [rig.path('*.xz')], deadLetters });
    await rig.collector.untilCaughtUp();
    expect(rig.collector.status().deadLetters).toBe(0);
  });

  it('resumes in the middle of a compressed file', async () => {
    writeFileSync(rig.path('peer0.log.gz'), gzipSync(ownLines(0, 3000)));
    let appended = 0;
    rig.store.before = (records) => {
      if (records.length > 0 && ++appended > 2) {
        throw new Error('no');
      }
    };
    await rig.start({ logs: [rig.path('*.gz')], batchRecords: 500 });
    await rig.until(() => appended > 2);
    await expect(rig.collector.stop({ signal: AbortSignal.abort() })).rejects.toMatchObject({ code: 'aborted' });
    const before = rig.store.records.size;
    // Two batches are stored. A round can end a batch before it is full.
    expect(before).toBeGreaterThan(0);
    expect(before).toBeLessThanOrEqual(1000);
    rig.store.before = () => undefined;
    await rig.start({ logs: [rig.path('*.gz')] });
    expect(await rig.untilSequence(3000)).toEqual(range(0, 3000));
    expect(await rig.metric('ftl_collector_lines_total')).toBe(3000 - before);
  });
});
