/**
 * What keeping raw lines costs: `node test/perf/rawLogs.ts [--rounds 5] [--own 100000] [PATH…]`.
 *
 * The real `ftl import` reads logs with `--raw-logs on` and `off` until all transactions are searchable: the given paths or a recording of
 * Go Fabric, and generated records of FTL's nodes. The variants take turns, each figure is the median of its rounds, and the CPU of
 * importing a few lines is subtracted.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { median } from '#base/quantile.ts';
import { linesFileOf } from '#store/lines/linesFile.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { writeOwnLog } from './ownLog.ts';

const { values, positionals } = parseArgs({
  options: { rounds: { type: 'string', default: '5' }, own: { type: 'string', default: '100000' } },
  allowPositionals: true,
});
const FTL = join(import.meta.dirname, '../../bin/ftl.js');
const REPORT_CPU =
  'data:text/javascript,process.on("exit",()=>{const{user,system}=process.cpuUsage();console.log(user+system)})';
const folder = mkdtempSync(join(tmpdir(), 'ftl-perf-'));

function run(paths: readonly string[], mode: 'on' | 'off') {
  const store = join(mkdtempSync(join(folder, 'run-')), 'ftl.db');
  const args = ['--import', REPORT_CPU, FTL, 'import', '--json', '--store', `sqlite:${store}`, '--raw-logs', mode];
  const [result, ...cpu] = execFileSync(process.execPath, [...args, ...paths], { encoding: 'utf8' })
    .trim()
    .split('\n');
  return {
    lines: (JSON.parse(result!) as { lines: number }).lines,
    ms: Math.max(...cpu.map(Number)) / 1000,
    bytes: statSync(linesFileOf(store), { throwIfNoEntry: false })?.size ?? 0,
  };
}

function ownLog(count: number): string[] {
  const file = join(folder, `own-${count}.log`);
  writeOwnLog(file, count);
  return [file];
}

try {
  const startMs = Math.min(...[1, 2].map(() => run(ownLog(10), 'off').ms));
  const inputs = {
    'Go Fabric':
      positionals.length > 0 ? positionals : ['logs', 'blocks'].map((part) => vectorPath('fabric-incidents', part)),
    "FTL's nodes": ownLog(Number(values.own)),
  };
  for (const [name, paths] of Object.entries(inputs)) {
    const rounds = Array.from({ length: Number(values.rounds) }, () => ({
      off: run(paths, 'off'),
      on: run(paths, 'on'),
    }));
    const ms = (mode: 'on' | 'off') => Math.round(median(rounds.map((round) => round[mode].ms))! - startMs);
    const { lines, bytes } = rounds[0]!.on;
    console.log(
      `${name}, ${lines} lines: ${ms('off')} ms of CPU without, ${ms('on')} ms with (${(100 * (ms('on') / ms('off') - 1)).toFixed(1)} % more), ${Math.round(bytes / lines)} bytes per line`,
    );
  }
} finally {
  rmSync(folder, { recursive: true });
}
