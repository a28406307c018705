/** The time for which a step may keep logs from being read and alerts from being sent. */
const TARGET_MS = 500;
/** Smaller steps would cost much more per trace. */
const MIN_TRACES = 50;

/**
 * The number of traces that the main thread may summarise in one step. A full step is short on a free core. With a small share of a core it
 * would take many seconds, and so would each of the many turns of the event loop between a log line and its alert.
 */
export class StepLimit {
  traces = Infinity;

  /** @param wallMs includes the time in which the thread could not run */
  noteStep(traces: number, wallMs: number): void {
    // A few traces say little about the pace, because each step also has a fixed cost.
    if (traces >= MIN_TRACES || (traces > 0 && wallMs > TARGET_MS)) {
      this.traces = Math.max(MIN_TRACES, Math.floor((traces * TARGET_MS) / wallMs));
    }
  }
}
