import { getOrMake } from '#base/getOrMake.ts';
import { NO_LONGER_ATTEMPTED } from '#trace/record/nodeEvents.ts';
import type { NodeProblem, Tracer } from './tracer.ts';

const TICK_MS = 1000;
/** How long a failure must last to be recorded. A shorter failure is a reconnect, or a network that is stopping. */
const CONFIRM_MS = 3000;
/** The delay for a connection that has not worked since the node started, because the other node may be starting too. */
const FIRST_CONFIRM_MS = 15_000;
const REPEAT_MS = 60_000;
/** If this process did not run for this long, a timeout is its own fault and not the other node's. */
const STALL_MS = 3000;

interface Subject {
  /** Null if it has not worked since the node started. */
  workedAt: number | null;
  failure: { readonly problem: NodeProblem; readonly since: number; readonly error: string } | null;
  failedAt: number;
  /** Time of the last record of an open problem. */
  reportedAt: number | null;
}

/**
 * Turns failed and successful attempts into `node.event` records: when a problem begins, every minute while attempts fail, and when it
 * works again. The first success is recorded too, because an earlier process of this node may have left the problem open.
 */
export class NodeProblems {
  readonly #tracer: Pick<Tracer, 'nodeEvent'>;
  readonly #subjects = new Map<string, Subject>();
  readonly #checks = new Set<() => Promise<void>>();
  readonly #timer = setInterval(() => this.#tick(), TICK_MS).unref();
  #tickedAt = performance.now();
  #resumedAt = -Infinity;
  #isClosed = false;

  constructor(tracer: Pick<Tracer, 'nodeEvent'>) {
    this.#tracer = tracer;
  }

  /** Cheap enough to call for each message. @param key identifies what works */
  works(key: string, problem: () => NodeProblem): void {
    const subject = this.#subject(key);
    if (!this.#isClosed && (subject.workedAt === null || subject.reportedAt !== null)) {
      this.#tracer.nodeEvent(subject.failure?.problem ?? problem(), 'ended');
    }
    subject.workedAt = performance.now();
    subject.failure = null;
    subject.reportedAt = null;
  }

  /** @param waitedMs duration of the attempt. It does not count if something else has worked in that time */
  failed(key: string, problem: NodeProblem, error: string, waitedMs = 0): void {
    const now = performance.now();
    const subject = this.#subject(key);
    const since = now - waitedMs;
    const hasStalled = now - this.#tickedAt > STALL_MS || since < this.#resumedAt + TICK_MS;
    if (hasStalled || (subject.workedAt ?? -Infinity) > since) {
      return;
    }
    subject.failure = { problem, since: subject.failure?.since ?? since, error };
    subject.failedAt = now;
  }

  /** A failure that needs no confirmation. */
  began(key: string, problem: NodeProblem, error: string): void {
    const subject = this.#subject(key);
    if (!this.#isClosed && subject.reportedAt === null) {
      subject.failure = { problem, since: performance.now(), error };
      subject.reportedAt = performance.now();
      this.#tracer.nodeEvent(problem, 'began', error);
    }
  }

  /** Call it for an operation that is no longer attempted. An open problem ends, although nothing shows that it works again. */
  forget(key: string): void {
    const subject = this.#subjects.get(key);
    if (subject?.failure == null) {
      return;
    }
    if (!this.#isClosed && subject.reportedAt !== null) {
      this.#tracer.nodeEvent(subject.failure.problem, 'ended', NO_LONGER_ATTEMPTED);
    }
    subject.failure = null;
    subject.reportedAt = null;
  }

  /** Runs a check every second, unless it is still running. */
  watch(check: () => Promise<void>): void {
    this.#checks.add(check);
  }

  /** Records an orderly stop. Failures after it are its effects. */
  stopping(): void {
    this.close();
    this.#tracer.nodeEvent({ event: 'stopped' }, 'began');
  }

  close(): void {
    this.#isClosed = true;
    clearInterval(this.#timer);
  }

  #subject(key: string): Subject {
    return getOrMake(this.#subjects, key, () => ({ workedAt: null, failure: null, failedAt: 0, reportedAt: null }));
  }

  #tick(): void {
    const now = performance.now();
    if (now - this.#tickedAt > STALL_MS) {
      this.#resumedAt = now;
    } else {
      this.#subjects.forEach((subject) => this.#report(subject, now));
    }
    this.#tickedAt = now;
    for (const check of Array.from(this.#checks)) {
      this.#checks.delete(check);
      // A check rejects only while a channel or the node closes.
      void check()
        .catch(() => {})
        .finally(() => this.#checks.add(check));
    }
  }

  #report(subject: Subject, now: number): void {
    const { failure, workedAt, failedAt, reportedAt } = subject;
    if (failure === null) {
      return;
    }
    const isDue =
      reportedAt === null
        ? now - Math.max(failure.since, this.#resumedAt) >= (workedAt === null ? FIRST_CONFIRM_MS : CONFIRM_MS)
        : now - reportedAt >= REPEAT_MS && failedAt > reportedAt;
    if (isDue) {
      this.#tracer.nodeEvent(failure.problem, reportedAt === null ? 'began' : 'lasts', failure.error);
      subject.reportedAt = now;
    }
  }
}
