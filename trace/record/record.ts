import { hash } from 'node:crypto';
import { z } from 'zod';
import { BlockFault } from './blockFault.ts';
import { ClientCall } from './clientCall.ts';
import { ContainerEvent } from './containerEvent.ts';
import { RecordedContents } from './contents.ts';
import { PartialIdentity } from './identity.ts';
import { Misbehaviour } from './misbehaviour.ts';
import { NODE_EVENT_KINDS } from './nodeEvents.ts';
import { POINT_NAMES } from './points.ts';
import { ProbeAnswer } from './probe.ts';
import { RecordedQuery } from './richQuery.ts';
import { RecordedConsensus } from './recordedConsensus.ts';
import {
  ChaincodeApproval,
  ChaincodeDefinition,
  ChannelConfig,
  ConfigUpdate,
  RefusedCertificate,
  SeenCertificate,
} from './recordedNetwork.ts';
import { hexOf, Timestamp } from './recordFormats.ts';
import { WriteDetails } from './writeDetails.ts';

/** Version of the record schema (`ftl.version`). */
export const RECORD_VERSION = 1;
/** Version of the Elastic Common Schema that the top-level fields follow. */
export const ECS_VERSION = '9.2.0';

const BlockNumber = z.int().min(0);

/** How a block came from another peer: by push, by pull, by state transfer or, without gossip, from the `committer` of an endorser. */
export const GOSSIP_METHODS = ['push', 'pull', 'state_transfer', 'committer'] as const;
export type GossipMethod = (typeof GOSSIP_METHODS)[number];

/** A committer validates for the endorsers of its organisation, which adopt its validation codes. Other peers have no role. */
export const PEER_ROLES = ['committer', 'endorser'] as const;
export type PeerRole = (typeof PEER_ROLES)[number];

/** The `stage` of a `gossip.commit` whose block no node sent, because the peer took it from its bucket. */
export const FROM_OBJECT_STORAGE = 'object_storage';

export const BlockRef = z.looseObject({
  number: BlockNumber,
  /** Last block of a range (`gossip.transfer`), inclusive. */
  last: BlockNumber.optional(),
  /** SHA-256 of the header's ASN.1, lower-case hex. */
  hash: hexOf(32).optional(),
  previous_hash: z
    .string()
    .regex(/^([0-9a-f]{64})?$/)
    .optional(),
  data_hash: hexOf(32).optional(),
});
export type BlockRef = z.infer<typeof BlockRef>;

export const TxRef = z.looseObject({
  id: z.string(),
  type: z.string().optional(),
  code: z.string().optional(),
  /** Why one of FTL's own peers found the transaction invalid. */
  reason: z.string().optional(),
});

/** The keys of a read-write set by namespace, without values. `truncated` marks a list that was cut (see `key_limit`). */
export const ReadWriteSummary = z.looseObject({
  namespace: z.string(),
  reads: z.array(z.looseObject({ key: z.string(), version: z.string().nullable().optional() })),
  writes: z.array(z.looseObject({ key: z.string(), is_delete: z.boolean().optional() })),
  truncated: z.boolean().optional(),
});
export type TxRef = z.infer<typeof TxRef>;
export type ReadWriteSummary = z.infer<typeof ReadWriteSummary>;

/**
 * Why an orderer forwards an accepted transaction to the leader late. `no_leader` is the first forward, after a wait for a leader. The
 * other reasons are repeats: the leader changed before a block had the transaction, the call to the leader failed or had no effect, or the
 * orderer restarted. `overdue`: with BFT, where the client sends it to the leader too, it has not reached a block in time.
 */
export const FORWARD_REASONS = ['no_leader', 'leader_changed', 'retry', 'restart', 'overdue'] as const;
export type ForwardReason = (typeof FORWARD_REASONS)[number];

export const STREAM_FAULTS = ['hash', 'order', 'inserted', 'seal', 'end'] as const;

/** Result of checking the numbers and hashes of a node's record stream (docs/reference/record-chain.md). */
export const StreamCheck = z.looseObject({
  /** ID of the stream, which changes with each start of the node: `ftl.stream` of its records. */
  stream: z.string(),
  /** Range of record numbers, inclusive. */
  from: z.int().min(0),
  to: z.int().min(0),
  /** Times of the records before and after the range. */
  since: Timestamp,
  until: Timestamp,
  /** For missing records: the node itself reported that it dropped them. */
  told: z.boolean().optional(),
  /**
   * For altered records. `hash`: a hash does not match the previous line; `order`: a line is not at its original position;
   * `inserted`: a line that the node did not write there; `seal`: a signature of the node is invalid; `end`: the end of the
   * stream differs from what the node recorded at its next start.
   */
  fault: z.enum(STREAM_FAULTS).optional(),
});
export type StreamCheck = z.infer<typeof StreamCheck>;

