import { FOREGROUND_CLOCK, type Timer } from './clock.ts';
import { orTimeout } from './race.ts';
import { intervalAt, untilTick } from './ticks.ts';

/** The phases of a round, in their order. The steps of one phase run together. */
const PHASES = ['look', 'read', 'mark', 'write', 'summarise'] as const;
export type Phase = (typeof PHASES)[number];

/** Must not fail. @param isAsked whether somebody waits for this round */
export type Step = (isAsked: boolean) => Promise<unknown> | void;

interface Member {
  readonly phase: Phase;
  readonly step: Step;
  readonly everyMs: number;
  /** The number of the interval in which the step last ran. */
  interval: number;
  /** While the step runs: resolves at its end, or when it has held up the rounds for long enough. */
  running: Promise<unknown> | null;
}

/** One round. Its times are from `performance.now`. */
interface Run {
  readonly began: number;
  writtenAt: number | null;
  /** Null once the round has ended. */
  ending: Promise<void> | null;
}

export interface RoundRequest {
  /** A round that began this recently is good enough. */
  readonly maxAgeMs?: number;
  /** How long after its start the round is waited for. */
  readonly patienceMs?: number;
}

/** The part of a round that readers use. */
export type Rounds = Pick<Round, 'request'>;

/** Requests cause at most five rounds a second, and a lookup waits for a quarter of a second at most. */
const REQUEST: Required<RoundRequest> = { maxAgeMs: 200, patienceMs: 250 };
/** A step that takes longer, because of a backlog or a stalled store, continues beside the rounds. */
export const STEP_PATIENCE_MS = 1000;
/**
 * The time from one round to the next is at least this multiple of the time that it took to read and write, so that small batches do not add
 * to a high load. Summaries do not count, because a lookup does not need them.
 */
const SPACING = { perDuration: 4, maxMs: 800 } as const;

/**
 * The rhythm of one network: a round reads the followed files, writes the batch, and summarises. At everyday rates, FTL pays for each round
 * and not for each transaction. So rounds are rare, and a reader asks for one first. See docs/internals/threads.md.
 */
export class Round {
  readonly #members = new Set<Member>();
  #everyMs: number;
  #timer: Timer | undefined;
  #last: Run | null = null;

  constructor(everyMs: number) {
    this.#everyMs = everyMs;
  }

  /** The time between two rounds that nobody has asked for. */
  get everyMs(): number {
    return this.#everyMs;
  }

  set everyMs(everyMs: number) {
    this.#everyMs = everyMs;
    this.#schedule();
  }

  /**
   * Adds a step to all rounds. It never runs twice at once. The rounds keep the process alive while they have a step.
   * @param everyMs runs the step only in the first round of each such interval
   */
  join(phase: Phase, step: Step, everyMs = 0): Timer {
    const member: Member = { phase, step, everyMs, interval: intervalAt(everyMs, Date.now()), running: null };
    this.#members.add(member);
    if (this.#members.size === 1) {
      this.#schedule();
    }
    return {
      cancel: () => {
        if (this.#members.delete(member) && this.#members.size === 0) {
          this.#schedule();
        }
      },
    };
  }

  /** Resolves when the store has what the sources had a moment ago, or when that takes too long. Never rejects. */
  async request({ maxAgeMs = REQUEST.maxAgeMs, patienceMs = REQUEST.patienceMs }: RoundRequest = {}): Promise<void> {
    if (this.#ageMs >= Math.max(Math.min(maxAgeMs, this.#everyMs), this.#spacingMs)) {
      this.#begin(true);
    }
    const leftMs = patienceMs - this.#ageMs;
    if (this.#last?.ending != null && leftMs > 0) {
      await orTimeout(this.#last.ending, leftMs, () => {});
    }
  }

  /** Begins a round, however recent the last one is. It is for the collector's own rare events, and not for readers. */
  begin(): void {
    this.#begin(true);
  }

  get #ageMs(): number {
    return performance.now() - (this.#last?.began ?? -Infinity);
  }

  get #spacingMs(): number {
    const last = this.#last;
    const tookMs = last === null ? 0 : (last.writtenAt ?? performance.now()) - last.began;
    return Math.min(SPACING.maxMs, SPACING.perDuration * tookMs);
  }

  #schedule(): void {
    this.#timer?.cancel();
    if (this.#members.size > 0) {
      this.#timer = FOREGROUND_CLOCK.after(untilTick(this.#everyMs), () => {
        // A slow rhythm skips no round, because the next one would come much later.
        if (this.#everyMs < SPACING.maxMs && this.#ageMs < this.#spacingMs) {
          this.#schedule();
        } else {
          this.#begin(false);
        }
      });
    }
  }

  #begin(isAsked: boolean): void {
    // If the timer is due at this very tick, this round takes its place.
    this.#schedule();
    const run: Run = { began: performance.now(), writtenAt: null, ending: null };
    this.#last = run;
    run.ending = this.#run(run, isAsked);
  }

  async #run(run: Run, isAsked: boolean): Promise<void> {
    const now = Date.now();
    for (const phase of PHASES) {
      const running: Promise<unknown>[] = [];
      for (const member of this.#members) {
        const result = member.phase === phase ? (member.running ?? start(member, isAsked, now)) : null;
        if (result !== null) {
          running.push(result);
        }
      }
      await Promise.all(running);
      if (phase === 'write') {
        run.writtenAt = performance.now();
      }
    }
    run.ending = null;
  }
}

/** Runs a step if it is due. Returns null unless the step continues. */
function start(member: Member, isAsked: boolean, now: number): Promise<unknown> | null {
  if (member.everyMs > 0) {
    const interval = intervalAt(member.everyMs, now);
    if (interval === member.interval) {
      return null;
    }
    member.interval = interval;
  }
  const ended = member.step(isAsked)?.finally(() => (member.running = null));
  return ended === undefined ? null : (member.running = orTimeout(ended, STEP_PATIENCE_MS, () => {}));
}
