import { z } from 'zod';
import { wordsWithoutNumbers } from '#base/wordsWithoutNumbers.ts';

/** Problems that nodes report without naming a transaction, with descriptions for users. */
export const NODE_EVENTS = {
  certificate_expired: 'The certificate of the node or of the other node has expired.',
  certificate_expires: 'A certificate of the node expires within a week.',
  handshake_failed: 'A TLS handshake failed, but not because of an expired certificate.',
  orderer_unreachable: 'The peer could not reach the ordering service.',
  consenter_unreachable: 'The orderer could not reach another orderer.',
  consenter_removed: 'A configuration update removed an orderer from the consenters.',
  peer_unreachable: 'The node could not reach another peer.',
  delivery_refused: 'An orderer refused to deliver blocks to the peer, or did not send a block that others had.',
  request_refused: 'The node rejected a request. Its log does not name the transaction.',
  call_failed:
    'Calls of a gateway failed, or an orderer rejected transactions. Its log does not name their transactions.',
  call_slow: 'Calls of the gateway took at least 5 seconds. Its log does not name their transactions.',
  endorsements_differ: 'Endorsers returned different results to the gateway. Its log does not name the transaction.',
  no_leader: 'The ordering service had no consensus leader.',
  state_database_unreachable: 'The peer could not reach its state database (CouchDB).',
  state_database_error: 'CouchDB answered a request of the peer with an error.',
  query_without_index: 'CouchDB had no index for a rich query.',
  no_anchor_peers: 'The gateway found no endorsers, and no organisation of the channel has an anchor peer.',
  block_refused: 'The node rejected a block because of its signature, hash or number.',
  behind: 'The peer was behind the other peers.',
  paused: 'The peer paused committing blocks while it generated a snapshot or rebuilt its ledger.',
  chaincode_unavailable: 'Chaincode could not be built, started or reached.',
  chaincode_overdue: 'A chaincode has not responded to a transaction for at least 5 seconds.',
  chaincode_last_words: 'A chaincode printed a crash message, or that it has no connection to its peer.',
  disk_full: 'The node could not write to its disk.',
  disk_slow: 'The disk is too slow for consensus.',
  object_storage_failed: 'The peer could not write, read or verify its blocks or snapshots in object storage.',
  configuration:
    'The node could not start or join the channel with its configuration, or the channel configuration does not contain it.',
  not_answering:
    'The node’s operations service did not respond. The node hangs, was stopped, or lost its network connection.',
  channel_stopped: 'The node stopped processing a channel, or could not open it.',
  stopped: 'The process received a signal to stop.',
  panic: 'The process panicked.',
  start_failed: 'The process exited with an error while it started.',
  unrecognised: 'The node logged a warning or an error that FTL has no rule for.',
} as const;

export type NodeEventKind = keyof typeof NODE_EVENTS;
export const NODE_EVENT_KINDS = Object.keys(NODE_EVENTS) as [NodeEventKind, ...NodeEventKind[]];

/** Events after which the process exits. Each report is a separate event, without an end. */
export const EXITS: ReadonlySet<NodeEventKind> = new Set<NodeEventKind>(['stopped', 'panic', 'start_failed']);

/** Problems that are tracked separately for each other node. All others concern the node itself or its channel. */
const BY_PARTY: ReadonlySet<NodeEventKind> = new Set<NodeEventKind>([
  'certificate_expired',
  'handshake_failed',
  'consenter_unreachable',
  'consenter_removed',
  'peer_unreachable',
  'request_refused',
  'chaincode_unavailable',
  'chaincode_overdue',
]);

/** Problems that prevent a peer from committing blocks. */
export const STANDSTILLS: ReadonlySet<NodeEventKind> = new Set<NodeEventKind>([
  'behind',
  'block_refused',
  'channel_stopped',
  'disk_full',
  'panic',
  'state_database_unreachable',
]);
/** A continuing problem is reported every minute, so a report is valid a little longer than that. Microseconds. */
export const REPORT_VALIDITY_US = 75_000_000;

/** The `error` of a report that ends a problem because the node has stopped trying. It does not prove that anything works. */
export const NO_LONGER_ATTEMPTED = 'no longer attempted';

/** Key that all reports of the same problem of a node have in common. */
export function eventKey(
  kind: NodeEventKind,
  channel: string | null | undefined,
  other: string | null | undefined,
  error?: string,
): string {
  const key = [kind, channel ?? '', BY_PARTY.has(kind) ? (other ?? '') : ''];
  if (BY_REASON.has(kind)) {
    key.push(wordsWithoutNumbers(error ?? ''));
  }
  return JSON.stringify(key);
}

/** Problems that are distinguished by their error message. */
const BY_REASON: ReadonlySet<NodeEventKind> = new Set<NodeEventKind>([
  'unrecognised',
  'call_failed',
  'call_slow',
  'request_refused',
  'handshake_failed',
]);

/** The `stage` of a record that only counts log lines for clues, and belongs to no event. */
export const COUNTED = 'counted';

/** Up to this number, each unrecognised line of a group gets a record. Higher counts are lower bounds. */
export const EXACT_LINE_COUNT = 8;

/** A problem of a node, from its first report to its last. */
export const NodeEvent = z.object({
  /** Identity ID of the node that reported it. */
  node: z.string(),
  kind: z.enum(NODE_EVENT_KINDS),
  /** Null if it concerns the whole node. */
  channel: z.string().nullable(),
  /** Identity ID of the other node (for example an unreachable orderer), if all reports name the same one. */
  other: z.string().nullable(),
  from: z.string(),
  /** Time of the last report. */
  to: z.string(),
  /** Whether the node reported the end; `to` is then the time of the end. */
  ended: z.boolean(),
  /** The error message of the last report. */
  message: z.string(),
  /** The release of Go Fabric that wrote the last report, if its log shows it. */
  release: z.string().optional(),
  /** For `unrecognised`: the node logged at least this many such lines. */
  count: z.int().optional(),
  records: z.array(z.string()),
});
export type NodeEvent = z.infer<typeof NodeEvent>;
