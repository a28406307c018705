import type { Signals } from '../observations/signals.ts';
import type { Claim, ClaimKind, Refutation, Refuter } from './claim.ts';
import { committedChannel, definedChaincode, lostOrganization } from './endorsementRefuters.ts';
import { keptWorking, reconnected, sameProcess } from './nodeRefuters.ts';
import { heldSubscription, orderedMeanwhile } from './orderingRefuters.ts';

/** Why no stored fact can refute a kind of claim. */
type Exemption =
  /** A node, the platform or an error states it. Later work ends such a fault, but does not show that it never happened. */
  | 'stated'
  /** It is computed from all the records that bear on it, so a contrary record would have changed the result. */
  | 'computed'
  /** It is a comparison with the other nodes and with earlier calls, and never claims that a node did not work. */
  | 'compared';

/** The facts that refute each kind of claim, the strongest first. A new kind does not compile until it is listed. */
const REFUTERS: Readonly<Record<ClaimKind, readonly [Refuter, ...Refuter[]] | Exemption>> = {
  node_down: [keptWorking, sameProcess],
  node_frozen: [keptWorking],
  node_unreachable: [keptWorking, reconnected],
  quorum_lost: [orderedMeanwhile],
  no_leader: [heldSubscription],

  chaincode_unknown: [lostOrganization, definedChaincode],
  chaincode_missing: [lostOrganization],
  peers_unknown: [lostOrganization],
  channel_not_joined: [committedChannel],

  node_crashing: 'stated',
  node_not_starting: 'stated',
  node_cut_off: 'stated',
  channel_stopped: 'stated',
  orderer_removed: 'stated',
  orderer_not_consenter: 'stated',
  peer_censored: 'stated',
  transaction_censored: 'stated',
  invalid_proposal: 'stated',
  equivocation: 'stated',
  state_database_unavailable: 'stated',
  chaincode_unavailable: 'stated',
  certificate_expired: 'stated',
  certificate_revoked: 'stated',
  certificate_wrong_name: 'stated',
  limit_reached: 'stated',
  disk_full: 'stated',
  resource_pressure: 'stated',
  network_stopped: 'stated',
  repeated_error: 'stated',
  repeated_warning: 'stated',
  refusals_rising: 'stated',
  misconfiguration: 'stated',
  gateway_unreachable: 'stated',

  blind_spot: 'computed',
  leader_flapping: 'computed',
  peer_behind: 'computed',
  invalid_proof: 'computed',
  clock_skew: 'computed',
  conflict_storm: 'computed',
  transactions_failing: 'computed',
  organization_absent: 'computed',
  blocks_overdue: 'computed',
  endorsements_differ: 'computed',
  policy_changed: 'computed',
  ledgers_diverge: 'computed',

  chaincode_slow: 'compared',
  node_slow: 'compared',
  state_database_slow: 'compared',
  link_slow: 'compared',
  overload: 'compared',
  transactions_slow: 'compared',
};

/** Looks for contrary evidence. Null if the claim stands. */
export function refutationOf(signals: Signals, claim: Claim<ClaimKind>): Refutation | null {
  const refuters = REFUTERS[claim.kind];
  for (const refute of typeof refuters === 'string' ? [] : refuters) {
    const refutation = refute(claim, signals);
    if (refutation !== null) {
      return refutation;
    }
  }
  return null;
}
