import type { Timer } from '#base/clock.ts';
import { onTicks } from '#base/ticks.ts';
import type { AuditEvent } from './auditTrail.ts';

const WINDOW_MS = 60_000;
/** The number of refusals per client and window that are recorded individually. */
const IN_DETAIL = 10;
const MAX_CLIENTS = 10_000;

interface Window {
  readonly since: number;
  count: number;
  last: AuditEvent;
}

type Write = (...events: readonly AuditEvent[]) => Promise<void> | void;

/** Records refusals. If a client causes many, only their number is recorded, so that nobody can fill the disk. */
export class RefusalRecorder {
  readonly #windows = new Map<string, Window>();
  readonly #write: Write;
  readonly #now: () => number;
  readonly #timer: Timer;

  constructor(write: Write, now: () => number) {
    this.#write = write;
    this.#now = now;
    this.#timer = onTicks(WINDOW_MS, () => this.#finish(now() - WINDOW_MS));
  }

  /** Returns a promise if an entry is still being saved. */
  add(event: AuditEvent): Promise<void> | void {
    const now = this.#now();
    const key = JSON.stringify([event.by, event.client]);
    const window = this.#windows.get(key);
    if (window === undefined || now - window.since >= WINDOW_MS) {
      this.#finish(this.#windows.size >= MAX_CLIENTS ? now : now - WINDOW_MS);
      this.#windows.set(key, { since: now, count: 1, last: event });
      return this.#write(event);
    }
    window.count++;
    window.last = event;
    if (window.count <= IN_DETAIL) {
      return this.#write(event);
    }
  }

  close(): void {
    this.#timer.cancel();
    this.#finish(Number.POSITIVE_INFINITY);
  }

  /** Ends the windows that began at or before this time. */
  #finish(until: number): void {
    const ended = [...this.#windows].filter(([, { since }]) => since <= until);
    for (const [key] of ended) {
      this.#windows.delete(key);
    }
    const summaries = ended.flatMap(([, { count, last }]) =>
      count > IN_DETAIL ? [{ ...last, detail: `${count - IN_DETAIL} more requests, this one last` }] : [],
    );
    if (summaries.length > 0) {
      void this.#write(...summaries);
    }
  }
}
