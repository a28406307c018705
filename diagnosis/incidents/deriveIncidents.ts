import type { Incident, IncidentReport } from '../basics/incident.ts';
import { CHECKS } from '../checks/checks.ts';
import { rankCandidates } from '../checks/rankCandidates.ts';
import { type Examined, withCommonSuspects } from '../clues/commonSuspects.ts';
import { QUESTIONS } from '../clues/questions.ts';
import { rankClues } from '../clues/rankClues.ts';
import { withRollouts } from '../clues/rollingChanges.ts';
import { findHarms } from '../harm/findHarms.ts';
import { locateCall } from '../harm/locate.ts';
import type { Scene } from '../harm/scene.ts';
import type { Group } from '../observations/group.ts';
import type { Observation } from '../observations/observation.ts';
import { OBSERVERS } from '../observations/observers.ts';
import { withoutEarlyCalls } from '../observations/ofCalls/deployments.ts';
import { outagesOf } from '../outages/outages.ts';
import { judge } from '../proofs/judge.ts';
import { unrefutedGuesses, withoutRefutedGuess } from '../refutations/possibleCauses.ts';
import { withoutShutdownEffects } from '../refutations/shutdowns.ts';
import { withoutRefuted } from '../refutations/withoutRefuted.ts';
import { sceneOf } from '../relations/placeOfGroup.ts';
import { relate } from '../relations/relate.ts';
import { tieTransactions } from '../relations/tieTransactions.ts';
import type { IncidentEvidence } from '../signals/evidence.ts';
import { readTransactions } from '../signals/readTransaction.ts';
import { isoOf } from '../signals/time.ts';
import { Timeline } from '../signals/timeline.ts';
import { isOnlyReported } from '../signals/troubledTransaction.ts';
import { incidentOf } from './incidentOf.ts';
import { listsOf } from './stored/storedIncident.ts';
import { unreachableGateways } from './unreachableGateways.ts';

/** Finds the causes of what went wrong. Pure: the order in which the records arrived does not matter. */
export const deriveIncidents = (evidence: IncidentEvidence): IncidentReport => explainFaults(findFaults(evidence));

export type Faults = ReturnType<typeof findFaults>;

/** The first half of a derivation, which finds what went wrong, when and where. It also returns the groups that no incident shows. */
export function findFaults(evidence: IncidentEvidence) {
  const failedChecks = new Map<string, unknown>();
  // A defect in one step must not hide what the others find.
  function attempt<T>(name: string, run: () => T): T | null {
    try {
      return run();
    } catch (error) {
      failedChecks.set(name, error);
      return null;
    }
  }
  const confirmed = evidence.transactions.filter((one) => !isOnlyReported(one));
  const timeline = new Timeline({ ...evidence, transactions: confirmed });
  const read = readTransactions(confirmed, timeline.names);
  const transactions = attempt('deployments', () => withoutEarlyCalls(timeline, read)) ?? read;
  const signals = {
    timeline,
    transactions,
    outages: attempt('outages', () => outagesOf(timeline)) ?? [],
    harms: attempt('harms', () => findHarms(timeline, transactions)) ?? [],
  };

  const seen = Object.entries(OBSERVERS).flatMap(([name, observe]) => {
    const guarded = (one: Observation): Observation => ({ ...one, fit: (call) => attempt(name, () => one.fit(call)) });
    return attempt(name, () => observe(signals).map(guarded)) ?? [];
  });
  const observations =
    attempt('refutations', () => withoutRefuted(signals, withoutShutdownEffects(timeline, seen))) ?? seen;
  const groups = attempt('relations', () => relate(signals, observations)) ?? [];
  const reported = evidence.transactions.filter(isOnlyReported);
  /** The faults that only applications report. @param ofNodes the incidents that may explain their reports */
  const ofApplications = (ofNodes: readonly Incident[]) =>
    attempt('gateways', () => unreachableGateways(timeline, reported, ofNodes)) ?? [];
  return { evidence, signals, groups, ofApplications, attempt, failedChecks };
}

/** The second half of a derivation, which gives each fault its transactions, its cause and its words. */
export function explainFaults(faults: Faults): IncidentReport {
  const { evidence, signals, groups, ofApplications, attempt, failedChecks } = faults;
  const { timeline, transactions } = signals;
  const questions = Object.entries(QUESTIONS).map(([name, question]) => {
    const ask = attempt(name, () => question(signals));
    return (scene: Scene) => attempt(name, () => ask?.(scene)) ?? [];
  });
  const examine = (): Examined[] =>
    [...tieTransactions(groups, transactions, (call) => locateCall(timeline, call))]
      .filter(([{ ifHarmless }, { harmed }]) => ifHarmless !== 'drop' || harmed.length > 0)
      .map(([group, ties]) => {
        const scene = sceneOf(timeline, group, ties);
        const clues = questions.flatMap((ask) => ask(scene)).map((clue) => withoutRefutedGuess(signals, group, clue));
        return { group, ties, clues: rankClues(clues) };
      });
  const examined = attempt('relations', () => withRollouts(timeline, withCommonSuspects(examine()))) ?? [];

  // The time, the place and the cost of each incident are settled before any check runs.
  const check = (observed: Group) =>
    Object.entries(CHECKS).flatMap(
      ([name, test]) => attempt(name, () => unrefutedGuesses(signals, observed, test(observed, signals))) ?? [],
    );
  const describe = (one: Examined) =>
    incidentOf(signals, one, judge(signals, one, rankCandidates(timeline, one.group, check)));
  const found = examined.flatMap((one) => attempt(one.group.kind, () => describe(one)) ?? []);

  return {
    at: isoOf(evidence.at),
    isLive: evidence.followedSince !== null,
    ...listsOf(found.concat(ofApplications(found.map(({ incident }) => incident)))),
    ...(failedChecks.size > 0 && { failedChecks }),
  };
}
