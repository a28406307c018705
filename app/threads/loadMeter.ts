/** `high`: the main thread is overloaded by writing to stores. `low`: the whole process has been nearly idle for a while. */
export type Load = 'high' | 'moderate' | 'low';

export interface Usage {
  /** Milliseconds since the start. */
  readonly at: number;
  /** CPU time of the main thread in milliseconds. */
  readonly busyMs: number;
  /** CPU time of all threads in milliseconds. */
  readonly cpuMs: number;
}

/**
 * The thresholds for starting threads. Requests queue noticeably once the main thread uses more than the share `busy` of a core. Waiting
 * for a core does not count, because further threads would wait too. The minimum `written` rules out a main thread that only serves
 * requests. Threads cost CPU and memory, so short bursts at some hundred transactions a second must not start them.
 */
const HIGH = { samples: 5, busy: 0.7, written: 50_000 } as const;
/** CPU usage in cores. It is far below `HIGH`, so that work does not move back and forth between threads. */
const LOW = { samples: 60, cpu: 0.2 } as const;

const millisOf = ({ user, system }: NodeJS.CpuUsage): number => (user + system) / 1000;

function currentUsage(): Usage {
  return { at: performance.now(), busyMs: millisOf(process.threadCpuUsage()), cpuMs: millisOf(process.cpuUsage()) };
}

/** Classifies the load from the latest samples, which are two seconds apart. */
export class LoadMeter {
  readonly #samples: (Usage & { readonly written: number })[] = [];

  /** @param written records and traces that the main thread has written since the last sample */
  sample(written: number, usage = currentUsage()): Load {
    const now = { ...usage, written: written + (this.#samples.at(-1)?.written ?? 0) };
    const recent = this.#samples.at(-HIGH.samples);
    const old = this.#samples.at(-LOW.samples);
    this.#samples.push(now);
    this.#samples.splice(0, this.#samples.length - LOW.samples);
    if (
      recent !== undefined &&
      now.busyMs - recent.busyMs > HIGH.busy * (now.at - recent.at) &&
      now.written - recent.written >= HIGH.written
    ) {
      return 'high';
    }
    return old !== undefined && now.cpuMs - old.cpuMs < LOW.cpu * (now.at - old.at) ? 'low' : 'moderate';
  }
}
