import type { PartialIdentity } from '#trace/record/identity.ts';
import type { StreamOptions } from '../decoder.ts';
import { BoundedMap } from '#base/boundedMap.ts';
import type { TraceRecord } from '#trace/record/record.ts';
import { Snapshot, EMPTY, type Reason } from './stateSnapshot.ts';
import { copiesOf, UnpairedCalls } from './unpairedCalls.ts';

/** Parses the snapshot before the fields of `FabricState` are initialised from it. */
abstract class Restored {
  protected readonly saved: Snapshot;

  constructor(snapshot: unknown) {
    this.saved = Snapshot.safeParse(snapshot).data ?? EMPTY;
  }
}

/**
 * Information from earlier lines that is needed for later ones, such as the node of the stream, open requests, and the orderer that the
 * peer pulls from. Its size is limited, and it can be saved as plain JSON.
 */

export class FabricState extends Restored {
  readonly #given: PartialIdentity | undefined;
  readonly #fallbackName: string;
  /** The node's name, if the log has shown it. */
  #name = this.saved.name;
  #kind = this.saved.kind;
  /** Shared by all records until the name or the kind changes. */
  #self: PartialIdentity | undefined;
  /** A start record that is waiting for the peer's name, which is logged later. */
  start = this.saved.start;
  membership = this.saved.membership;
  /** Whether records were written with the file name as the node's name, and whether a record has linked it to the node since. */
  former = this.saved.former;
  /** Common names in TLS certificates by remote address (access log). */
  readonly subjects = new BoundedMap(128, this.saved.subjects);
  /** Arrived proposals (address, time) whose creator has not been checked yet. */
  readonly endorse = { waiting: [...this.saved.endorse.waiting], mixed: this.saved.endorse.mixed };
  /** Origin of proposals whose signature is being checked, by `channel/txID`. */
  readonly arrivals = new BoundedMap(32, this.saved.arrivals);
  /** Open broadcasts by remote address, in order of arrival. */
  readonly broadcasts = new BoundedMap(64, this.saved.broadcasts);
  /** Blocks that the orderer is writing, oldest first. */
  writing = [...this.saved.writing];
  /** Validated but uncommitted block by channel. */
  readonly validated = new BoundedMap(32, this.saved.validated);
  /** Reason of the next invalid transaction; null if there are two candidates. */
  reason: Reason | null | undefined = this.saved.reason;
  /** Signer of the broadcast that the orderer rejects next; null if there are two candidates. */
  refusedSigner = this.saved.refusedSigner;
  transfer = this.saved.transfer;
  /** Block requests by nonce. */
  readonly pulls = new BoundedMap(8, this.saved.pulls);
  /** How the peer became the organisation's leader, by channel: `elected` or `static`. */
  readonly leads = new BoundedMap(64, this.saved.leads);
  /** Orderer that the peer pulls from, by channel. */
  readonly orderers = new BoundedMap(64, this.saved.orderers);
  pulling = this.saved.pulling ?? [];
  /** Last committed block by channel. */
  readonly heights = new BoundedMap(64, this.saved.heights);
  /** The orderer's consenter ID by channel. */
  readonly consenters = new BoundedMap(64, this.saved.consenters);
  /** Channels in which the orderer's election timeout has passed since the last change of the leader. */
  readonly timedOut = new BoundedMap(64, asEntries(this.saved.timedOut));
  /** The first request that a BFT follower has forwarded since its last block, by channel. */
  readonly overdue = new BoundedMap(64, this.saved.overdue);
  /** Failures that were logged with a transaction ID, and will be logged again without one. */
  failures = this.saved.failures ?? [];
  /** Failed requests of running chaincode, by transaction ID prefix. */
  readonly refusals = new BoundedMap(16, this.saved.refusals);
  /** Executed chaincode by `channel/txID`, or the source that has reported its error. */
  readonly ran = new BoundedMap(64, this.saved.ran);
  /** What running chaincode has done so far, by transaction ID prefix: `running`, `wrote`, or `read` once it has ended. */
  readonly simulations = new BoundedMap(128, this.saved.simulations);
  /** Errors from the chaincode's output by `channel/txID`, until the endorser logs the end of the call. */
  readonly answers = new BoundedMap(16, this.saved.answers);
  /** Errors in the output of chaincodes by logger, until Node's exit shows that they were not caught. */
  readonly pendingErrors = new BoundedMap(16, this.saved.pendingErrors);
  /** Oldest first. */
  open = this.saved.open ?? [];
  unpaired = new UnpairedCalls(this.open, this.saved);
  /** Proposals with a record that their call is ambiguous, by `channel/txID`. */
  readonly ambiguous = new BoundedMap(128, asEntries(this.saved.ambiguous));
  mismatches = this.saved.mismatches ?? [];
  unmet = this.saved.unmet;
  forwarded = this.saved.forwarded;
  slowCalls = this.saved.slowCalls ?? [];
  slowRuns = this.saved.slowRuns ?? [];
  /** Times at which an orderer's Deliver streams ended, each with the number that were open then. */
  openStreams = this.saved.openStreams ?? [];
  /** Whether the peer has begun its start and not completed it. */
  isStarting = this.saved.isStarting ?? false;
  /** Time of the entry with which this run of the process failed. */
  failedAt = this.saved.failedAt;
  /** A hash of the settings that were recorded last. */
  settings = this.saved.settings;
  /** By `channel/MSP ID`, the line that says that the organisation has no anchor peers; empty if it has some. */
  readonly anchorPeers = new BoundedMap(64, this.saved.anchorPeers);
  unrecognised = this.saved.unrecognised ?? [];
  bursts = this.saved.bursts ?? [];
  /** The record that the current line would give if it did not repeat a problem. It is not saved. */
  repeated: TraceRecord | undefined;
  /** Oldest first. */
  submits = this.saved.submits ?? [];
  /** Newest first. */
  endedSubmits = this.saved.endedSubmits ?? [];
  /** Transactions that the gateway has endorsed and not sent, oldest first. */
  endorsed = this.saved.endorsed ?? [];
  /** Oldest first. */
  refusedSubmits = this.saved.refusedSubmits ?? [];
  denials = this.saved.denials ?? [];
  readonly troubles = new BoundedMap(64, this.saved.troubles);
  /** Facts about identities that have already been reported. */
  readonly seen = new BoundedMap(256, asEntries(this.saved.seen));

