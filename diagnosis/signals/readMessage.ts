import { SECOND_MS } from '#base/timeUnits.ts';
import { messageCache } from '../basics/messageCache.ts';
import { getOrMake } from '#base/getOrMake.ts';
import { silenceIn } from '#trace/topology/leaderReports.ts';
import { PEER_ERROR } from '../causes/findCause.ts';
import { failureOf } from './failures.ts';

/**
 * The facts that a node's message can state. Checks ask for these facts and never match text themselves. The table is applied to stored
 * records and not in the decoder, so that a new entry also applies to the records that a store already has.
 */
const STATEMENTS = {
  // Consensus
  /** Raft's list of the consenters that the leader reaches. A follower only relays the list. */
  active_nodes: /ActiveNodes/,
  cluster_call: /StepRequest|^Send of /,
  step_failed: /^Failed to send StepRequest/,
  stream_ended: / but failed due to EOF$/,
  first_election: /election at term 1\b/,
  heartbeat_timeout: /^Heartbeat timeout/,
  /** A BFT follower timed out waiting for the leader to order a request. */
  request_timeout: /leader-forwarding timeout expired/,
  consenter_error: /because of consenter error$/,
  evicted: /our own eviction|Evicted in reconfiguration/,
  following: /^My height: /,
  kafka: /\bKafka (?:broker|topic)/,
  ledger_not_loaded: /^Failed to load (?:ledger|chain) /,
  chain_halted: /cowardly halting|^Failed to start chain, aborting|Aborting chain processing$/,
  no_channel: /channel does not exist|because channel \S+ not found|channel creation request not allowed/,

  // Delivery, gossip and the parts of a peer
  service_unavailable: /SERVICE_UNAVAILABLE/,
  blocks_denied: /(?:bad status |received: status:)(?:FORBIDDEN|NOT_FOUND|BAD_REQUEST)/,
  blocks_forbidden: /(?:bad status |received: status:)FORBIDDEN/,
  /** A node that denies a client its blocks or events still ends the stream with the status OK. */
  reader_refused: /^(?:\[channel: \S+ )?Client (?:\S+ is not authorized|authorization revoked)/,
  censorship: /censorship/i,
  member_expired: /^Closing connection to /,
  /** Gossip calls a configured address that has never responded. */
  never_responded: /PKI-ID: <nil>/,
  committer_silent: /^no answer from the committer /,
  /** A Go peer tries this once for a new definition and once at startup, even if no client has called the chaincode. */
  launch_in_advance: /^could not launch chaincode '/,
  /** Only a starting peer requests CouchDB's root URL. */
  couchdb_root: /Get "?https?:\/\/[^/\s]+\/"?:/,

  // Certificates
  tls: /x509|tls/i,
  tls_failed: /\btls: |handshake failed: x509: |^x509: /,
  certificate_rejected: /remote error: tls: (?:bad|unknown) certificate/,
  own_certificate_expired: /^The .* certificate has expired/,
  refused_as_expired: /remote error: tls: expired/,
  /** The other peer has responded, with a certificate that is not valid. */
  identity_refused: /unacceptable identity/,
  client_identity: /client identity|creator (?:certificate|org|is malformed)/,
  certificate_checked: /x509: /,
  caller_address: /called from/,

  // Calls
  /** The response of the called node, which may be about a third node. */
  relayed: /rejected by Order|status=|response from orderer|chaincode|couchdb|_all_docs/i,
  /** The peer's own error, which a chaincode has passed on. */
  peer_error: PEER_ERROR,
  /** A timeout of the connection, and not of the work that the called node does. */
  not_connected:
    /waiting for connections|keepalive ping|while dialing|i\/o timeout|connection timed out|new connection/,
  dial_failed: /^[^:]*grpc: addrConn\.createTransport failed/,
  of_called_chaincode: /INVOKE_CHAINCODE failed/,
  timed_out: /timed out|deadline|timeout|canceled/i,
  forbidden: /FORBIDDEN|\b403\b|access denied|permission denied/,
  /** An orderer rejects these requests regardless of its own state. */
  invalid_request:
    /FORBIDDEN|BAD_REQUEST|REQUEST_ENTITY_TOO_LARGE|\b(?:400|403|413)\b|permission denied|policy evaluation failed|^Submit returned (?:PermissionDenied|InvalidArgument)/,
  too_many_requests: /too many (?:requests|[\w -]{1,40}, exceeding concurrency limit)/i,
  /** The peer's own line about a call that it refused without reading it. An orderer logs only one such line a minute. */
  call_over_limit: /^Too many requests for /,
  /** An orderer refused a Deliver stream. That fails no transaction, because its caller can ask another orderer. */
  deliver_over_limit: /too many [\w-]{1,40} requests, exceeding concurrency limit/i,
  /** The head of a failed call's message, if the node refused the caller or the request whatever its own state. */
  caller_refused: /^\w+ returned (?:PermissionDenied|Unauthenticated|InvalidArgument|FORBIDDEN|BAD_REQUEST)\b/,
  too_few_peers:
    /no combination of peers|no peer combination|no peers available|any endorsing peers|no endorsement plan|failed to select a set of endorsers|eligible peers/i,
  too_few_collection_peers: /eligible peers/,
  too_few_endorsements: /failed to collect enough transaction endorsements/,
  /** The line only refers to other errors, or is the logger's complaint about its arguments. */
  no_content: /see attached details for more info$|\] Ignored key/,
  /** The level of a line that no rule of the decoder knows. */
  warning: /^WARN /,
  too_few_orderers: /insufficient number of orderers/i,
} as const;

