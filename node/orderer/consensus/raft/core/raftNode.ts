import { follow } from './following.ts';
import { Leadership } from './leadership.ts';
import {
  type ConfChange,
  type HardState,
  type Message,
  type MessageFields,
  messageOf,
  NO_DATA,
  NO_NODE,
  type Snapshot,
} from './messages.ts';
import type { RaftOptions, RaftStatus, Ready, Restored, Role } from './nodeTypes.ts';
import { Outbox } from './outbox.ts';
import { changedVoters, tally } from './quorum.ts';
import { RaftLog } from './raftLog.ts';
import { encodeConfChange } from './wire.ts';

/** The context of a vote that the leader asked for. Voters grant it although they have a leader. */
const TRANSFER = Buffer.from('CampaignTransfer');

/**
 * One member of a Raft cluster, as a state machine without clock, I/O or randomness. The caller feeds it with ticks, messages and
 * proposals, and does what `ready` returns. As in etcd's Raft, a change of membership takes effect when it is applied.
 */
export class RaftNode {
  readonly #options: RaftOptions;
  readonly #log: RaftLog;
  readonly #outbox = new Outbox();
  #term: number;
  #vote: number;
  #voters: readonly number[];
  #applied: number;
  #role: Role = 'follower';
  #leader = NO_NODE;
  #leadership: Leadership | null = null;
  /** The answers in the running election or pre-vote. */
  readonly #ballots = new Map<number, boolean>();
  /** Ticks since the last message from the leader, or since the last vote. */
  #silence = 0;
  #electionTimeout = 0;
  #lastHardState: HardState;
  /** The state that the outstanding `Ready` saves and applies. */
  #outstanding: { role: Role; term: number; lastIndex: number; commit: number } | null = null;

  /** @param restored null for a node without a log @throws RaftLogError */
  constructor(options: RaftOptions, restored: Restored | null) {
    this.#options = options;
    this.#log = new RaftLog(restored);
    this.#lastHardState = restored?.hardState ?? { term: 0, vote: NO_NODE, commit: 0 };
    this.#term = this.#lastHardState.term;
    this.#vote = this.#lastHardState.vote;
    this.#voters = ascending(restored?.snapshot?.voters ?? []);
    this.#applied = restored?.snapshot?.index ?? 0;
    this.#become('follower');
  }

  /** Starts the log of a new cluster with one committed entry per voter. All founders must pass the same IDs in the same order. */
  bootstrap(ids: readonly number[]): void {
    if (this.#log.lastIndex > 0 || this.#term > 0) {
      throw new Error('cannot bootstrap a Raft node that already has a log or a term');
    }
    this.#term = 1;
    for (const nodeId of ids) {
      this.#log.commitTo(this.#log.append(1, 'confChange', encodeConfChange({ type: 'add', nodeId })));
    }
    this.#voters = ascending(ids);
  }

  get role(): Role {
    return this.#role;
  }

  get term(): number {
    return this.#term;
  }

  get leader(): number {
    return this.#leader;
  }

  get lastIndex(): number {
    return this.#log.lastIndex;
  }

  get voters(): readonly number[] {
    return this.#voters;
  }

  get status(): RaftStatus {
    const { role, term, leader, lastIndex, voters } = this;
    const { transferee = NO_NODE, progress = new Map() } = this.#leadership ?? {};
    return {
      role,
      term,
      leader,
      commit: this.#log.commit,
      applied: this.#applied,
      lastIndex,
      voters,
      transferee,
      progress,
    };
  }

  tick(): void {
    if (this.#leadership === null) {
      if (++this.#silence >= this.#electionTimeout) {
        this.campaign();
      }
    } else if (!this.#leadership.tick()) {
      this.#become('follower');
    }
  }

  /** Starts an election now. Has no effect on the leader, on a node that is not a voter, or before a committed change of voters is applied. */
  campaign(): void {
    if (this.#mayCampaign) {
      this.#askForVotes((this.#options.preVote ?? true) ? 'preCandidate' : 'candidate');
    }
  }

  /** Lets a follower grant votes at once, if the caller knows that the leader is gone. */
  forgetLeader(): void {
    if (this.#role === 'follower') {
      this.#leader = NO_NODE;
    }
  }

  /** @returns the entry's index, or null if this node is not the leader or is handing over. Proposals are never forwarded. */
  propose(data: Uint8Array): number | null {
    return this.#leadership?.propose(data) ?? null;
  }

