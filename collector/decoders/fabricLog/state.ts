import type { PartialIdentity } from '#trace/record/identity.ts';
import type { RefusedCertificate } from '#trace/record/recordedNetwork.ts';
import type { StreamOptions } from '../decoder.ts';
import { BoundedMap } from '#base/boundedMap.ts';
import {
  Snapshot,
  EMPTY,
  type Answer,
  type Arrival,
  type Failure,
  type Burst,
  type LineGroup,
  type Membership,
  type Mismatch,
  type Unmet,
  type EndedSubmit,
  type Forwarded,
  type OpenSubmit,
  type OpenProposal,
  type Overdue,
  type PendingBroadcast,
  type PendingStart,
  type Pull,
  type Pulling,
  type Reason,
  type ReportedProblem,
  type SlowCall,
  type SlowRun,
  type Transfer,
  type Writing,
} from './stateSnapshot.ts';
import { copiesOf, UnpairedCalls } from './unpairedCalls.ts';

/**
 * Information from earlier lines that is needed for later ones, such as the node of the stream, open requests, and the orderer that the
 * peer pulls from. Its size is limited, and it can be saved as plain JSON.
 */

export class FabricState {
  readonly #given: PartialIdentity | undefined;
  readonly #fallbackName: string;
  /** The node's name, if the log has shown it. */
  #name: string | undefined;
  #kind: 'peer' | 'orderer' | undefined;
  /** Shared by all records until the name or the kind changes. */
  #self: PartialIdentity | undefined;
  /** A start record that is waiting for the peer's name, which is logged later. */
  start: PendingStart | undefined;
  membership: Membership | undefined;
  /** Whether records were written with the file name as the node's name, and whether a record has linked it to the node since. */
  former: 'written' | 'told' | undefined;
  /** Common names in TLS certificates by remote address (access log). */
  readonly subjects: BoundedMap<string, string>;
  /** Arrived proposals (address, time) whose creator has not been checked yet. */
  readonly endorse: { waiting: [string, string][]; mixed: boolean };
  /** Origin of proposals whose signature is being checked, by `channel/txID`. */
  readonly arrivals: BoundedMap<string, Arrival>;
  /** Open broadcasts by remote address, in order of arrival. */
  readonly broadcasts: BoundedMap<string, PendingBroadcast[]>;
  /** Blocks that the orderer is writing, oldest first. */
  writing: readonly Writing[];
  /** Validated but uncommitted block by channel. */
  readonly validated: BoundedMap<string, number>;
  /** Reason of the next invalid transaction; null if there are two candidates. */
  reason: Reason | null | undefined;
  /** Signer of the broadcast that the orderer rejects next; null if there are two candidates. */
  refusedSigner: RefusedCertificate | null | undefined;
  transfer: Transfer | undefined;
  /** Block requests by nonce. */
  readonly pulls: BoundedMap<string, Pull>;
  /** How the peer became the organisation's leader, by channel: `elected` or `static`. */
  readonly leads: BoundedMap<string, string>;
  /** Orderer that the peer pulls from, by channel. */
  readonly orderers: BoundedMap<string, string>;
  pulling: readonly Pulling[];
  /** Last committed block by channel. */
  readonly heights: BoundedMap<string, number>;
  /** The orderer's consenter ID by channel. */
  readonly consenters: BoundedMap<string, number>;
  /** Channels in which the orderer's election timeout has passed since the last change of the leader. */
  readonly timedOut: BoundedMap<string, true>;
  /** The first request that a BFT follower has forwarded since its last block, by channel. */
  readonly overdue: BoundedMap<string, Overdue>;
  /** Failures that were logged with a transaction ID, and will be logged again without one. */
  failures: readonly Failure[];
  /** Failed requests of running chaincode, by transaction ID prefix. */
  readonly refusals: BoundedMap<string, string>;
  /** Executed chaincode by `channel/txID`, or the source that has reported its error. */
  readonly ran: BoundedMap<string, string>;
  /** What running chaincode has done so far, by transaction ID prefix: `running`, `wrote`, or `read` once it has ended. */
  readonly simulations: BoundedMap<string, string>;
  /** Errors from the chaincode's output by `channel/txID`, until the endorser logs the end of the call. */
  readonly answers: BoundedMap<string, Answer>;
  /** Oldest first. */
  open: OpenProposal[];
  unpaired: UnpairedCalls;
  /** Proposals with a record that their call is ambiguous, by `channel/txID`. */
  readonly ambiguous: BoundedMap<string, true>;
  mismatches: readonly Mismatch[];
  unmet: Unmet | undefined;
  forwarded: Forwarded | undefined;
  slowCalls: SlowCall[];
  slowRuns: SlowRun[];
  /** Whether the peer has begun its start and not completed it. */
  isStarting: boolean;
  /** Time of the entry with which this run of the process failed. */
  failedAt: string | undefined;
  /** A hash of the settings that were recorded last. */
  settings: string | undefined;
  /** By `channel/MSP ID`, the line that says that the organisation has no anchor peers; empty if it has some. */
  readonly anchorPeers: BoundedMap<string, string>;
  unrecognised: readonly LineGroup[];
  bursts: readonly Burst[];
  /** Oldest first. */
  submits: OpenSubmit[];
  /** Newest first. */
  endedSubmits: EndedSubmit[];
  readonly troubles: BoundedMap<string, ReportedProblem>;
  /** Facts about identities that have already been reported. */
  readonly seen: BoundedMap<string, true>;

