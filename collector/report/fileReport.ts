/** The main facts of a log's summary, for a table. */
export interface LogOutline {
  /** The names of the nodes that wrote the log. */
  readonly nodes: readonly string[];
  /** The times of the first and the last record. */
  readonly from: string;
  readonly to: string;
  readonly level: string | null;
  /** The parts of the summary that report a loss or ask for an action. */
  readonly cautions: readonly string[];
}

/** The result of reading a file. */
export interface FileReport {
  /** File name for users, such as `logs.zip/peer0.log`. */
  readonly file: string;
  /** Whether the file produced records. */
  readonly isRead: boolean;
  /** The file could not be read, for example because of missing permissions. */
  readonly isUnreadable?: true;
  /** The detected type. */
  readonly form?: 'log' | 'block';
  /** Number of lines in a log, without empty ones. */
  readonly lines?: number;
  /** Number of lines that are an entry or continue one, whether or not they give a record. */
  readonly linesUnderstood?: number;
  /** Metrics of a dump were left out, or replaced stored ones. The summary says which. */
  readonly hasLoss?: true;
  /** Number of places with missing or altered records. */
  readonly breaks?: number;
  /** Content of the file, or the reason why it was not read, with advice. */
  readonly summary: string;
  /** Set for a log that produced records. */
  readonly outline?: LogOutline;
  /** Problems that the nodes reported in this log. */
  readonly troubles?: readonly string[];
  /** Warnings and errors that FTL has no rule for, grouped and counted. The group of the last error comes first. */
  readonly unrecognised?: readonly string[];
}

/** Returns whether a log has lines that were not understood. */
export function hasLostLines({ lines = 0, linesUnderstood = 0 }: FileReport): boolean {
  return linesUnderstood < lines;
}