  /**
   * @returns as `propose`, and also null until the previous change and all entries from before this leader's term are applied
   * @throws RangeError if no voter would remain
   */
  proposeConfChange(change: ConfChange): number | null {
    changedVoters(this.#voters, change);
    return this.#leadership?.proposeConfChange(encodeConfChange(change), this.#applied) ?? null;
  }

  /** Call this for each committed `confChange` entry, before `advance`. @returns the voters */
  applyConfChange(change: ConfChange): readonly number[] {
    this.#voters = changedVoters(this.#voters, change);
    this.#leadership?.setVoters(this.#voters);
    if (this.#role !== 'follower' && !this.#isVoter && (this.#options.stepDownOnRemoval ?? true)) {
      this.#become('follower');
    }
    return this.#voters;
  }

  /** The leader brings `id` up to date and tells it to campaign. It gives up after `electionTick` ticks. Other nodes ignore the call. */
  transferLeadership(id: number): void {
    this.#leadership?.transferTo(id);
  }

  /** A message to `id` could not be sent. */
  reportUnreachable(id: number): void {
    this.#leadership?.unreachable(id);
  }

  /** Call this for each `snapshot` message. Until then, or until the follower answers, it gets nothing but heartbeats. */
  reportSnapshot(id: number, result: 'sent' | 'failed'): void {
    this.#leadership?.snapshotEnded(id, result === 'sent');
  }

  /** Drops the entries that a snapshot of this node's own state replaces, except the last `keep`, which spare slow followers a snapshot. */
  compact(snapshot: Snapshot, keep: number): void {
    this.#log.compact(snapshot, keep);
  }

  /** Takes a message from another node. Ignores one for another recipient. @throws RaftLogError */
  step(message: Message): void {
    if (message.to !== this.#options.id || !this.#agreeOnTerm(message)) {
      return;
    }
    switch (message.type) {
      case 'append':
      case 'heartbeat':
      case 'snapshot':
        this.#onLeaderMessage(message);
        break;
      case 'appendResponse':
        this.#leadership?.onAppendResponse(message);
        break;
      case 'heartbeatResponse':
        this.#leadership?.onHeartbeatResponse(message);
        break;
      case 'preVote':
      case 'vote':
        this.#onVoteRequest(message);
        break;
      case 'preVoteResponse':
        // A grant for the current term belongs to an earlier pre-vote.
        if (this.#role === 'preCandidate' && (message.reject || message.term === this.#term + 1)) {
          this.#countBallot(message.from, !message.reject);
        }
        break;
      case 'voteResponse':
        if (this.#role === 'candidate') {
          this.#countBallot(message.from, !message.reject);
        }
        break;
      case 'transferLeader':
        this.transferLeadership(message.from);
        break;
      case 'timeoutNow':
        if (this.#role === 'follower' && this.#mayCampaign) {
          this.#askForVotes('candidate', TRANSFER);
        }
        break;
    }
  }

  /** Messages that may be sent at once, also while a `Ready` is being saved. Those that are not taken come with the next `Ready`. */
  takeEarlyMessages(): readonly Message[] {
    return this.#outbox.takeEarly();
  }

  /** Null if there is nothing to do, or if the previous `Ready` still waits for `advance`. */
  ready(): Ready | null {
    const { commit, lastIndex } = this.#log;
    const last = this.#lastHardState;
    const hasPromised = this.#term !== last.term || this.#vote !== last.vote;
    const hasChanged = hasPromised || commit !== last.commit;
    if (this.#outstanding !== null || !(hasChanged || this.#log.hasNews || !this.#outbox.isEmpty)) {
      return null;
    }
    const { snapshot, entries, committed } = this.#log.takeNews();
    if (snapshot !== null) {
      // The voters change now and not when the snapshot arrives, because the caller may still have been applying older changes then.
      this.#voters = ascending(snapshot.voters);
    }
    this.#lastHardState = { term: this.#term, vote: this.#vote, commit };
    this.#outstanding = { role: this.#role, term: this.#term, lastIndex, commit };
    return {
      hardState: hasChanged ? this.#lastHardState : null,
      entries,
      snapshot,
      messages: this.#outbox.takeAll(),
      committed,
      mustSync:
        hasPromised || entries.length > 0 || snapshot !== null || committed.some(({ type }) => type === 'confChange'),
    };
  }

  /** Confirms that the last `Ready` is saved and applied. Only now do this node's own vote and entries count. */
  advance(): void {
    const done = this.#outstanding;
    if (done === null) {
      throw new Error('advance() was called without an outstanding Ready');
    }
    this.#outstanding = null;
    this.#applied = done.commit;
    if (done.term === this.#term && done.role === this.#role) {
      if (this.#role === 'candidate') {
        this.#countBallot(this.#options.id, true);
      } else {
        this.#leadership?.saved(done.lastIndex);
      }
    }
  }

  /** Adopts a later term, and answers a node that is in an earlier term. @returns whether to handle the message */
  #agreeOnTerm({ type, from, term, reject, context }: Message): boolean {
    if (term < this.#term) {
      if (type === 'append' || type === 'heartbeat') {
        // Answer the outdated leader. It ignores this node's vote requests, so only an answer can tell it of the later term.
        this.#send({ type: 'appendResponse', to: from });
      } else if (type === 'preVote') {
        this.#send({ type: 'preVoteResponse', to: from, reject: true });
      }
      return false;
    }
    if (term > this.#term) {
      if ((type === 'preVote' || type === 'vote') && this.#hasLiveLeader && !TRANSFER.equals(context)) {
        return false;
      }
      // A pre-vote and its grant name a term that has not begun, so that term is not adopted.
      if (type !== 'preVote' && (type !== 'preVoteResponse' || reject)) {
        this.#term = term;
        this.#vote = NO_NODE;
        this.#become('follower');
      }
    }
    return true;
  }

