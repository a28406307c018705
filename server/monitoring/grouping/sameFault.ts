import type { IncidentKind } from '#diagnosis/basics/kinds.ts';
import type { FindingCode } from '#trace/findings/codes.ts';
import type { NetworkFindingCode } from '#diagnosis/configuration/kinds.ts';

type AlertName = `Ftl${string}`;
/** All misconfigurations are incidents of one kind, so the table names them by their error's ID in the catalogue. */
type Misconfiguration = `cause.${string}`;

type SameFault = readonly [
  causes: readonly (IncidentKind | Misconfiguration | AlertName)[],
  repeats: readonly (AlertName | FindingCode | NetworkFindingCode)[],
  /** The labels that must be equal in a cause and its duplicate, like `equal` in Alertmanager. */
  equal: readonly string[],
];

const NODE = ['node', 'msp'];
/** Only alerts on FTL's own metrics can be compared by `network`, because alerts on the metrics of nodes lack that label. */
const CHANNEL = ['channel'];
const CHANNEL_OF_NETWORK = ['network', 'channel'];
/** Findings of transactions are counted for the whole network, so they have no labels to compare. */
const ANYWHERE: readonly string[] = [];

const NODE_FAULTS = [
  'node_down',
  'network_stopped',
  'node_frozen',
  'node_unreachable',
  'node_crashing',
  'node_not_starting',
  'quorum_lost',
] as const;
const COMMIT_FAULTS = ['state_database_unavailable', 'disk_full', 'channel_stopped'] as const;
const EXPIRY_FINDINGS = [
  'certificate_expired',
  'certificate_reported',
  'consenter_expires',
  'certificate_expires',
] as const;

/**
 * Says which incidents, alerts and findings can report the same fault. `faults.ts` applies it, and `npm run docs` writes the inhibit rules
 * of grafana/alertmanager/alertmanager.yml from it.
 */
export const SAME_FAULT: readonly SameFault[] = [
  // Alerts that report the same fault as an incident.
  [NODE_FAULTS, ['FtlPeerDown', 'FtlOrdererDown', 'FtlPeerSilentInGossip'], NODE],
  [['peer_behind', ...NODE_FAULTS, ...COMMIT_FAULTS], ['FtlPeerBehind', 'FtlPeerStuck', 'FtlPeerBehindInTraces'], NODE],
  [['peer_behind', 'certificate_expired', ...NODE_FAULTS, ...COMMIT_FAULTS], ['FtlProbeFails'], NODE],
  [COMMIT_FAULTS, ['FtlNodeUnhealthy'], NODE],
  [['disk_full'], ['FtlDiskFull'], NODE],
  [['certificate_expired'], ['FtlCertificateExpires7d', 'FtlCertificateExpires1d'], NODE],
  [['node_slow', 'state_database_slow'], ['FtlCommitSlow'], NODE],
  [['state_database_slow'], ['FtlStateDatabaseSlow'], NODE],
  [['chaincode_unavailable', 'state_database_unavailable'], ['FtlEndorsementsFail'], NODE],
  [['chaincode_unavailable'], ['FtlChaincodeDoesNotStart', 'FtlChaincodeTimeouts'], CHANNEL],
  [['no_leader', 'quorum_lost'], ['FtlOrdererWithoutLeader', 'FtlNeverOrdered'], CHANNEL],
  [['conflict_storm'], ['FtlConflicts'], CHANNEL],
  [['ledgers_diverge'], ['FtlLedgersDiverge'], CHANNEL_OF_NETWORK],

  // Alerts that follow from another alert.
  [['FtlPeerDown'], ['FtlGossipPeersLost', 'FtlPartlyCommitted'], ['network']],
  [['FtlStateDatabaseSlow'], ['FtlCommitSlow'], [...NODE, ...CHANNEL]],
  [['FtlDiskFull'], ['FtlDiskFilling'], NODE],
  [['FtlPeerStuck'], ['FtlPeerBehind'], [...NODE, ...CHANNEL]],
  [['FtlCertificateExpires1d'], ['FtlCertificateExpires7d'], [...NODE, 'certificate']],
  [['FtlDown'], ['FtlCollectorBehind'], ['instance']],

  // Findings of transactions.
  [['ledgers_diverge', 'FtlLedgersDiverge'], ['codes_diverge', 'block_hash_diverges'], ANYWHERE],
  [['clock_skew'], ['clock_skew'], ANYWHERE],
  [['FtlVerificationFailed'], ['verification_failed', 'block_signature_invalid'], ANYWHERE],
  [['FtlRecordsAltered'], ['records_altered', 'records_contradict_ledger', 'block_signature_invalid'], ANYWHERE],
  [['FtlNeverOrdered'], ['never_ordered'], ANYWHERE],
  [['FtlPartlyCommitted'], ['not_committed_by'], ANYWHERE],
  [['FtlConflicts'], ['mvcc_conflict', 'phantom_read'], ANYWHERE],

  // Findings about the network.
  [['certificate_expired', 'FtlCertificateExpires7d'], EXPIRY_FINDINGS, NODE],
  [['FtlCertificateExpires30d'], ['consenter_expires', 'certificate_expires'], NODE],
  [['certificate_wrong_name'], ['consenter_wrong_name'], NODE],
  [['cause.no_anchor_peers'], ['no_anchor_peers'], CHANNEL],
  [['cause.no_peer_combination'], ['policy_unsatisfiable'], CHANNEL],
  [['cause.required_peer_count'], ['collection_lacks_peers'], CHANNEL],
  [['cause.definition_not_agreed'], ['definition_pending', 'approvals_differ'], CHANNEL],
  [['cause.definition_not_approved'], ['definition_pending'], CHANNEL],
];

/** Returns the labels that must be equal for the two to be the same fault, or undefined if they are never the same fault. */
export const labelsToAgree = (cause: string, repeat: string): readonly string[] | undefined =>
  SAME_FAULT.find(
    ([causes, repeats]) => causes.some((one) => one === cause) && repeats.some((one) => one === repeat),
  )?.[2];
