import type { Signals } from '../hypotheses/check.ts';
import { type Hypothesis, isUndisputed } from '../hypotheses/hypothesis.ts';
import type { IncidentKind } from '../basics/kinds.ts';
import type { CauseProof } from '../basics/proofKinds.ts';
import {
  bothEnds,
  byItsCheck,
  countedQuorum,
  ownLog,
  platformEvent,
  probeResponse,
  type Prover,
  recordedChange,
  statingError,
  validationCode,
  verifiedAccusation,
} from './provers.ts';

const [recomputed, measured] = [byItsCheck('recomputed'), byItsCheck('measurement')];

/** The proofs that each kind of incident accepts, the most direct first. A kind that is not listed is never established. */
const ACCEPTED: Partial<Record<IncidentKind, readonly Prover[]>> = {
  node_down: [ownLog, platformEvent],
  node_crashing: [ownLog, platformEvent],
  node_not_starting: [ownLog],
  node_frozen: [platformEvent, bothEnds],
  node_cut_off: [bothEnds],
  channel_stopped: [ownLog],
  disk_full: [ownLog],
  network_stopped: [platformEvent],
  resource_pressure: [platformEvent],
  state_database_unavailable: [ownLog, platformEvent, statingError, probeResponse],
  chaincode_unavailable: [statingError, platformEvent],
  certificate_expired: [statingError, probeResponse],
  certificate_revoked: [statingError],
  certificate_wrong_name: [statingError, probeResponse],
  limit_reached: [statingError],
  orderer_not_consenter: [statingError],
  repeated_error: [statingError, validationCode],
  misconfiguration: [recordedChange, statingError, probeResponse],
  policy_changed: [recordedChange],
  clock_skew: [statingError, recomputed],
  orderer_removed: [statingError, recomputed],
  quorum_lost: [countedQuorum],
  transaction_censored: [verifiedAccusation],
  invalid_proposal: [verifiedAccusation],
  equivocation: [verifiedAccusation],
  invalid_proof: [recomputed],
  ledgers_diverge: [probeResponse, recomputed],
  endorsements_differ: [recomputed],
  conflict_storm: [recomputed],
  blind_spot: [recomputed],
  chaincode_slow: [measured],
  state_database_slow: [measured],
};

/** The proof of a hypothesis. Without one, its cause is not established, however sure its check is. */
export function proofOf(signals: Signals, hypothesis: Hypothesis): CauseProof | null {
  const provers = isUndisputed(hypothesis) ? (ACCEPTED[hypothesis.kind] ?? []) : [];
  return provers.reduce<CauseProof | null>((found, prove) => found ?? prove(signals, hypothesis), null);
}
