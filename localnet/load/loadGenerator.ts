import { sleep } from '#base/clock.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import { AssetWorkload } from './assetWorkload.ts';
import { FabcoinWorkload } from './fabcoinWorkload.ts';
import { type ClientModules, type ClientOptions, LoadClient, type Workload } from './loadClient.ts';
import { type LoadReport, LoadStatistics } from './loadStatistics.ts';
import { type Mix, pick } from './mix.ts';

export interface LoadOptions extends ClientOptions {
  readonly mix: Mix;
  /** Operations per second; 0 for no limit except `inFlight`. */
  readonly rate: number;
  /** Maximum number of concurrent operations. */
  readonly inFlight: number;
  /** The load ends at the first of these limits; null for no limit. */
  readonly count: number | null;
  readonly durationMs: number | null;
  /** Whether the first peer of each organisation serves its users as their gateway. */
  readonly gateway?: boolean;
}

export interface LoadModules extends ClientModules {
  /** The central banks, if the chaincode is Fabcoin. */
  readonly banks?: readonly Signer[];
  /** Returns a number between 0 and 1. */
  readonly random?: () => number;
  /** A monotonic clock in milliseconds. */
  readonly now?: () => number;
}

/** Simulates several clients of a network and collects statistics. */
export class LoadGenerator {
  readonly #options: LoadOptions;
  readonly #random: () => number;
  readonly #now: () => number;
  readonly #statistics: LoadStatistics;
  readonly #workload: Workload;

  constructor(options: LoadOptions, modules: LoadModules) {
    const { banks, random = Math.random, now = () => performance.now() } = modules;
    this.#options = options;
    this.#random = random;
    this.#now = now;
    this.#statistics = new LoadStatistics(now);
    const client = new LoadClient(options, { ...modules, statistics: this.#statistics, now });
    this.#workload =
      banks === undefined ? new AssetWorkload(client, random) : new FabcoinWorkload(client, banks, random);
  }

  /** Returns the current statistics. */
  report(): LoadReport {
    return this.#statistics.report();
  }

  /**
   * Runs until a limit is reached or the signal aborts, then waits for pending operations. Network errors are counted and do not reject the
   * promise.
   * @param mix for a load in phases. A later run uses the assets or coins of earlier ones, and its report includes them.
   * A function gives the mix for each operation, by its number from 0
   */
  async run(signal: AbortSignal, mix: Mix | ((number: number) => Mix) = this.#options.mix): Promise<LoadReport> {
    const { rate, inFlight, count, durationMs } = this.#options;
    const begin = this.#now();
    const running = new Set<Promise<void>>();
    const last = count ?? Infinity;
    for (let started = 0; started < last; started++) {
      if (running.size >= inFlight) {
        await Promise.race(running);
      }
      const due = rate === 0 ? begin : begin + (started * 1000) / rate;
      const wait = due - this.#now();
      if (wait > 0) {
        await sleep(wait, signal);
      }
      if (signal.aborted || (durationMs !== null && this.#now() - begin >= durationMs)) {
        break;
      }
      const operation = pick(typeof mix === 'function' ? mix(started) : mix, this.#random());
      const one = this.#workload.perform(operation).finally(() => running.delete(one));
      running.add(one);
    }
    await Promise.all(running);
    return this.report();
  }
}