/** A difference between the results of two endorsers, as logged by the gateway. */
export const ResultDifference = z.looseObject({
  /** `write value mismatch`, `missing read` … */
  type: z.string(),
  namespace: z.string().optional(),
  collection: z.string().optional(),
  key: z.string().optional(),
  /** Values of the first and the second endorser. */
  initial: z.string().optional(),
  invoked: z.string().optional(),
});
export type ResultDifference = z.infer<typeof ResultDifference>;

/** A read that was out of date when the transaction was validated. */
export const ReadConflict = z.looseObject({
  namespace: z.string().optional(),
  collection: z.string().optional(),
  key: z.string().optional(),
  /** `block:position` of the transaction whose write the endorsement had read. */
  read: z.string().optional(),
  /** `block:position` of the transaction that wrote the key afterwards, if the peer logs it. */
  committed: z.string().optional(),
  /** The key was written by an earlier transaction of the same block. */
  same_block: z.boolean().optional(),
});
export type ReadConflict = z.infer<typeof ReadConflict>;

export const SIGNATURE_STATES = ['verified', 'invalid', 'not_checked'] as const;

/** Whether the orderers' signatures of a collected block satisfy the channel's configuration. */
export const BlockSignatures = z.looseObject({ state: z.enum(SIGNATURE_STATES), reason: z.string().optional() });
export type BlockSignatures = z.infer<typeof BlockSignatures>;

export const SPAN_KINDS = ['internal', 'server', 'client', 'producer', 'consumer'] as const;
export const SPAN_STATUSES = ['unset', 'ok', 'error'] as const;
const SpanLink = z.looseObject({ trace_id: hexOf(16), span_id: hexOf(8) });
export const AttributeValue = z.union([z.string(), z.number(), z.boolean()]);

/**
 * A span of OpenTelemetry. It starts at the record's `@timestamp`, lasts `duration_us`, and an error's text is in `error`. Attributes that
 * are lists or objects are in JSON.
 */
export const RecordedSpan = z.looseObject({
  /** The trace of the application, which is not the trace that FTL derives from the transaction. */
  trace_id: hexOf(16),
  span_id: hexOf(8),
  /** Absent for the first span of a trace. */
  parent_id: hexOf(8).optional(),
  name: z.string(),
  kind: z.enum(SPAN_KINDS),
  status: z.enum(SPAN_STATUSES),
  /** `service.name` of the resource. */
  service: z.string().optional(),
  attributes: z.record(z.string(), AttributeValue).optional(),
  /** Attributes of the resource, without the service's name. */
  resource: z.record(z.string(), AttributeValue).optional(),
  events: z
    .array(
      z.looseObject({ at: Timestamp, name: z.string(), attributes: z.record(z.string(), AttributeValue).optional() }),
    )
    .optional(),
  links: z.array(SpanLink).optional(),
  /** Attributes, events or links are missing, because there were too many or they were too long. */
  truncated: z.boolean().optional(),
});
export type RecordedSpan = z.infer<typeof RecordedSpan>;

/**
 * `rewritten`: a log shipper parsed the line, so its hash cannot be verified. `disabled`: the collector's check was turned off. `unchained`:
 * the line has no hash.
 */
export const UNCHECKED_REASONS = ['rewritten', 'disabled', 'unchained'] as const;
export type UncheckedReason = (typeof UNCHECKED_REASONS)[number];

