/** The oldest events of an inbox, in the order of their arrival. */
export interface InboxPage {
  /** Each is an event of Filebeat or Logstash, in JSON. */
  readonly events: readonly string[];
  /** Whether this reader also read the previous page. If not, its parser state for the logs is out of date. */
  readonly isContinued: boolean;
}

/**
 * A queue in the store, into which Logstash writes log lines unchanged. Several processes may read it, but only one at a time gets
 * events, because a line has a meaning only after the previous ones. An event is delivered at least once.
 */
export interface Inbox {
  /** Creates the inbox if it does not exist. @throws StoreError */
  prepare(): Promise<void>;
  /**
   * Passes at most `limit` events to `consume`, and removes them if it resolves with true. Does not call it if the inbox is empty or
   * another process reads it.
   * @returns the number of removed events, and of those that still wait
   * @throws StoreError
   */
  take(limit: number, consume: (page: InboxPage) => Promise<boolean>): Promise<InboxProgress>;
  /** Lets another process continue at once. */
  release(): Promise<void>;
}

export interface InboxProgress {
  readonly taken: number;
  readonly waiting: number;
}