export type Statement = keyof typeof STATEMENTS;

/** The values that a message can name, each in the first group. */
const VALUES = {
  leaderSeat: /(?:^Heartbeat timeout \(\S+\) from|about leader:) (\d+)/,
  // A client may ask for a channel whose name contains another channel's name, so only the node's own words may surround the name.
  missingChannel: /^(?:(?!channel)[^])*channel:? ([^\s\]]+)(?:\]| not found)(?![^]*(?:\] | not found))/,
  missingOrganization: /any endorsing peers for org\(s\): ([\w.-]+)(?:$| \()/,
  unservedChaincode: /(?:no peers available to evaluate|No metadata was found for) chaincode ([\w-]+) in channel/,
  certifiedNames: /certificate is valid for (.+?), not /,
  expiredAt: /x509: certificate has expired .* is after (\d[\dTZ:+-]+)/,
  pkiId: /\bPKI(?:id:|-ID: )([\da-f]{64})\b/,
  consenterAddress: /connection to \d+\((\S+:\d+)\)/,
  callMs: /^\w+ returned \w+ after (\d+) ms/,
  dialled: /dial tcp (\S+:\d+): /,
} as const;

/** The details of one kind of message, which are read on demand. */
const DETAILS = {
  /** common/configtx/update.go, `verifyDeltaSet`. */
  refusedUpdate: /error validating DeltaSet: policy for \[\w+\]\s+(?<element>\/\S*) not satisfied: /g,
  /** common/policies/implicitmeta.go. */
  subPolicies:
    /(?<signed>\d+) sub-policies were satisfied, but this policy requires (?<needed>\d+) of the '(?<policy>[^']*)' sub-policies/g,
  /** Only FTL's own orderers name the missing signers. */
  missingSigners: /is not satisfied: missing (?<principals>[^;()]+)/g,
  /** CouchDB's warning, as Go peers log it. */
  queryWarning: /^The query \[(?<query>.*)\] caused the following warning: /gs,
  mismatch: /^(?<type>[^,]+?) in (?<chaincode>[\w.+-]+)[^]* \((?<initial>\S+) and (?<invoked>\S+)\)$/g,
} as const;

/** The named values of each occurrence. */
export const detailsIn = (message: string, name: keyof typeof DETAILS): Record<string, string>[] =>
  Array.from(message.matchAll(DETAILS[name]), ({ groups = {} }) => groups);

/** `peer.gossip.aliveExpirationTimeout` by default. */
const GOSSIP_EXPIRY_MS = 25 * SECOND_MS;

/** A message with what it means. */
export type ReadMessage = Readonly<ReturnType<typeof interpret>>;

const NAMES = Object.keys(STATEMENTS) as Statement[];
/** Caches the results, because the same messages are evaluated every few seconds. */
const READ = messageCache<ReadMessage>();

export const readMessage = (message: string): ReadMessage => getOrMake(READ, message, () => interpret(message));

function interpret(message: string) {
  const says: ReadonlySet<Statement> = new Set(NAMES.filter((name) => STATEMENTS[name].test(message)));
  const value = (name: keyof typeof VALUES) => VALUES[name].exec(message)?.[1] ?? null;
  const [seat, callMs] = [value('leaderSeat'), value('callMs')];
  return {
    message,
    says,
    /** Null if the message does not show that another node is unreachable. */
    failure: failureOf(message),
    /** How long the node had waited for a heartbeat, a block or the ordering of a request; null if unknown. */
    waitedMs: says.has('member_expired') ? GOSSIP_EXPIRY_MS : callMs ? Number(callMs) : silenceIn(message),
    /** The consenter ID of the BFT leader that the message complains about. */
    leaderSeat: seat === null ? null : Number(seat),
    /** The channel that the node does not have. */
    missingChannel: says.has('no_channel') ? value('missingChannel') : null,
    /** The only organisation of which a gateway knew no endorser. */
    missingOrganization: value('missingOrganization'),
    /** The chaincode for which a gateway knew no peer at all. */
    unservedChaincode: value('unservedChaincode'),
    /** The names in a certificate that lacks the name that was called. */
    certifiedNames: value('certifiedNames')?.split(', ') ?? [],
    /** The end of the certificate that was refused as expired. */
    expiredAt: Date.parse(value('expiredAt') ?? '') || null,
    /** The PKI-ID of the peer that gossip could not reach. */
    pkiId: value('pkiId'),
    /** The address that could not be connected to. */
    dialled: value('dialled'),
    /** The address of the consenter that a failed send was for. */
    consenterAddress: value('consenterAddress'),
  };
}