/** Fields in FTL's own namespace. Unknown fields are accepted, known fields are validated. */
export const FtlFields = z.looseObject({
  version: z.literal(RECORD_VERSION),
  point: z.enum(POINT_NAMES),
  channel: z.string().optional(),
  /** Full transaction ID: 64 hex digits in Fabric; other values are kept unchanged. */
  tx_id: z.string().min(1).max(256).optional(),
  /** Shortened ID from a log, 8 characters in Fabric's logs. Never present together with `tx_id`. */
  tx_id_prefix: z.string().min(4).max(63).optional(),
  sender: PartialIdentity.optional(),
  /** Creator of the proposal, if it is not the caller (a gateway peer calls on behalf of a client). */
  creator: PartialIdentity.optional(),
  receiver: PartialIdentity.optional(),
  block: BlockRef.optional(),
  /** Position in the block, from 0. */
  tx_index: z.int().min(0).optional(),
  txs: z.array(TxRef).optional(),
  /** Number of transactions, if a log line does not list them. */
  tx_count: z.int().min(0).optional(),
  /** HeaderType name: ENDORSER_TRANSACTION, CONFIG … */
  tx_type: z.string().optional(),
  status: z.int().optional(),
  /** TxValidationCode name. */
  code: z.string().optional(),
  error: z.string().optional(),
  chaincode: z.string().optional(),
  /** For `block.tx`: the version of the chaincode that the endorsers ran. Absent in records of releases before 0.5.0. */
  chaincode_version: z.string().optional(),
  function: z.string().optional(),
  /** For `endorse.response`: the transaction has no writes, like a query. Absent in a log that does not show it. */
  read_only: z.boolean().optional(),
  /** For a `chaincode.invoke` of FTL's own peers: the rich queries that the chaincode ran. */
  rich_queries: z.array(RecordedQuery).optional(),
  duration_us: z.number().min(0).optional(),
  /** The duration of each step: in a `gossip.commit` of FTL's own peers (`commitStages.ts`), and an `order.block` of its BFT orderers. */
  durations_us: z.record(z.string(), z.number().min(0)).optional(),
  stage: z.string().optional(),
  /** For a block that came from another peer: how it was transferred. */
  method: z.enum(GOSSIP_METHODS).optional(),
  /** For `node.start` and `gossip.commit`: the peer's role. An `endorser` does not validate blocks, but uses the `sender`'s codes. */
  role: z.enum(PEER_ROLES).optional(),
  /** For `gossip.duplicates`: the number of duplicates. For `node.event`: the number of earlier such lines, if they are counted. */
  duplicates: z.int().min(0).optional(),
  /** Release of the node's software: for `node.start`, and for a `node.identity` that FTL wrote after it asked the node. */
  node_version: z.string().optional(),
  /** The settings at a start, as `name=value`, without secrets: for a Go node's `node.identity`, and the `node.start` of FTL's own nodes. */
  settings: z.array(z.string()).optional(),
  /** The version of the rules that chose `settings`. Earlier releases kept fewer settings, and did not write this field. */
  settings_rules: z.int().min(1).optional(),
  /** For a `node.identity` with `container`: the settings that the variables of one run gave the node, as `name=value`, without secrets. */
  environment: z.array(z.string()).optional(),
  /** For `node.identity`: what a Go node logged about a certificate or channel. For `logging`, `of` holds the previous log levels. For `operations`, it holds the scheme of the listen address. For `streams`, the value is the number of a service's streams that were open at once. */
  trait: z.object({ name: z.string(), of: z.string(), value: z.string() }).optional(),
  commit_hash: z.string().optional(),
  endorsers: z.array(PartialIdentity).optional(),
  /** Time that the client put into the channel header. */
  client_time: Timestamp.optional(),
  rw_sets: z.array(ReadWriteSummary).optional(),
  /** For a `block.tx` that sets the policy of a key or uses a collection. Absent in records of releases before 0.3.0. */
  write_details: z.array(WriteDetails).optional(),
  /** For a `block.tx` with many keys: the most keys in a list of `rw_sets` and `write_details`. Without this field, the limit is 100. */
  key_limit: z.int().min(0).optional(),
  /** For `block.tx`: the size of the transaction's envelope. */
  tx_bytes: z.int().min(0).optional(),
  /** For `block.contents`: the transaction's arguments, writes, response and event. */
  contents: RecordedContents.optional(),
  /** For `block.contents`: the version of the rules by which any masks were applied. Absent before release 0.5.0. */
  mask_rules: z.int().min(1).optional(),
  /** For `validate.tx`: the read that made the transaction invalid. */
  conflict: ReadConflict.optional(),
  /** For `endorse.mismatch`: how the endorsers' results differ. */
  difference: ResultDifference.optional(),
  /** For `private_data.missing`: the collections whose data is missing. */
  collections: z.array(z.looseObject({ namespace: z.string(), collection: z.string() })).optional(),
  /** For `consensus.misbehaviour`: the orderer's report. */
  misbehaviour: Misbehaviour.optional(),
  /** For `node.event`: the kind of event. */
  event: z.enum(NODE_EVENT_KINDS).optional(),
  /** Ambiguous time zone abbreviation from a log (`CST`). The record's time is then not in UTC but as printed. */
  zone: z.string().optional(),
  /** Orderers that signed a block. If only the number of a BFT consenter is known, it is in `consenter`. */
  signers: z.array(PartialIdentity).optional(),
  /** For `block.header`: the result of checking the orderers' signatures, in releases up to 0.5.0. Later ones set it only for SM3. */
  signatures: BlockSignatures.optional(),
  /** For `block.fault`: the checks that a copy of the block failed. */
  faults: z.array(BlockFault).optional(),
  /** For `block.header`: the last configuration block up to this block. Absent if that is block 0, and in releases before 0.3.0. */
  last_config: BlockNumber.optional(),
  /** For `block.header`: the size of the block's transactions, without its header and metadata. */
  data_bytes: z.int().min(0).optional(),
  consensus: RecordedConsensus.optional(),
  /** For `broadcast.response`: the channel orders by ID. An envelope that no majority of orderers stores is still ordered in full. */
  order_by_id: z.literal(true).optional(),
  config: ChannelConfig.optional(),
  /** For a `block.tx` of type CONFIG: the update that produced the configuration. */
  config_update: ConfigUpdate.optional(),
  definition: ChaincodeDefinition.optional(),
  /** The `common.Config`, the arguments of a definition's commit, or the certificate's PEM: Brotli in base64. Earlier releases lack it. */
  encoded: z.string().optional(),
  /** For `chaincode.approval`: the organisation's approval. */
  approval: ChaincodeApproval.optional(),
  /** For `certificate.seen`: the certificate. */
  certificate: SeenCertificate.optional(),
  /** The certificate that a refused request named, as the node logged it. Nothing proves that its holder sent the request. */
  refused_certificate: RefusedCertificate.optional(),
  /** For `stream.check`: the result of checking a node's record stream. */
  check: StreamCheck.optional(),
  /** For `container.event`: the event that the platform reported. */
  container: ContainerEvent.optional(),
  /** For `probe.event`: the node's answer. */
  probe: ProbeAnswer.optional(),
  /** For `span`: the application's OpenTelemetry span. */
  span: RecordedSpan.optional(),
  /** For `client.call`: the call as the application reported it. */
  client_call: ClientCall.optional(),
  /** Source: `record` (one of FTL's own nodes), `log` (a Go node's log), `block` (a block), `otlp` (a span). Defaults to `record`. */
  source: z.enum(['record', 'log', 'block', 'otlp']).optional(),
  seq: z.int().min(0).optional(),
  chain: z.string().optional(),
  /** Added by FTL to a record with a `chain` that it has not verified. */
  unchecked: z.enum(UNCHECKED_REASONS).optional(),
});
export type FtlFields = z.infer<typeof FtlFields>;

