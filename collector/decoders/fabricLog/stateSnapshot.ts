import { z } from 'zod';
import { PartialIdentity } from '#trace/record/identity.ts';
import { ReadConflict, ResultDifference } from '#trace/record/record.ts';
import { RefusedCertificate } from '#trace/record/recordedNetwork.ts';

/** The content of `FabricState` as plain JSON. Newer fields are optional, because older snapshots lack them. */

const Names = z.array(z.tuple([z.string(), z.string()]));
const Counts = z.array(z.tuple([z.string(), z.number()]));

/** Origin and time of a proposal, each only if it is known. */
const Arrival = z.object({ address: z.string().optional(), time: z.string().optional() });
export type Arrival = z.infer<typeof Arrival>;

/** An open broadcast; null for a broadcast without a transaction ID (a configuration update). */
const PendingBroadcast = z.object({ channel: z.string(), tx_id: z.string() }).nullable();
export type PendingBroadcast = z.infer<typeof PendingBroadcast>;

/** Reason of an invalid transaction, with the conflicting read. Older snapshots only contain the text. */
const Reason = z.union([
  z.object({ error: z.string(), conflict: ReadConflict.optional() }),
  z.string().transform((error) => ({ error })),
]);
export type Reason = { readonly error: string; readonly conflict?: ReadConflict | undefined };

const Transfer = z.object({ channel: z.string(), peer: z.string(), first: z.number(), last: z.number() });

/** Blocks requested by digest. */
const Pull = z.object({ channel: z.string(), peer: z.string(), blocks: z.array(z.number()) });

/** A block that an orderer is writing. `config` marks a configuration block. */
const Writing = z.object({ number: z.number(), channel: z.string(), config: z.boolean() });

/** State of a peer that pulls a BFT channel: the orderers in order, the current one, and whether its connection is pending. */
const Pulling = z.object({
  channel: z.string(),
  sources: z.array(z.string()),
  next: z.number(),
  waits: z.boolean(),
});
export type Pulling = z.infer<typeof Pulling>;

/** The peer's own membership information from gossip. */
const Membership = z.object({ address: z.string().optional(), pki_id: z.string() });

/** A failure that the endorser logs on two lines. Only the first one contains the transaction ID. */
const Failure = z.object({
  channel: z.string(),
  chaincode: z.string(),
  reason: z.string(),
  prefix: z.string().optional(),
});

/** A request that a BFT follower forwarded to the leader at `time`. */
const Overdue = z.object({ request: z.string(), time: z.number() });

/** An error that a chaincode returned, and its container. */
const Answer = z.object({ container: z.string(), error: z.string() });

/** A proposal whose chaincode was executed until `time`, for `ran` milliseconds. The call may still be open. */
const OpenProposal = z.object({
  channel: z.string(),
  id: z.string(),
  /** Milliseconds. Older snapshots contain the timestamp. */
  time: z.union([z.number(), z.string().transform((time) => Date.parse(time))]),
  ran: z.number().optional(),
  /** The full ID, if the gateway has logged that an endorser failed. */
  failedTxId: z.string().optional(),
  /** The gateway has logged the result of this query. */
  isLogged: z.boolean().optional(),
  /** A bit mask of the methods whose calls had this proposal as a candidate. */
  methods: z.number().optional(),
  /** The address of the client whose successful Endorse call had this proposal as a candidate. */
  endorsedFor: z.string().optional(),
});
export type OpenProposal = z.infer<typeof OpenProposal>;

/** A slow call whose proposal is not known yet. `began` and `ended` are milliseconds. */
const SlowCall = z.object({ method: z.string(), time: z.string(), began: z.number(), ended: z.number() });
export type SlowCall = z.infer<typeof SlowCall>;

/** A proposal that ran during slow calls of this method, and during no fast call. */
const SlowRun = OpenProposal.extend({ method: z.string() });
export type SlowRun = z.infer<typeof SlowRun>;

/** A call in the access log that may belong to one of several proposals. */
const SavedCall = z.object({
  method: z.string(),
  time: z.string(),
  error: z.string().optional(),
  /** The candidates themselves, or their positions in `open` followed by `closed`, as ranges with an exclusive end. */
  candidates: z.array(OpenProposal).optional(),
  runs: z.array(z.tuple([z.number(), z.number()])).optional(),
});
export type SavedCall = z.infer<typeof SavedCall>;

/** A difference between the results of two endorsers. The next lines may show the proposal. */
const Mismatch = z.object({
  time: z.string(),
  level: z.string(),
  endorsers: z.array(PartialIdentity),
  difference: ResultDifference.optional(),
});
export type Mismatch = z.infer<typeof Mismatch>;

/** Time of the last report of a problem, and whether it is resolved. `silent` if it returned too soon to be reported again. */
const ReportedProblem = z.object({ told: z.string(), over: z.boolean(), silent: z.boolean().optional() });

/** Unrecognised lines with the same words: their number, and the times of the last line and record in milliseconds. */
const LineGroup = z.object({ key: z.string(), count: z.number(), last: z.number(), told: z.number() });

