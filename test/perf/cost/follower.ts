import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { setTimeout as delay } from 'node:timers/promises';
import { type ServingFtl, spawnServing } from '../../kit/processes/servingFtl.ts';
import { treeCpuMs, treeResidentMb } from '../processUse.ts';
import type { Source } from './sources.ts';

/** Longer than the delay after which the metrics count a trace, so that this work is included. */
const REST_SECONDS = 11;
/** A process counts as idle if it uses at most this many milliseconds of CPU per second. */
const RESTING_MS = 60;
const MAX_RESTS = 20;
/** A process that never becomes idle is polled at this interval. */
const PATIENCE_SECONDS = 60;
const MEMORY_EVERY_MS = 250;

export interface FollowerOptions {
  readonly checkout: string;
  /** The folder for the store and FTL's other files. */
  readonly folder: string;
  /** An Elasticsearch URL with the prefix of the indices. If omitted, the store is SQLite. */
  readonly elasticsearch?: string;
}

/** The cost of following a number of transactions. */
export interface Cost {
  readonly transactions: number;
  /** Transactions per second that the network carried. */
  readonly rate: number;
  /** CPU per transaction of `ftl start`. */
  readonly ms: number;
  /** CPU per transaction of the network's nodes, if they are real. */
  readonly nodesMs: number | null;
  /** CPU per transaction of Elasticsearch; 0 for SQLite. */
  readonly clusterMs: number;
  /** The highest resident memory. */
  readonly megabytes: number;
  /** Size of the store, divided by all its transactions. */
  readonly bytes: number;
}

interface Reading {
  readonly ms: number;
  readonly clusterMs: number;
}

/** A real `ftl start` of a checkout. */
export class Follower {
  readonly #options: FollowerOptions;
  readonly #ftl: ServingFtl;
  #traces = 0;