  constructor(options: StreamOptions, snapshot?: unknown) {
    super(snapshot);
    this.#given = options.self;
    this.#fallbackName = options.fallbackName;
  }

  snapshot(): Snapshot {
    // Copy mutable arrays, so that later changes do not affect the snapshot.
    return {
      ...(this.#name === undefined ? {} : { name: this.#name }),
      ...(this.#kind === undefined ? {} : { kind: this.#kind }),
      ...(this.start === undefined ? {} : { start: this.start }),
      ...(this.membership === undefined ? {} : { membership: this.membership }),
      ...(this.former === undefined ? {} : { former: this.former }),
      subjects: this.subjects.entries(),
      endorse: { waiting: [...this.endorse.waiting], mixed: this.endorse.mixed },
      arrivals: this.arrivals.entries(),
      broadcasts: this.broadcasts.entries().map(([address, queue]) => [address, [...queue]]),
      writing: [...this.writing],
      validated: this.validated.entries(),
      ...(this.reason === undefined ? {} : { reason: this.reason }),
      ...(this.refusedSigner === undefined ? {} : { refusedSigner: this.refusedSigner }),
      ...(this.transfer === undefined ? {} : { transfer: this.transfer }),
      pulls: this.pulls.entries(),
      leads: this.leads.entries(),
      orderers: this.orderers.entries(),
      ...(this.pulling.length === 0 ? {} : { pulling: [...this.pulling] }),
      heights: this.heights.entries(),
      consenters: this.consenters.entries(),
      seen: this.seen.entries().map(([key]) => key),
      ...(this.timedOut.size === 0 ? {} : { timedOut: this.timedOut.entries().map(([channel]) => channel) }),
      ...(this.overdue.size === 0 ? {} : { overdue: this.overdue.entries() }),
      ...(this.failures.length === 0 ? {} : { failures: [...this.failures] }),
      ...(this.refusals.size === 0 ? {} : { refusals: this.refusals.entries() }),
      ...(this.ran.size === 0 ? {} : { ran: this.ran.entries() }),
      ...(this.simulations.size === 0 ? {} : { simulations: this.simulations.entries() }),
      ...(this.answers.size === 0 ? {} : { answers: this.answers.entries() }),
      ...(this.pendingErrors.size === 0 ? {} : { pendingErrors: this.pendingErrors.entries() }),
      ...(this.open.length === 0 ? {} : { open: copiesOf(this.open) }),
      ...this.unpaired.snapshot(this.open),
      ...(this.ambiguous.size === 0 ? {} : { ambiguous: this.ambiguous.entries().map(([key]) => key) }),
      ...(this.mismatches.length === 0 ? {} : { mismatches: [...this.mismatches] }),
      ...(this.unmet === undefined ? {} : { unmet: this.unmet }),
      ...(this.forwarded === undefined ? {} : { forwarded: this.forwarded }),
      ...(this.slowRuns.length === 0 ? {} : { slowCalls: [...this.slowCalls], slowRuns: [...this.slowRuns] }),
      ...(this.openStreams.length === 0 ? {} : { openStreams: [...this.openStreams] }),
      ...(this.isStarting && { isStarting: true }),
      ...(this.settings === undefined ? {} : { settings: this.settings }),
      ...(this.failedAt === undefined ? {} : { failedAt: this.failedAt }),
      ...(this.anchorPeers.size === 0 ? {} : { anchorPeers: this.anchorPeers.entries() }),
      ...(this.bursts.length === 0 ? {} : { bursts: [...this.bursts] }),
      ...(this.unrecognised.length === 0 ? {} : { unrecognised: [...this.unrecognised] }),
      ...(this.submits.length === 0 ? {} : { submits: structuredClone(this.submits) }),
      ...(this.endedSubmits.length === 0 ? {} : { endedSubmits: [...this.endedSubmits] }),
      ...(this.endorsed.length === 0 ? {} : { endorsed: copiesOf(this.endorsed) }),
      ...(this.refusedSubmits.length === 0 ? {} : { refusedSubmits: [...this.refusedSubmits] }),
      ...(this.denials.length === 0 ? {} : { denials: [...this.denials] }),
      ...(this.troubles.size === 0 ? {} : { troubles: this.troubles.entries() }),
    };
  }

  /** The best known name of the node. */
  get name(): string {
    return this.#given?.name ?? commonNameOf(this.#given?.id) ?? this.#name ?? this.#fallbackName;
  }

  /** Whether a better name than the file name is known. */
  get isNamed(): boolean {
    return this.#name !== undefined || this.#given?.name !== undefined || this.#given?.id !== undefined;
  }

  get kind(): 'peer' | 'orderer' | undefined {
    const given = this.#given?.kind;
    return given === 'peer' || given === 'orderer' ? given : this.#kind;
  }

  /** Returns the file name, once, if earlier records contain it instead of the node's name. */
  takeFormerName(): string | undefined {
    if (this.former !== 'written' || this.name === this.#fallbackName) {
      return undefined;
    }
    this.former = 'told';
    return this.#fallbackName;
  }

  /** Sets the name from the log. The configured name takes precedence. */
  learnName(name: string): void {
    this.#name = name;
  }

  learnKind(kind: 'peer' | 'orderer'): void {
    this.#kind = kind;
  }

  /** Returns the node's identity for records. */
  self(): PartialIdentity {
    const kind = this.kind;
    const { name } = this;
    if (this.#self?.name !== name || this.#self.kind !== kind) {
      this.#self = { ...this.#given, name, ...(kind === undefined ? {} : { kind }) };
    }
    return this.#self;
  }

  /** Clears open requests after a restart of the process. */
  restarted(): void {
    const { start, membership, former, isStarting, settings, heights, consenters, anchorPeers } = this;
    const aboutNode = { start, membership, former, isStarting, settings, heights, consenters, anchorPeers };
    const { bursts, refusedSubmits, unrecognised, troubles, seen } = this;
    const reported = { bursts, refusedSubmits, unrecognised, troubles, seen };
    Object.assign(this, new FabricState({ fallbackName: this.#fallbackName }, EMPTY), aboutNode, reported);
  }

  /**
   * Remembers a fact about an identity.
   * @returns whether it is new
   */
  isNew(key: string): boolean {
    const known = this.seen.has(key);
    this.seen.set(key, true);
    return !known;
  }
}

function commonNameOf(id: string | undefined): string | undefined {
  return id === undefined ? undefined : id.slice(id.indexOf('/') + 1);
}

const asEntries = (keys: readonly string[] = []) => keys.map((key): [string, true] => [key, true]);
