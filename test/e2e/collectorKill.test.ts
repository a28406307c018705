import { type ChildProcess, spawn } from 'node:child_process';
import { appendFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gunzipSync } from 'node:zlib';
import { afterAll, describe, expect, it } from 'vitest';
import { pino } from 'pino';
import { Registry } from 'prom-client';
import { startCollector } from '#collector/collector.ts';
import { ownLine } from '#test/kit/collector/collectorRig.ts';
import { rotateAtOnce, type Rotation } from '#test/kit/collector/logRotation.ts';
import { MemoryRecords } from '#test/kit/collector/memoryRecords.ts';
import { SeededRandom } from '#test/kit/gossip/seededRandom.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import { runs } from '#test/kit/setup/testRuns.ts';
import { vectorPath } from '../kit/setup/vectorPath.ts';

const CHILD = fileURLToPath(new URL('collectorChild.ts', import.meta.url));
/** The total number of kills. Set `FTL_TEST_KILLS=200` for a thorough run. */
const KILLS = Number(process.env['FTL_TEST_KILLS'] ?? runs(18));
const ROUNDS = Math.max(110, KILLS * 6);
const ROTATIONS = 11;

const folder = mkdtempSync(join(tmpdir(), 'ftl-kill-'));
afterAll(() => {
  rmSync(folder, { recursive: true, force: true });
});

function pause(ms: number): Promise<void> {
  return new Promise((resolve) => {
    setTimeout(resolve, ms);
  });
}

/** One collector process over one database. */
class Collector {
  readonly child: ChildProcess;
  readonly gone: Promise<void>;
  readonly ready: Promise<void>;
  output = '';

  /** @param openFiles if it is below the number of logs, idle logs are closed */
  constructor(database: string, batch: number, openFiles: number, logs: readonly string[]) {
    this.child = spawn(process.execPath, [CHILD, database, String(batch), String(openFiles), ...logs], {
      stdio: ['pipe', 'pipe', 'inherit'],
    });
    this.gone = new Promise((resolve) => {
      this.child.once('exit', () => resolve());
    });
    this.ready = new Promise((resolve) => {
      this.child.stdout?.on('data', (chunk: Buffer) => {
        this.output += chunk.toString();
        if (this.output.includes('ready')) {
          resolve();
        }
      });
    });
  }

  async kill(): Promise<void> {
    this.child.kill('SIGKILL');
    await this.gone;
  }

  /** Lets the collector read to the end of the logs. */
  async finish(): Promise<void> {
    this.child.stdin?.end();
    await this.gone;
    if (!this.output.includes('stopped')) {
      throw new Error('the collector did not stop in good order');
    }
  }
}

/** Simulates a logger with logrotate. It appends chunks that end anywhere, rotates now and then, and remembers the whole text. */
class Writer {
  readonly #path: string;
  readonly #text: Buffer;
  readonly #rotation: Rotation;
  #position = 0;

  constructor(path: string, whole: string, text: Buffer, rotation: Rotation) {
    this.#path = path;
    this.#text = text;
    this.#rotation = rotation;
    mkdirSync(dirname(path), { recursive: true });
    mkdirSync(dirname(whole), { recursive: true });
    writeFileSync(path, '');
    writeFileSync(whole, text);
  }

  /** Writes up to the given share of the text. Like a real logger, it rotates only between two lines. */
  write(share: number): void {
    const end = Math.floor(this.#text.length * share);
    appendFileSync(this.#path, this.#text.subarray(this.#position, end));
    this.#position = end;
  }

  rotate(): void {
    const lineEnd = this.#text.indexOf(10, this.#position) + 1;
    if (lineEnd === 0) {
      return;
    }
    appendFileSync(this.#path, this.#text.subarray(this.#position, lineEnd));
    this.#position = lineEnd;
    rotateAtOnce(this.#path, this.#rotation);
  }
}

function stock(name: string): Buffer {
  return gunzipSync(readFileSync(vectorPath(name)));
}

/** Returns the records of an uninterrupted collector for the same lines, without rotation. */
async function uninterrupted(logs: string): Promise<MemoryRecords> {
  const store = new MemoryRecords();
  const collector = await startCollector(
    { logs: [logs], pollMs: 5 },
    { store, registry: new Registry(), logger: pino({ level: 'silent' }) },
  );
  await collector.untilCaughtUp();
  await collector.stop();
  return store;
}

describe('a collector that is killed repeatedly', () => {
  it(`stores the same records after ${KILLS} kills and many rotations as an uninterrupted run`, async () => {
    const own = Buffer.from(Array.from({ length: 20_000 }, (_, seq) => ownLine(seq, seq % 7 === 0 ? 900 : 0)).join(''));
    const console = stock('fabric-v2.5.9/logs/peer0.org1.log.gz');
    const json = stock('fabric-v3.1.5/logs/peer0.org2.log.gz');
    const live = join(folder, 'live');
    const whole = join(folder, 'whole');
    const writers = [
      new Writer(join(live, 'own.log'), join(whole, 'own.log'), own, 'rename'),
      new Writer(join(live, 'console.log'), join(whole, 'console.log'), console, 'compress'),
      new Writer(join(live, 'json.log'), join(whole, 'json.log'), json, 'copytruncate'),
    ];
    const database = join(folder, 'killed.db');
    const random = new SeededRandom(20261121);
    let kills = 0;
    let collector: Collector | null = null;
    for (let round = 1; round <= ROUNDS; round++) {
      collector ??= new Collector(database, 1 + Math.floor(random.number() * 300), Math.floor(random.number() * 4), [
        join(live, '*.log*'),
      ]);
      for (const writer of writers) {
        writer.write(round / ROUNDS);
      }
      for (const writer of writers) {
        if (random.number() < ROTATIONS / ROUNDS) {
          writer.rotate();
        }
      }
      // Kill the collector sometimes before it has read anything, and sometimes in the middle of its work.
      if (random.number() < 0.6) {
        await collector.ready;
      }
      await pause(random.number() * 25);
      if (random.number() < KILLS / ROUNDS || ROUNDS - round < KILLS - kills) {
        await collector.kill();
        collector = null;
        kills++;
      }
    }
    collector ??= new Collector(database, 500, 100, [join(live, '*.log*')]);
    await collector.finish();
    expect(kills).toBeGreaterThanOrEqual(KILLS);

    const expected = [...(await uninterrupted(join(whole, '*.log'))).records.values()];
    expect(expected.length).toBeGreaterThan(20_000);
    const store = await openSqliteStore(database);
    // No record is missing, or the append would add it. The count shows that there are no extra records.
    expect(await store.append(expected)).toEqual({ added: 0, known: expected.length });
    expect((await store.info()).records).toBe(expected.length);
    await store.close();
  }, 3_600_000);
});
