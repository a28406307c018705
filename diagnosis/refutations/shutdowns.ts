import type { IncidentKind } from '../basics/kinds.ts';
import { type Observation, outageOf } from '../observations/observation.ts';
import { settledAt, shutdownsOf } from '../outages/shutdowns.ts';
import { BRIEF_MS, SETTLING_MS } from '../signals/durations.ts';
import { isCrash } from '../signals/reports.ts';
import { endOf, isWithin } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';

/** Processes stop and start in any order. So they miss each other and their chaincodes, and a peer may lack the last block. */
const EFFECTS: ReadonlySet<IncidentKind> = new Set([
  'node_down',
  'node_frozen',
  'node_unreachable',
  'node_cut_off',
  'peer_behind',
  'blind_spot',
  'no_leader',
  'chaincode_unavailable',
]);

/** Leaves out what an orderly stop of the whole network explains. A fault that began before it or outlasts the next start remains. */
export const withoutShutdownEffects = (timeline: Timeline, observations: readonly Observation[]): Observation[] =>
  observations.filter((one) => !isEffect(timeline, one));

function isEffect(timeline: Timeline, one: Observation): boolean {
  // FTL records a failed health check only if it did not expect the silence.
  const { probes = [], own = [] } = outageOf(one) ?? {};
  return (
    EFFECTS.has(one.kind) &&
    probes.length === 0 &&
    !own.some(isCrash) &&
    shutdownsOf(timeline).some(
      (shutdown) =>
        isWithin(one.from, shutdown, BRIEF_MS, SETTLING_MS) && Math.min(endOf(one), timeline.at) < settledAt(shutdown),
    )
  );
}
