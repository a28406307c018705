/**
 * A network of FTL's own nodes under load: one orderer, two organisations with a peer each, one chaincode as a service, TLS, blocks of up
 * to 100 transactions; all of them processes of their own, on one machine, with the process that sends the load.
 *
 *     node test/perf/network.ts [--count 5000] [--in-flight 100] [--until committed|ordered] [--tracing on|off|both] [--rounds 6]
 *                               [--gossip on|off|both]
 *                               [--against CHECKOUT] [--flags=V8-FLAGS] [--profile FOLDER]
 *
 * With `--tracing both`, two such networks run side by side, with and without trace records, and get the load in turn (ABBA). Each process
 * is then as warm as its counterpart, and other load on the machine affects both. `--against` compares this checkout with another checkout
 * in the same way, such as the state before a change (`.` is this checkout without the flags). CPU is the kernel's count for all threads of
 * a process, from a run's first proposal to its last commit. `--profile` writes a CPU profile of every process. With `--gossip`, the first
 * organisation has two peers, with or without block gossip between them.
 */
import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { loadavg, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { median } from '#base/quantile.ts';
import { connect } from '#fabric/grpc/grpcClient.ts';
import { createNetwork } from '#localnet/createNetwork.ts';
import { downNetwork } from '#localnet/downNetwork.ts';
import { NetworkFolder } from '#localnet/networkFolder.ts';
import { runningProcess } from '#localnet/processes.ts';
import { upNetwork } from '#localnet/upNetwork.ts';
import type { LoadResult, LoadRun } from './networkLoad.ts';
import { type ProcessUse, processUse, residentMb, THREADS, totalOf } from './processUse.ts';

const { values } = parseArgs({
  options: {
    count: { type: 'string', default: '5000' },
    'in-flight': { type: 'string', default: '100' },
    until: { type: 'string', default: 'committed' },
    tracing: { type: 'string', default: 'both' },
    gossip: { type: 'string' },
    rounds: { type: 'string', default: '6' },
    'warm-up': { type: 'string', default: '3000' },
    'batch-timeout': { type: 'string', default: '200ms' },
    against: { type: 'string' },
    flags: { type: 'string', default: '' },
    profile: { type: 'string' },
  },
});
if (values.gossip === 'both' && values.tracing === 'both') {
  values.tracing = 'on';
}
if (values.against !== undefined && values.tracing === 'both') {
  throw new Error('--against compares two checkouts with --tracing on or off, not both');
}
const RUN: LoadRun = {
  count: Number(values.count),
  inFlight: Number(values['in-flight']),
  until: values.until === 'ordered' ? 'ordered' : 'committed',
};
const PEER = '{ port: 0, chaincodePort: 0, operationsPort: 0 }';
const LAYOUT = `
organizations:
  - { name: Orderer, domain: example.com, orderers: [{ name: orderer, port: 0, adminPort: 0, operationsPort: 0 }] }
  - { name: Org1, peers: [${Array.from({ length: values.gossip === undefined ? 1 : 2 }, () => PEER).join(', ')}] }
  - { name: Org2, peers: [${PEER}] }
channels: [{ name: mychannel, batch: { timeout: ${values['batch-timeout']}, maxMessageCount: 100 } }]
chaincodes: [{ name: assets, port: 0, collections: [] }]
`;
const CHECKOUT = fileURLToPath(new URL('../..', import.meta.url));
const LOAD = fileURLToPath(new URL('networkLoad.ts', import.meta.url));
const READY_MS = 120_000;
const PARTS = ['peers', 'orderer', 'chaincode', 'load'] as const;
type Part = (typeof PARTS)[number];

/** One of the networks that are compared. */
interface Kind {
  readonly name: string;
  readonly tracing: boolean;
  readonly gossip: boolean;
  readonly checkout: string;
  /** The V8 flags of every process except the load generator. */
  readonly flags: readonly string[];
}

/** The cost of a run, per transaction and part. */
interface Measured extends LoadResult {
  readonly use: Readonly<Record<Part, ProcessUse>>;
}

function silent(): void {}

function pidsOf(files: readonly { readonly pid: string }[]): Promise<number[]> {
  return Promise.all(files.map(async ({ pid }) => (await runningProcess(pid)) as number));
}

/** A network that runs, and the process that sends it its load. */
class Bench {
  readonly #folder: NetworkFolder;
  readonly #load: ChildProcess;
  readonly #pids: Readonly<Record<Part, readonly number[]>>;

  private constructor(folder: NetworkFolder, load: ChildProcess, pids: Record<Part, readonly number[]>) {
    this.#folder = folder;
    this.#load = load;
    this.#pids = pids;
  }

  static async up(path: string, { tracing, gossip, checkout, flags }: Kind): Promise<Bench> {
    const commands = { program: process.execPath, args: [...flags, join(checkout, 'bin/ftl.js')] };
    const folder = new NetworkFolder(path);
    const { organizations, chaincodes } = await createNetwork(path, LAYOUT, { gossip });
    const orderers = organizations.flatMap((one) => one.orderers.map(({ host }) => folder.node(host)));
    const peers = organizations.flatMap((one) => one.peers.map(({ host }) => folder.node(host)));
    if (!tracing) {
      for (const { folder: node } of orderers) {
        appendFileSync(join(node, 'orderer.yaml'), OFF);
      }
      for (const { folder: node } of peers) {
        appendFileSync(join(node, 'core.yaml'), OFF);
      }
    }
    try {
      await upNetwork({ folder, commands }, { connect, onProgress: silent }, AbortSignal.timeout(READY_MS));
      const load = fork(LOAD, [path]);
      await once(load, 'message');
      return new Bench(folder, load, {
        peers: await pidsOf(peers),
        orderer: await pidsOf(orderers),
        chaincode: await pidsOf(chaincodes.map(({ name }) => folder.chaincode(name))),
        load: [load.pid as number],
      });
    } catch (error) {
      await downNetwork(folder);
      throw error;
    }
  }

  async run(run: LoadRun): Promise<Measured> {
    const before = this.#uses();
    this.#load.send(run);
    const [result] = (await once(this.#load, 'message')) as [LoadResult];
    const after = this.#uses();
    const use = byPart((part) => byThread((thread) => (after[part][thread] - before[part][thread]) / run.count));
    return { ...result, use };
  }

  /** Returns the resident memory of each process, in megabytes. */
  resident(part: Part): readonly number[] {
    return this.#pids[part].map(residentMb);
  }

  async down(): Promise<void> {
    const ended = once(this.#load, 'exit');
    this.#load.disconnect();
    await ended;
    await downNetwork(this.#folder);
  }

  #uses(): Record<Part, ProcessUse> {
    return byPart((part) => {
      const uses = this.#pids[part].map(processUse);
      return byThread((thread) => uses.reduce((sum, one) => sum + one[thread], 0));
    });
  }
}

const OFF = 'ftl:\n  tracing:\n    enabled: false\n';

function byPart<T>(of: (part: Part) => T): Record<Part, T> {
  return Object.fromEntries(PARTS.map((part) => [part, of(part)])) as Record<Part, T>;
}

function byThread(of: (thread: keyof ProcessUse) => number): ProcessUse {
  return Object.fromEntries(THREADS.map((thread) => [thread, of(thread)])) as ProcessUse;
}

const COMPARED: readonly (readonly [string, (measured: Measured) => number])[] = [
  ['peers, CPU', ({ use }) => totalOf(use.peers)],
  ['orderer, CPU', ({ use }) => totalOf(use.orderer)],
  ['nodes, CPU', ({ use }) => totalOf(use.peers) + totalOf(use.orderer)],
  ['time', ({ seconds }) => seconds],
];

function spread(numbers: readonly number[], digits: number): string {
  const [least, most] = [Math.min(...numbers), Math.max(...numbers)];
  return `${median(numbers)?.toFixed(digits)} (${least.toFixed(digits)} to ${most.toFixed(digits)})`;
}

const print = (line: string): void => void process.stdout.write(`${line}\n`);

function inMs({ p50, p95, p99 }: LoadResult['commit']): string {
  return [p50, p95, p99].map((ms) => ms.toFixed(0)).join(' / ');
}

function rowOf(name: string, { seconds, endorse, submit, commit, use }: Measured): string {
  const cpu = PARTS.map((part) => totalOf(use[part]).toFixed(3));
  const rate = (RUN.count / seconds).toFixed(0);
  const load = (loadavg()[0] as number).toFixed(1);
  return `| ${[name, rate, inMs(commit), inMs(endorse), inMs(submit), ...cpu, load].join(' | ')} |`;
}

function kindsOf({ tracing, gossip, against, flags }: typeof values): readonly Kind[] {
  const kind = { checkout: CHECKOUT, gossip: gossip === 'on', flags: flags === '' ? [] : flags.split(' ') };
  const [on, off] = [
    { ...kind, name: 'tracing on', tracing: true },
    { ...kind, name: 'tracing off', tracing: false },
  ];
  if (tracing === 'both') {
    return [on, off];
  }
  const own = tracing === 'on' ? on : off;
  if (gossip === 'both') {
    return [
      { ...own, name: 'gossip on', gossip: true },
      { ...own, name: 'gossip off', gossip: false },
    ];
  }
  return against === undefined
    ? [own]
    : [
        { ...own, name: 'this checkout' },
        { ...own, name: 'the other', checkout: resolve(against), flags: [] },
      ];
}

const kinds = kindsOf(values);
const names = kinds.map(({ name }) => name);
const root = mkdtempSync(join(tmpdir(), 'ftl-perf-network-'));
if (values.profile !== undefined) {
  const folder = resolve(values.profile);
  mkdirSync(folder, { recursive: true });
  process.env['NODE_OPTIONS'] = `--cpu-prof --cpu-prof-dir=${folder}`;
}
const benches = new Map<string, Bench>();
try {
  for (const kind of kinds) {
    benches.set(kind.name, await Bench.up(join(root, String(benches.size)), kind));
  }
  for (const bench of benches.values()) {
    await bench.run({ ...RUN, count: Number(values['warm-up']) });
  }
  print(
    `| network | tx/s | commit p50 / p95 / p99 ms | endorse | submit | ${PARTS.map((part) => `${part}, CPU ms`).join(' | ')} | machine's load |`,
  );
  print(`| --- ${'| ---: '.repeat(5 + PARTS.length)}|`);
  const results = new Map<string, Measured[]>(names.map((name) => [name, []]));
  for (let round = 0; round < Number(values.rounds); round++) {
    for (const name of round % 2 === 0 ? names : names.toReversed()) {
      const measured = await (benches.get(name) as Bench).run(RUN);
      results.get(name)?.push(measured);
      print(rowOf(name, measured));
    }
  }
  print('');
  for (const [name, runs] of results) {
    print(
      `${name}: ${spread(
        runs.map(({ seconds }) => RUN.count / seconds),
        0,
      )} tx/s`,
    );
    for (const part of PARTS) {
      const cpu = spread(
        runs.map(({ use }) => totalOf(use[part])),
        3,
      );
      const threads = THREADS.map(
        (thread) => `${thread} ${median(runs.map(({ use }) => use[part][thread]))?.toFixed(3)}`,
      );
      const resident = (benches.get(name) as Bench).resident(part).map((mb) => mb.toFixed(0));
      print(
        `  ${part.padEnd(10)} ${cpu} CPU-ms a transaction: ${threads.join(', ')}; ${resident.join(' and ')} MB resident`,
      );
    }
  }
  const [first, second] = names.map((name) => results.get(name) as Measured[]);
  if (first !== undefined && second !== undefined) {
    for (const [what, of] of COMPARED) {
      const more = first.map((one, index) => (of(one) / of(second[index] as Measured) - 1) * 100);
      print(`${names.join(' against ')}: ${what} ${spread(more, 1)} %`);
    }
  }
} finally {
  for (const bench of benches.values()) {
    await bench.down();
  }
  rmSync(root, { recursive: true, force: true });
}
