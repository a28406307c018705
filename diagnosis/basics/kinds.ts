/** The parts of a network that the verdict judges. */
export const AREAS = ['ordering', 'peers', 'ledgers', 'chaincode', 'certificates'] as const;
export type Area = (typeof AREAS)[number];

export const INCIDENT_KINDS = {
  no_leader: 'The ordering service has no leader, and no orderer is known to be the cause.',
  leader_flapping: 'Raft keeps electing new leaders, although no leader has stopped.',
  quorum_lost: 'Fewer orderers respond than the consensus needs.',
  node_down: 'An orderer or a peer is not running.',
  node_frozen: 'An orderer or a peer accepts connections but does not respond.',
  node_unreachable: 'Other nodes cannot reach an orderer or a peer, and the evidence does not show why.',
  node_crashing: 'An orderer or a peer crashes or is restarted again and again.',
  node_not_starting: 'An orderer or a peer exits during startup.',
  node_cut_off: 'Nodes are running but cannot reach each other.',
  channel_stopped: 'A node is running, but has stopped a channel or could not load it.',
  orderer_removed: 'A configuration update removed an orderer from the consenters.',
  orderer_not_consenter:
    'An orderer has joined a channel whose configuration does not list it as a consenter, or has lost a channel.',
  peer_behind: 'A peer does not commit blocks that other nodes have.',
  blind_spot: 'FTL lacks the log of a node, and nothing shows that the node has failed.',
  peer_censored: 'A peer reports that an orderer withholds blocks from it.',
  transaction_censored: 'BFT orderers report that their leader responds but leaves out a transaction.',
  invalid_proposal: 'BFT orderers report that their leader proposed an invalid block.',
  equivocation:
    'A BFT orderer signed two blocks with the same number, or other orderers report two proposals for the same block.',
  invalid_proof: 'An orderer’s record presents signatures as proof against another orderer, but they prove nothing.',
  state_database_unavailable: 'A peer cannot use its state database.',
  chaincode_unavailable: 'A chaincode cannot be built, started or reached, or does not respond.',
  certificate_expired: 'A certificate in use has expired.',
  certificate_revoked: 'A revoked certificate is still in use.',
  certificate_wrong_name: 'A TLS certificate lacks the host name by which the node is called.',
  clock_skew: 'The clock of a node or client is wrong.',
  limit_reached: 'A node refuses requests because a configured limit is reached.',
  disk_full: 'A node cannot write to its disk.',
  resource_pressure: 'A container’s CPU limit delays calls, or its memory or disk is nearly used up.',
  network_stopped: 'All nodes, or their containers, were stopped together.',
  conflict_storm: 'Many transactions conflict on one key.',
  chaincode_slow: 'A chaincode, or one of its functions, runs much longer than normal.',
  node_slow: 'A peer or an orderer works, but so slowly that clients wait.',
  state_database_slow: 'The state database of a peer responds so slowly that clients wait.',
  link_slow: 'The connection between a peer and the ordering service is slow.',
  overload: 'Calls are slow while far more calls than usual arrive.',
  transactions_slow: 'Calls take much longer than normal, and the cause is unknown.',
  transactions_failing: 'More calls fail or are lost than normal, and the cause is unknown.',
  organization_absent:
    'An organisation neither creates nor endorses transactions while others do, and the cause is unknown.',
  blocks_overdue: 'Submitted transactions wait, no block is produced, and the cause is unknown.',
  endorsements_differ:
    'Endorsers return different results: the chaincode is not deterministic, or an organisation runs different code.',
  repeated_error: 'A node logs the same error for minutes, or calls keep failing for the same reason.',
  repeated_warning: 'A node has begun to repeat a warning or an error, and no call is known to be harmed.',
  refusals_rising: 'A node’s counter of refusals or drops has begun to rise, and no call is known to be harmed.',
  policy_changed: 'Transactions fail after an endorsement policy changed.',
  ledgers_diverge: 'Peers have different blocks or validation codes.',
  misconfiguration: 'Calls fail because of a setting of the channel, a node or a chaincode.',
  gateway_unreachable: 'An application reports that its gateway does not respond. No node confirms it.',
} as const;

export type IncidentKind = keyof typeof INCIDENT_KINDS;
export const INCIDENT_KIND_NAMES = Object.keys(INCIDENT_KINDS) as [IncidentKind, ...IncidentKind[]];

/** These kinds say what happened and where, but not why. */
export const WITHOUT_CAUSE: ReadonlySet<IncidentKind> = new Set<IncidentKind>([
  'transactions_slow',
  'transactions_failing',
  'blocks_overdue',
  'organization_absent',
  'node_unreachable',
  'peer_behind',
]);

/** Unrelated faults have these kinds in common, so only the subject tells them apart. */
export const GENERAL_KINDS: ReadonlySet<IncidentKind> = new Set([
  'repeated_error',
  'repeated_warning',
  'refusals_rising',
  'misconfiguration',
  'conflict_storm',
  'transactions_failing',
]);