/** A record, written as one JSON object per line. ECS field names are dotted, as in the ECS loggers. */
export const TraceRecord = z.looseObject({
  '@timestamp': Timestamp,
  'log.level': z.string().optional(),
  'log.logger': z.string().optional(),
  message: z.string().optional(),
  'ecs.version': z.string().optional(),
  'service.type': z.enum(['fabric-peer', 'fabric-orderer']).optional(),
  /** The node that wrote it: the identity's common name, otherwise the best name from its log. Absent for records from blocks. */
  'service.node.name': z.string().optional(),
  'trace.id': hexOf(16).optional(),
  ftl: FtlFields,
});
export type TraceRecord = z.infer<typeof TraceRecord>;

export function markUnchecked(record: TraceRecord, reason: UncheckedReason): TraceRecord {
  return { ...record, ftl: { ...record.ftl, unchecked: reason } };
}

/** The JSON Schema of a record (draft 2020-12), generated from the zod schema. */
export function recordJsonSchema(): object {
  return z.toJSONSchema(TraceRecord, { target: 'draft-2020-12', io: 'input' });
}

/** Caches the last trace ID, because consecutive steps of a transaction ask for the same one. */
const hashed = { channel: '', txId: '', traceId: '' };

/** W3C trace ID of a transaction: the first 16 bytes of SHA-256(channel, 0x00, transaction ID), hex. */
export function traceIdOf(channel: string, txId: string): string {
  if (txId !== hashed.txId || channel !== hashed.channel || hashed.traceId === '') {
    hashed.channel = channel;
    hashed.txId = txId;
    hashed.traceId = hash('sha256', `${channel}\0${txId}`).slice(0, 32);
  }
  return hashed.traceId;
}

/** A stored record. Its ID consists of 16 hex digits of a hash of content and origin, so that duplicates are recognised. */
export interface StoredRecord {
  readonly id: string;
  readonly record: TraceRecord;
}
