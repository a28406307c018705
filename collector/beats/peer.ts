/** The progress of a connection. */
export interface Progress {
  /** Number of complete windows received. */
  readonly windows: number;
  /** How often the connection was idle at the end of a window. */
  readonly rests: number;
  /** Whether the connection is idle, or paused because of waiting lines. */
  readonly isResting: boolean;
  readonly isClosed: boolean;
}

/** The connections from one address. They usually belong to one sender, which may distribute the lines of a file over them. */
export class Peer extends Set<Progress> {
  /** Whether the sender has left a gap in a file that none of its connections filled. */
  skipsLines = false;

  /**
   * Returns a function that tells whether the data in transit has been read, which means that each busy connection was idle once, has
   * completed its current window and the next one, or is closed. Returns null if no connection is busy.
   */
  underWay(): (() => boolean) | null {
    const busy = [...this]
      .filter((connection) => !connection.isResting)
      .map((connection) => ({ connection, rests: connection.rests, windows: connection.windows }));
    if (busy.length === 0) {
      return null;
    }
    return () =>
      busy.every(
        ({ connection, rests, windows }) =>
          connection.isClosed || connection.isResting || connection.rests > rests || connection.windows > windows + 1,
      );
  }
}
