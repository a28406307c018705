import { type Entry, type Message, type MessageFields, NO_DATA, NO_NODE } from './messages.ts';
import type { ProgressStatus, RaftOptions } from './nodeTypes.ts';
import { Progress } from './progress.ts';
import { majorityIndex, tally } from './quorum.ts';
import type { RaftLog } from './raftLog.ts';

interface LeaderContext {
  readonly options: RaftOptions;
  readonly term: number;
  readonly log: RaftLog;
  readonly send: (message: MessageFields) => void;
}

/** The leader's role for one term: replicating and committing entries, sending heartbeats, and transferring leadership. */
export class Leadership {
  readonly #options: RaftOptions;
  readonly #term: number;
  readonly #log: RaftLog;
  readonly #send: LeaderContext['send'];
  readonly #followers = new Map<number, Progress>();
  #voters: readonly number[];
  /** How much of the log is known to be on this node's disk. */
  #saved = 0;
  /** No change of membership follows this index. A new leader assumes that any inherited entry may be such a change. */
  #lastConfChange: number;
  #ticks = 0;
  #transfer: { readonly to: number; readonly deadline: number } | null = null;

  /** Starts the term with an empty entry, because entries of earlier terms only commit together with an entry of this term. */
  constructor({ options, term, log, send }: LeaderContext, voters: readonly number[]) {
    this.#options = options;
    this.#term = term;
    this.#log = log;
    this.#send = send;
    this.#voters = voters;
    this.#lastConfChange = log.lastIndex;
    this.#trackVoters(log.lastIndex + 1, false);
    this.#append('normal', NO_DATA);
  }

  get transferee(): number {
    return this.#transfer?.to ?? NO_NODE;
  }

  get progress(): ReadonlyMap<number, ProgressStatus> {
    const own = {
      state: 'replicate',
      match: this.#saved,
      next: this.#saved + 1,
      recentActive: true,
      paused: false,
    } as const;
    return new Map(this.#voters.map((id) => [id, this.#followers.get(id)?.status ?? own]));
  }

  propose(data: Uint8Array): number | null {
    return this.#takesProposals ? this.#append('normal', data) : null;
  }

  /** One change at a time, so that the majorities of any two configurations in use overlap. */
  proposeConfChange(data: Uint8Array, applied: number): number | null {
    if (!this.#takesProposals || this.#lastConfChange > applied) {
      return null;
    }
    this.#lastConfChange = this.#append('confChange', data);
    return this.#lastConfChange;
  }

  get #takesProposals(): boolean {
    return this.#transfer === null && this.#voters.includes(this.#options.id);
  }

