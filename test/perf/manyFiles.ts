/**
 * What following many log files costs: `node test/perf/manyFiles.ts [--files 10,1000,10000] [--rest 20]`.
 *
 * For each number of files, one `ftl start` follows that many files in one folder. It prints the peak and idle memory, the time until all
 * lines are stored, and the idle CPU as a share of one core over `--rest` seconds. It also prints the time until the API finds an appended
 * line (in a file that was idle all that time, and in a file that was written a second ago), and the times of small API requests since the
 * start. The first number of files is the baseline. It works only on Linux (`/proc`).
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { hash } from 'node:crypto';
import { appendFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { quantile } from '#base/quantile.ts';
import { processUse, residentMb, totalOf } from './processUse.ts';

const { values } = parseArgs({
  options: {
    files: { type: 'string', default: '10,1000,10000' },
    rest: { type: 'string', default: '20' },
  },
});

/** The number of lines per file. Every tenth line is an FTL record, and the others are stock log lines without a transaction. */
const LINES = 20;
const RECORDS_EVERY = 10;
/** Lines that are appended to measure how long each takes. */
const APPENDED = 10;
const SETTLE_MS = 15_000;
const FTL = fileURLToPath(new URL('../../bin/ftl.js', import.meta.url));

async function measure(count: number): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'ftl-files-'));
  const files = writeLogs(join(folder, 'logs'), count);
  const args = ['start', '--logs', join(folder, 'logs', '*.log'), '--store', `sqlite:${join(folder, 'ftl.db')}`];
  const child = spawn(process.execPath, [FTL, ...args, '--port', '0', '--no-open', '--log-level', 'warn'], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  try {
    const began = performance.now();
    const url = await urlOf(child);
    const answers = new Answers(url);
    await untilStored(url, (count * LINES) / RECORDS_EVERY);
    const storedAfter = (performance.now() - began) / 1000;
    await delay(SETTLE_MS);
    const pid = child.pid!;
    const cpu = await cpuAtRest(pid, Number(values.rest) * 1000, answers);
    const restMb = residentMb(pid);
    const [idle, active] = [await newLines(url, files, 0), await newLines(url, files, 1000)];
    await answers.stop();
    const cells = [
      count.toLocaleString('en'),
      storedAfter.toFixed(1),
      peakMb(pid).toFixed(0),
      restMb.toFixed(0),
      `${(100 * cpu).toFixed(1)} %`,
      `${at(idle, 0.5)}, ${at(idle, 1)}`,
      `${at(active, 0.5)}, ${at(active, 1)}`,
      `${at(answers.times, 0.5)}, ${at(answers.times, 0.99)}, ${at(answers.times, 1)}`,
    ];
    console.log(`| ${cells.join(' | ')} |`);
  } finally {
    const gone = new Promise((resolve) => {
      child.once('exit', resolve);
    });
    child.kill('SIGKILL');
    await gone;
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Asks for a small answer from the store ten times a second. */
class Answers {
  readonly times: number[] = [];
  readonly #url: string;
  #paused = false;
  #stopped = false;
  readonly #running: Promise<void>;

  constructor(url: string) {
    this.#url = url;
    this.#running = this.#ask();
  }

  pause(paused: boolean): void {
    this.#paused = paused;
  }

  async stop(): Promise<void> {
    this.#stopped = true;
    await this.#running;
  }

  async #ask(): Promise<void> {
    while (!this.#stopped) {
      if (!this.#paused) {
        const began = performance.now();
        await (await fetch(`${this.#url}api/v1/traces?limit=1`)).text();
        this.times.push(performance.now() - began);
      }
      await delay(100);
    }
  }
}

/** Measures the CPU use without any requests, as a share of one core. */
async function cpuAtRest(pid: number, ms: number, answers: Answers): Promise<number> {
  answers.pause(true);
  await delay(500);
  const before = totalOf(processUse(pid));
  await delay(ms);
  const used = totalOf(processUse(pid)) - before;
  answers.pause(false);
  return used / ms;
}

/**
 * Returns the milliseconds until the API finds each of some new lines. If `after` is not 0, another line is written to the same file that
 * many milliseconds earlier.
 */
async function newLines(url: string, files: readonly string[], after: number): Promise<number[]> {
  const times: number[] = [];
  for (let round = 0; round < APPENDED; round++) {
    const file = files[Math.floor((round * files.length) / APPENDED)]!;
    const key = `${file} ${after} ${round}`;
    if (after > 0) {
      appendFileSync(file, recordLine(`${key} before`));
      await untilFound(url, `${key} before`);
      await delay(after);
    }
    const began = performance.now();
    appendFileSync(file, recordLine(key));
    await untilFound(url, key);
    times.push(performance.now() - began);
  }
  return times;
}

async function untilFound(url: string, key: string): Promise<void> {
  while ((await fetch(`${url}api/v1/traces/${txIdOf(key)}`)).status !== 200) {
    await delay(10);
  }
}

async function untilStored(url: string, records: number): Promise<void> {
  for (;;) {
    const text = await (await fetch(`${url}metrics`)).text();
    if (Number(/^ftl_collector_records_total (\d+)/m.exec(text)?.[1] ?? 0) >= records) {
      return;
    }
    await delay(1000);
  }
}

function urlOf(child: ChildProcess): Promise<string> {
  let output = '';
  return new Promise((resolve, reject) => {
    child.stdout!.on('data', (chunk: Buffer) => {
      output += chunk.toString();
      const url = /FTL is at (\S+)/.exec(output)?.[1];
      if (url !== undefined) {
        resolve(url.endsWith('/') ? url : `${url}/`);
      }
    });
    child.once('exit', () => reject(new Error(`ftl ended: ${output}`)));
  });
}

function writeLogs(folder: string, count: number): string[] {
  mkdirSync(folder);
  return Array.from({ length: count }, (_, index) => {
    const file = join(folder, `node${index}.log`);
    const lines = Array.from({ length: LINES }, (_line, number) =>
      number % RECORDS_EVERY === 0
        ? recordLine(`${index} ${number}`)
        : `2026-01-01 00:00:${String(number).padStart(2, '0')}.000 UTC 00${number + 10} INFO [gossip.state] addPayload -> nothing new\n`,
    );
    writeFileSync(file, lines.join(''));
    return file;
  });
}

function txIdOf(key: string): string {
  return hash('sha256', key);
}

function recordLine(key: string): string {
  const ftl = { version: 1, point: 'tx.seen', channel: 'mychannel', tx_id: txIdOf(key) };
  const time = new Date(Date.UTC(2026, 0, 1)).toISOString();
  return `${JSON.stringify({ '@timestamp': time, 'service.node.name': 'peer0.org1.example.com', ftl })}\n`;
}

function at(times: readonly number[], share: number): string {
  return (quantile(times, share) ?? Number.NaN).toFixed(0);
}

function peakMb(pid: number): number {
  const [, kilobytes = '0'] = /VmHWM:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8')) ?? [];
  return Number(kilobytes) / 1024;
}

console.log(
  '| files | all stored after s | peak MB | MB at rest | CPU at rest | new line, file at rest: median, highest ms | file in use | API answer: median, p99, highest ms |',
);
console.log('| ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: |');
for (const count of values.files.split(',').map(Number)) {
  await measure(count);
}
