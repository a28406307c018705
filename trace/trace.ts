import { z } from 'zod';
import { PolicyGap } from './keys/keyPolicy.ts';
import { BftOrdering } from './bftOrdering.ts';
import { FINDING_CODES } from './findings/codes.ts';
import { ApplicationReport } from './record/clientCall.ts';
import { AnonymousMember, Identity } from './record/identity.ts';
import { NodeEvent } from './record/nodeEvents.ts';
import { RichQuery } from './record/richQuery.ts';
import { FORWARD_REASONS, GOSSIP_METHODS, PEER_ROLES, ReadWriteSummary } from './record/record.ts';
import { ConfigChange } from './record/recordedNetwork.ts';
import { SEVERITIES } from './severities.ts';
import { TX_STATES } from './states.ts';
import { Text } from './texts/text.ts';
import { HIDDEN_FIELDS } from './visibility.ts';

const Time = z.string().nullable();
const Micros = z.number().nullable();

export { SEVERITIES };

/** Absent in data that earlier releases wrote. */
export const Translations = z.object({ 'zh-CN': z.string() });

export const Finding = z.object({
  code: z.enum(FINDING_CODES),
  severity: z.enum(SEVERITIES),
  /** Text for users who do not read logs. */
  message: z.string(),
  /** The message in other languages, by language tag. */
  translations: Translations.optional(),
  /** The message as data. Absent in data that earlier releases wrote. */
  text: Text.optional(),
  /** IDs of the records that support the finding. */
  records: z.array(z.string()),
  /** IDs of the nodes whose behaviour the finding reports. Absent if it is not about certain nodes. */
  identities: z.array(z.string()).optional(),
});
export type Finding = z.infer<typeof Finding>;

/** A finding whose text is not a sentence yet. */
export interface BareFinding extends Omit<Finding, 'message' | 'translations'> {
  readonly text: Text;
  /** The error messages that the finding quotes. The catalogue explains them when the trace is read. */
  readonly errors?: readonly QuotedError[];
}

/** A node's error message, or the text that a chaincode returned. */
export type QuotedError = string | { readonly returned: string };

export const Stage = z.object({ startedAt: Time, endedAt: Time, durationUs: Micros });
export const Stages = z.object({ endorse: Stage, order: Stage, deliver: Stage, commit: Stage });
export type Stages = z.infer<typeof Stages>;
export const STAGE_NAMES = ['endorse', 'order', 'deliver', 'commit'] as const;

/**
 * A call or delivery between two participants. `point` is one of: `gateway` (client → gateway peer that does not endorse itself), `endorse` (client or gateway peer → endorser), `broadcast` (client or gateway peer →
 * orderer), `forward` (one of FTL's own orderers that accepted it → the leader, or itself if it became the leader), `deliver` (orderer → peer that pulled the block), `gossip` (peer → peer), `commit` (the node that
 * delivered the block → the peer that committed it). `from` is null if no record shows it.
 */
export const EDGE_POINTS = ['gateway', 'endorse', 'broadcast', 'forward', 'deliver', 'gossip', 'commit'] as const;
export const Edge = z.object({
  /** Order in time, from 1. */
  seq: z.int(),
  point: z.enum(EDGE_POINTS),
  from: z.string().nullable(),
  to: z.string(),
  /** Corrected for clock skew. Null if the time is unknown. */
  at: Time,
  respondedAt: Time,
  durationUs: Micros,
  /** Status of the response, like in gRPC or HTTP. For `commit`, the name of the validation code. */
  status: z.union([z.int(), z.string()]).nullable(),
  /** Block number, for deliver, gossip and commit. */
  block: z.int().nullable(),
  /** `record`: from a record of a node; `block`: from a block; `derived`: from other evidence. */
  source: z.enum(['record', 'block', 'derived']),
  error: z.string().optional(),
  /** For `gossip`: whether the peer was sent the block, pulled it, or had it by state transfer or from its committer. Absent if unknown. */
  method: z.enum(GOSSIP_METHODS).optional(),
  /** For `broadcast` and `forward`: the Raft leader and term that the orderer knew. Only FTL's own orderers record them. */
  consensus: z.object({ leader: z.string().nullable(), term: z.int() }).optional(),
  /** For `broadcast`: the orderer accepted the transaction for a channel that orders by ID. */
  orderById: z.literal(true).optional(),
  /** For a `forward` that was late or not the first: why, and how long the orderer had held the transaction before `at`. */
  held: z.object({ reason: z.enum(FORWARD_REASONS), durationUs: z.number() }).optional(),
  /** For a `forward`: the orderer had to forward the transaction again afterwards. */
  repeated: z.literal(true).optional(),
  /** The peer already had the block from another node; this copy arrived later or is not known to have arrived. */
  redundant: z.literal(true).optional(),
  /** Time before clock correction, if it differs. */
  rawAt: z.string().optional(),
  rawRespondedAt: z.string().optional(),
  records: z.array(z.string()),
});
export type Edge = z.infer<typeof Edge>;

