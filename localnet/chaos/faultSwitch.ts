import { BACKGROUND_CLOCK, type Clock, type Timer } from '#base/clock.ts';
import { textOfError } from '#base/errorText.ts';
import { MINUTE_MS } from '#base/timeUnits.ts';
import { NetworkError } from '../networkError.ts';

/** Long enough to read the incident, and short enough that a forgotten fault does not greet the next visitor. */
export const REPAIR_AFTER_MS = 5 * MINUTE_MS;

export interface Fault<Kind extends string> {
  readonly kind: Kind;
  /** The name of the peer or chaincode. */
  readonly target: string;
  /** @throws NetworkError if the fault cannot be caused now */
  cause(): Promise<void>;
  /** Returns false once something else has ended the fault, such as `ftl network chaos heal`. */
  lasts(): Promise<boolean>;
  repair(signal: AbortSignal): Promise<void>;
}

interface Caused<Kind extends string> {
  readonly fault: Fault<Kind>;
  readonly since: number;
  state: 'broken' | 'repairing' | 'repair_failed';
  repairAt: number;
  timer?: Timer;
}

/** Causes one fault at a time, and repairs it on request or after some minutes. */
export class FaultSwitch<Kind extends string> {
  readonly #say: (line: string) => void;
  readonly #clock: Clock;
  readonly #closing = new AbortController();
  #faults: readonly Fault<Kind>[] = [];
  #caused: Caused<Kind> | null = null;
  /** The steps run one after another, so that two clicks cannot cause two faults. */
  #steps: Promise<unknown> = Promise.resolve();

  constructor(say: (line: string) => void, clock = BACKGROUND_CLOCK) {
    this.#say = say;
    this.#clock = clock;
  }

  /** Call it when the network is ready. */
  offer(faults: readonly Fault<Kind>[]): void {
    this.#faults = faults;
  }

  offered() {
    return this.#faults.map(({ kind, target }) => ({ kind, target }));
  }

  async current() {
    const checked = this.#caused;
    if (checked !== null && checked.state !== 'repairing' && !(await checked.fault.lasts())) {
      this.#forget(checked);
    }
    if (this.#caused === null) {
      return null;
    }
    const { fault, state, since, repairAt } = this.#caused;
    const times = { since: new Date(since).toISOString(), repairAt: new Date(repairAt).toISOString() };
    return { kind: fault.kind, target: fault.target, state, ...times };
  }

  /** Returns false if the fault is not offered or cannot be caused now, or if another fault lasts. */
  async cause(kind: Kind): Promise<boolean> {
    // A request during a repair is refused at once, because the repair may take a minute.
    if ((await this.current()) !== null) {
      return false;
    }
    return this.#inTurn(async () => {
      const fault = this.#faults.find((one) => one.kind === kind);
      if (fault === undefined || this.#caused !== null || !(await tryToCause(fault))) {
        return false;
      }
      this.#caused = { fault, since: this.#clock.now(), state: 'broken', repairAt: 0 };
      this.#scheduleRepair(this.#caused);
      this.#say(`broke ${fault.target} on request`);
      return true;
    });
  }

  /** Begins the repair. After a failure, it is tried again later. */
  repair(): void {
    const caused = this.#caused;
    if (caused === null || caused.state === 'repairing') {
      return;
    }
    const { signal } = this.#closing;
    caused.state = 'repairing';
    caused.timer?.cancel();
    void this.#inTurn(async () => {
      try {
        if (await caused.fault.lasts()) {
          signal.throwIfAborted();
          await caused.fault.repair(signal);
        }
        this.#forget(caused);
        this.#say(`repaired ${caused.fault.target}`);
      } catch (error) {
        if (!signal.aborted) {
          caused.state = 'repair_failed';
          this.#scheduleRepair(caused);
          this.#say(`failed to repair ${caused.fault.target}: ${textOfError(error)}`);
        }
      }
    });
  }

  /** Call it before the network stops, so that no repair starts a node afterwards. The next start of the network starts every node. */
  async close(): Promise<void> {
    this.#faults = [];
    this.#closing.abort();
    await this.#steps;
    if (this.#caused !== null) {
      this.#forget(this.#caused);
    }
  }

  #scheduleRepair(caused: Caused<Kind>): void {
    caused.repairAt = this.#clock.now() + REPAIR_AFTER_MS;
    caused.timer = this.#clock.after(REPAIR_AFTER_MS, () => this.repair());
  }

  #forget(caused: Caused<Kind>): void {
    caused.timer?.cancel();
    if (this.#caused === caused) {
      this.#caused = null;
    }
  }

  #inTurn<T>(step: () => Promise<T>): Promise<T> {
    const result = this.#steps.then(step);
    this.#steps = result.catch(() => {});
    return result;
  }
}

async function tryToCause(fault: Fault<string>): Promise<boolean> {
  try {
    await fault.cause();
    return true;
  } catch (error) {
    if (error instanceof NetworkError) {
      return false;
    }
    throw error;
  }
}