/**
 * The last line of a burst of refusals, their number, and the time of the last record. `isPending` if further lines followed that record.
 */
const Burst = z.object({
  event: z.enum(['call_failed', 'call_slow']).optional(),
  time: z.string(),
  level: z.string(),
  logger: z.string(),
  error: z.string(),
  count: z.number(),
  told: z.string(),
  isPending: z.boolean(),
});
export type Burst = z.infer<typeof Burst>;

const PendingStart = z.object({
  time: z.string(),
  level: z.string(),
  logger: z.string(),
  version: z.string().optional(),
});

/** A transaction that the gateway first sent at `began` (milliseconds), and the orderers that have not responded. */
const OpenSubmit = z.object({
  id: z.string(),
  began: z.number(),
  waiting: z.array(z.string()),
  outcome: z.enum(['accepted', 'gave_up']).optional(),
});
export type OpenSubmit = z.infer<typeof OpenSubmit>;

/** A Submit call in the access log that may belong to one of several transactions. */
const EndedSubmit = z.object({ began: z.number(), error: z.string().optional() });
export type EndedSubmit = z.infer<typeof EndedSubmit>;

/** A Submit call that the gateway refused, and whose transaction is not known yet. `isCounted`: another line counts it. */
const RefusedSubmit = z.object({
  time: z.string(),
  address: z.string(),
  error: z.string(),
  certificate: RefusedCertificate.optional(),
  isCounted: z.boolean().optional(),
});
export type RefusedSubmit = z.infer<typeof RefusedSubmit>;

/** A caller that did not satisfy a policy, at a time in milliseconds. */
const Denial = z.object({ time: z.number(), certificate: RefusedCertificate.optional() });

/** Number of forwarded queries that were recorded since a time in milliseconds. */
const Forwarded = z.object({ since: z.number(), count: z.number() });

/** Number of policy failures whose transactions are not known yet. `by` contains the endorsers if there is only one. */
const Unmet = z.object({ count: z.number(), by: z.string().optional() });

export const Snapshot = z.object({
  name: z.string().optional(),
  kind: z.enum(['peer', 'orderer']).optional(),
  start: PendingStart.optional(),
  membership: Membership.optional(),
  former: z.enum(['written', 'told']).optional(),
  subjects: Names,
  endorse: z.object({ waiting: z.array(z.tuple([z.string(), z.string()])), mixed: z.boolean() }),
  arrivals: z.array(z.tuple([z.string(), Arrival])),
  broadcasts: z.array(z.tuple([z.string(), z.array(PendingBroadcast)])),
  writing: z.array(Writing),
  validated: Counts,
  reason: Reason.nullable().optional(),
  refusedSigner: RefusedCertificate.nullable().optional(),
  transfer: Transfer.optional(),
  pulls: z.array(z.tuple([z.string(), Pull])),
  leads: Names,
  orderers: Names,
  pulling: z.array(Pulling).optional(),
  heights: Counts,
  consenters: Counts,
  timedOut: z.array(z.string()).optional(),
  overdue: z.array(z.tuple([z.string(), Overdue])).optional(),
  seen: z.array(z.string()),
  failures: z.array(Failure).optional(),
  refusals: Names.optional(),
  simulations: Names.optional(),
  ran: Names.optional(),
  answers: z.array(z.tuple([z.string(), Answer])).optional(),
  pendingErrors: Names.optional(),
  open: z.array(OpenProposal).optional(),
  mismatches: z.array(Mismatch).optional(),
  unmet: Unmet.optional(),
  isStarting: z.boolean().optional(),
  settings: z.string().optional(),
  failedAt: z.string().optional(),
  anchorPeers: Names.optional(),
  unrecognised: z.array(LineGroup).optional(),
  bursts: z.array(Burst).optional(),
  unpaired: z.array(SavedCall).optional(),
  /** Candidates of `unpaired` that are no longer in `open`. */
  closed: z.array(OpenProposal).optional(),
  ambiguous: z.array(z.string()).optional(),
  slowCalls: z.array(SlowCall).optional(),
  slowRuns: z.array(SlowRun).optional(),
  openStreams: z.array(z.tuple([z.number(), z.number()])).optional(),
  forwarded: Forwarded.optional(),
  submits: z.array(OpenSubmit).optional(),
  endedSubmits: z.array(EndedSubmit).optional(),
  endorsed: z.array(OpenProposal).optional(),
  refusedSubmits: z.array(RefusedSubmit).optional(),
  denials: z.array(Denial).optional(),
  troubles: z.array(z.tuple([z.string(), ReportedProblem])).optional(),
});
export type Snapshot = z.infer<typeof Snapshot>;

export const EMPTY: Snapshot = {
  subjects: [],
  endorse: { waiting: [], mixed: false },
  arrivals: [],
  broadcasts: [],
  writing: [],
  validated: [],
  pulls: [],
  leads: [],
  orderers: [],
  heights: [],
  consenters: [],
  seen: [],
};