  #onLeaderMessage(message: Message): void {
    if (this.#role === 'leader') {
      return;
    }
    if (this.#role !== 'follower') {
      this.#become('follower');
    }
    this.#leader = message.from;
    this.#silence = 0;
    this.#send(follow(this.#log, message));
  }

  #onVoteRequest({ type, from, term, index, logTerm }: Message): void {
    const isFree = term > this.#term || this.#vote === from || (this.#vote === NO_NODE && this.#leader === NO_NODE);
    const grants = isFree && this.#log.isCoveredBy(index, logTerm);
    if (grants && type === 'vote') {
      this.#vote = from;
      this.#silence = 0;
    }
    const response = type === 'vote' ? 'voteResponse' : 'preVoteResponse';
    this.#send({ type: response, to: from, reject: !grants }, grants ? term : this.#term);
  }

  #askForVotes(role: 'preCandidate' | 'candidate', context = NO_DATA): void {
    const { id } = this.#options;
    const term = this.#term + 1;
    this.#become(role);
    if (role === 'candidate') {
      this.#term = term;
      this.#vote = id;
    }
    const type = role === 'candidate' ? 'vote' : 'preVote';
    for (const to of this.#voters.filter((voter) => voter !== id)) {
      this.#send({ type, to, index: this.#log.lastIndex, logTerm: this.#log.lastTerm, context }, term);
    }
    if (role === 'preCandidate') {
      this.#countBallot(id, true);
    }
  }

  #countBallot(from: number, isGranted: boolean): void {
    this.#ballots.set(from, isGranted);
    const result = tally(this.#voters, (id) => this.#ballots.get(id));
    if (result === 'lost') {
      this.#become('follower');
    } else if (result === 'won' && this.#role === 'preCandidate') {
      this.#askForVotes('candidate');
    } else if (result === 'won') {
      this.#become('leader');
      this.#leader = this.#options.id;
      const send = (fields: MessageFields) => this.#send(fields);
      this.#leadership = new Leadership(
        { options: this.#options, term: this.#term, log: this.#log, send },
        this.#voters,
      );
    }
  }

  #become(role: Role): void {
    const { electionTick, random } = this.#options;
    this.#role = role;
    this.#leader = NO_NODE;
    this.#leadership = null;
    this.#ballots.clear();
    this.#silence = 0;
    this.#electionTimeout = electionTick + Math.floor(random() * electionTick);
  }

  get #isVoter(): boolean {
    return this.#voters.includes(this.#options.id);
  }

  get #mayCampaign(): boolean {
    return this.#role !== 'leader' && this.#isVoter && !this.#log.changesVotersAfter(this.#applied);
  }

  /** A node with a live leader ignores vote requests, so that a node that was cut off or removed cannot depose the leader. */
  get #hasLiveLeader(): boolean {
    const { checkQuorum = true, electionTick } = this.#options;
    return checkQuorum && this.#leader !== NO_NODE && this.#silence < electionTick;
  }

  #send(fields: MessageFields, term = this.#term): void {
    this.#outbox.add(messageOf({ ...fields, from: this.#options.id, term }));
  }
}

function ascending(ids: readonly number[]): readonly number[] {
  return [...new Set(ids)].toSorted((a, b) => a - b);
}