  constructor(options: StreamOptions, snapshot?: unknown) {
    const parsed = Snapshot.safeParse(snapshot);
    const from = parsed.success ? parsed.data : EMPTY;
    this.#given = options.self;
    this.#fallbackName = options.fallbackName;
    this.#name = from.name;
    this.#kind = from.kind;
    this.start = from.start;
    this.membership = from.membership;
    this.former = from.former;
    this.subjects = new BoundedMap(128, from.subjects);
    this.endorse = { waiting: [...from.endorse.waiting], mixed: from.endorse.mixed };
    this.arrivals = new BoundedMap(32, from.arrivals);
    this.broadcasts = new BoundedMap(64, from.broadcasts);
    this.writing = [...from.writing];
    this.validated = new BoundedMap(32, from.validated);
    this.reason = from.reason;
    this.refusedSigner = from.refusedSigner;
    this.transfer = from.transfer;
    this.pulls = new BoundedMap(8, from.pulls);
    this.leads = new BoundedMap(64, from.leads);
    this.orderers = new BoundedMap(64, from.orderers);
    this.pulling = from.pulling ?? [];
    this.heights = new BoundedMap(64, from.heights);
    this.consenters = new BoundedMap(64, from.consenters);
    this.timedOut = new BoundedMap(64, asEntries(from.timedOut));
    this.overdue = new BoundedMap(64, from.overdue);
    this.failures = from.failures ?? [];
    this.refusals = new BoundedMap(16, from.refusals);
    this.ran = new BoundedMap(64, from.ran);
    this.simulations = new BoundedMap(128, from.simulations);
    this.answers = new BoundedMap(16, from.answers);
    this.open = from.open ?? [];
    this.unpaired = new UnpairedCalls(this.open, from);
    this.ambiguous = new BoundedMap(128, asEntries(from.ambiguous));
    this.mismatches = from.mismatches ?? [];
    this.unmet = from.unmet;
    this.forwarded = from.forwarded;
    this.slowCalls = from.slowCalls ?? [];
    this.slowRuns = from.slowRuns ?? [];
    this.isStarting = from.isStarting ?? false;
    this.failedAt = from.failedAt;
    this.settings = from.settings;
    this.anchorPeers = new BoundedMap(64, from.anchorPeers);
    this.bursts = from.bursts ?? [];
    this.unrecognised = from.unrecognised ?? [];
    this.submits = from.submits ?? [];
    this.endedSubmits = from.endedSubmits ?? [];
    this.troubles = new BoundedMap(64, from.troubles);
    this.seen = new BoundedMap(256, asEntries(from.seen));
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
      ...(this.open.length === 0 ? {} : { open: copiesOf(this.open) }),
      ...this.unpaired.snapshot(this.open),
      ...(this.ambiguous.size === 0 ? {} : { ambiguous: this.ambiguous.entries().map(([key]) => key) }),
      ...(this.mismatches.length === 0 ? {} : { mismatches: [...this.mismatches] }),
      ...(this.unmet === undefined ? {} : { unmet: this.unmet }),
      ...(this.forwarded === undefined ? {} : { forwarded: this.forwarded }),
      ...(this.slowRuns.length === 0 ? {} : { slowCalls: [...this.slowCalls], slowRuns: [...this.slowRuns] }),
      ...(this.isStarting && { isStarting: true }),
      ...(this.settings === undefined ? {} : { settings: this.settings }),
      ...(this.failedAt === undefined ? {} : { failedAt: this.failedAt }),
      ...(this.anchorPeers.size === 0 ? {} : { anchorPeers: this.anchorPeers.entries() }),
      ...(this.bursts.length === 0 ? {} : { bursts: [...this.bursts] }),
      ...(this.unrecognised.length === 0 ? {} : { unrecognised: [...this.unrecognised] }),
      ...(this.submits.length === 0 ? {} : { submits: structuredClone(this.submits) }),
      ...(this.endedSubmits.length === 0 ? {} : { endedSubmits: [...this.endedSubmits] }),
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
    this.failedAt = undefined;
    this.subjects.clear();
    this.endorse.waiting.length = 0;
    this.endorse.mixed = false;
    this.arrivals.clear();
    this.broadcasts.clear();
    this.writing = [];
    this.validated.clear();
    this.reason = undefined;
    this.refusedSigner = undefined;
    this.transfer = undefined;
    this.pulls.clear();
    this.leads.clear();
    this.orderers.clear();
    this.pulling = [];
    this.timedOut.clear();
    this.overdue.clear();
    this.failures = [];
    this.refusals.clear();
    this.ran.clear();
    this.simulations.clear();
    this.answers.clear();
    this.open = [];
    this.unpaired = new UnpairedCalls([], {});
    this.ambiguous.clear();
    this.mismatches = [];
    this.unmet = undefined;
    this.forwarded = undefined;
    this.slowCalls = [];
    this.slowRuns = [];
    this.submits = [];
    this.endedSubmits = [];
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
