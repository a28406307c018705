/** Stable codes of findings about the network itself. The codes of findings about one transaction are in trace/findings/codes.ts. */
export const NETWORK_FINDING_CODES = [
  'certificate_changed',
  'certificate_expired',
  'certificate_reported',
  'address_shared',
  'unexpected_identity',
  'unexpected_organization',
  'unexpected_chaincode',
  'unexpected_function',
  'no_anchor_peers',
  'policy_unsatisfiable',
  'collection_lacks_peers',
  'consenter_wrong_name',
  'consenter_expires',
  'no_quorum_margin',
  'definition_pending',
  'approvals_differ',
  'update_refused',
] as const;
export type NetworkFindingCode = (typeof NETWORK_FINDING_CODES)[number];
