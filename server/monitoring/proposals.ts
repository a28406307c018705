/** Counter of a peer, with the labels `chaincode` and `success` (Fabric, core/endorser/metrics.go). */
export const PROPOSALS = 'endorser_proposal_duration_count';
