/**
 * Why the export sends nothing. `rejected`: the destination rejects everything. `failed`: it does not respond, or responds with another
 * error. `store`: the store fails. `stopped`: the exporter ended with an internal error.
 */
export type ExportFailure = 'rejected' | 'failed' | 'store' | 'stopped';

/** Totals since the start, and the current state. */
export interface ExportFigures {
  traces: number;
  spans: number;
  /** The number of attempts that failed and are retried. */
  failures: number;
  /** The number of traces that the destination kept rejecting while it accepted others. They are not sent again. */
  rejected: number;
  /** Seconds since the oldest unsent change was read. */
  lagSeconds: number;
  /** Null while the export works. */
  failure: ExportFailure | null;
}

export const NOTHING_SENT: ExportFigures = {
  traces: 0,
  spans: 0,
  failures: 0,
  rejected: 0,
  lagSeconds: 0,
  failure: null,
};
