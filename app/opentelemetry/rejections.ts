import type { Rejection } from './sendInParts.ts';

/** A trace is dropped after this many rejections. A destination that fails at random rarely rejects one trace so often. */
export const MAX_REJECTIONS = 10;

/**
 * Distinguishes an unacceptable trace from a destination that accepts nothing. The status is the same for both: a TLS port
 * answers `http://` with 400. So a rejection counts against a trace only once the destination has accepted other spans, with it or later.
 */
export class Rejections {
  /** Trace ID → its rejection since the destination last accepted spans. */
  readonly #unconfirmed = new Map<string, Rejection>();
  /** The number of confirmed rejections, by trace ID. */
  readonly #confirmed = new Map<string, number>();

  /** The number of traces with at least one confirmed rejection. */
  get suspects(): number {
    return this.#confirmed.size;
  }

  /** Whether the destination has accepted nothing since it rejected a trace that has no confirmed rejection. */
  get isDestinationAtFault(): boolean {
    return this.#unconfirmed.keys().some((traceId) => !this.#confirmed.has(traceId));
  }

  add(rejection: Rejection): void {
    this.#unconfirmed.set(rejection.traceId, rejection);
  }

  /** Call it when the destination has accepted spans. @returns the traces to drop */
  confirm(): Rejection[] {
    const rejections = [...this.#unconfirmed.values()];
    this.#unconfirmed.clear();
    for (const { traceId } of rejections) {
      this.#confirmed.set(traceId, (this.#confirmed.get(traceId) ?? 0) + 1);
    }
    return rejections.filter(({ traceId }) => this.#confirmed.get(traceId)! >= MAX_REJECTIONS);
  }

  delete(traceId: string): void {
    this.#unconfirmed.delete(traceId);
    this.#confirmed.delete(traceId);
  }

  clear(): void {
    this.#unconfirmed.clear();
    this.#confirmed.clear();
  }
}
