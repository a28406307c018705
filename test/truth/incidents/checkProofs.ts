import type { IncidentKind } from '#diagnosis/basics/kinds.ts';
import type { ProofKind } from '#diagnosis/basics/proofKinds.ts';
import {
  differingHashes,
  longCommits,
  longExecutions,
  sameCode,
  scatteredResults,
  steadyOffset,
} from './proofs/calculations.ts';
import { changedPolicy, namedChange, raisedTimeout, undoneChange } from './proofs/changes.ts';
import { corroborated, lostQuorum, refutedSignatures, removedConsenter, signedTwice } from './proofs/consenters.ts';
import { either, type Proof } from './proofs/proof.ts';
import { gapInLog, lostSight, resumedProcess } from './proofs/silences.ts';
import {
  containerEvent,
  endedProcess,
  loggedExit,
  loggedFault,
  mutualFailures,
  refusedAfterEnd,
  statingError,
  statingResponse,
} from './proofs/stated.ts';
import type { Case } from './statements.ts';

const EXITED = containerEvent(/exited|out_of_memory|evicted/);
const EXITED_OR_PAUSED = containerEvent(/exited|out_of_memory|evicted|paused/);

/** What the cited records must show, by the kind of incident and the kind of proof. A pair that is missing here fails. */
export const PROOFS: Partial<Record<IncidentKind, Partial<Record<ProofKind, Proof>>>> = {
  node_down: { own_log: endedProcess, platform_event: EXITED },
  node_crashing: { own_log: endedProcess, platform_event: EXITED },
  node_not_starting: { own_log: loggedExit },
  node_frozen: { platform_event: containerEvent(/paused/), both_ends: resumedProcess },
  node_cut_off: { both_ends: mutualFailures },
  channel_stopped: { own_log: loggedFault },
  disk_full: { own_log: loggedFault },
  network_stopped: { platform_event: EXITED_OR_PAUSED, own_log: loggedExit },
  resource_pressure: { platform_event: containerEvent(/throttled|pressure/) },
  state_database_unavailable: {
    own_log: loggedFault,
    platform_event: EXITED_OR_PAUSED,
    error: statingError,
    probe: statingResponse,
  },
  chaincode_unavailable: { platform_event: EXITED_OR_PAUSED, error: statingError },
  certificate_expired: { error: statingError, probe: statingResponse, recomputed: refusedAfterEnd },
  certificate_revoked: { error: statingError },
  certificate_wrong_name: { error: statingError, probe: statingResponse },
  limit_reached: { error: statingError },
  orderer_not_consenter: { error: statingError },
  repeated_error: { error: statingError, recomputed: sameCode(/^(?!VALID$)/) },
  misconfiguration: {
    change: either(namedChange, raisedTimeout, undoneChange),
    error: statingError,
    probe: statingResponse,
  },
  policy_changed: { change: changedPolicy },
  clock_skew: { error: statingError, recomputed: steadyOffset },
  orderer_removed: { error: statingError, recomputed: removedConsenter },
  quorum_lost: { recomputed: lostQuorum },
  transaction_censored: { recomputed: corroborated(/request_not_ordered/) },
  invalid_proposal: { recomputed: corroborated(/invalid_proposal/) },
  equivocation: { recomputed: either(signedTwice, corroborated(/second_proposal|conflicting_commits/)) },
  invalid_proof: { recomputed: refutedSignatures },
  ledgers_diverge: { recomputed: differingHashes },
  endorsements_differ: { recomputed: scatteredResults },
  conflict_storm: { recomputed: sameCode(/READ_CONFLICT$/) },
  blind_spot: { recomputed: either(lostSight, gapInLog) },
  chaincode_slow: { measurement: longExecutions },
  state_database_slow: { measurement: longCommits },
};

export function proofProblems(one: Case): string[] {
  const { kind, certainty, proof } = one.incident;
  if ((certainty === 'established') !== (proof !== undefined)) {
    return [`is ${certainty} ${proof ? 'with' : 'without'} a proof`];
  }
  if (proof === undefined) {
    return [];
  }
  const cited = one.given.cited(proof.records);
  if (cited.length === 0) {
    return ['its proof cites no record'];
  }
  return PROOFS[kind]?.[proof.kind]?.(one, cited) === true
    ? []
    : [`its records are no proof of the kind ${proof.kind}`];
}