export const Commit = z.object({
  peer: z.string(),
  at: Time,
  code: z.string().nullable(),
  /** Absent for a full peer. An `endorser` took the code from its committer, so it is not an independent validation. */
  role: z.enum(PEER_ROLES).optional(),
  /** Delay after the first peer's commit, after clock correction. */
  delayUs: Micros,
  /** The peer was down, started later or was behind, so its commit does not count towards the duration of the transaction. */
  catchUp: z.literal(true).optional(),
  rawAt: z.string().optional(),
  commitHash: z.string().optional(),
  /** Number of copies of the block that the peer received by gossip after the first one, if it recorded them. */
  duplicates: z.int().optional(),
  records: z.array(z.string()),
});
export type Commit = z.infer<typeof Commit>;

/** A change of the leader of an organisation's peers (`gossip`) or of the ordering service (`consensus`). */
export const LeaderChange = z.object({
  kind: z.enum(['gossip', 'consensus']),
  /** The organisation whose peers it concerns; null for `consensus`, or if unknown. */
  msp: z.string().nullable(),
  at: z.string(),
  /** The previous known leader. */
  from: z.string().nullable(),
  /** Null if no other leader followed in this time. */
  to: z.string().nullable(),
});
export type LeaderChange = z.infer<typeof LeaderChange>;

/** A part of an endorsement policy: a principal, or a group of the parts that follow it with a greater `depth`. */
export const PolicyPart = z.object({
  /** 0 for the whole policy. */
  depth: z.int(),
  /** `Org1MSP.peer`. Absent for a group. */
  principal: z.string().optional(),
  /** Number of parts that a group requires. Absent for a principal. */
  required: z.int().optional(),
  satisfied: z.boolean(),
  /** The endorser whose endorsement counts for this principal. */
  endorser: z.string().optional(),
  /** No policy of the transaction needs this part. Absent if FTL does not know all policies. */
  spare: z.literal(true).optional(),
});
export type PolicyPart = z.infer<typeof PolicyPart>;

/** The results of two endorsers that differ, as the gateway peer logged it. */
export const EndorsementDifference = z.object({
  /** `write value mismatch`, `missing read` … */
  type: z.string(),
  namespace: z.string().optional(),
  collection: z.string().optional(),
  key: z.string().optional(),
  /** The first and the second endorser, with the value that each of them had, if known. For a read, that is a block number. */
  endorsers: z.array(z.object({ id: z.string(), value: z.string().optional() })),
  record: z.string(),
});
export type EndorsementDifference = z.infer<typeof EndorsementDifference>;

export const POLICY_KINDS = ['chaincode', 'collection', 'implicit_collection', 'key'] as const;

