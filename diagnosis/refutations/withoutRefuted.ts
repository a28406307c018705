// Applies refutations to observations.
import { theOnly } from '../basics/distinct.ts';
import { factOf, isOfType, type Observation } from '../observations/observation.ts';
import type { ReportedCause } from '../observations/ofErrors/reportedCauses.ts';
import { unreachable } from '../observations/ofNodes/observedStates.ts';
import { splitPeriod } from '../observations/ofOrdering/leaderlessPeriods.ts';
import type { Signals } from '../observations/signals.ts';
import { groupedBy } from '../signals/time.ts';
import { withLostRoutes } from './lostRoutes.ts';
import { withoutRuledOut } from './possibleCauses.ts';
import { refutationOf } from './refutationOf.ts';

/** The observations that no stored fact contradicts, and what is left of the others. A refuted observation holds no calls. */
export function withoutRefuted(signals: Signals, observations: readonly Observation[]): Observation[] {
  const unreached: Observation[] = [];
  const remainsOf = (one: Observation): Observation[] => {
    const { kind, nodes, channel, from, to } = one;
    const refutation = refutationOf(signals, { kind, nodes, channel, from, to });
    if (refutation === null) {
      return [isOfType(one, 'errors') ? withPossibleCauses(signals, one) : one];
    }
    switch (refutation.outcome) {
      case 'narrowed':
        return [{ ...one, nodes: refutation.nodes }];
      case 'interrupted':
        return isOfType(one, 'leaderless')
          ? splitPeriod(signals, one, refutation.at).flatMap(remainsOf)
          : [{ ...one, to: refutation.at }];
      case 'replaced':
        if (refutation.kind === 'node_unreachable') {
          return [asUnreachable(one)];
        }
        unreached.push(one);
        return [];
      default:
        return [];
    }
  };
  return withLostRoutes(signals.timeline, observations.flatMap(remainsOf), unreached);
}

function asUnreachable(one: Observation): Observation {
  const fact = factOf(one, 'outage');
  return {
    ...one,
    kind: 'node_unreachable',
    isAmbiguous: false,
    ...(fact && { fact: { ...fact, state: unreachable() } }),
  };
}

function withPossibleCauses(signals: Signals, one: Observation<'errors'>): Observation<'errors'> {
  const { errors } = one.fact;
  const ambiguous = errors.filter(({ cause }) => cause !== null && cause.alternatives.length > 0);
  const causes = new Map(
    groupedBy(ambiguous, ({ cause }) => cause!.id).flatMap((alike) => {
      const [reports, chaincode] = [alike.map(({ report }) => report), theOnly(alike.map((error) => error.chaincode))];
      const cause = withoutRuledOut(signals, alike[0]!.cause!, reports, chaincode);
      return cause === alike[0]!.cause ? [] : [[cause.id, cause] as const];
    }),
  );
  const narrowed = (error: ReportedCause) => ({ ...error, cause: causes.get(error.cause?.id ?? '') ?? error.cause });
  return causes.size === 0 ? one : { ...one, fact: { errors: errors.map(narrowed) } };
}
