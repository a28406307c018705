import type { ProgressStatus } from './nodeTypes.ts';

/**
 * A leader's view of one voter's log, and the flow control towards it.
 *
 * - `probe`: it is unknown where the logs match. One append is sent per answer or heartbeat.
 * - `replicate`: appends follow each other without waiting, up to the in-flight limit.
 * - `snapshot`: the voter needs compacted entries. Nothing is sent until the snapshot has arrived or failed.
 */
export class Progress {
  recentActive = false;
  #state: ProgressStatus['state'] = 'probe';
  #match = 0;
  #next: number;
  /** The highest commit index that the messages sent so far can have told the voter. */
  #sentCommit = 0;
  /** The last index of each unanswered append. */
  #inflight: number[] = [];
  readonly #maxInflight: number;

  constructor(next: number, maxInflight: number) {
    this.#next = next;
    this.#maxInflight = maxInflight;
  }

  get state(): ProgressStatus['state'] {
    return this.#state;
  }

  get match(): number {
    return this.#match;
  }

  get next(): number {
    return this.#next;
  }

  get paused(): boolean {
    return this.#state === 'snapshot' || this.#inflight.length >= (this.#state === 'probe' ? 1 : this.#maxInflight);
  }

  get status(): ProgressStatus {
    const { state, match, next, recentActive, paused } = this;
    return { state, match, next, recentActive, paused };
  }

  /** Whether an empty append would let the voter commit more. */
  lacksCommit(commit: number): boolean {
    return this.#sentCommit < Math.min(commit, this.#next - 1);
  }

  sentAppend(count: number, commit: number): void {
    this.#sentCommit = commit;
    if (count > 0) {
      this.#inflight.push(this.#next + count - 1);
      if (this.#state === 'replicate') {
        this.#next += count;
      }
    }
  }

  sentSnapshot(index: number): void {
    this.#enter('snapshot', index + 1);
    this.#sentCommit = index;
  }

  /** Call this when the voter has answered a heartbeat. An unanswered probe is then presumed lost. */
  retryProbe(): void {
    if (this.#state === 'probe') {
      this.#inflight = [];
    }
  }

  /**
   * The voter's log matches up to `index`.
   * @param firstIndex the leader's first entry that is not compacted
   * @returns false if the answer is outdated
   */
  accepted(index: number, firstIndex: number): boolean {
    if (index < this.#match || (index === this.#match && this.#state !== 'probe')) {
      return false;
    }
    this.#match = index;
    if (this.#state === 'replicate') {
      this.#next = Math.max(this.#next, index + 1);
      this.#inflight = this.#inflight.filter((last) => last > index);
    } else if (this.#state === 'probe' || index + 1 >= firstIndex) {
      this.#enter('replicate', index + 1);
    }
    return true;
  }

  /**
   * The voter's log does not match at `index`, and at most up to `hint`.
   * @returns false if the answer is outdated
   */
  rejected(index: number, hint: number): boolean {
    if (this.#state === 'replicate' && index > this.#match) {
      this.#enter('probe', this.#match + 1);
      return true;
    }
    if (this.#state === 'probe' && index === this.#next - 1 && index > this.#match) {
      this.#enter('probe', Math.max(this.#match + 1, Math.min(index, hint + 1)));
      return true;
    }
    return false;
  }

  unreachable(): void {
    if (this.#state === 'replicate') {
      this.#enter('probe', this.#match + 1);
    }
  }

  snapshotEnded(wasSent: boolean): void {
    if (this.#state === 'snapshot') {
      this.#enter('probe', wasSent ? this.#next : this.#match + 1);
      // The snapshot counts as the probe: the next message waits for its answer or for a heartbeat's.
      this.#inflight.push(this.#next - 1);
    }
  }

  #enter(state: ProgressStatus['state'], next: number): void {
    this.#state = state;
    this.#next = next;
    this.#inflight = [];
    this.#sentCommit = Math.min(this.#sentCommit, next - 1);
  }
}