/** One of the endorsement policies that a transaction had to satisfy. */
export const AppliedPolicy = z.object({
  /** What the policy belongs to. */
  kind: z.enum(POLICY_KINDS),
  /** Null if it is hidden. */
  chaincode: z.string().nullable(),
  collection: z.string().optional(),
  /** For the kind `key`: the written keys with this policy. It is empty for keys that are hidden, or that the record does not list. */
  keys: z.array(z.string()).optional(),
  /** Null if the policy is unknown. For the kind `key`, it is then also unknown whether there is a policy. */
  expression: z.string().nullable(),
  /** FTL's own evaluation. Null if the policy or the endorsers are not known well enough. */
  satisfied: z.boolean().nullable(),
  /** The endorsers that count towards this policy. */
  satisfiedBy: z.array(z.string()),
  /** For a policy that is not satisfied: the principals without an endorsement. */
  missing: z.array(z.string()),
  parts: z.array(PolicyPart).optional(),
  /** The transaction that set the policy. Null if it is unknown or hidden. `txId` is null if only the block is known. */
  setBy: z.object({ txId: z.string().nullable(), block: z.int() }).nullable(),
  /** An earlier transaction of the same block that changed the key's policy, so that no endorsements suffice. Its ID is null if hidden. */
  changedBy: z.object({ txId: z.string().nullable(), isCertain: z.boolean() }).optional(),
  /** What FTL lacks to be sure of the keys' policy. `expression` is then the last known policy. */
  gap: PolicyGap.optional(),
  /** The policy applies only if keys whose policy is unknown have none of their own. */
  isAssumed: z.literal(true).optional(),
  /** The validation plugin that decides instead of the policy. */
  plugin: z.string().optional(),
  /** Why the policy applies. */
  reason: z.string(),
  translations: Translations.optional(),
});
export type AppliedPolicy = z.infer<typeof AppliedPolicy>;
export type BareAppliedPolicy = Omit<AppliedPolicy, 'reason' | 'translations'>;

/** All endorsement policies of a transaction together. */
export const PolicyResult = z.object({
  /** Several policies are joined with ` and `. */
  expression: z.string().nullable(),
  /** According to the peers' validation code or, without one, to FTL's own evaluation. */
  satisfied: z.boolean().nullable(),
  /** The endorsers that the policies need. If FTL does not know all policies, these are all endorsers. */
  satisfiedBy: z.array(z.string()),
  reason: z.string().nullable(),
  /** The reason in other languages, by language tag. */
  translations: Translations.optional(),
  /** The reason as data. */
  text: Text.optional(),
  /** The policy part by part, depth first. Absent if the policy is unknown or refers to another one. */
  parts: z.array(PolicyPart).optional(),
  /** The validation plugin that decides instead of the policy. Absent if there is none, or if it is unknown. */
  plugin: z.string().optional(),
  /** Each policy that applied. Absent if the chaincode's definition is unknown. */
  applied: z.array(AppliedPolicy).optional(),
  /** FTL's own evaluation, which does not use the transaction's validation code. Null unless all policies and endorsers are known. */
  evaluated: z.boolean().nullable().optional(),
});

export const BlockPosition = z.object({ number: z.int(), hash: z.string().nullable(), index: z.int().nullable() });

/** Fields that a trace and its summary have in common. */
const TraceHead = z.object({
  channel: z.string(),
  txId: z.string(),
  /** Present if the evidence contains only a shortened ID. */
  txIdPrefix: z.string().optional(),
  traceId: z.string(),
  /** HeaderType name; null while unknown. */
  type: z.string().nullable(),
  chaincode: z.string().nullable(),
  /** The version that the endorsers ran. Absent if it is unknown: only the block has it, and releases before 0.5.0 did not store it. */
  chaincodeVersion: z.string().optional(),
  function: z.string().nullable(),
  /** Identity ID of the transaction's creator; null if unknown or anonymous. */
  creator: z.string().nullable(),
  /** Name of the TxValidationCode; null if the transaction was not committed. */
  code: z.string().nullable(),
  /** The state according to the evidence. Lists, pages, metrics and alerts all use it. */
  state: z.enum(TX_STATES),
  /** Until this time, the state and findings may change without a new record. Null if they are final. */
  settlesAt: Time,
  block: BlockPosition.nullable(),
  startedAt: Time,
  endedAt: Time,
  durationUs: Micros,
  /** The fields that are hidden from users of other organisations. They are null, empty or shortened. Absent if nothing is hidden. */
  hidden: z.array(z.enum(HIDDEN_FIELDS)).optional(),
});

