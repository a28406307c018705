import type { IncidentKind } from '../basics/kinds.ts';
import type { CauseProof } from '../basics/proofKinds.ts';
import { isClear, type Observation } from '../observations/observation.ts';
import type { Signals } from '../observations/signals.ts';
import { differingHashes, measuredCommits, steadyOffset } from './blockProofs.ts';
import { measuredExecutions, scatteredResults, validationCodes } from './callProofs.ts';
import { changedPolicy, namedChange, raisedTimeout, undoneChange, unreachedAddress } from './changeProofs.ts';
import { CitedRecords } from './citedRecords.ts';
import { outlivedCertificate } from './expiryProofs.ts';
import {
  comparedConsenters,
  conflictingSignatures,
  corroboratedReports,
  countedQuorum,
  refutedSignatures,
  splitQuorum,
} from './orderingProofs.ts';
import type { Prover, RecordIds } from './prover.ts';
import {
  evictedConsenter,
  mutualFailures,
  ownLog,
  platformEvent,
  probeResponse,
  statingError,
  unlistedConsenter,
} from './provers.ts';
import { gapInLog, lostSight, resumedProcess } from './silenceProofs.ts';

/** A derived proof always cites records. Those of earlier releases may not. */
export interface Proof extends CauseProof {
  readonly records: RecordIds;
}

/** The proofs that each kind of incident accepts, the most direct first. A kind that is not listed is never established. */
export const ACCEPTED: Partial<Record<IncidentKind, readonly Prover[]>> = {
  node_down: [ownLog, platformEvent],
  node_crashing: [ownLog, platformEvent],
  node_not_starting: [ownLog],
  node_frozen: [platformEvent, resumedProcess],
  node_cut_off: [mutualFailures],
  channel_stopped: [ownLog],
  disk_full: [ownLog],
  network_stopped: [platformEvent, ownLog],
  resource_pressure: [platformEvent],
  state_database_unavailable: [ownLog, platformEvent, statingError, probeResponse],
  chaincode_unavailable: [platformEvent, statingError],
  certificate_expired: [statingError, probeResponse, outlivedCertificate],
  certificate_revoked: [statingError],
  certificate_wrong_name: [statingError, probeResponse],
  limit_reached: [statingError],
  orderer_not_consenter: [unlistedConsenter],
  repeated_error: [statingError, validationCodes],
  misconfiguration: [namedChange, raisedTimeout, undoneChange, unreachedAddress, statingError, probeResponse],
  policy_changed: [changedPolicy],
  clock_skew: [statingError, steadyOffset],
  orderer_removed: [statingError, comparedConsenters, evictedConsenter],
  quorum_lost: [countedQuorum, splitQuorum],
  transaction_censored: [corroboratedReports],
  invalid_proposal: [corroboratedReports],
  equivocation: [conflictingSignatures, corroboratedReports],
  invalid_proof: [refutedSignatures],
  ledgers_diverge: [differingHashes],
  endorsements_differ: [scatteredResults],
  conflict_storm: [validationCodes],
  blind_spot: [lostSight, gapInLog],
  chaincode_slow: [measuredExecutions],
  state_database_slow: [measuredCommits],
};

/** The proof that a fault of the observation's kind at its nodes is the cause. Without one, no check can establish a cause. */
export function proofOf(signals: Signals, observed: Observation): Proof | null {
  const { kind, nodes, channel, from, to, evidence, records = [] } = observed;
  const cited = new CitedRecords(signals, [...evidence.flatMap((one) => one.records), ...records]);
  for (const prover of isClear(observed) ? (ACCEPTED[kind] ?? []) : []) {
    const found = prover.prove({ kind, nodes, channel, from, to }, cited, signals.timeline);
    if (found !== null) {
      return { kind: prover.kind, records: found };
    }
  }
  return null;
}