  constructor(options: FollowerOptions, source: Pick<Source, 'flags'>) {
    const { checkout, folder, elasticsearch } = options;
    mkdirSync(folder, { recursive: true });
    const store = elasticsearch === undefined ? `sqlite:${join(folder, 'ftl.db')}` : `elasticsearch:${elasticsearch}`;
    this.#options = options;
    this.#ftl = spawnServing(['start', '--store', store, '--log-level', 'error', ...source.flags], {
      command: join(checkout, 'bin/ftl.js'),
      cwd: folder,
    });
  }

  /** Waits for the network's run and for the work that it causes. */
  async measure(run: Promise<Run>, from: Reading): Promise<Cost> {
    const { pid } = this.#ftl;
    let megabytes = 0;
    const sampler = setInterval(() => (megabytes = Math.max(megabytes, treeResidentMb(pid))), MEMORY_EVERY_MS);
    try {
      const { least, seconds, nodesMs } = await run;
      const before = this.#traces;
      const until = await this.untilSearchable(before + least);
      const transactions = this.#traces - before;
      return {
        transactions,
        rate: transactions / seconds,
        ms: (until.ms - from.ms) / transactions,
        nodesMs: nodesMs === null ? null : nodesMs / transactions,
        clusterMs: (until.clusterMs - from.clusterMs) / transactions,
        megabytes,
        bytes: (await this.storeBytes()) / this.#traces,
      };
    } finally {
      clearInterval(sampler);
    }
  }

  /** Returns the CPU time at which FTL became idle with this many traces. Requests cost CPU too, so it asks only once FTL is idle. */
  async untilSearchable(least: number): Promise<Reading> {
    const url = await this.#ftl.url;
    for (let rests = 0, wasComplete = false; rests < MAX_RESTS; ) {
      const isAtRest = await this.#untilAtRest();
      const reading = await this.read();
      const { backlog = 0 } = await get<{ backlog?: number }>(`${url}/healthz`);
      this.#traces = await this.countTraces();
      const isComplete = backlog === 0 && this.#traces >= least;
      if (isComplete && (isAtRest || wasComplete)) {
        return reading;
      }
      wasComplete = isComplete;
      rests += Number(isAtRest);
    }
    throw new Error(`${this.#options.checkout} rests with ${this.#traces} of ${least} transactions`);
  }

  /** The number of transactions that are searchable. */
  async countTraces(): Promise<number> {
    const { items } = await get<{ items: { traces: number }[] }>(`${await this.#ftl.url}/api/v1/channels`);
    return items.reduce((sum, { traces }) => sum + traces, 0);
  }

  get cpuMs(): number {
    return treeCpuMs(this.#ftl.pid);
  }

  async read(): Promise<Reading> {
    const ms = this.cpuMs;
    const { elasticsearch } = this.#options;
    if (elasticsearch === undefined) {
      return { ms, clusterMs: 0 };
    }
    type Stats = { nodes: Record<string, { process: { cpu: { total_in_millis: number } } }> };
    const { nodes } = await get<Stats>(new URL('/_nodes/stats/process', elasticsearch).href);
    return { ms, clusterMs: Object.values(nodes).reduce((sum, node) => sum + node.process.cpu.total_in_millis, 0) };
  }

  async end(): Promise<void> {
    process.stderr.write((await this.#ftl.end()).stderr);
  }

  async #untilAtRest(): Promise<boolean> {
    let resting = 0;
    for (let second = 0; second < PATIENCE_SECONDS && resting < REST_SECONDS; second++) {
      const before = treeCpuMs(this.#ftl.pid);
      await delay(1000);
      resting = treeCpuMs(this.#ftl.pid) - before <= RESTING_MS ? resting + 1 : 0;
    }
    return resting === REST_SECONDS;
  }

  /** The store's size, without replicas and without SQLite's write-ahead log, which does not grow with the transactions. */
  async storeBytes(): Promise<number> {
    const { elasticsearch, folder } = this.#options;
    if (elasticsearch === undefined) {
      using db = new DatabaseSync(join(folder, 'ftl.db'), { readOnly: true });
      const size = db.prepare('SELECT page_count * page_size AS bytes FROM pragma_page_count, pragma_page_size').get();
      return Number(size?.['bytes']);
    }
    // Until a flush, the size includes the segments that merges have replaced.
    await get(`${elasticsearch}-*/_flush`);
    type Stats = { _all: { primaries: { store: { size_in_bytes: number } } } };
    const { _all: all } = await get<Stats>(`${elasticsearch}-*/_stats/store`);
    return all.primaries.store.size_in_bytes;
  }
}

interface Run {
  readonly least: number;
  readonly seconds: number;
  readonly nodesMs: number | null;
}

/**
 * Lets all checkouts follow the same network at the same time, so that other load on the machine affects them equally.
 *
 * @param sizes the transactions of each run, one after the other into the same stores
 * @returns for each checkout, the cost of each run
 */
export async function measureRuns(
  source: Source,
  checkouts: readonly FollowerOptions[],
  sizes: readonly number[],
): Promise<Cost[][]> {
  const followers = checkouts.map((options) => new Follower(options, source));
  const costs = checkouts.map((): Cost[] => []);
  try {
    await Promise.all(followers.map((follower) => follower.untilSearchable(0)));
    for (const size of sizes) {
      const readings = await Promise.all(followers.map((follower) => follower.read()));
      const run = runOf(source, size);
      const measured = await Promise.all(followers.map((follower, at) => follower.measure(run, readings[at]!)));
      for (const [at, cost] of measured.entries()) {
        costs[at]!.push(cost);
      }
    }
  } finally {
    await Promise.all(followers.map((follower) => follower.end()));
  }
  return costs;
}

async function runOf(source: Source, size: number): Promise<Run> {
  const [began, nodesMs] = [performance.now(), source.nodesCpuMs?.()];
  const least = await source.run(size);
  const seconds = (performance.now() - began) / 1000;
  return { least, seconds, nodesMs: nodesMs === undefined ? null : source.nodesCpuMs!() - nodesMs };
}

async function get<T>(url: string): Promise<T> {
  return (await (await fetch(url)).json()) as T;
}