  #append(type: Entry['type'], data: Uint8Array): number {
    const index = this.#log.append(this.#term, type, data);
    this.#replicateToAll();
    return index;
  }

  saved(index: number): void {
    if (index > this.#saved) {
      this.#saved = index;
      this.#commit();
    }
  }

  setVoters(voters: readonly number[]): void {
    this.#voters = voters;
    // A new voter counts as active, because the quorum may be checked before it had time to answer.
    this.#trackVoters(this.#log.lastIndex, true);
    if (!voters.includes(this.transferee)) {
      this.#transfer = null;
    }
    if (voters.includes(this.#options.id) && !this.#commit()) {
      for (const [id, progress] of this.#followers) {
        this.#sendEntries(id, progress);
      }
    }
  }

  #trackVoters(next: number, recentActive: boolean): void {
    for (const id of this.#followers.keys()) {
      if (!this.#voters.includes(id)) {
        this.#followers.delete(id);
      }
    }
    for (const id of this.#voters) {
      if (id !== this.#options.id && !this.#followers.has(id)) {
        const progress = new Progress(next, this.#options.maxInflightMessages);
        progress.recentActive = recentActive;
        this.#followers.set(id, progress);
      }
    }
  }

  /** @returns false if the leader has to step down, because no majority answered for an election timeout */
  tick(): boolean {
    const { electionTick, heartbeatTick, checkQuorum = true } = this.#options;
    this.#ticks++;
    if (checkQuorum && this.#ticks % electionTick === 0 && !this.#checkQuorum()) {
      return false;
    }
    if (this.#transfer?.deadline === this.#ticks) {
      this.#transfer = null;
    }
    if (this.#ticks % heartbeatTick === 0) {
      for (const [to, { match }] of this.#followers) {
        // A heartbeat has no consistency check, so it may only commit what is known to match.
        this.#send({ type: 'heartbeat', to, commit: Math.min(match, this.#log.commit) });
      }
    }
    return true;
  }

  #checkQuorum(): boolean {
    const result = tally(this.#voters, (id) => this.#followers.get(id)?.recentActive ?? true);
    for (const progress of this.#followers.values()) {
      progress.recentActive = false;
    }
    return result === 'won';
  }

  onAppendResponse({ from, index, reject, rejectHint, logTerm }: Message): void {
    const progress = this.#followers.get(from);
    if (progress === undefined || index > this.#log.lastIndex) {
      return;
    }
    progress.recentActive = true;
    if (reject) {
      // The hint's term lets the leader skip all its entries of later terms in one step.
      const hint = logTerm > 0 ? this.#log.lastPossibleMatch(rejectHint, logTerm) : rejectHint;
      if (progress.rejected(index, hint)) {
        this.#sendAppend(from, progress);
      }
    } else if (progress.accepted(index, this.#log.firstIndex)) {
      if (!this.#commit() && !progress.paused && progress.lacksCommit(this.#log.commit)) {
        this.#sendAppend(from, progress);
      }
      this.#sendEntries(from, progress);
      this.#handOverIfCaughtUp(from, progress);
    }
  }

  onHeartbeatResponse({ from }: Message): void {
    const progress = this.#followers.get(from);
    if (progress === undefined) {
      return;
    }
    progress.recentActive = true;
    progress.retryProbe();
    // This append is also sent if the in-flight limit is reached, but without entries. Otherwise nothing would be sent if all appends in
    // flight were lost.
    if (progress.state === 'probe' || (progress.state === 'replicate' && progress.match < this.#log.lastIndex)) {
      this.#sendAppend(from, progress);
    }
    // Repeat the transfer request: the first may be lost, or may have arrived while the transferee had an unapplied membership change.
    this.#handOverIfCaughtUp(from, progress);
  }

  unreachable(id: number): void {
    this.#followers.get(id)?.unreachable();
  }

  snapshotEnded(id: number, wasSent: boolean): void {
    this.#followers.get(id)?.snapshotEnded(wasSent);
  }

  transferTo(id: number): void {
    const progress = this.#followers.get(id);
    if (progress === undefined || id === this.transferee) {
      return;
    }
    this.#transfer = { to: id, deadline: this.#ticks + this.#options.electionTick };
    this.#sendEntries(id, progress);
    this.#handOverIfCaughtUp(id, progress);
  }

  #handOverIfCaughtUp(id: number, progress: Progress): void {
    if (id === this.transferee && progress.match === this.#log.lastIndex) {
      this.#send({ type: 'timeoutNow', to: id });
    }
  }

  /** @returns whether the commit index advanced */
  #commit(): boolean {
    const index = majorityIndex(this.#voters, (id) => this.#followers.get(id)?.match ?? this.#saved);
    if (index <= this.#log.commit || this.#log.termAt(index) !== this.#term) {
      return false;
    }
    this.#log.commitTo(index);
    this.#replicateToAll();
    return true;
  }

  #replicateToAll(): void {
    for (const [id, progress] of this.#followers) {
      if (!progress.paused) {
        this.#sendAppend(id, progress);
      }
    }
  }

  /** Sends as many entries as flow control allows. */
  #sendEntries(id: number, progress: Progress): void {
    let isSending = true;
    while (isSending && !progress.paused && progress.next <= this.#log.lastIndex) {
      isSending = this.#sendAppend(id, progress);
    }
  }

  /** @returns false if the follower needs a snapshot instead */
  #sendAppend(to: number, progress: Progress): boolean {
    const index = progress.next - 1;
    const logTerm = this.#log.termAt(index);
    if (logTerm === null) {
      this.#sendSnapshot(to, progress);
      return false;
    }
    const entries = progress.paused ? [] : this.#log.read(progress.next, this.#options.maxBytesPerMessage);
    const { commit } = this.#log;
    this.#send({ type: 'append', to, index, logTerm, entries, commit });
    progress.sentAppend(entries.length, commit);
    return true;
  }

  #sendSnapshot(to: number, progress: Progress): void {
    const { snapshot } = this.#log;
    if (snapshot === null || !progress.recentActive) {
      return;
    }
    // A node refuses a snapshot that does not list it as a voter, so add the node to a snapshot from before it joined.
    const voters = snapshot.voters.includes(to) ? snapshot.voters : this.#voters;
    this.#send({ type: 'snapshot', to, snapshot: { ...snapshot, voters } });
    progress.sentSnapshot(snapshot.index);
  }
}
