import { mspIdOf, starterOf } from '#trace/organizationOf.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { theOnly, uniqueIds } from '../basics/distinct.ts';
import { CANNOT_TELL, type Responsibility } from '../basics/responsibility.ts';
import { commonValues } from '../basics/statistics.ts';
import { BASELINE_MS } from '../harm/countedFailures.ts';
import { MIN_STREAK } from '../harm/findHarms.ts';
import type { ReadTransaction } from '../signals/readTransaction.ts';
import type { Timeline } from '../signals/timeline.ts';
import { asGuess, sideOfOrganizations } from './parties.ts';

/** An organisation with a smaller share of the harmed calls may only have been caught in the fault of another one. */
const MIN_SHARE = 0.2;

/** Logs do not name the creator of a call that reached no block. Clients normally use a gateway of their own organisation. */
const callerOf = ({ summary, errors, gateway }: ReadTransaction): string | null =>
  starterOf(summary) ??
  theOnly(errors.flatMap(({ refused }) => mspIdOf(refused ?? '') ?? [])) ??
  mspIdOf(gateway ?? '');

/** The organisations that have recently made the same call. If it lacked endorsements, they must also have asked the same endorsers. */
function callersOfSame({ evidence: { traffic } }: Timeline, { summary: failed, endedAt }: ReadTransaction) {
  const habitOf = ({ function: name, endorsers }: TraceSummary) =>
    [name, failed.code === 'ENDORSEMENT_POLICY_FAILURE' ? uniqueIds(endorsers.map(mspIdOf)) : []].join();
  const recent = failed.function === null ? [] : traffic.calls(failed, endedAt - BASELINE_MS, endedAt);
  return recent.filter(({ summary }) => habitOf(summary) === habitOf(failed)).map(({ summary }) => starterOf(summary));
}

/** The side of the applications that made the calls. It is certain only if many signed transactions name one organisation. */
export function sideOfCallers(timeline: Timeline, calls: readonly ReadTransaction[]): Responsibility {
  const known = calls.filter((call) => callerOf(call) !== null);
  const victims = commonValues(known, (call) => [callerOf(call)], MIN_SHARE);
  const isOfOne = victims.length === 1 && known.length >= MIN_STREAK;
  // The first victims of a fault that all applications have in common are chance.
  const others = isOfOne || known.length === 0 ? [] : callersOfSame(timeline, known.at(-1)!);
  const side = sideOfOrganizations(timeline, uniqueIds([...victims, ...others]), 'own_application') ?? CANNOT_TELL;
  return isOfOne && calls.every(({ summary }) => summary.creator !== null) ? side : asGuess(side);
}