/** The trace of a transaction, as returned by the API and `ftl trace --json`. Times in ISO 8601 and UTC, durations in microseconds. */
export const Trace = TraceHead.extend({
  /** Present if the creator used an anonymous credential (Idemix). `creator` is then null. The tracer does not verify the credential. */
  anonymousCreator: AnonymousMember.optional(),
  application: ApplicationReport.optional(),
  stages: Stages,
  participants: z.array(Identity),
  edges: z.array(Edge),
  commits: z.array(Commit),
  /** Peers of the channel on which the block is missing. */
  missing: z.array(z.string()),
  /** Peers of the channel whose commit of the block is unknown, because their records are missing or incomplete. */
  unobserved: z.array(z.string()),
  endorsers: z.array(z.string()),
  policy: PolicyResult,
  /** Absent if no difference was recorded. */
  endorsementDifferences: z.array(EndorsementDifference).optional(),
  /** Absent if none was recorded. Only FTL's own peers record them. */
  richQueries: z.array(RichQuery).optional(),
  readWriteSets: z.array(ReadWriteSummary),
  /** For a read conflict: the transactions that had changed the keys, if their blocks were collected. */
  conflictingWrites: z
    .array(z.object({ namespace: z.string(), key: z.string(), txId: z.string(), block: z.int(), index: z.int() }))
    .optional(),
  /** For a limited account that sees none of `conflictingWrites`: the write that the finding describes without its transaction. */
  hiddenWrite: z.object({ key: z.string(), block: z.int() }).optional(),
  /** For a configuration update: its author, the changes and the signers. (`creator` is the orderer that created the configuration transaction.) */
  configUpdate: z
    .object({
      author: z.string().nullable(),
      changes: z.array(ConfigChange),
      truncated: z.boolean().optional(),
      signers: z.array(z.string()),
      /** The certificates that it revoked. Absent if there are none, or if the previous configuration was not collected. */
      revoked: z.array(z.object({ msp: z.string(), serial: z.string() })).optional(),
    })
    .optional(),
  findings: z.array(Finding),
  /** The node events of the transaction's incident, which `TraceExplainer` adds. Empty for a transaction without findings. */
  events: z.array(NodeEvent),
  /** Changes of leaders that the transaction may have had to wait for. Absent if there were none. */
  leaderChanges: z.array(LeaderChange).optional(),
  /** Absent unless the proposer, a signer, a complaint or a view change of BFT orderers is known. */
  bft: BftOrdering.optional(),
  duplicates: z.array(z.object({ block: z.int(), code: z.string().nullable() })),
  /** Applied clock corrections: node ID → microseconds that were added to its times. */
  clockOffsets: z.record(z.string(), z.number()),
  recordCount: z.int(),
});
export type Trace = z.infer<typeof Trace>;

/** The input for a summary: a trace whose texts need not be rendered as sentences. */
export interface TraceData extends Omit<Trace, 'findings' | 'policy'> {
  readonly findings: readonly Omit<Finding, 'message' | 'translations'>[];
  readonly policy: Omit<Trace['policy'], 'reason' | 'translations' | 'applied'> & {
    readonly applied?: readonly BareAppliedPolicy[] | undefined;
  };
}

/** A freshly assembled trace. `withMessages` renders its texts as sentences. */
export interface BareTrace extends TraceData {
  readonly findings: readonly BareFinding[];
}

/** The summary of a trace for lists. */
export const TraceSummary = TraceHead.extend({
  /** Microseconds of each stage. */
  stages: z.object({ endorse: Micros, order: Micros, deliver: Micros, commit: Micros }),
  endorsers: z.array(z.string()),
  /** IDs of all participants. */
  participants: z.array(z.string()),
  committed: z.int(),
  missing: z.int(),
  /** Number of peers whose commit is unknown. */
  unobserved: z.int(),
  findings: z.array(Finding.pick({ code: true, severity: true, identities: true })),
});
export type TraceSummary = z.infer<typeof TraceSummary>;
